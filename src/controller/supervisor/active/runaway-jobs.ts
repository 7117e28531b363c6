// Closes the accounting records of jobs that slurmctld does not know, which reports would otherwise charge forever.
//
// After an unplanned failover or a restore, slurmdbd can have a job that the state lacks, or can have missed the end of
// one. Slurm calls them runaway jobs.

import {splitRows} from '../../../base/core/slurm/rows.ts';
import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import type {System} from '../system/system.ts';

/** The second check finds the jobs that had just finished, which slurmctld remembers for five minutes. */
const waitsMs = [60_000, 540_000];
const retryMs = 60_000;

/**
 * sacctmgr closes all runaway jobs together, and slurmdbd then computes the usage again from the oldest of them. That
 * would erase the usage of a period whose jobs the site has purged.
 */
const maxAgeSeconds = 7 * 24 * 3600;

/** Resolves to whether the check is finished. */
export async function closeRunawayJobs(system: System, {bin, slurmConf}: SupervisorSettings): Promise<boolean> {
  const options = {env: {SLURM_CONF: slurmConf, SLURM_TIME_FORMAT: '%s'}, timeout: 120_000, reject: false};
  const query = ['--noheader', '--parsable2', 'show', 'runawayjobs', 'format=id,submit'];
  const {stdout, failed} = await system.run(`${bin}sacctmgr`, query, {...options, input: 'N\n'});
  // The output also has a note and a question.
  const jobs = splitRows(stdout, ['id', 'submitted'])
    .filter(({id, submitted}) => /^\d+$/.test(id) && /^\d+$/.test(submitted))
    .map(({id, submitted}) => ({id, submittedAt: Number(submitted)}));
  if (failed || jobs.length === 0) return !failed;
  if (jobs.some(({submittedAt}) => system.wallClock() / 1000 - submittedAt > maxAgeSeconds)) {
    system.log('accounting has runaway jobs that are older than a week. To close them, run: sacctmgr show runawayjobs');
    return true;
  }
  if ((await system.run(`${bin}sacctmgr`, ['--immediate', ...query], options)).failed) return false;
  system.log(`closed the accounting records of ${jobs.length} jobs that slurmctld does not know`);
  return true;
}

/** `isAccountingCurrent`: slurmctld has sent all of its records, so that none of them could still end a job. */
export async function closeRunawayJobsTwice(
  system: System,
  settings: SupervisorSettings,
  isAccountingCurrent: () => boolean,
  ended: AbortSignal,
): Promise<void> {
  for (const waitMs of waitsMs) {
    await system.sleep(waitMs, ended);
    while (!ended.aborted && !(isAccountingCurrent() && (await closeRunawayJobs(system, settings))))
      await system.sleep(retryMs, ended);
  }
}
