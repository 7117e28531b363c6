// Lists the findings that are only transient effects of an automatic failover.

import type {Finding, FindingCode} from '../../base/core/finding.ts';
import {consequences, type Scope, vipReleaseCodes, webDependencyCodes} from './consequences.ts';

function lasting(seconds: number, codes: readonly FindingCode[]): readonly (readonly [FindingCode, number])[] {
  return codes.map((code) => [code, seconds]);
}

/**
 * The findings that appear during an automatic failover, and for how many seconds each is at most a warning. The times
 * are about twice what the drills measure (docs/development/measurements.md). A finding that lasts longer gets its own
 * severity back and is reported separately.
 */
export const failoverGraceSeconds: ReadonlyMap<FindingCode, number> = new Map([
  ...lasting(5, ['VipAbsent', 'VipOwnerUnseen', 'GaleraSqlSilent']),
  ...lasting(12, [
    'GaleraViewsDiffer',
    'GaleraUnknownMember',
    'GaleraFlowControl',
    'GaleraLinkFlaps',
    'GaleraPeerDelayed',
    ...vipReleaseCodes,
  ]),
  ...lasting(12, [
    'RedisFailoverUnderWay',
    'RedisMasterDownAgreed',
    'RedisMasterSuspected',
    'RedisMasterLost',
    'RedisNoMaster',
    'RedisSentinelsDisagree',
    'RedisNoReplica',
    'RedisWritesRefused',
    'RedisNotAnswering',
    'RedisClusterSlotsFailing',
    'RedisClusterSlotsSuspected',
    'RedisClusterDisagreement',
  ]),
  ...lasting(25, [
    'RedisStaleMaster',
    'RedisReplicaLinkDown',
    'RedisReplicaSyncing',
    'RedisReplicaOfAnother',
    'RedisReplicaSilent',
  ]),
  ...lasting(15, [
    'GlusterMountHung',
    'GlusterPeerAsymmetry',
    'SlurmStateDirUnreadable',
    'SlurmTakeoverImminent',
    'ReadingLost',
    'WebServiceSilent',
    'WebServiceNowhere',
    ...webDependencyCodes,
  ]),
  ...lasting(25, [
    'SlurmTakeoverUnderWay',
    'SlurmHeartbeatLate',
    'SlurmNobodyInControl',
    'SlurmControlUnknown',
    'SlurmControlDisputed',
    'SlurmStateDirDiverged',
    'SlurmLeaseVoterDown',
    'SlurmctldNotAnswering',
    'SlurmctldUnasked',
    'SlurmClusterUnread',
    'GlusterVolumeUnseen',
    'GlusterHealUnknown',
    'VipStaleNeighbour',
    // A failed check is repeated after 10 s, so its result outlasts the fault.
    'UserCheckFailed',
    'UserCheckUnexplained',
  ]),
]);

/** Whether the finding is a transient effect of the failover that this failure triggers. */
export function isDisturbedBy({service}: Scope, finding: Finding): boolean {
  return (
    failoverGraceSeconds.has(finding.code) &&
    [service, ...consequences[service].disturbs].some((each) => each === finding.service)
  );
}
