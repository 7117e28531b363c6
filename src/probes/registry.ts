// All probes of the product by name, and which of them are asked on which controller.

import {arbitratorOf} from '../cluster/mariadb.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {ServiceId} from '../core/service.ts';
import type {PerClusterProbe, PerHostProbe, ProbeId} from '../core/snapshot.ts';
import {glusterProbe} from './glusterfs/read.ts';
import {glusterVolumeProbe} from './glusterfs/read-volume.ts';
import {hostProbe} from './host/read.ts';
import {inventoryProbe} from './inventory.ts';
import {keepalivedProbe} from './keepalived/read.ts';
import {galeraProbe} from './mariadb/read.ts';
import {galeraRecoveryProbe} from './mariadb/read-recovery.ts';
import type {PerClusterProbeDefinition, PerHostProbeDefinition, ProbeDefinition} from './probe.ts';
import {reachProbe} from './reach.ts';
import {redisProbe} from './redis/read.ts';
import {slurmProbe} from './slurm/read.ts';
import {slurmClusterProbe} from './slurm/read-cluster.ts';
import {surveyProbe} from './survey/read.ts';
import {webProbe} from './web/read.ts';

export const perHostProbes: {readonly [P in PerHostProbe]: PerHostProbeDefinition<P>} = {
  reach: reachProbe,
  host: hostProbe,
  glusterfs: glusterProbe,
  mariadb: galeraProbe,
  redis: redisProbe,
  slurm: slurmProbe,
  keepalived: keepalivedProbe,
  web: webProbe,
  survey: surveyProbe,
  galeraRecovery: galeraRecoveryProbe,
  inventory: inventoryProbe,
};

export const perClusterProbes: {readonly [P in PerClusterProbe]: PerClusterProbeDefinition<P>} = {
  glusterVolume: glusterVolumeProbe,
  slurmCluster: slurmClusterProbe,
};

/** Every probe, for those that only need intervals, timeouts and services. */
export const probeDefinitions: Readonly<Record<ProbeId, ProbeDefinition>> = {...perHostProbes, ...perClusterProbes};

/** What one look at the whole cluster asks: everything but the survey, which is for planning only. */
export const lookProbes: readonly ProbeId[] = [
  'reach',
  'host',
  'glusterfs',
  'glusterVolume',
  'mariadb',
  'redis',
  'slurm',
  'slurmCluster',
  'keepalived',
  'web',
];

/** The probes that a question about one service needs; `reach` always, because silence of a host is no news of a service. */
export function probesOf(service: ServiceId): readonly ProbeId[] {
  return lookProbes.filter((id) => id === 'reach' || probeDefinitions[id].service === service);
}

// Which probes are asked on which controller: what is enabled there, and the arbitrator's host for Galera.

const serviceOf = {
  glusterfs: 'glusterfs',
  mariadb: 'mariadb',
  redis: 'redis',
  slurm: 'slurm',
  keepalived: 'keepalived',
  web: 'web',
} as const;

export function asksOn(id: PerHostProbe, controller: ControllerConfig, config: ClusterConfig): boolean {
  if (id === 'reach' || id === 'host' || id === 'survey' || id === 'inventory') return true;
  if (id === 'galeraRecovery') return controller.services.mariadb;
  return controller.services[serviceOf[id]] || (id === 'mariadb' && isArbitrator(controller, config));
}

/** The controller whose arbitrator makes an even number of database nodes odd: the first without a server. */
export function isArbitrator(controller: ControllerConfig, config: ClusterConfig): boolean {
  return arbitratorOf(config)?.hostname === controller.hostname;
}
