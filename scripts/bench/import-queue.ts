// Gives a lab's cluster the queue of the reference slurmctld. Submitting 100,000 jobs to the cluster itself takes
// several times as long.

import {executablePath} from '../../src/base/core/executable-path.ts';
import {leasePaths, supervisorCommand} from '../../src/base/core/slurm-lease.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {controllersOf, runOnHost} from '../run-on-host.ts';

const patience = {timeoutMs: 1_800_000};
const program = `${executablePath} ${supervisorCommand}`;

/**
 * The reference on `host` has stopped. It resolves when Slurm serves again, and each standby has unpacked the jobs. The
 * cluster's own jobs are dropped.
 */
export async function importReferenceQueue(lab: Lab, host: string): Promise<void> {
  const count = await runOnHost(
    lab,
    host,
    `set -e; cd /var/tmp/reference; rm -rf queue queue.*
    ${program} export queue; rm -rf queue/hash.*; cp state/job_state queue/; ln -s "$PWD"/state/hash.* queue/
    ${program} import queue; ${program} acknowledge-lost-jobs "$(date +%s)"; ls state/hash.0 | wc -l`,
    patience,
  );
  const hasJobs = (directory: string): string => `[ "$(ls ${directory}/hash.0 2>/dev/null | wc -l)" -ge ${count} ]`;
  const untilReady = `until ${hasJobs(leasePaths.liveState)} || ${hasJobs(leasePaths.readyState)}; do sleep 5; done
    until scontrol show partition >/dev/null 2>&1; do sleep 1; done`;
  await Promise.all((await controllersOf(lab)).map((each) => runOnHost(lab, each, untilReady, patience)));
}
