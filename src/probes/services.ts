// How each service is watched: its probe, its judge, its checks and its commands; and what is asked on which controller.

import {isArbitrator} from '../cluster/mariadb.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {Look} from '../core/argv.ts';
import {mapServices, type ServiceId} from '../core/service.ts';
import {clusterProbes, type PerClusterProbe, type PerHostProbe, type ProbeId, polledProbes} from '../core/snapshot.ts';
import type {CheckGroup} from './check-group.ts';
import {glusterChecks} from './glusterfs/checks.ts';
import {glusterLooks} from './glusterfs/commands.ts';
import {judgeGluster} from './glusterfs/judge.ts';
import {glusterProbe} from './glusterfs/read.ts';
import {glusterVolumeProbe} from './glusterfs/read-volume.ts';
import {hostChecks} from './host/checks.ts';
import {
  auditTailLook,
  hostFailedUnitsLook,
  hostFirewallLook,
  hostLooks,
  hostQueuesLook,
  operationLockLook,
} from './host/commands.ts';
import {judgeHost} from './host/judge.ts';
import {hostProbe} from './host/read.ts';
import {inventoryProbe} from './inventory.ts';
import type {JudgeService} from './judge-kit.ts';
import {keepalivedChecks} from './keepalived/checks.ts';
import {judgeKeepalived} from './keepalived/judge.ts';
import {keepalivedLooks, keepalivedProbe} from './keepalived/read.ts';
import {galeraChecks} from './mariadb/checks.ts';
import {galeraLooks, galeraRecoveryLooks, galeraStateLook} from './mariadb/commands.ts';
import {judgeGalera} from './mariadb/judge.ts';
import {galeraProbe} from './mariadb/read.ts';
import {galeraRecoveryProbe} from './mariadb/read-recovery.ts';
import type {PerClusterProbeDefinition, PerHostProbeDefinition, ProbeDefinition} from './probe.ts';
import {reachProbe} from './reach.ts';
import {redisChecks} from './redis/checks.ts';
import {judgeRedis} from './redis/judge.ts';
import {redisProbe, redisUnitsLook} from './redis/read.ts';
import {slurmChecks} from './slurm/checks.ts';
import {slurmLooks} from './slurm/commands.ts';
import {judgeSlurm} from './slurm/judge.ts';
import {slurmProbe} from './slurm/read.ts';
import {slurmClusterProbe} from './slurm/read-cluster.ts';
import {surveyProbe} from './survey/read.ts';
import {webChecks} from './web/checks.ts';
import {judgeWeb} from './web/judge.ts';
import {webLooks, webProbe} from './web/read.ts';

export type WatchedService<Id extends ServiceId> = {
  readonly probe: PerHostProbeDefinition<Id>;
  readonly judge: JudgeService;
  /** What a step of a plan may wait for. */
  readonly checks: CheckGroup;
  /** All that its probes may send; a restricted account is allowed exactly these. */
  commands(config: ClusterConfig): readonly Look[];
};

export const watchedServices: {readonly [Id in ServiceId]: WatchedService<Id>} = {
  glusterfs: {probe: glusterProbe, judge: judgeGluster, checks: glusterChecks, commands: glusterLooks},
  mariadb: {
    probe: galeraProbe,
    judge: judgeGalera,
    checks: galeraChecks,
    commands: (config) => [...galeraLooks(), galeraStateLook(), ...galeraRecoveryLooks(config)],
  },
  redis: {probe: redisProbe, judge: judgeRedis, checks: redisChecks, commands: (config) => [redisUnitsLook(config)]},
  slurm: {probe: slurmProbe, judge: judgeSlurm, checks: slurmChecks, commands: slurmLooks},
  keepalived: {probe: keepalivedProbe, judge: judgeKeepalived, checks: keepalivedChecks, commands: keepalivedLooks},
  web: {probe: webProbe, judge: judgeWeb, checks: webChecks, commands: () => webLooks},
  host: {
    probe: hostProbe,
    judge: judgeHost,
    checks: hostChecks,
    commands: (config) => [
      ...hostLooks(config),
      hostFailedUnitsLook(),
      hostQueuesLook(),
      hostFirewallLook,
      operationLockLook,
      auditTailLook,
    ],
  },
};

type Definitions<Id extends PerHostProbe> = {readonly [P in Id]: PerHostProbeDefinition<P>};

export const perHostProbes: Definitions<PerHostProbe> = {
  ...(mapServices((id) => watchedServices[id].probe) as Definitions<ServiceId>),
  reach: reachProbe,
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
export const lookProbes: readonly ProbeId[] = [...polledProbes, ...clusterProbes];

/** The probes that a question about one service needs; `reach` always, because silence of a host is no news of a service. */
export function probesOf(service: ServiceId): readonly ProbeId[] {
  return lookProbes.filter((id) => id === 'reach' || probeDefinitions[id].service === service);
}

// Which probes are asked on which controller: what is enabled there, and the arbitrator's host for Galera.

export function asksOn(id: PerHostProbe, controller: ControllerConfig, config: ClusterConfig): boolean {
  if (id === 'reach' || id === 'host' || id === 'survey' || id === 'inventory') return true;
  if (id === 'galeraRecovery') return controller.services.mariadb;
  return controller.services[id] || (id === 'mariadb' && isArbitrator(controller, config));
}
