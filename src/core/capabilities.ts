// The one table of what differs between versions of the programs that the phases set up. A phase asks for a capability by name and never
// for a distribution; another release is right as soon as its versions are known.

import type {SurveyFacts} from './facts/survey.ts';
import {isAtLeast, shownVersion} from './package-version.ts';

export {shownVersion} from './package-version.ts'; // FORWARD
export {goneSlurmKeys, mayReplicate, slurmSeries, slurmSuccessors} from './upgrade-compatibility.ts'; // FORWARD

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
