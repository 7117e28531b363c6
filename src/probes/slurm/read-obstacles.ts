// Reads why jobs cannot be submitted or started. Each command runs only if the summary shows such an obstacle.

import {isDeepStrictEqual} from 'node:util';
import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {parseRecords} from '../../base/core/slurm/rows.ts';
import {sameKey} from '../../base/core/slurm-conf.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {slurmDrainsCommand, slurmJobOwnersCommand, slurmReservationsCommand} from './cluster-commands.ts';
import {countJobs, defaultMaxJobCount, isDrained, nearlyFullShare} from './obstacles.ts';
import {parseNodes} from './parse-cluster.ts';

type Summary = Pick<SlurmClusterFacts, 'badNodes' | 'nodesReserved' | 'jobsByState'>;
type Obstacles = Pick<
  SlurmClusterFacts,
  'drainedBySlurm' | 'isDrainOriginUnknown' | 'reservations' | 'largestSubmitter'
>;

/** Listing more jobs would take too long, and would load slurmctld. */
const maxJobsForOwners = 50_000;

/** Omits the reservations or the largest submitter if that command failed. */
export async function readObstacles(
  reader: HostReader,
  {config: {slurm}, before}: {readonly config: ClusterConfig; readonly before: SlurmClusterFacts | null},
  summary: Summary,
  signal: AbortSignal,
): Promise<Obstacles> {
  const readIf = async (isNeeded: boolean, command: ReadCommand): Promise<string | null> =>
    isNeeded ? completeStdout((await reader.readAll([command], signal))[0]) : null;
  const jobs = countJobs(summary);
  const limit = Object.entries(slurm.options ?? {}).find(([key]) => sameKey(key, 'MaxJobCount'))?.[1];
  const isNearlyFull = jobs >= nearlyFullShare * Number(limit ?? defaultMaxJobCount);
  // squeue makes slurmctld serialise every job, so it runs again only after the queue has changed by a tenth.
  const earlier = before?.largestSubmitter;
  const known = isNearlyFull && earlier !== undefined && Math.abs(earlier.of - jobs) < jobs / 10 ? earlier : undefined;
  const [drains, reservations, owners] = await Promise.all([
    readIf(summary.badNodes.some(isDrained), slurmDrainsCommand(slurm)),
    readIf(summary.nodesReserved !== undefined, slurmReservationsCommand(slurm)),
    readIf(isNearlyFull && known === undefined && jobs <= maxJobsForOwners, slurmJobOwnersCommand(slurm)),
  ]);
  const largest = mostFrequentOwner(owners ?? '');
  const largestSubmitter = largest === undefined ? known : {...largest, of: jobs};
  return {
    ...(drains === null
      ? earlierDrainOrigin(summary, before)
      : {drainedBySlurm: parseDrainsBySlurm(drains, reader.host)}),
    ...(reservations !== null && {reservations: parseActiveReservations(reservations)}),
    ...(largestSubmitter && {largestSubmitter}),
  };
}

/** The previous reading holds while the same nodes are drained for the same reasons. */
function earlierDrainOrigin(summary: Summary, before: SlurmClusterFacts | null): Obstacles {
  const drained = summary.badNodes.filter(isDrained);
  if (drained.length === 0) return {};
  return before?.drainedBySlurm !== undefined && isDeepStrictEqual(drained, before.badNodes.filter(isDrained))
    ? {drainedBySlurm: before.drainedBySlurm}
    : {isDrainOriginUnknown: true};
}

export function mostFrequentOwner(text: string): {readonly user: string; readonly jobs: number} | undefined {
  return [...Map.groupBy(text.match(/\S+/g) ?? [], (user) => user)]
    .map(([user, {length: jobs}]) => ({user, jobs}))
    .toSorted((a, b) => b.jobs - a.jobs)[0];
}

/** slurmd drains its node as root, so only the reason tells that from an operator (slurm_update_node in its source). */
const slurmdReasons = ['SlurmdSpoolDir is full', 'switch_g_job_postfini failed', 'Cannot collect energy data.'];

/** slurmctld records its own drains under SlurmUser, and an operator's under that operator's name. */
export function parseDrainsBySlurm(text: string, where: string): SlurmClusterFacts['badNodes'] {
  const lines = [...text.matchAll(/^(slurm|root)\|([A-Za-z_]+[^|A-Za-z_\n]*\|\d+\|[^|\n]*\|(.*))/gm)].flatMap(
    ([, user, line = '', reason = '']) => (user === 'slurm' || slurmdReasons.includes(reason) ? line : []),
  );
  return parseNodes(lines.join('\n'), where).badNodes.filter(isDrained);
}

export function parseActiveReservations(text: string): NonNullable<SlurmClusterFacts['reservations']> {
  return parseRecords(text, ['ReservationName', 'EndTime', 'State'])
    .filter(({State}) => State === 'ACTIVE')
    .map((record) => ({name: record.ReservationName, end: record.EndTime.replace('T', ' ')}));
}
