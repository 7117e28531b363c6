// `npm run bench -- --user-checks`: what the user checks cost on each controller of a healthy, idle lab.

import type {Lab} from '../../src/lab/handle.ts';
import {controllersOf, runOnHost} from '../run-on-host.ts';
import {row} from './table.ts';

/** The service, and all that its logins start. */
const cgroups = [
  'system.slice/hpcha-user-checks.service',
  'system.slice/ssh.service',
  'system.slice/systemd-logind.service',
  'system.slice/dbus.service',
  'user.slice',
];

/** Each check runs at least once in this time, and so does the recording of a host's state. */
const seconds = 300;

const usage = `awk '/^usage_usec/ {sum += $2} END {printf "%.0f", sum}' ${cgroups.map((each) => `${each}/cpu.stat`).join(' ')}`;

export async function userCheckFigures(lab: Lab): Promise<void> {
  // The measurement's own login comes before the first reading.
  const command = `set -e; cd "$(findmnt -fnt cgroup2 -o TARGET)"
    before=$(${usage}); sleep ${seconds}; after=$(${usage}); echo $((after - before))`;
  await Promise.all(
    (await controllersOf(lab)).map(async (host) => {
      const microseconds = Number(await runOnHost(lab, host, command, {timeoutMs: (seconds + 60) * 1000}));
      const isActive = (await runOnHost(lab, host, 'pgrep -x slurmctld || true')) !== '';
      const what = `user checks on ${host}${isActive ? ', with slurmctld' : ''}`;
      row({what, value: microseconds / seconds / 10_000, unit: '% CPU', most: 2});
    }),
  );
}
