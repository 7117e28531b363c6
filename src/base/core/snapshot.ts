// A snapshot holds all readings of one moment. Findings, plans and screens are computed from it alone, and never query
// a host themselves.

import type {BrickMountReading} from './facts/brick-mount.ts';
import type {DeployedReading} from './facts/deployed.ts';
import type {GaleraFacts, GaleraRecoveryFacts} from './facts/galera.ts';
import type {GlusterFacts, GlusterVolumeFacts} from './facts/gluster.ts';
import type {HostFacts, ReachFacts} from './facts/host.ts';
import type {InventoryFacts} from './facts/inventory.ts';
import type {KeepalivedFacts} from './facts/keepalived.ts';
import type {RedisFacts} from './facts/redis.ts';
import type {SlurmClusterFacts, SlurmFacts} from './facts/slurm.ts';
import type {SurveyFacts} from './facts/survey.ts';
import type {WebFacts} from './facts/web.ts';
import type {Text} from './message.ts';
import type {PowerFacts} from './power.ts';
import {type Instant, notAsked, type ReadError, type Reading} from './reading.ts';
import type {ResticListing} from './restic-snapshot.ts';
import {essentialServices, type HostName, managedServices, services, serviceTable} from './service.ts';

/** The probes that run on each controller. `reach` and `survey` also run on compute nodes. */
export type PerHostFacts = {
  readonly reach: ReachFacts;
  readonly host: HostFacts;
  readonly glusterfs: GlusterFacts;
  readonly mariadb: GaleraFacts;
  readonly redis: RedisFacts;
  readonly slurm: SlurmFacts;
  readonly keepalived: KeepalivedFacts;
  readonly web: WebFacts;
  readonly survey: SurveyFacts;
  readonly galeraRecovery: GaleraRecoveryFacts;
  readonly inventory: InventoryFacts;
};

/** The probes that run once for the whole cluster, on one elected controller. */
export type PerClusterFacts = {
  readonly glusterVolume: GlusterVolumeFacts;
  readonly slurmCluster: SlurmClusterFacts;
};

export type PerHostProbe = keyof PerHostFacts;
export type PerClusterProbe = keyof PerClusterFacts;
export type ProbeId = PerHostProbe | PerClusterProbe;

/** The probes that monitoring polls on each controller. */
export const polledProbes = ['reach', 'host', ...managedServices] as const;
/** All per-host probes, including those that only planning needs. */
export const hostProbes = [...polledProbes, 'survey', 'galeraRecovery', 'inventory'] as const;
export const clusterProbes = services.flatMap((id) => serviceTable[id].clusterProbe ?? []);
/** The probes for a plan that affects every service. */
export const planningProbes: readonly ProbeId[] = ['reach', 'host', ...essentialServices];

export type Snapshot = {
  readonly cluster: string;
  readonly at: Instant;
  readonly hosts: {readonly [P in PerHostProbe]: Readonly<Record<HostName, Reading<PerHostFacts[P]>>>};
  readonly shared: {readonly [P in PerClusterProbe]: Reading<PerClusterFacts[P]>};
  /** For planning only: the files that the configuration refers to, keyed by their local path. */
  readonly siteFiles?: Readonly<Record<string, {readonly text?: string; readonly unreadable?: string}>>;
  /** For planning only. Absent if the action needs no list, or if no controller can use the repository. */
  readonly resticListing?: ResticListing;
  /** For planning only: what earlier runs have deployed on each controller that could be surveyed. */
  readonly deployed?: Readonly<Record<HostName, DeployedReading>>;
  /** For planning only. */
  readonly brickMounts?: Readonly<Record<HostName, BrickMountReading>>;
  /** For planning only. Monitoring and failover never query a BMC. */
  readonly power?: PowerFacts;
  /** For planning only: the number of jobs that the action would disturb, or the reason why it is unknown. */
  readonly jobCount?: {readonly count: number} | {readonly why: Text};
  /** For planning only: the Galera servers that were watched and applied no change. */
  readonly stalledDatabases?: readonly HostName[];
};

/** A snapshot in which no probe has run yet. */
export function emptySnapshot(cluster: string, at: Instant): Snapshot {
  return {cluster, at, hosts: mapColumns(() => ({})), shared: {glusterVolume: notAsked, slurmCluster: notAsked}};
}

/** Builds `Snapshot.hosts` by calling `column` for each probe. */
export function mapColumns(
  column: <P extends PerHostProbe>(id: P) => Readonly<Record<HostName, Reading<PerHostFacts[P]>>>,
): Snapshot['hosts'] {
  return Object.fromEntries(hostProbes.map((id) => [id, column(id)])) as Snapshot['hosts'];
}

/** The reading of one probe on one host. Its kind is `none` if the probe did not run. */
export function readingOf<P extends PerHostProbe>(
  snapshot: Snapshot,
  probe: P,
  host: HostName,
): Reading<PerHostFacts[P]> {
  // A recording from an older build lacks the probes that were added later.
  return snapshot.hosts[probe]?.[host] ?? notAsked;
}

/** The error of a probe that failed on a reachable host. It says nothing about whether the service is running. */
export function errorOnReachableHost(snapshot: Snapshot, probe: PerHostProbe, host: HostName): ReadError | undefined {
  const reading = readingOf(snapshot, probe, host);
  return reading.kind === 'lost' && readingOf(snapshot, 'reach', host).kind === 'seen' ? reading.error : undefined;
}

/** A copy of the snapshot with one reading replaced. */
export function withHostReading<P extends PerHostProbe>(
  snapshot: Snapshot,
  probe: P,
  host: HostName,
  reading: Reading<PerHostFacts[P]>,
): Snapshot {
  return {...snapshot, hosts: {...snapshot.hosts, [probe]: {...snapshot.hosts[probe], [host]: reading}}};
}
