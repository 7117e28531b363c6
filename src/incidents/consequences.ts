// Lists which findings indicate the failure of each service, and which findings are only consequences of it.

import type {Finding} from '../core/finding.ts';
import {serviceNamedIn} from '../core/order.ts';
import {type HostName, mapServices, type ServiceId, services} from '../core/service.ts';

type Consequences = {
  /** Findings that say that the service itself has failed on a controller, the most telling first. */
  readonly causes: readonly string[];
  /** What is then found on the same controller, */
  readonly here: readonly string[];
  /** and on the others or of the cluster. */
  readonly around: readonly string[];
  /** The service serves nobody. */
  readonly outage: readonly string[];
  /** Services that fail over or stall for a moment because of it (`passingSeconds`). */
  readonly disturbs: readonly ServiceId[];
};

export const codes = (text: string): readonly string[] => text.trim().split(/\s+/);
const givesUpAddress = 'KeepalivedFault KeepalivedCheckFailing VipOnUnhealthyNode';
const webSuffers = 'WebServiceDegraded WebServiceFailed';

const known: Readonly<Partial<Record<ServiceId, Consequences>>> = {
  glusterfs: {
    causes: codes('GlusterdDown GlusterBrickDown GlusterBrickUnreachable GlusterMountMissing'),
    here: codes(`GlusterBrickUnseen GlusterSelfHealDown GlusterMountHung GlusterWriteCheckStale GlusterPeersApart GlusterPeerAsymmetry
      GlusterNotDeployedHere SlurmStateDirLocal SlurmStateDirUnreadable SlurmTakeoverImminent ${givesUpAddress} ${webSuffers}`),
    around: codes('GlusterVolumeBusy GlusterVolumeUnseen GlusterHealPending GlusterHealUnknown'),
    outage: codes('GlusterQuorumLost GlusterVolumeStopped'),
    disturbs: ['slurm', 'keepalived', 'web'],
  },
  mariadb: {
    causes: codes('GaleraAllDown GaleraNodeDown GaleraUnknownMember GaleraSqlSilent GaleraPartitionMinority'),
    here: codes(`GaleraNodeLost GaleraJoining GaleraNotSynced GaleraNotReady GaleraArbitratorMissing GaleraNotDeployedHere GaleraQueue
      ${givesUpAddress} ${webSuffers}`),
    around: codes(
      'GaleraDonor GaleraFlowControl GaleraLag GaleraSizeCritical GaleraPeerDelayed GaleraLinkFlaps SlurmAccountingDown SlurmAccountingQueue',
    ),
    outage: codes('GaleraAllDown GaleraNonPrimary GaleraUnobservable GaleraWaitsForPrimary GaleraMembersMissing'),
    disturbs: ['keepalived', 'web'],
  },
  redis: {
    causes: codes('RedisNodeDown RedisNotAnswering RedisSentinelDown'),
    here: codes(`RedisNodeLost RedisLoading RedisStaleMaster RedisReplicaLinkDown RedisReplicaSyncing RedisReplicaSilent RedisReplicaLag
      RedisReplicaOfAnother RedisNoQuorum RedisSentinelNotAnswering RedisSentinelsMissing RedisSentinelTilt RedisClusterNodeFailed
      RedisClusterNodeSuspected RedisClusterStateFail ${givesUpAddress} ${webSuffers}`),
    around: codes('RedisMasterWithoutReplica RedisSentinelsTooFew RedisMasterSuspected'),
    outage: codes('RedisNoMaster RedisMasterLost RedisClusterDown RedisWritesRefused'),
    disturbs: ['web', 'keepalived'],
  },
  slurm: {
    causes: codes('SlurmMungeDown SlurmctldDown SlurmdbdDown SlurmctldNotAnswering SlurmctldFailed'),
    here: codes(
      'SlurmctldLost SlurmctldUnasked SlurmLeaseVoterDown SlurmSupervisorUnresponsive SlurmReplicaIncomplete',
    ),
    around: codes('SlurmAccountingDown SlurmAccountingQueue SlurmClusterUnread SlurmJobsNotSaved'),
    outage: codes('SlurmNoController SlurmNobodyInControl SlurmLeaseNoQuorum'),
    disturbs: ['web'],
  },
  keepalived: {
    causes: codes('KeepalivedDown'),
    here: codes(
      `KeepalivedLost KeepalivedNotReady KeepalivedStateUnknown VipOrphaned VipMaintenance VipStaleNeighbour ${givesUpAddress}`,
    ),
    around: codes('VipOwnerUnseen'),
    outage: codes('VipAbsent'),
    disturbs: [],
  },
  web: {
    causes: codes('WebProxyDown WebServiceDown'),
    here: codes(`WebControllerGone WebServiceStarting WebServiceSilent WebProxySilent ${givesUpAddress} ${webSuffers}`),
    around: codes('WebVersionsDiffer'),
    outage: codes('WebServiceNowhere'),
    disturbs: ['keepalived'],
  },
  host: {
    causes: [],
    here: codes(
      'ControllerLost ControllerUnreachable ManagementPathLost NodePartitioned TimeNotSynchronised DrillResidue',
    ),
    around: [],
    outage: [],
    disturbs: [],
  },
};

