// Judges whether users can submit and start jobs: the job table, and whether any node is open to them.

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {Finding} from '../../base/core/finding.ts';
import {joinTexts} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {countJobs, countUsableNodes, defaultMaxJobCount, nearlyFullShare} from './obstacles.ts';

/** Finished jobs fill the rest of the table. */
const fullShare = 0.98;
const base = {where: 'cluster', service: 'slurm'} as const;

export function judgeObstacles(cluster: SlurmClusterFacts, maxJobCount = defaultMaxJobCount): readonly Finding[] {
  return [...judgeJobTable(cluster, maxJobCount), ...judgeReservations(cluster)];
}

function judgeJobTable(cluster: SlurmClusterFacts, limit: number): readonly Finding[] {
  const jobs = countJobs(cluster);
  if (jobs < nearlyFullShare * limit) return [];
  const largest = cluster.largestSubmitter;
  const owner =
    largest === undefined
      ? t('their owners were not read')
      : t('the user {user} has {jobs} of them', {user: largest.user, jobs: largest.jobs});
  const evidence = {command: `sdiag on ${cluster.askedOf}`, raw: JSON.stringify(cluster.jobsByState)};
  const found = {...base, params: {jobs, limit, owner}, evidence};
  return jobs >= fullShare * limit
    ? [{...found, code: 'SlurmJobTableFull', level: 'critical'}]
    : [{...found, code: 'SlurmJobTableFilling', level: 'warning'}];
}

function judgeReservations(cluster: SlurmClusterFacts): readonly Finding[] {
  const reserved = cluster.nodesReserved ?? 0;
  if (reserved === 0 || reserved < countUsableNodes(cluster)) return [];
  const listed = (cluster.reservations ?? []).map(({name, end}) => t('{name} until {end}', {name, end}));
  const reservations = listed.length === 0 ? '?' : joinTexts(listed, ', ');
  const evidence = {command: `sinfo on ${cluster.askedOf}`, raw: JSON.stringify(cluster.nodesByState)};
  return [{...base, code: 'SlurmAllNodesReserved', level: 'warning', params: {reservations}, evidence}];
}
