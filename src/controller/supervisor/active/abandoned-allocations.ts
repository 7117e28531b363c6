// Releases the allocations of srun commands that ended while no slurmctld responded.
//
// srun releases its allocation itself, and gives up after MessageTimeout or when its connection breaks. Slurm then keeps
// the CPUs until the time limit. Its own remedy, InactiveLimit, also kills the jobs of running srun commands whenever
// slurmctld was paused or blocked for longer than that limit.

import {splitRows} from '../../../base/core/slurm/rows.ts';
import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import {errorText} from '../runtime.ts';
import type {System} from '../system/system.ts';

/** The nodes report their finished steps within the first wait. The last one covers a slurmdbd that was down. */
const waitsMs = [15_000, 20_000, 40_000, 300_000];

type Query = (program: string, ...args: readonly string[]) => Promise<string>;

/** Running allocations that began before that time and have no step of the user. */
async function findIdleAllocations(query: Query, beforeSeconds: number): Promise<readonly string[]> {
  const columns = ['JobID', 'BatchFlag', 'State', 'Reason', 'StartTime'] as const;
  const format = `--Format=${columns.map((column) => `${column}:|`).join(',')}`;
  const allocations = splitRows(await query('squeue', '--noheader', '--all', '--states=running', format), columns)
    .filter(({BatchFlag, State, Reason}) => BatchFlag === '0' && State === 'RUNNING' && Reason === 'None')
    .filter(({StartTime}) => Number(StartTime) <= beforeSeconds)
    .map(({JobID}) => JobID);
  if (allocations.length === 0) return [];
  const steps = (await query('squeue', '--noheader', '--all', '--steps', '--format=%i')).split('\n');
  // The components of a heterogeneous job are listed as 12+1, and all their job IDs count as busy.
  const busy = steps
    .filter((step) => !step.endsWith('.extern'))
    .map((step) => /^(\d+)(?:\+(\d+))?/.exec(step))
    .flatMap((match) => (match === null ? [] : [match[1], String(Number(match[1]) + Number(match[2] ?? 0))]));
  return allocations.filter((id) => !busy.includes(id));
}

/** An allocation of salloc is idle between the user's commands. Only accounting knows which program made it. */
async function isOfSrun(query: Query, id: string): Promise<boolean> {
  const options = ['--noheader', '--parsable2', '--allocations', `--jobs=${id}`];
  return /^(\S*\/)?srun\s/.test(await query('sacct', ...options, '--format=SubmitLine'));
}

/** A job is cancelled only if it was idle at two checks in a row. */
export async function releaseAbandonedAllocations(
  system: System,
  {bin, slurmConf}: SupervisorSettings,
  ended: AbortSignal,
): Promise<void> {
  const options = {env: {SLURM_CONF: slurmConf, SLURM_TIME_FORMAT: '%s'}, timeout: 60_000, cancelSignal: ended};
  const query: Query = async (program, ...args) => (await system.run(`${bin}${program}`, args, options)).stdout;
  const startedAtSeconds = system.wallClock() / 1000;
  let idleBefore: readonly string[] = [];
  for (const waitMs of waitsMs) {
    await system.sleep(waitMs, ended);
    if (ended.aborted) return;
    try {
      const idle = await findIdleAllocations(query, startedAtSeconds);
      const candidates = idle.filter((id) => idleBefore.includes(id));
      idleBefore = idle;
      for (const id of candidates) {
        if (!(await isOfSrun(query, id))) continue;
        await query('scancel', id);
        system.log(`cancelled job ${id}, because its srun has ended without releasing the allocation`);
      }
    } catch (thrown) {
      if (!ended.aborted) system.log(`cannot check for abandoned allocations: ${errorText(thrown)}`);
    }
  }
}
