// Messages of the findings about Redis, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const redisMessages = defineMessages({
  RedisNodeDown: {
    en: 'Redis on {host} (port {port}) is not running: {unit} is {state}',
    ko: '{host}의 Redis(포트 {port})가 실행 중이 아닙니다: {unit} 상태 {state}',
  },
  RedisNodeLost: {
    en: 'Redis on {host} is unavailable because the controller is down',
    ko: '{host} 장애로 Redis가 중단되었습니다',
  },
  RedisNotAnswering: {
    en: 'Redis on {host} (port {port}) is running but does not respond: {error}',
    ko: '{host}의 Redis(포트 {port})가 실행 중이지만 응답하지 않습니다: {error}',
  },
  RedisLoading: {
    en: 'Redis on {host} (port {port}) is still loading its data',
    ko: '{host}의 Redis(포트 {port})가 아직 데이터를 로드하는 중입니다',
  },
  RedisAofFailing: {
    en: 'Redis on {host} (port {port}) cannot write its append-only file and refuses writes',
    ko: '{host}의 Redis(포트 {port})가 AOF 파일을 쓰지 못해 쓰기를 거부합니다',
  },
  RedisAofRewriteFailing: {
    en: 'Redis on {host} (port {port}) could not rewrite its append-only file, which keeps growing',
    ko: '{host}의 Redis(포트 {port})가 AOF 파일을 다시 쓰지 못해 파일이 계속 커집니다',
  },
  RedisSaveFailing: {
    en: 'The last RDB snapshot of Redis on {host} (port {port}) failed',
    ko: '{host}의 Redis(포트 {port})가 마지막 RDB 스냅샷을 저장하지 못했습니다',
  },
  RedisNoPersistence: {
    en: 'Redis on {host} (port {port}) has no persistence; a restart as master would lose all data',
    ko: '{host}의 Redis(포트 {port})가 데이터를 디스크에 저장하지 않습니다. 마스터로 재시작하면 모든 데이터가 유실됩니다',
  },
  RedisMemoryHigh: {
    en: 'Redis on {host} (port {port}) uses {percent} % of its maxmemory',
    ko: '{host}의 Redis(포트 {port})가 maxmemory의 {percent}%를 사용 중입니다',
  },
  RedisEvicting: {
    en: 'Redis on {host} (port {port}) evicted {count} keys to free memory',
    ko: '{host}의 Redis(포트 {port})가 메모리 확보를 위해 키 {count}개를 삭제했습니다',
  },
  RedisReplicaLinkDown: {
    en: 'The Redis replica on {host} has been disconnected from its master for {seconds} s',
    ko: '{host}의 Redis 복제본이 {seconds}초 동안 마스터와 연결되지 않았습니다',
  },
  RedisReplicaSyncing: {
    en: 'The Redis replica on {host} is performing a full resynchronisation',
    ko: '{host}의 Redis 복제본이 전체 재동기화 중입니다',
  },
  RedisReplicaSilent: {
    en: 'The Redis replica on {host} has received nothing from its master for {seconds} s',
    ko: '{host}의 Redis 복제본이 {seconds}초 동안 마스터에서 데이터를 받지 못했습니다',
  },
  RedisReplicaLag: {
    en: 'The Redis replica on {host} is {bytes} bytes behind its master',
    ko: '{host}의 Redis 복제본이 마스터보다 {bytes}바이트 뒤처져 있습니다',
  },
  RedisReplicaOfAnother: {
    en: 'The Redis replica on {host} replicates from {follows}, but the master is {master}',
    ko: '{host}의 Redis 복제본이 {follows}에서 복제하고 있지만 마스터는 {master}입니다',
  },
  RedisReplicaWritable: {
    en: 'The Redis replica on {host} accepts writes, which its master will overwrite',
    ko: '{host}의 Redis 복제본이 쓰기를 허용합니다. 기록된 내용은 마스터가 덮어씁니다',
  },
  RedisNoReplica: {
    en: 'The Redis master on {host} has no replica that could be promoted',
    ko: '{host}의 Redis 마스터에 승격 가능한 복제본이 없습니다',
  },
  RedisWritesRefused: {
    en: 'The Redis master on {host} refuses writes: {good} healthy replicas, {wanted} required',
    ko: '{host}의 Redis 마스터가 쓰기를 거부합니다: 정상 복제본 {good}개, 필요 {wanted}개',
  },
  RedisUnboundedLoss: {
    en: 'min-replicas-to-write is off on {host}; an isolated master would keep accepting writes that are later lost',
    ko: '{host}의 min-replicas-to-write가 꺼져 있습니다. 마스터가 단절되어도 쓰기를 계속 받으며 그 쓰기는 유실됩니다',
  },
  RedisTwoMasters: {
    en: 'Several Redis instances are masters, and the sentinels do not agree on one: {masters}',
    ko: 'Redis 마스터가 여러 개이고 센티널이 하나로 합의하지 못했습니다: {masters}',
  },
  RedisSentinelsDisagree: {
    en: 'The sentinels report different Redis masters: {masters}',
    ko: '센티널마다 보고하는 Redis 마스터가 다릅니다: {masters}',
  },
  RedisStaleMaster: {
    en: 'Redis on {host} still acts as master, but the sentinels promoted {master}; writes on {host} will be discarded',
    ko: '센티널이 {master}을(를) 승격했지만 {host}의 Redis가 아직 마스터로 동작합니다. {host}의 쓰기는 폐기됩니다',
  },
  RedisNoMaster: {
    en: 'Redis has no master (the sentinels report: {named})',
    ko: 'Redis 마스터가 없습니다(센티널이 지목한 마스터: {named})',
  },
  RedisFailoverUnderWay: {
    en: 'Redis failover in progress: {to} has been promoted, but the sentinels still report {from}',
    ko: 'Redis 페일오버 진행 중: {to}이(가) 승격되었지만 센티널은 아직 {from}을(를) 마스터로 보고합니다',
  },
  RedisMasterLost: {
    en: 'The Redis master {master} is down and no replica has been promoted yet',
    ko: 'Redis 마스터 {master}이(가) 다운되었고 아직 승격된 복제본이 없습니다',
  },
  RedisMasterDownAgreed: {
    en: 'The sentinels agree that the Redis master {master} is down (reported by {by})',
    ko: '센티널이 Redis 마스터 {master}을(를) 다운으로 판정했습니다(보고: {by})',
  },
  RedisMasterSuspected: {
    en: 'The Redis master {master} does not respond to the sentinel on {by}',
    ko: 'Redis 마스터 {master}이(가) {by}의 센티널에 응답하지 않습니다',
  },
  RedisSentinelDown: {
    en: 'The sentinel on {host} is not running ({state})',
    ko: '{host}의 센티널이 실행 중이 아닙니다({state})',
  },
  RedisSentinelNotAnswering: {
    en: 'The sentinel on {host} is running but does not report a master: {error}',
    ko: '{host}의 센티널이 실행 중이지만 마스터를 보고하지 않습니다: {error}',
  },
  RedisNoQuorum: {
    en: 'The sentinel on {host} has no quorum for a failover: {answer}',
    ko: '{host}의 센티널에 페일오버에 필요한 쿼럼이 없습니다: {answer}',
  },
  RedisSentinelsTooFew: {
    en: 'Only {running} of {all} sentinels are running, so Redis cannot fail over',
    ko: '센티널 {all}개 중 {running}개만 실행 중이어서 Redis가 페일오버할 수 없습니다',
  },
  RedisStaleSentinels: {
    en: 'The sentinel on {host} lists {others} other sentinels instead of {expected}; stale entries count towards the majority',
    ko: '{host}의 센티널에 다른 센티널이 {expected}개가 아닌 {others}개 등록되어 있습니다. 남은 항목도 과반수 계산에 포함됩니다',
  },
  RedisSentinelsMissing: {
    en: 'The sentinel on {host} lists only {others} of {expected} other sentinels',
    ko: '{host}의 센티널에 다른 센티널 {expected}개 중 {others}개만 등록되어 있습니다',
  },
  RedisSentinelTilt: {
    en: 'The sentinel on {host} is in TILT mode after a clock jump or a stall, and takes no action',
    ko: '{host}의 센티널이 시계 변경이나 지연 때문에 TILT 모드가 되어 동작하지 않습니다',
  },
  RedisClusterDown: {en: 'The Redis cluster is down', ko: 'Redis 클러스터가 중단되었습니다'},
  RedisClusterStateFail: {
    en: 'Redis on {host} (port {port}) reports cluster_state fail while other nodes report ok; it is isolated',
    ko: '{host}의 Redis(포트 {port})만 cluster_state fail을 보고합니다. 다른 노드와 단절된 상태입니다',
  },
  RedisClusterSlotsMissing: {
    en: 'Only {assigned} of 16384 Redis slots are assigned, so some keys cannot be stored',
    ko: 'Redis 슬롯 16384개 중 {assigned}개만 할당되어 일부 키를 저장할 수 없습니다',
  },
  RedisClusterSlotsFailing: {
    en: '{slots} Redis slots belong to a failed master',
    ko: 'Redis 슬롯 {slots}개가 장애가 난 마스터에 속해 있습니다',
  },
  RedisClusterSlotsSuspected: {
    en: '{slots} Redis slots belong to a master that may have failed',
    ko: 'Redis 슬롯 {slots}개가 장애가 의심되는 마스터에 속해 있습니다',
  },
  RedisClusterTooSmall: {
    en: 'Only {masters} Redis masters have slots; one failure would leave no majority',
    ko: '슬롯을 가진 Redis 마스터가 {masters}개뿐이어서 하나만 고장 나도 과반수를 잃습니다',
  },
  RedisClusterDisagreement: {
    en: 'The Redis nodes disagree about the slot assignment',
    ko: 'Redis 노드마다 슬롯 할당 정보가 다릅니다',
  },
  RedisClusterNodeFailed: {
    en: 'The Redis cluster has marked {node} on {host} as failed',
    ko: 'Redis 클러스터가 {host}의 {node}을(를) 장애로 표시했습니다',
  },
  RedisClusterNodeSuspected: {
    en: 'The Redis cluster suspects that {node} on {host} has failed',
    ko: 'Redis 클러스터가 {host}의 {node}을(를) 장애로 의심합니다',
  },
  RedisClusterLeftover: {
    en: 'The Redis cluster lists a node without a usable address: {node} ({flags})',
    ko: 'Redis 클러스터에 주소를 알 수 없는 노드가 남아 있습니다: {node} ({flags})',
  },
  RedisClusterColocatedMasters: {
    en: '{host} runs {count} of {masters} Redis masters; if it fails, Redis cannot fail over',
    ko: '{host}에 Redis 마스터 {masters}개 중 {count}개가 있어 이 호스트에 장애가 나면 페일오버할 수 없습니다',
  },
  RedisMasterWithoutReplica: {
    en: 'The Redis master {node} has no replica on another controller',
    ko: 'Redis 마스터 {node}의 복제본이 다른 컨트롤러에 없습니다',
  },
  RedisNotClustered: {
    en: 'Redis on {host} (port {port}) is not in cluster mode, but the configuration specifies it',
    ko: '설정은 클러스터 모드이지만 {host}의 Redis(포트 {port})는 클러스터 모드가 아닙니다',
  },
  RedisMayEvict: {
    en: 'Redis on {host} (port {port}) may evict sessions and locks when memory is full (maxmemory-policy {policy})',
    ko: '{host}의 Redis(포트 {port})는 메모리가 부족하면 세션과 잠금 키를 삭제할 수 있습니다(maxmemory-policy {policy})',
  },
  RedisSentinelLayout: withAdvice({
    en: [
      'Redis has {sentinels} sentinels with a quorum of {quorum}, so failover is impossible or decided by one sentinel.',
      'Use at least three sentinels with a quorum of 2.',
    ],
    ko: [
      'Redis 센티널이 {sentinels}개이고 쿼럼이 {quorum}입니다. 페일오버가 불가능하거나 센티널 하나가 단독으로 결정합니다.',
      '센티널 3개 이상과 쿼럼 2를 사용하십시오.',
    ],
  }),
});
