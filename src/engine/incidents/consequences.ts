// Lists which findings indicate the failure of each service, and which findings are only consequences of it.

import type {Finding, FindingCode} from '../../base/core/finding.ts';
import {serviceNamedIn} from '../../base/core/planned-change.ts';
import {type HostName, mapServices, type ServiceId, services} from '../../base/core/service.ts';
import type {UserCheckName} from '../../base/core/user-checks.ts';

type Consequences = {
  /** The findings that mean that the service itself has failed on a controller, most specific first. */
  readonly causes: readonly FindingCode[];
  /** The findings that such a failure causes on the same controller. */
  readonly onSameHost: readonly FindingCode[];
  /** The findings that it causes on other controllers or for the cluster. */
  readonly elsewhere: readonly FindingCode[];
  /** The findings that mean that the service is unavailable everywhere. */
  readonly outage: readonly FindingCode[];
  /** The services that fail over or stall briefly as a result; see `failoverGraceSeconds`. */
  readonly disturbs: readonly ServiceId[];
};

/** A failing service makes its controller fail the keepalived checks and release the VIP. */
export const vipReleaseCodes: readonly FindingCode[] = [
  'KeepalivedFault',
  'KeepalivedCheckFailing',
  'VipOnUnhealthyNode',
];
/** The web services report the failure of a service that they depend on. */
export const webDependencyCodes: readonly FindingCode[] = ['WebServiceDegraded', 'WebServiceFailed'];

