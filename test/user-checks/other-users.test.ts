// What ordinary users do or run must neither show in a report, nor change it.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {expect, it, onTestFinished, vi} from 'vitest';
import {programText} from '../../src/assets.ts';
import {parseHostReport, tellingLines} from '../../src/controller/user-checks/host-report.ts';
import {runsSlurmctld} from '../../src/controller/user-checks/this-host.ts';
import {scratchHost} from '../support/scratch-host.ts';

function told(log: string, line: string): readonly string[] {
  const {lines} = parseHostReport('n1', `now\t1800000000\t+0000\nlog\t${log}\t1799999999.0 ${line}`);
  return tellingLines(lines, {failureMs: 5000, successMs: 60_000, user: 'probe'}).map(({text}) => text);
}

it.each([
  ['slurmd', '[7.batch] error: Could not open stdout file /scratch/kim/merger.out: Permission denied'],
  ['slurmd', "[7.0] error: couldn't chdir to `/mnt/gluster/home/probe2/merger': Permission denied"],
  ['slurmd', '[7.0] error: execve(): /var/tmp/hpcha-jobs/7/merger: Permission denied'],
  [
    'volume',
    'W [fuse-bridge.c:2736:fuse_create_cbk] 0-glusterfs-fuse: 9: /home/kim/merger => -1 (Disk quota exceeded)',
  ],
  ['volume', 'W remote operation failed. [{path=/groups/crash/merger}, {error=Disk quota exceeded}]'],
  ['system', 'sudo[9]: kim : user NOT in sudoers ; PWD=/home/kim/merger ; COMMAND=/usr/bin/id'],
])("a line of %s about another user's file explains no failure: %s", (log, line) => {
  expect(told(log, line)).toEqual([]);
});

it.each([
  ['slurmd', '[7.batch] error: Could not open stdout file /home/probe/.hpcha/job.out: Permission denied'],
  ['slurmd', '[7.batch] error: mkdir(/var/spool/slurmd/job00007): No space left on device'],
  ['slurmd', 'error: prolog /apps/slurm/prolog failed'],
  ['slurmctld', 'error: Could not create /mnt/gluster/slurm/state/hash.7: Permission denied'],
  ['system', 'systemd[1]: Failed to mount /mnt/gluster.'],
])('a line of %s about the probe user or the system is kept: %s', (log, line) => {
  expect(told(log, line)).toEqual([line]);
});

it("nginx's line is kept without the visitor's address and request", () => {
  const error = '[crit] 9#9: *1 open() "/var/lib/nginx/body/1" failed (13: Permission denied)';
  expect(told('nginx', `${error}, client: 192.0.2.7, request: "PUT /api/files?path=merger"`)).toEqual([error]);
});

it("sshd's line is kept without the visitor's address", () => {
  const line = 'sshd[7]: User probe from 192.0.2.7 not allowed because listed in DenyUsers';
  expect(told('sshd', line)).toEqual([line.replace(' from 192.0.2.7', '')]);
});

/** Starts a process of that name under a UID that no account has. */
async function impostor(name: string): Promise<void> {
  const child = spawn('perl', ['-e', '$0 = shift; <STDIN>', name], {uid: 54_321, gid: 54_321, cwd: '/'});
  onTestFinished(async () => {
    child.stdin.end();
    await once(child, 'exit');
  });
  await vi.waitFor(() => expect(readFileSync(`/proc/${child.pid}/comm`, 'utf8')).toBe(`${name}\n`));
}

it.runIf(process.getuid() === 0)("a user's process named slurmctld does not start the cluster's checks", async () => {
  await impostor('slurmctld');
  const {root} = scratchHost({}, {'/passwd': 'slurm:x:54320:54320::/:/bin/false\n'});
  expect(runsSlurmctld(`${root}/passwd`)).toBe(false);
});

it.runIf(process.getuid() === 0)("a user's process named apt does not hold back the report of updates", async () => {
  await impostor('apt');
  // The machine that runs this test may have an apt of its own.
  const pgrep = '/usr/bin/pgrep -G 54321 "$@"';
  const files = {'/reboot': '', '/var/lib/dpkg/status': '', '/var/lib/apt/lists/lock': ''};
  const host = scratchHost({'apt-get': '', hostname: 'echo n1', pgrep}, files);
  host.run(programText('upgrade/report-updates.sh'), `${host.root}/reboot`, 'node', '', 'once');
  expect(host.read('/run/hpcha-updates/own')).toMatch(/^1\|n1\|/);
});
