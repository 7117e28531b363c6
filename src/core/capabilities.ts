// The one table of what differs between versions of the programs that the phases set up. A phase asks for a capability by name and never
// for a distribution; another release is right as soon as its versions are known.

import type {SurveyFacts} from './facts/host.ts';

/** Programs whose version decides something, each by the packages that carry it: compute nodes have others than controllers. */
const packagesOf = {
  mariadb: ['mariadb-server'],
  redis: ['redis-server', 'valkey-server'],
  slurm: ['slurmctld', 'slurmd'],
  glusterfs: ['glusterfs-server', 'glusterfs-client'],
  keepalived: ['keepalived'],
  nginx: ['nginx'],
} as const;

export type Program = keyof typeof packagesOf;
export type Versions = Readonly<Record<Program, string>>;

type Since = {
  readonly program: Program;
  /** The first version that can. */
  readonly from: string;
  /** Earlier packages that can too. */
  readonly alsoIn?: (packageVersion: string) => boolean;
};

/** Each with the source that says so. */
const capabilities = {
  /** A password of its own between sentinels: `sentinel sentinel-pass`; before it `requirepass` serves for both (Redis 6.2, sentinel.c). */
  sentinelPassword: {program: 'redis', from: '6.2'},
  /** `AccountingStoreFlags=job_script` (Slurm, release notes of 21.08). */
  keepsJobScripts: {program: 'slurm', from: '21.08'},
  /** Control groups of version 2 (Slurm, release notes of 22.05: the plugin cgroup/v2). */
  unifiedCgroups: {program: 'slurm', from: '22.05'},
  /** slurmdbd's backup notices that the active one lost its power: keepalive on its connection (Slurm, NEWS of 22.05.0). */
  accountingNoticesPowerLoss: {program: 'slurm', from: '22.05'},
  /** `scontrol ping` prints nothing until it has asked all controllers (Slurm 23.02, ping_all_controllers). */
  pingAnswersAtOnce: {program: 'slurm', from: '23.02'},
  /** slurmctld keeps its port open while it answers nobody (Slurm, NEWS of 23.11.2). */
  portOpenWhileDeaf: {program: 'slurm', from: '23.11.2'},
  /** The packages' units run as `slurm`, with a folder of their own in /run (Slurm 23.11, etc/slurmdbd.service.in). */
  unitsRunAsSlurm: {program: 'slurm', from: '23.11'},
  /** `innodb_snapshot_isolation` is on by default, and slurmdbd fails with error 1020 (MariaDB 11.6.2, MDEV-35124). */
  snapshotIsolation: {program: 'mariadb', from: '11.6.2'},
  /** `http2 on;` instead of the option of `listen` (nginx 1.25.1, ngx_http_v2_module). */
  http2Directive: {program: 'nginx', from: '1.25.1'},
  /** glusterd's unit waits for the network to have its addresses (GlusterFS 11.0, pull request 2153). */
  glusterdAwaitsNetwork: {program: 'glusterfs', from: '11.0'},
  /** A brick that was started twice has port 0 on glusterd's record, not a wrong one (seen in the lab with 9.2 and 10.3). */
  brickPortRecord: {program: 'glusterfs', from: '10'},
  /** `fifo_write_vrrp_states_on_reload` (keepalived 2.2.5). */
  vrrpStatesOnReload: {program: 'keepalived', from: '2.2.5'},
  /**
   * Right checksums in VRRP 3: a build with link-time optimisation, as Ubuntu's since 21.04, computes wrong ones, and each member takes
   * itself for the only one (keepalived, issue 2160).
   */
  vrrpVersion3: {program: 'keepalived', from: '2.2.8', alsoIn: isBuiltWithoutLto},
} as const satisfies Readonly<Record<string, Since>>;

export type Capability = keyof typeof capabilities;

function isBuiltWithoutLto(packageVersion: string): boolean {
  return !/(?:build|ubuntu)\d/.test(packageVersion) || !isAtLeast(packageVersion, '2.2');
}

/** A program whose version is not given cannot. */
export function can(versions: Partial<Versions>, capability: Capability): boolean {
  const {program, from, alsoIn}: Since = capabilities[capability];
  const version = versions[program];
  return version !== undefined && (isAtLeast(version, from) || alsoIn?.(version) === true);
}

/** What a machine has or, where it is not installed yet, would install; the archive's own where it has not read its package sources. */
export function versionsOn({packages, offered, slurmPrefixVersion}: SurveyFacts, archive: Versions): Versions {
  const version = (program: Program): string => {
    const names = packagesOf[program];
    const among = (versions: SurveyFacts['offered']) => names.flatMap((name) => versions?.[name] ?? [])[0];
    return among(packages) ?? among(offered) ?? archive[program];
  };
  return {
    mariadb: version('mariadb'),
    redis: version('redis'),
    slurm: slurmPrefixVersion ?? version('slurm'),
    glusterfs: version('glusterfs'),
    keepalived: version('keepalived'),
    nginx: version('nginx'),
  };
}

/** The oldest versions that the phases can work with. */
const least = {mariadb: '10.5', redis: '6.0', slurm: '20.11'} as const;
const versioned = ['mariadb', 'redis', 'slurm'] as const;

/** Services that cannot be deployed with these versions; refused before anything is touched. */
export function tooOld(
  versions: Versions,
): readonly {readonly service: keyof typeof least; readonly version: string}[] {
  return versioned
    .filter((service) => !isAtLeast(versions[service], least[service]))
    .map((service) => ({service, version: shownVersion(versions[service])}));
}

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

// Versions as packages carry them, and their order as far as a number of the program itself says something.

/**
 * The program's own version in a package's: `1:2.2.4-0.2build1` → 2.2.4. `20.11.7+really20.11.4-2` is the older one that its maintainers
 * went back to (Debian's way of writing it). Null where no number stands there.
 */
export function programVersion(packageVersion: string): readonly number[] | null {
  return digitsOf(packageVersion)?.split('.').map(Number) ?? null;
}

function digitsOf(packageVersion: string): string | undefined {
  return /^\d+(?:\.\d+)*/.exec(packageVersion.replace(/^\d+:/, '').replace(/^.*\+really/, ''))?.[0];
}

/** Whether a program is that version or a later one: 10 is later than 9, and 6.2 the same as 6.2.0. One that cannot be read is not. */
export function isAtLeast(packageVersion: string, least: string): boolean {
  const [own, other] = [programVersion(packageVersion), programVersion(least)];
  if (own === null || other === null) return false;
  for (let index = 0; index < Math.max(own.length, other.length); index += 1) {
    const difference = (own[index] ?? 0) - (other[index] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/** `1:2.2.4-0.2build1` → `2.2.4`; what is no version stays as it is. */
export function shownVersion(packageVersion: string): string {
  return digitsOf(packageVersion) ?? packageVersion;
}
