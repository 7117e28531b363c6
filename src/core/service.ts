// The services that controllers run, when a unit of theirs does its work, and how many make a majority.

import type {UnitFacts} from './facts/host.ts';
import type {PerClusterProbe} from './snapshot.ts';

/** What everybody may know of a service. How it is watched: probes/services.ts; how it is operated: actions/services.ts. */
type Service = {
  /** Its daemons, as Debian and Ubuntu name them. */
  readonly units: readonly string[];
  /** Its loss is the cluster's loss. */
  readonly countsForTolerance: boolean;
  /** What is asked once for all controllers, besides the probe of its own name. */
  readonly clusterProbe?: PerClusterProbe;
};

/** In the order in which they start. */
const table = {
  glusterfs: {units: ['glusterd'], countsForTolerance: true, clusterProbe: 'glusterVolume'},
  mariadb: {units: ['mariadb', 'garb'], countsForTolerance: true},
  redis: {units: ['redis-server', 'redis-sentinel'], countsForTolerance: true},
  slurm: {units: ['munge', 'slurmctld', 'slurmdbd'], countsForTolerance: true, clusterProbe: 'slurmCluster'},
  keepalived: {units: ['keepalived'], countsForTolerance: true},
  web: {units: ['nginx'], countsForTolerance: false},
  host: {units: ['chrony', 'ssh'], countsForTolerance: false},
} satisfies Record<string, Service>;

export type ServiceId = keyof typeof table;
/** One that a controller may be without. */
export type ManagedService = Exclude<ServiceId, 'host'>;

export const serviceTable: Readonly<Record<ServiceId, Service>> = table;
export const services = Object.keys(table) as readonly ServiceId[];
export const managedServices = services.filter((id) => id !== 'host');
export const countingServices = services.filter((id) => serviceTable[id].countsForTolerance);

/** One value a service. */
export function mapServices<T>(of: (id: ServiceId) => T): Readonly<Record<ServiceId, T>> {
  return Object.fromEntries(services.map((id) => [id, of(id)])) as Record<ServiceId, T>;
}

/** A controller's or compute node's host name as the configuration writes it. */
export type HostName = string;

/** The unit runs as systemd sees it. `reloading` still serves; `activating` does not yet. */
export function isRunning(unit: Pick<UnitFacts, 'active'> | null | undefined): boolean {
  return unit?.active === 'active' || unit?.active === 'reloading';
}

/** The least number of `voters` that is more than half of them. */
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}