const consequencesByService: Readonly<Partial<Record<ServiceId, Consequences>>> = {
  glusterfs: {
    causes: [
      'GlusterVolumeStopped',
      'GlusterPeerRejected',
      'GlusterdDown',
      'GlusterBrickDown',
      'GlusterBrickUnreachable',
      'GlusterMountMissing',
    ],
    onSameHost: [
      'GlusterBrickUnseen',
      'GlusterSelfHealDown',
      'GlusterMountHung',
      'GlusterWriteCheckStale',
      'GlusterPeersApart',
      'GlusterPeerAsymmetry',
      'GlusterNotDeployedHere',
      'SlurmStateDirLocal',
      'SlurmStateDirUnreadable',
      'SlurmTakeoverImminent',
      ...vipReleaseCodes,
      ...webDependencyCodes,
    ],
    elsewhere: ['GlusterVolumeBusy', 'GlusterVolumeUnseen', 'GlusterHealPending', 'GlusterHealUnknown'],
    outage: ['GlusterQuorumLost', 'GlusterVolumeStopped'],
    disturbs: ['slurm', 'keepalived', 'web'],
  },
  mariadb: {
    causes: [
      'GaleraAllDown',
      'GaleraWaitsForPrimary',
      'GaleraNonPrimary',
      'GaleraNodeDown',
      'GaleraUnknownMember',
      'GaleraSqlSilent',
      'GaleraPartitionMinority',
      'GaleraStalled',
      'GaleraNotApplying',
    ],
    onSameHost: [
      'GaleraNodeLost',
      'GaleraJoining',
      'GaleraNotSynced',
      'GaleraNotReady',
      'GaleraArbitratorMissing',
      'GaleraNotDeployedHere',
      'GaleraQueue',
      'GaleraFlowControl',
      ...vipReleaseCodes,
      ...webDependencyCodes,
    ],
    elsewhere: [
      'GaleraDonor',
      'GaleraFlowControl',
      'GaleraLag',
      'GaleraSizeCritical',
      'GaleraPeerDelayed',
      'GaleraLinkFlaps',
      'SlurmAccountingDown',
      'SlurmAccountingQueue',
    ],
    outage: [
      'GaleraAllDown',
      'GaleraNonPrimary',
      'GaleraUnobservable',
      'GaleraWaitsForPrimary',
      'GaleraMembersMissing',
    ],
    disturbs: ['keepalived', 'web'],
  },
  redis: {
    causes: ['RedisNodeDown', 'RedisNotAnswering', 'RedisSentinelDown'],
    onSameHost: [
      'RedisNodeLost',
      'RedisLoading',
      'RedisStaleMaster',
      'RedisReplicaLinkDown',
      'RedisReplicaSyncing',
      'RedisReplicaSilent',
      'RedisReplicaLag',
      'RedisReplicaOfAnother',
      'RedisNoQuorum',
      'RedisSentinelNotAnswering',
      'RedisSentinelsMissing',
      'RedisSentinelTilt',
      'RedisClusterNodeFailed',
      'RedisClusterNodeSuspected',
      'RedisClusterStateFail',
      ...vipReleaseCodes,
      ...webDependencyCodes,
    ],
    elsewhere: ['RedisMasterWithoutReplica', 'RedisSentinelsTooFew', 'RedisMasterSuspected'],
    outage: ['RedisNoMaster', 'RedisMasterLost', 'RedisClusterDown', 'RedisWritesRefused'],
    disturbs: ['web', 'keepalived'],
  },
  slurm: {
    causes: ['SlurmMungeDown', 'SlurmctldDown', 'SlurmdbdDown', 'SlurmctldNotAnswering', 'SlurmctldFailed'],
    onSameHost: [
      'SlurmctldLost',
      'SlurmctldUnasked',
      'SlurmLeaseVoterDown',
      'SlurmSupervisorUnresponsive',
      'SlurmReplicaIncomplete',
    ],
    elsewhere: ['SlurmAccountingDown', 'SlurmAccountingQueue', 'SlurmClusterUnread', 'SlurmJobsNotSaved'],
    outage: ['SlurmNoController', 'SlurmNobodyInControl', 'SlurmTakeoverNeeded', 'SlurmLeaseNoQuorum'],
    disturbs: ['web'],
  },
  keepalived: {
    causes: ['KeepalivedDown'],
    onSameHost: [
      'KeepalivedLost',
      'KeepalivedNotReady',
      'KeepalivedStateUnknown',
      'VipOrphaned',
      'VipMaintenance',
      'VipMasterWithoutAddress',
      'VipStaleNeighbour',
      ...vipReleaseCodes,
    ],
    elsewhere: ['VipOwnerUnseen'],
    outage: ['VipAbsent'],
    disturbs: [],
  },
  web: {
    causes: ['WebProxyDown', 'WebServiceDown'],
    onSameHost: [
      'WebControllerGone',
      'WebServiceStarting',
      'WebServiceSilent',
      'WebProxySilent',
      ...vipReleaseCodes,
      ...webDependencyCodes,
    ],
    elsewhere: ['WebVersionsDiffer'],
    outage: ['WebServiceNowhere'],
    disturbs: ['keepalived'],
  },
  host: {
    causes: [],
    onSameHost: [
      'ControllerLost',
      'ControllerUnreachable',
      'ManagementPathLost',
      'NodePartitioned',
      'TimeNotSynchronised',
      'DrillResidue',
    ],
    elsewhere: [],
    outage: [],
    disturbs: [],
  },
};

/** The findings of a service without an entry are all reported separately. */
export const consequences = mapServices(
  (id): Consequences =>
    consequencesByService[id] ?? {causes: [], onSameHost: [], elsewhere: [], outage: [], disturbs: []},
);

export const majorityLossCodes: readonly FindingCode[] = ['ControllerMajorityLost', 'QuorumLostInMaintenance'];

/** glusterd stops its brick without server quorum, and slurmdbd waits for the database. */
const majorityLossSymptoms: readonly FindingCode[] = [
  'GlusterBrickDown',
  'GlusterMountMissing',
  'GlusterMountHung',
  'GlusterWriteCheckStale',
  'RedisNoQuorum',
  'RedisNoReplica',
  'RedisReplicaLinkDown',
  'RedisClusterStateFail',
  'SlurmdbdDown',
  'WebServiceSilent',
  ...vipReleaseCodes,
  ...webDependencyCodes,
];

