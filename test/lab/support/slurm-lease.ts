// What the lab tests of the Slurm lease share: running commands, finding the active controller, and filling the queue.

import {expect} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {untilHolds} from './drills.ts';
import {on as runOn} from './run-on.ts';

export const controllers = ['server1', 'server2', 'server3'];

export function slurmOn(lab: Lab) {
  const on = (host: string, command: string) => runOn(lab, host, command);

  /** Waits until exactly one of the hosts is active. */
  async function active(hosts = controllers, timeoutMs = 90_000) {
    let found: string[] = [];
    const count = async () => {
      const results = await Promise.all(hosts.map((host) => lab.ssh(host, 'cat /run/hpcha-slurm/supervisor.json')));
      found = hosts.filter((_, index) => results[index].stdout.includes('"role":"active"'));
      return found.length;
    };
    await untilHolds('one active slurmctld', async () => (await count()) === 1, timeoutMs);
    return found[0];
  }

  const untilSucceeds = (host: string, command: string) =>
    untilHolds(`${host}: ${command}`, async () => (await lab.ssh(host, command)).exitCode === 0, 90_000);

  const sbatch = (name: string) => `sbatch --parsable --job-name=${name} --output=/dev/null --chdir=/tmp`;
  return {
    on,
    active,
    untilSucceeds,
    async switchOver(host: string) {
      await on(host, `/usr/local/lib/hpcha/hpcha-tui slurm-ha switchover ${host}`);
      await active([host]);
    },
    submitHeld: async (name: string, count: number) =>
      (
        await on(
          'node001',
          `for i in $(seq ${count}); do ${sbatch(name)} --hold --wrap 'touch /tmp/ran-$SLURM_JOB_ID' || exit; done`,
        )
      ).split('\n'),
    queued: async (name: string) =>
      (await on('node001', `squeue --noheader --name=${name} --sort=i --format=%i`)).split('\n').filter(Boolean),
    /** Resolves to a check that the same process still runs, and that Slurm knows it. */
    async startLongJob(name: string) {
      const id = await on(
        'node001',
        `${sbatch(name)} --mem=10 --wrap 'echo $$ >/tmp/pid-$SLURM_JOB_ID; exec sleep 7200'`,
      );
      await untilSucceeds('node001', `test -s /tmp/pid-${id}`);
      const pid = await on('node001', `cat /tmp/pid-${id}`);
      return async () => expect(await on('node001', `kill -0 ${pid} && squeue -h -j ${id} -o %T`)).toBe('RUNNING');
    },
    /** A job has survived only if its script still runs. */
    async expectRuns(id: string) {
      await on('node001', `scontrol update JobId=${id} MinMemoryNode=10 && scontrol release ${id}`);
      await untilSucceeds('node001', `test -e /tmp/ran-${id}`);
    },
    term: async (host: string) =>
      Number.parseInt(JSON.parse(await on(host, 'cat /run/hpcha-slurm/store.json')).head.name, 10),
    /** Whether slurmd accepts a connection from that controller if it carries the term. */
    async passesFence(host: string, term: number) {
      const rule = `table inet test { chain output { type filter hook output priority 0; tcp dport 6818 tcp flags syn tcp urgptr set ${term}; }; }`;
      const attempt = "timeout 1 bash -c ': >/dev/tcp/node001/6818' && echo yes";
      return (await on(host, `nft '${rule}'; ${attempt}; nft delete table inet test`)) === 'yes';
    },
    /** Waits until a majority has a state that includes the job. */
    async untilSaved(id: string) {
      const nextJobId = async () => JSON.parse(await on('server1', 'cat /run/hpcha-slurm/store.json')).head.nextJobId;
      await untilHolds(`job ${id} to be saved`, async () => (await nextJobId()) > Number(id), 30_000);
    },
  };
}
