// A Snapshot: all readings at a moment. Judges, actions and screens take it; nobody fetches behind its back.

import type {GaleraFacts, GaleraRecoveryFacts} from './facts/galera.ts';
import type {GlusterFacts, GlusterVolumeFacts} from './facts/gluster.ts';
import type {HostFacts, ReachFacts} from './facts/host.ts';
import type {InventoryFacts} from './facts/inventory.ts';
import type {KeepalivedFacts} from './facts/keepalived.ts';
import type {RedisFacts} from './facts/redis.ts';
import type {SlurmClusterFacts, SlurmFacts} from './facts/slurm.ts';
import type {SurveyFacts} from './facts/survey.ts';
import type {WebFacts} from './facts/web.ts';
import {type Instant, notAsked, type Reading} from './reading.ts';
import {countingServices, type HostName, managedServices, services, serviceTable} from './service.ts';

/** Probes that are read once a controller (or, for `reach`, `survey`, also once a compute node). */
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

/** Probes that are read once for the cluster, from one elected controller. */
export type PerClusterFacts = {
  readonly glusterVolume: GlusterVolumeFacts;
  readonly slurmCluster: SlurmClusterFacts;
};

export type PerHostProbe = keyof PerHostFacts;
export type PerClusterProbe = keyof PerClusterFacts;
export type ProbeId = PerHostProbe | PerClusterProbe;

/** What is asked of each controller again and again. */
export const polledProbes = ['reach', 'host', ...managedServices] as const;
/** With those that only plans ask for. */
export const hostProbes = [...polledProbes, 'survey', 'galeraRecovery', 'inventory'] as const;
export const clusterProbes = services.flatMap((id) => serviceTable[id].clusterProbe ?? []);
/** What a plan that touches every service has to know. */
export const planningProbes: readonly ProbeId[] = ['reach', 'host', ...countingServices];

export type Snapshot = {
  readonly cluster: string;
  readonly at: Instant;
  readonly hosts: {readonly [P in PerHostProbe]: Readonly<Record<HostName, Reading<PerHostFacts[P]>>>};
  readonly shared: {readonly [P in PerClusterProbe]: Reading<PerClusterFacts[P]>};
  /** For plans only: the files that the configuration names, by their path on this machine. */
  readonly siteFiles?: Readonly<Record<string, {readonly text?: string; readonly unreadable?: string}>>;
};

/** A snapshot in which nothing has been asked yet. */
export function emptySnapshot(cluster: string, at: Instant): Snapshot {
  return {cluster, at, hosts: mapColumns(() => ({})), shared: {glusterVolume: notAsked, slurmCluster: notAsked}};
}

/** The readings by host of every probe, each as `column` makes them. */
export function mapColumns(
  column: <P extends PerHostProbe>(id: P) => Readonly<Record<HostName, Reading<PerHostFacts[P]>>>,
): Snapshot['hosts'] {
  return Object.fromEntries(hostProbes.map((id) => [id, column(id)])) as Snapshot['hosts'];
}

/** The reading of one probe on one host; what was never asked reads `none`. */
export function readingOf<P extends PerHostProbe>(
  snapshot: Snapshot,
  probe: P,
  host: HostName,
): Reading<PerHostFacts[P]> {
  // A recording of an older build has no column for a probe that came later.
  return snapshot.hosts[probe]?.[host] ?? notAsked;
}

/** The snapshot with another reading of that probe on that host. */
export function withHostReading<P extends PerHostProbe>(
  snapshot: Snapshot,
  probe: P,
  host: HostName,
  reading: Reading<PerHostFacts[P]>,
): Snapshot {
  return {...snapshot, hosts: {...snapshot.hosts, [probe]: {...snapshot.hosts[probe], [host]: reading}}};
}
