// Lists the probe, judge, checks and commands of each service, and decides which probes run on which controller.

import type {ReadCommand} from '../base/core/read-command.ts';
import {mapServices, type ServiceId} from '../base/core/service.ts';
import {
  clusterProbes,
  type PerClusterProbe,
  type PerHostProbe,
  type ProbeId,
  polledProbes,
} from '../base/core/snapshot.ts';
import {isArbitrator} from '../engine/cluster/mariadb.ts';
import type {ClusterConfig, ControllerConfig} from '../engine/config/schema.ts';
import {siteMounts} from '../engine/config/storage.ts';
import type {CheckGroup} from './check-group.ts';
import {glusterChecks} from './glusterfs/checks.ts';
import {glusterCommands} from './glusterfs/commands.ts';
import {judgeGluster} from './glusterfs/judge.ts';
import {glusterProbe} from './glusterfs/read.ts';
import {glusterVolumeProbe} from './glusterfs/read-volume.ts';
import {hostChecks} from './host/checks.ts';
import {
  auditTailCommand,
  hostCommands,
  hostFailedUnitsCommand,
  hostFirewallCommand,
  hostQueuesCommand,
  operationLockCommand,
  siteMountCommand,
  userCheckLogsCommand,
} from './host/commands.ts';
import {judgeHost} from './host/judge.ts';
import {hostProbe} from './host/read.ts';
import {diskUsageCommand} from './host/read-disk-warnings.ts';
import {networkPingCommands} from './host/read-network-paths.ts';
import {editedSettingsCommand} from './host/read-revision.ts';
import {inventoryProbe} from './inventory.ts';
import type {JudgeService} from './judge-types.ts';
import {keepalivedChecks} from './keepalived/checks.ts';
import {keepalivedCommands} from './keepalived/commands.ts';
import {judgeKeepalived} from './keepalived/judge.ts';
import {keepalivedProbe} from './keepalived/read.ts';
import {galeraChecks} from './mariadb/checks.ts';
import {
  galeraCommands,
  galeraComparisonCommand,
  galeraComparisonTimerCommand,
  galeraNewDefaultFilesCommand,
  galeraRecoveryCommands,
  galeraStateCommand,
} from './mariadb/commands.ts';
import {judgeGalera} from './mariadb/judge.ts';
import {galeraProbe} from './mariadb/read.ts';
import {galeraRecoveryProbe} from './mariadb/read-recovery.ts';
import type {PerClusterProbeDefinition, PerHostProbeDefinition, ProbeDefinition} from './probe.ts';
import {reachProbe} from './reach.ts';
import {redisChecks} from './redis/checks.ts';
import {redisUnitsCommand} from './redis/commands.ts';
import {judgeRedis} from './redis/judge.ts';
import {redisProbe} from './redis/read.ts';
import {slurmChecks} from './slurm/checks.ts';
import {slurmClusterCommands} from './slurm/cluster-commands.ts';
import {slurmCommands} from './slurm/commands.ts';
import {judgeSlurm} from './slurm/judge.ts';
import {slurmProbe} from './slurm/read.ts';
import {slurmClusterProbe} from './slurm/read-cluster.ts';
import {surveyProbe} from './survey/read.ts';
import {webChecks} from './web/checks.ts';
import {webCommands} from './web/commands.ts';
import {judgeWeb} from './web/judge.ts';
import {webProbe} from './web/read.ts';

export type WatchedService<Id extends ServiceId> = {
  readonly probe: PerHostProbeDefinition<Id>;
  readonly judge: JudgeService;
  /** The checks that a plan step may wait for. */
  readonly checks: CheckGroup;
  /** Every command that the service's probes may run. A restricted account is allowed exactly these. */
  commands(config: ClusterConfig): readonly ReadCommand[];
};

export const watchedServices: {readonly [Id in ServiceId]: WatchedService<Id>} = {
  glusterfs: {probe: glusterProbe, judge: judgeGluster, checks: glusterChecks, commands: glusterCommands},
  mariadb: {
    probe: galeraProbe,
    judge: judgeGalera,
    checks: galeraChecks,
    commands: (config) => [
      ...galeraCommands(),
      galeraComparisonCommand(),
      galeraComparisonTimerCommand(),
      galeraNewDefaultFilesCommand(),
      galeraStateCommand(),
      ...galeraRecoveryCommands(config),
    ],
  },
  redis: {probe: redisProbe, judge: judgeRedis, checks: redisChecks, commands: (config) => [redisUnitsCommand(config)]},
  slurm: {
    probe: slurmProbe,
    judge: judgeSlurm,
    checks: slurmChecks,
    commands: (config) => [...slurmCommands(config), ...slurmClusterCommands(config)],
  },
  keepalived: {probe: keepalivedProbe, judge: judgeKeepalived, checks: keepalivedChecks, commands: keepalivedCommands},
  web: {probe: webProbe, judge: judgeWeb, checks: webChecks, commands: () => webCommands},
  host: {
    probe: hostProbe,
    judge: judgeHost,
    checks: hostChecks,
    commands: (config) => [
      ...hostCommands(config),
      ...siteMounts(config).map(siteMountCommand),
      ...networkPingCommands(config),
      hostFailedUnitsCommand(),
      hostQueuesCommand(),
      hostFirewallCommand,
      editedSettingsCommand,
      diskUsageCommand,
      userCheckLogsCommand,
      operationLockCommand,
      auditTailCommand,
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

/** Every probe, for callers that need only intervals, timeouts and services. */
export const probeDefinitions: Readonly<Record<ProbeId, ProbeDefinition>> = {...perHostProbes, ...perClusterProbes};

/** The probes of a full status check. The on-demand probes that planning uses are not included. */
export const statusProbes: readonly ProbeId[] = [...polledProbes, ...clusterProbes];

/** The probes needed to check one service. `reach` is always included, to distinguish host from service failures. */
export function probesForService(service: ServiceId): readonly ProbeId[] {
  return statusProbes.filter((id) => id === 'reach' || probeDefinitions[id].service === service);
}

/** Whether a probe runs on a controller: its service is enabled there, or the host is the Galera arbitrator. */
export function runsOnController(id: PerHostProbe, controller: ControllerConfig, config: ClusterConfig): boolean {
  if (id === 'reach' || id === 'host' || id === 'survey' || id === 'inventory') return true;
  if (id === 'galeraRecovery') return controller.services.mariadb;
  return controller.services[id] || (id === 'mariadb' && isArbitrator(controller, config));
}