/** The findings of a service without an entry stand each for itself. */
export const consequences = mapServices(
  (id): Consequences => known[id] ?? {causes: [], here: [], around: [], outage: [], disturbs: []},
);

/** One fault that several rules find: the most telling code, and its other sides. */
export const sidesOf: Readonly<Record<string, readonly string[]>> = {
  VipDuplicate: codes('VipOrphaned VipStaleNeighbour NoTolerance'),
  DiskDatadirFull: codes('DiskFull'),
};

export function isSideOf(cause: Finding, {code, where}: Finding): boolean {
  return sidesOf[cause.code]?.includes(code) === true && [where, 'cluster'].includes(cause.where);
}

const lasting = (seconds: number, text: string) => codes(text).map((code) => [code, seconds] as const);

/**
 * What a cluster shows while it fails over by itself, and for how many seconds that is no more than a warning: about twice what
 * the drills measure (docs/limits.md). What lasts longer has its own level again, and stands for itself.
 */
export const passingSeconds: ReadonlyMap<string, number> = new Map([
  ...lasting(5, 'VipAbsent VipOwnerUnseen GaleraSqlSilent'),
  ...lasting(
    12,
    `GaleraViewsDiffer GaleraUnknownMember GaleraFlowControl GaleraLinkFlaps GaleraPeerDelayed ${givesUpAddress}`,
  ),
  ...lasting(
    12,
    `RedisFailoverUnderWay RedisMasterDownAgreed RedisMasterSuspected RedisMasterLost RedisNoMaster RedisSentinelsDisagree
    RedisNoReplica RedisWritesRefused RedisNotAnswering RedisClusterSlotsFailing RedisClusterSlotsSuspected RedisClusterDisagreement`,
  ),
  ...lasting(25, 'RedisStaleMaster RedisReplicaLinkDown RedisReplicaSyncing RedisReplicaOfAnother RedisReplicaSilent'),
  ...lasting(
    15,
    `GlusterMountHung GlusterPeerAsymmetry SlurmStateDirUnreadable SlurmTakeoverImminent ReadingLost WebServiceSilent WebServiceNowhere ${webSuffers}`,
  ),
  ...lasting(
    25,
    `SlurmTakeoverUnderWay SlurmHeartbeatLate SlurmNobodyInControl SlurmControlUnknown SlurmControlDisputed SlurmStateDirDiverged
    SlurmLeaseVoterDown SlurmctldNotAnswering SlurmctldUnasked SlurmClusterUnread GlusterVolumeUnseen GlusterHealUnknown VipStaleNeighbour`,
  ),
]);

/** A service on a controller that a cause has taken away; `cluster`: on all of them. */
export type Scope = {readonly service: ServiceId; readonly host: HostName | 'cluster'};

/** Whether the finding is what that service's absence there looks like, however long it lasts. */
export function followsFrom({service, host}: Scope, {code, where, params}: Finding): boolean {
  const {causes, here, around, outage} = consequences[service];
  if (code === 'NoTolerance' || around.includes(code) || outage.includes(code)) return true;
  if (host !== 'cluster' && host !== where && host !== params['peer']) return false;
  if (code === 'ReadingLost') return params['service'] === service;
  if (['UnitFailed', 'UnitMasked', 'RestartPending'].includes(code))
    return serviceNamedIn(String(params['unit'])) === service;
  return causes.includes(code) || here.includes(code);
}

/** Whether the finding is a moment of the failover that the absence sets off. */
export function isDisturbedBy({service}: Scope, finding: Finding): boolean {
  return (
    passingSeconds.has(finding.code) &&
    [service, ...consequences[service].disturbs].some((each) => each === finding.service)
  );
}

export function outageOf({code, level}: Finding): ServiceId | undefined {
  return level === 'warning' ? undefined : services.find((service) => consequences[service].outage.includes(code));
}

/** While one of these is found, clients of the service wait or may: nobody says that all goes on. */
export const interruptions: readonly string[] = [
  ...services.flatMap((service) => consequences[service].outage),
  ...codes(`RedisFailoverUnderWay RedisMasterDownAgreed RedisClusterSlotsFailing SlurmTakeoverUnderWay SlurmControlUnknown SlurmClusterUnread
    GlusterMountHung VipOnUnhealthyNode VipOwnerUnseen`),
];
