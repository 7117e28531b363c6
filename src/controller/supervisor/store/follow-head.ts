// Keeps this host's replica complete and small, and reports jobs that only this host knew of when it was replaced.

import type {GenerationSummary, SupervisorStatus} from '../../../base/core/facts/slurm-lease.ts';
import {leasePaths} from '../../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../../base/core/system-code.ts';
import type {ClusterAccess} from '../cluster-access.ts';
import {writeLostJobs} from '../lease/records.ts';
import {type Generation, generationName, packsOf, summaryOf} from '../state/generation.ts';
import {isIssuedSince, jobIdRangeOf} from '../state/job-ids.ts';
import {type JobFiles, keepLostJobs, readJobs} from '../state/lost-jobs.ts';

/** The status that shows whether a term is still ending can be a moment late. */
const tailSettleMs = 5000;

/** After this, a tail whose term the head no longer lists cannot be compared with anything. */
const tailLifetimeMs = 7 * 24 * 3600 * 1000;

/** Fetches the packs that this host lacks. The generation is recorded only when it is complete here. */
export async function replicateHead({replicas}: ClusterAccess, head: Generation): Promise<void> {
  const present = await replicas.local.packIds();
  for (const id of packsOf(head).filter((each) => !present.has(each))) await replicas.loadPack(id);
  const [newest] = await replicas.local.generations();
  if (newest === undefined || generationName(newest) !== generationName(head))
    await replicas.local.writeGeneration(head);
}

/** Reads every pack of the head, which replaces a damaged one from a peer. */
export async function scrubHead({replicas}: ClusterAccess, head: Generation): Promise<void> {
  for (const id of packsOf(head)) await replicas.loadPack(id);
}

/** Reads the packs of every generation on this host. A damaged one is moved away, and so counts as missing. */
export async function verifyGenerations({replicas: {local}}: ClusterAccess): Promise<void> {
  for (const id of new Set((await local.generations()).flatMap(packsOf))) await local.readPack(id);
}

export async function summarizeGenerations({replicas: {local}}: ClusterAccess): Promise<readonly GenerationSummary[]> {
  // A generation is recorded after its packs, so the generations must be listed first.
  const generations = await local.generations();
  const present = await local.packIds();
  return generations.map((generation) => ({
    ...summaryOf(generation),
    ...(packsOf(generation).every((id) => present.has(id)) ? {} : {isIncomplete: true}),
  }));
}

export async function settleTails(access: ClusterAccess, head: Generation): Promise<void> {
  const {system, settings, etcd, replicas} = access;
  if (await isEndingTerm(access, head)) return;
  for (const {generation: tail, ageMs} of await replicas.local.tails()) {
    const ended = head.endedTerms.find(({termId}) => termId === tail.termId);
    const isDue = ended === undefined ? tail.termId !== head.termId && ageMs > tailLifetimeMs : ageMs > tailSettleMs;
    if (!isDue) continue;
    if (ended !== undefined && !tail.holdsMessages) {
      const lost = await unreplicatedJobs(access, tail, head, ended.accountedUntil);
      const about = {cause: 'failover', host: settings.host, directory: replicas.local.lostJobsDirectory} as const;
      const report = await keepLostJobs(system, lost, about);
      if (report !== null) {
        await writeLostJobs(etcd, `${tail.termId}/unreplicated`, report);
        system.log(
          `${report.count} jobs were accepted here and never replicated; their scripts are in ${report.directory}`,
        );
      }
    }
    await replicas.local.removeTail(tail);
  }
}

/** A replaced supervisor writes its tail once more. Without the earlier tail, the packs of that one could be deleted. */
async function isEndingTerm({system, settings}: ClusterAccess, head: Generation): Promise<boolean> {
  if (head.host === settings.host) return false;
  const text = await unlessMissing(system.files.readFile(leasePaths.supervisorStatus, 'utf8'));
  const status: SupervisorStatus | null = text === null ? null : JSON.parse(text);
  return status !== null && status.role !== 'standby';
}

/**
 * A job from before the last wrap of the IDs can look like a new one, but the head still has it. Unlike after a restore,
 * the IDs suffice to compare the jobs, because the successor has skipped all that this host could have issued.
 */
async function unreplicatedJobs(
  {system, settings, replicas}: ClusterAccess,
  tail: Generation,
  head: Generation,
  accountedUntil: number,
): Promise<JobFiles> {
  const jobIds = jobIdRangeOf(await system.files.readFile(settings.slurmConf, 'utf8'));
  const newer = await readJobs(system, tail.jobPacks, replicas.loadPack, (id) =>
    isIssuedSince(id, accountedUntil, jobIds),
  );
  if (newer.size === 0) return newer;
  const kept = await readJobs(system, head.jobPacks, replicas.loadPack, (id) => newer.has(id));
  return new Map([...newer].filter(([id]) => !kept.has(id)));
}
