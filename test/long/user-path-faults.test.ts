// Breaks one dependency of a user's path at a time. `status` must never be ok while a real user cannot log in or run a
// job, and must point to the broken part for most faults. No check of the product was written for any of them.

import {afterAll, beforeAll, expect, it, vi} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';
import {type Fault, userPathFaults} from './support/user-path-faults.ts';

const user = 'path-user';
const home = `/mnt/glusterfs/home/${user}`;
const missed: string[] = [];
let lab: Awaited<ReturnType<typeof deployedLab>>['lab'];

const onEach = (hosts: readonly string[], command: string) => Promise.all(hosts.map((host) => lab.ssh(host, command)));
const everywhere = [...controllers, 'node001'];

/** Starts a round now instead of in a minute, if the condition holds, and waits up to 10 s for its results. */
function startRound(condition: string, results: string) {
  const isDone = `[ -n "$(find ${results} -newer /run/round 2>/dev/null)" ]`;
  const round = `touch /run/round; systemctl reload hpcha-user-checks; timeout 10 sh -c 'until ${isDone}; do sleep 0.5; done'`;
  return onEach(controllers, `cd /run/hpcha-user-checks; if ${condition}; then ${round}; fi`);
}

function nextRound({hosts: [host]}: Fault) {
  if (controllers.includes(host)) return startRound(`[ $(hostname) = ${host} ]`, 'job');
  return startRound('[ -e nodes ]', 'run srun');
}

/** A reading that fails makes the verdict unknown, which does not count as noticing the fault. */
async function problems(): Promise<string[]> {
  const {findings} = (await statusOf(lab.config)).status;
  return findings
    .filter(
      ({level, code}) =>
        ['warning', 'critical'].includes(level) && !['VipFlapping', 'ManagementPathLost', 'ReadingLost'].includes(code),
    )
    .map(({code, where, what}) => `${code} ${where}: ${what}`);
}

async function realUserFails({hosts}: Fault): Promise<boolean> {
  const options = '-J path-user -w node001 -t 1 --mem=20M';
  const work = `set -e; echo 1 >file; srun ${options} whoami; sbatch ${options} -W -o out --wrap 'mktemp && srun cat file'`;
  const place = hosts.find((host) => controllers.includes(host)) ?? 'server1';
  const ssh = `ssh -i /run/${user} -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null`;
  return (await lab.ssh('server1', `timeout 20 ${ssh} ${user}@${place} bash -l <<'END'\n${work}\nEND`)).exitCode !== 0;
}

async function untilHealthy(): Promise<void> {
  await vi.waitFor(
    async () => {
      const resume =
        'sinfo -h -n node001 -o %T | grep -E "^(down|drain)" && scontrol update NodeName=node001 State=RESUME';
      await lab.ssh('server1', `scancel -u ${user}; ${resume}`);
      await startRound("grep -qs '^2 [0-9]* [1-9]' *", 'job');
      expect(await problems()).toEqual([]);
    },
    {timeout: 150_000, interval: 1000},
  );
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  await onEach(everywhere, `useradd --uid 2900 --no-create-home --home-dir ${home} --shell /bin/bash ${user}`);
  await lab.ssh(
    'server1',
    `rm -f /run/${user}; ssh-keygen -q -t ed25519 -N '' -f /run/${user}; install -d -m 700 -o ${user} ${home} ${home}/.ssh
     install -o ${user} /run/${user}.pub ${home}/.ssh/authorized_keys`,
  );
  await untilHealthy();
  expect(await realUserFails({hosts: []})).toBe(false);
});

afterAll(async () => {
  await lab.ssh('server1', `rm -rf ${home} /run/${user} /run/${user}.pub`);
  await onEach(everywhere, `userdel --force ${user}`);
});

it.each(userPathFaults.map((fault, index) => [index + 1, fault.name, fault] as const))(
  'fault %i, %s, is not ok while a user suffers',
  async (number, name, fault) => {
    const startedAt = Date.now();
    let lines: string[] = [];
    const points = () => lines.some((line) => fault.points.test(line));
    try {
      await onEach(fault.hosts, fault.fault);
      const suffers = realUserFails(fault);
      let noticedAt = Infinity;
      // A message that is going to name the part does so within two more attempts.
      const isSettled = async () => {
        await nextRound(fault);
        lines = await problems();
        if (lines.length > 0) noticedAt = Math.min(noticedAt, Date.now());
        return points() || Date.now() > Math.min(noticedAt + 30_000, startedAt + ((await suffers) ? 150_000 : 0));
      };
      await vi.waitUntil(isSettled, {timeout: 200_000, interval: 1000});
      const result = points() ? 'named' : lines.length > 0 ? 'noticed' : 'ok';
      const seconds = Math.round((Date.now() - startedAt) / 1000);
      process.stdout.write(
        `${number} ${name}: ${result} after ${seconds} s, user suffers: ${await suffers}\n  ${lines.join('\n  ')}\n`,
      );
      if (!points()) missed.push(name);
      if (await suffers) expect(lines).not.toEqual([]);
    } finally {
      await onEach(fault.hosts, fault.undo);
      await untilHealthy();
    }
  },
);

it('points to the broken part for at least 24 of the 30 faults', () => {
  expect(userPathFaults).toHaveLength(30);
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(6);
});
