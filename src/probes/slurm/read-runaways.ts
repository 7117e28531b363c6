// Finds runaway jobs: those that have not ended according to the accounting, although slurmctld does not know them.

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {Instant} from '../../base/core/reading.ts';
import {splitRows} from '../../base/core/slurm/rows.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {slurmJobIdsCommand, slurmOpenRecordsCommand} from './cluster-commands.ts';
import {countJobs} from './obstacles.ts';

type Context = {readonly config: ClusterConfig; readonly before: SlurmClusterFacts | null; readonly now: Instant};
/** `submitted` is a local time in ISO 8601. */
type Job = {readonly id: string; readonly submitted: string};
type Summary = Pick<SlurmClusterFacts, 'jobsByState' | 'dbdQueue'>;
type Runaways = Pick<SlurmClusterFacts, 'runaways'>;

/** squeue makes slurmctld serialise every job, so a longer queue is not compared. `report` compares any queue. */
const maxJobs = 10_000;
const maxKeptIds = 20;
const intervalMs = 300_000;
/** A finding should disappear soon after the records were closed. */
const intervalWhileFoundMs = 20_000;

/**
 * Reads the accounting, and returns a function that compares it with the queue once the summary is known. A job that
 * finishes in between is still in the queue. The previous result is kept whenever no comparison is made.
 */
export async function beginRunawayCheck(
  reader: HostReader,
  {config, before, now}: Context,
  signal: AbortSignal,
): Promise<(summary: Summary) => Promise<Runaways>> {
  const {slurm} = config;
  const earlier = before?.runaways;
  const unchanged = earlier === undefined ? {} : {runaways: earlier};
  const isDue = earlier === undefined || now - earlier.at >= (earlier.count > 0 ? intervalWhileFoundMs : intervalMs);
  if (!slurm.accounting || !isDue || (before !== null && countJobs(before) > maxJobs)) return async () => unchanged;
  const readJobs = async (command: ReadCommand): Promise<readonly Job[] | undefined> => {
    const text = completeStdout((await reader.readAll([command], signal))[0]);
    return text === null ? undefined : splitRows(text, ['id', 'submitted']).filter(({id}) => /^\d+$/.test(id));
  };
  const open = await readJobs(slurmOpenRecordsCommand(config));
  return async (summary) => {
    // The end of a job may still be among the messages that slurmctld has queued for slurmdbd.
    if (open === undefined || (summary.dbdQueue ?? 0) > 0 || countJobs(summary) > maxJobs) return unchanged;
    const known = open.length === 0 ? [] : await readJobs(slurmJobIdsCommand(slurm));
    if (known === undefined) return unchanged;
    // After a loss, slurmctld can issue the ID again. The record of a resized job is newer than its submission.
    const queued = Map.groupBy(known, ({id}) => id);
    const isKnown = (record: Job): boolean =>
      (queued.get(record.id) ?? []).some(({submitted}) => submitted <= record.submitted);
    const ids = [...new Set(open.filter((record) => !isKnown(record)).map(({id}) => id))];
    return {runaways: {at: now, count: ids.length, ids: ids.slice(0, maxKeptIds)}};
  };
}
