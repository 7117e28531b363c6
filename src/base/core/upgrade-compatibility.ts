// Which MariaDB and Slurm versions are compatible with each other during an upgrade.

import {displayVersion, isAtLeast} from './package-version.ts';

/**
 * The long-term series in order. Only adjacent series may share a Galera cluster (MariaDB's upgrade guides for Galera).
 */
const mariadbSeries = ['10.4', '10.5', '10.6', '10.11', '11.4', '11.8', '12.3'];

export function canShareGaleraCluster(one: string, other: string): boolean {
  const rank = (version: string): number => mariadbSeries.findLastIndex((series) => isAtLeast(version, series));
  return Math.abs(rank(one) - rank(other)) <= 1;
}

/**
 * Keys and values of slurm.conf and cgroup.conf that stop the daemons from starting, by the release that removed them
 * (Slurm's release notes).
 */
const removedSlurmSettings: Readonly<Record<string, readonly string[]>> = {
  '21.08': ['CacheGroups', 'CheckpointType', 'MemLimitEnforce'],
  '22.05': ['TaskAffinity', 'CgroupReleaseAgentDir'],
  '23.02': ['SlurmctldPlugstack'],
  '23.11': ['select/cons_res', 'ConstrainKmemSpace', 'AllowedKmemSpace', 'MaxKmemPercent', 'MinKmemSpace'],
};

/** Those of the given keys and values that this version no longer accepts, each with the release that removed it. */
export function removedSlurmKeys(settings: readonly string[], version: string): readonly string[] {
  const used = new Set(settings.map((setting) => setting.toLowerCase()));
  return Object.entries(removedSlurmSettings).flatMap(([since, removed]) =>
    removed
      .filter((setting) => used.has(setting.toLowerCase()) && isAtLeast(version, since))
      .map((setting) => `${setting} (${since})`),
  );
}

const slurmReleases = [
  '19.05',
  '20.02',
  '20.11',
  '21.08',
  '22.05',
  '23.02',
  '23.11',
  '24.05',
  '24.11',
  '25.05',
  '25.11',
  '26.05',
  '26.11',
];

export function slurmSeries(version: string): string {
  return displayVersion(version).split('.').slice(0, 2).join('.');
}

/**
 * The releases that can read this release's state and database, starting with itself. These are the next two, or the
 * next three from 24.11 on (Slurm's upgrade guide).
 */
export function slurmSuccessors(version: string): readonly string[] {
  const ownVersion = slurmSeries(version);
  const position = slurmReleases.indexOf(ownVersion);
  return position < 0
    ? [ownVersion]
    : slurmReleases.slice(position, position + 4).filter((each, index) => index < 3 || isAtLeast(each, '24.11'));
}