/** Faults that several rules detect: the most specific code, and the other codes that describe the same fault. */
export const symptomsByCause: Readonly<Partial<Record<FindingCode, readonly FindingCode[]>>> = {
  VipDuplicate: ['VipOrphaned', 'VipStaleNeighbour', 'NoTolerance'],
  ...Object.fromEntries(majorityLossCodes.map((code) => [code, majorityLossSymptoms])),
  DiskDatadirFull: ['DiskFull'],
  VrrpAdvertsNotReceived: ['VipDuplicate', 'VipStaleNeighbour', 'NoTolerance'],
};

/** What the probes of the services see while a user check fails. */
const symptomsByUserCheck: Readonly<Record<string, readonly FindingCode[]>> = {
  slurm: ['SlurmClusterUnread', 'SlurmControlUnknown', 'SlurmctldUnasked', 'SlurmctldNotAnswering', 'NoTolerance'],
  nodes: ['SlurmNodesDown'],
  accounting: ['SlurmAccountingDown', 'SlurmAccountingQueue'],
  store: ['GlusterWriteCheckStale', ...vipReleaseCodes, ...webDependencyCodes],
  database: [
    'GaleraReadOnly',
    'GaleraDesynced',
    'GaleraDonor',
    'GaleraQueue',
    'GaleraLag',
    'SlurmAccountingDown',
    'SlurmAccountingQueue',
    ...webDependencyCodes,
  ],
  redis: ['RedisMemoryHigh', ...webDependencyCodes],
} satisfies Partial<Record<UserCheckName, readonly FindingCode[]>>;

/** These findings name a cause that was read. Their symptoms belong to them, whichever appeared first. */
export function isDiagnosedCause({code}: Finding): boolean {
  return code === 'UserCheckFailed' || code === 'VrrpAdvertsNotReceived' || majorityLossCodes.includes(code);
}

/** `key` is the key of a finding, which starts with its code. */
export function hasSymptoms(key: string): boolean {
  const [code = ''] = key.split('@');
  return code === 'UserCheckFailed' || code in symptomsByCause;
}

export function isSymptomOf(cause: Finding, {code, where}: Finding): boolean {
  const symptoms =
    cause.code === 'UserCheckFailed' ? symptomsByUserCheck[String(cause.params['name'])] : symptomsByCause[cause.code];
  return symptoms?.includes(code) === true && (isDiagnosedCause(cause) || [where, 'cluster'].includes(cause.where));
}

/** A service that a cause has made unavailable on one controller, or on all of them (`cluster`). */
export type Scope = {readonly service: ServiceId; readonly host: HostName | 'cluster'};

/** Whether the finding is a lasting consequence of that service being unavailable there. */
export function followsFrom({service, host}: Scope, {code, where, params}: Finding): boolean {
  const {causes, onSameHost, elsewhere, outage} = consequences[service];
  if (code === 'NoTolerance' || elsewhere.includes(code) || outage.includes(code)) return true;
  if (host !== 'cluster' && host !== where && host !== params['peer']) return false;
  if (code === 'ReadingLost') return params['service'] === service;
  if (['UnitFailed', 'UnitMasked', 'RestartPending'].includes(code))
    return serviceNamedIn(String(params['unit'])) === service;
  return causes.includes(code) || onSameHost.includes(code);
}

export function outageOf({code, level}: Finding): ServiceId | undefined {
  return level === 'warning' ? undefined : services.find((service) => consequences[service].outage.includes(code));
}

/** While one of these findings exists, clients may be blocked, so no summary says that all services are available. */
export const interruptions: readonly FindingCode[] = [
  ...services.flatMap((service) => consequences[service].outage),
  'RedisFailoverUnderWay',
  'RedisMasterDownAgreed',
  'RedisClusterSlotsFailing',
  'SlurmTakeoverUnderWay',
  'SlurmControlUnknown',
  'SlurmClusterUnread',
  'GlusterMountHung',
  'VipOnUnhealthyNode',
  'VipOwnerUnseen',
];
