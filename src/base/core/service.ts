// The services that run on the controllers, and two definitions that all of them share: a running unit and a majority.

import type {UnitFacts} from './facts/host.ts';
import type {PerClusterProbe} from './snapshot.ts';

/** The general properties of a service. Its probes are in probes/services.ts and its actions in actions/services.ts. */
type Service = {
  /** Its systemd units, as Debian and Ubuntu name them. */
  readonly units: readonly string[];
  /** The cluster is unusable without this service, so it counts towards the cluster's fault tolerance. */
  readonly countsForTolerance: boolean;
  /** The phase of `setup` that deploys it alone, if there is one. */
  readonly phase?: 1 | 2 | 3 | 4 | 5 | 6;
  /** A probe that runs once for the whole cluster, in addition to the per-host probe with the service's name. */
  readonly clusterProbe?: PerClusterProbe;
};

/** The services in start order. */
const table = {
  glusterfs: {units: ['glusterd'], countsForTolerance: true, clusterProbe: 'glusterVolume', phase: 1},
  mariadb: {units: ['mariadb', 'garb'], countsForTolerance: true, phase: 2},
  redis: {units: ['redis-server', 'redis-sentinel'], countsForTolerance: true, phase: 3},
  slurm: {units: ['munge', 'slurmctld', 'slurmdbd'], countsForTolerance: true, clusterProbe: 'slurmCluster', phase: 4},
  keepalived: {units: ['keepalived'], countsForTolerance: true, phase: 5},
  web: {units: ['nginx'], countsForTolerance: false, phase: 6},
  host: {units: ['chrony', 'ssh'], countsForTolerance: false},
} satisfies Record<string, Service>;

export type ServiceId = keyof typeof table;
/** A service that can be enabled or disabled per controller. */
export type ManagedService = Exclude<ServiceId, 'host'>;

export const serviceTable: Readonly<Record<ServiceId, Service>> & typeof table = table;
export const services = Object.keys(table) as readonly ServiceId[];
export const managedServices = services.filter((id) => id !== 'host');
export const essentialServices = services.filter((id) => serviceTable[id].countsForTolerance);

/** The phases that prepare and verify have no service. */
export function serviceOfPhase(phase: number | undefined): ManagedService | undefined {
  return managedServices.find((id) => serviceTable[id].phase === phase);
}

/** Builds a record with one value per service. */
export function mapServices<T>(of: (id: ServiceId) => T): Readonly<Record<ServiceId, T>> {
  return Object.fromEntries(services.map((id) => [id, of(id)])) as Record<ServiceId, T>;
}

/** The name of a controller or compute node, as written in the configuration. */
export type HostName = string;

/** A `reloading` unit still serves requests, and an `activating` one does not yet. */
export function isRunning(unit: Pick<UnitFacts, 'active'> | null | undefined): boolean {
  return unit?.active === 'active' || unit?.active === 'reloading';
}

/** The smallest number that is more than half of `voters`. */
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}
