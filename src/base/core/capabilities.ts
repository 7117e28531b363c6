// The single table of what differs between versions of the managed programs. A phase tests for a capability by name and
// never for a distribution, so a new release works as soon as its package versions are known.

import type {SurveyFacts} from './facts/survey.ts';
import {displayVersion, isAtLeast} from './package-version.ts';
import {localVersions} from './software.ts';

/**
 * The programs whose version matters, with the packages that contain them. Compute nodes have different packages than
 * controllers.
 */
const packagesByProgram = {
  mariadb: ['mariadb-server'],
  redis: ['redis-server', 'valkey-server'],
  slurm: ['slurmctld', 'slurmd', 'slurm-smd'],
  glusterfs: ['glusterfs-server', 'glusterfs-client'],
  keepalived: ['keepalived'],
  nginx: ['nginx'],
} as const;

export type Program = keyof typeof packagesByProgram;
export type Versions = Readonly<Record<Program, string>>;

type CapabilityRule = {
  readonly program: Program;
  /** The first version that has the capability. */
  readonly from: string;
  /** Recognises earlier packages that have it too. */
  readonly alsoIn?: (packageVersion: string) => boolean;
};

/** Each entry cites its source. */
const capabilities = {
  /**
   * Sentinels have a separate password, `sentinel sentinel-pass`. Earlier versions use `requirepass` for both purposes
   * (Redis 6.2, sentinel.c).
   */
  sentinelPassword: {program: 'redis', from: '6.2'},
  /** Sentinels have ACL users (Redis 6.2, sentinel.c). */
  sentinelUsers: {program: 'redis', from: '6.2'},
  /** `CLUSTER ADDSLOTSRANGE` (Redis 7.0). */
  slotRanges: {program: 'redis', from: '7.0'},
  /** `AccountingStoreFlags=job_script` (Slurm, release notes of 21.08). */
  keepsJobScripts: {program: 'slurm', from: '21.08'},
  /** cgroup v2 (Slurm, release notes of 22.05: the plugin cgroup/v2). */
  unifiedCgroups: {program: 'slurm', from: '22.05'},
  /** The backup slurmdbd uses TCP keepalive, and so detects that the active one lost power (Slurm, NEWS of 22.05.0). */
  accountingNoticesPowerLoss: {program: 'slurm', from: '22.05'},
  /** `scontrol ping` prints nothing until it has queried all controllers (Slurm 23.02, ping_all_controllers). */
  pingAnswersAtOnce: {program: 'slurm', from: '23.02'},
  /** `slurmctld --systemd` survives a reconfiguration that fails (Slurm 23.11, controller.c, _try_to_reconfig). */
  hasSystemdMode: {program: 'slurm', from: '23.11'},
  /** The packaged units run as `slurm`, with their own directory in /run (Slurm 23.11, etc/slurmdbd.service.in). */
  unitsRunAsSlurm: {program: 'slurm', from: '23.11'},
  /**
   * `innodb_snapshot_isolation` is on by default, which makes slurmdbd fail with error 1020 (MariaDB 11.6.2,
   * MDEV-35124).
   */
  snapshotIsolation: {program: 'mariadb', from: '11.6.2'},
  /** `http2 on;` instead of the option of `listen` (nginx 1.25.1, ngx_http_v2_module). */
  http2Directive: {program: 'nginx', from: '1.25.1'},
  /** glusterd's unit waits until the network has its addresses (GlusterFS 11.0, pull request 2153). */
  glusterdAwaitsNetwork: {program: 'glusterfs', from: '11.0'},
  /**
   * For a brick that was started twice, glusterd records port 0 instead of a wrong port (observed in the lab with 9.2
   * and 10.3).
   */
  brickPortRecord: {program: 'glusterfs', from: '10'},
  /** `fifo_write_vrrp_states_on_reload` (keepalived 2.2.5). */
  vrrpStatesOnReload: {program: 'keepalived', from: '2.2.5'},
  /**
   * VRRP 3 checksums are correct. Earlier builds with link-time optimisation, such as Ubuntu's since 21.04, compute
   * wrong checksums, so each member believes that it is alone (keepalived, issue 2160).
   */
  vrrpVersion3: {program: 'keepalived', from: '2.2.8', alsoIn: isBuiltWithoutLto},
} as const satisfies Readonly<Record<string, CapabilityRule>>;

export type Capability = keyof typeof capabilities;

function isBuiltWithoutLto(packageVersion: string): boolean {
  return !/(?:build|ubuntu)\d/.test(packageVersion) || !isAtLeast(packageVersion, '2.2');
}

/** Returns false if the program's version is not given. */
export function hasCapability(versions: Partial<Versions>, capability: Capability): boolean {
  const {program, from, alsoIn}: CapabilityRule = capabilities[capability];
  const version = versions[program];
  return version !== undefined && (isAtLeast(version, from) || alsoIn?.(version) === true);
}

/**
 * The versions that a host has installed or would install. If the host has no package lists yet, the versions of the
 * distribution's archive are used.
 */
export function versionsOnHost(
  {packages, local, offered, slurmPrefixVersion}: SurveyFacts,
  archive: Versions,
): Versions {
  const version = (program: Program): string => {
    const names = packagesByProgram[program];
    const findIn = (versions: SurveyFacts['offered']) => names.flatMap((name) => versions?.[name] ?? [])[0];
    return findIn(packages) ?? findIn(localVersions(local)) ?? findIn(offered) ?? archive[program];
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

/** The oldest versions that the phases support. */
const minimumVersions = {mariadb: '10.5', redis: '6.0', slurm: '20.11'} as const;
const programsWithMinimum = ['mariadb', 'redis', 'slurm'] as const;

/** The services whose versions are too old to deploy. Setup refuses them before it changes anything. */
export function unsupportedVersions(
  versions: Versions,
): readonly {readonly service: keyof typeof minimumVersions; readonly version: string}[] {
  return programsWithMinimum
    .filter((service) => !isAtLeast(versions[service], minimumVersions[service]))
    .map((service) => ({service, version: displayVersion(versions[service])}));
}
