// Which MariaDB and Slurm versions are compatible with each other during an upgrade.

import {isAtLeast, shownVersion} from './package-version.ts';

/** Long-term series in their order; only neighbours may be in one Galera cluster (MariaDB's upgrade guides for Galera). */
const mariadbSeries = ['10.4', '10.5', '10.6', '10.11', '11.4', '11.8', '12.3'];

export function mayReplicate(one: string, other: string): boolean {
  const rank = (version: string): number => mariadbSeries.findLastIndex((series) => isAtLeast(version, series));
  return Math.abs(rank(one) - rank(other)) <= 1;
}

/** Words of slurm.conf and cgroup.conf that end the daemons from that version on (Slurm's release notes). */
const goneFromSlurm: Readonly<Record<string, readonly string[]>> = {
  '21.08': ['CacheGroups', 'CheckpointType', 'MemLimitEnforce'],
  '22.05': ['TaskAffinity', 'CgroupReleaseAgentDir'],
  '23.02': ['SlurmctldPlugstack'],
  '23.11': ['select/cons_res', 'ConstrainKmemSpace', 'AllowedKmemSpace', 'MaxKmemPercent', 'MinKmemSpace'],
};

/** Those among these keys and values that this version no longer takes, each with the release that dropped it. */
export function goneSlurmKeys(words: readonly string[], version: string): readonly string[] {
  const used = new Set(words.map((word) => word.toLowerCase()));
  return Object.entries(goneFromSlurm).flatMap(([since, gone]) =>
    gone
      .filter((word) => used.has(word.toLowerCase()) && isAtLeast(version, since))
      .map((word) => `${word} (${since})`),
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
  return shownVersion(version).split('.').slice(0, 2).join('.');
}

/** Releases that read the state and database of this one, itself first: the next two, from 24.11 on three (Slurm's upgrade guide). */
export function slurmSuccessors(version: string): readonly string[] {
  const own = slurmSeries(version);
  const position = slurmReleases.indexOf(own);
  return position < 0
    ? [own]
    : slurmReleases.slice(position, position + 4).filter((each, index) => index < 3 || isAtLeast(each, '24.11'));
}
