// `npm run bench -- --slurm`: Slurm's commands with replication, beside a slurmctld with its state on a local disk.
// It leaves the lab's queue full, because cancelling so many separate jobs takes longer than a new lab.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Lab} from '../../src/lab/handle.ts';
import {untilCalm} from '../../test/lab/support/cli.ts';
import {runOnHost} from '../run-on-host.ts';
import {importReferenceQueue} from './import-queue.ts';
import {queueFiller} from './queue-jobs.ts';
import {failoverMs} from './slurm-failover.ts';
import {line, measureInterleaved, row} from './table.ts';

export const reference = 'SLURM_CONF=/var/tmp/reference/slurm.conf';

/** The firewall opens this port to the cluster's hosts, for srun. */
const referencePort = 60_001;

const submit = 'sbatch -Q --hold -J bench -D /tmp -o /dev/null --wrap true';

/** The target for one sbatch with so many jobs queued, as a multiple of the baseline. */
const longQueues = [
  {jobs: 10_000, times: 15},
  {jobs: 100_000, times: 100},
];

/** A failover may take this much longer than the reference needs to load the same queue. */
const failoverMarginMs = 6000;

/** The target for a failover with a short queue. */
const failoverTargetMs = 5000;

const stopReference =
  'systemctl kill --signal=TERM reference-slurmctld; while systemctl -q is-active reference-slurmctld; do sleep 0.1; done';

/** Prints the milliseconds until the reference has loaded its queue. */
const loadReference = `export ${reference}; start=$(date +%s%3N); systemd-run -q --collect -u reference-slurmctld -E SLURM_CONF /usr/sbin/slurmctld -D
  until scontrol show partition >/dev/null 2>&1; do :; done; echo $(($(date +%s%3N) - start))`;

async function activeController(lab: Lab): Promise<string> {
  return /at (\S+) is UP/.exec(await runOnHost(lab, 'server1', 'scontrol ping; true'))?.[1] ?? 'server1';
}

/** Returns the controller of the active slurmctld, on which the reference runs too. */
export async function startReference(lab: Lab): Promise<string> {
  const host = await activeController(lab);
  const input = readFileSync(join(import.meta.dirname, 'reference-slurmctld.sh'), 'utf8');
  await runOnHost(lab, host, `systemctl -q is-active reference-slurmctld || sh -s ${referencePort}`, {input});
  return host;
}

/** A long queue is measured only if it has at most `maxJobs`, and if the cluster's MaxJobCount allows it. */
export async function slurmFigures(lab: Lab, maxJobs: number): Promise<void> {
  const downtimeMs = await failoverMs(lab, await activeController(lab));
  row({what: 'a failover with an empty queue', value: downtimeMs, unit: 'ms', most: failoverTargetMs});
  await untilCalm(lab.config, 600_000);
  const host = await startReference(lab);
  const on = (command: string): Promise<string> => runOnHost(lab, host, command, {timeoutMs: 7_200_000});
  const repeated = (command: string, count: number, processes: number): string =>
    `seq ${processes} | xargs -P ${processes} -I{} sh -ec 'for n in $(seq ${Math.ceil(count / processes)}); do ${command}; done' >/dev/null`;

  async function compare(what: string, times: number, command: string, count: number, processes = 1): Promise<void> {
    const loop = repeated(command, count, processes);
    const ms = await measureInterleaved(4, {ours: () => on(loop), local: () => on(`export ${reference}; ${loop}`)});
    row({what, value: ms('ours') / count, unit: 'ms', baseline: ms('local') / count, times});
  }

  try {
    await compare('sbatch in a loop, up to 1,000 jobs', 3, submit, 100);
    await compare('the same with 16 submitters', 2, submit, 96, 16);
    for (const query of ['squeue', 'sinfo']) await compare(`${query} with 1,000 jobs`, 1.1, query, 30);
    const capacity = Number(/^MaxJobCount\s*= (\d+)/m.exec(await on('scontrol show config; true'))?.[1]);
    const hasLargeJobs = Math.min(maxJobs, capacity) < 100_000;
    const fill = await queueFiller(lab, host);
    for (const {jobs, times} of longQueues) {
      const what = `one sbatch with ${jobs.toLocaleString('en')} jobs`;
      if (jobs > Math.min(maxJobs, capacity)) {
        line(what, `not measured: it needs --jobs=${jobs}, and as much in slurm.options.MaxJobCount`);
        continue;
      }
      // The measurement and the user checks add some.
      await fill(reference, jobs - 300, hasLargeJobs ? 100_000 : 0);
      await on(stopReference);
      await importReferenceQueue(lab, host);
      await on(loadReference);
      await compare(what, times, submit, 20);
    }
    await on(stopReference);
    const baseline = Number(await on(loadReference));
    const what = `a failover with that queue of ${hasLargeJobs ? 'jobs of 100 kB' : 'small jobs'}`;
    row({
      what,
      value: await failoverMs(lab, await activeController(lab)),
      unit: 'ms',
      baseline,
      most: baseline + failoverMarginMs,
    });
  } finally {
    await on('systemctl stop reference-slurmctld; rm -rf /var/tmp/reference');
  }
}
