// When each finding about Redis is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const redisRules = {
  RedisNodeDown: {en: 'Warning if the Redis unit is not running.', ko: '경고: Redis 유닛이 실행 중이 아닌 경우.'},
  RedisNodeLost: {
    en: 'Warning if the peers confirm that the controller is down.',
    ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
  },
  RedisNotAnswering: {
    en: 'Unknown if the unit is running and Redis does not respond. Warning once the sentinels confirm that it is down. Critical once a Redis cluster has marked it as failed.',
    ko: '확인 불가: 유닛은 실행 중이나 Redis가 응답하지 않는 경우. 경고: 센티널이 다운을 확인한 경우. 심각: Redis 클러스터가 장애로 표시한 경우.',
  },
  RedisLoading: {
    en: 'Warning if INFO reports loading or async_loading.',
    ko: '경고: INFO의 loading 또는 async_loading이 1인 경우.',
  },
  RedisAofFailing: {
    en: 'Critical if aof_last_write_status is not ok.',
    ko: '심각: aof_last_write_status가 ok가 아닌 경우.',
  },
  RedisAofRewriteFailing: {
    en: 'Warning if aof_last_bgrewrite_status is not ok.',
    ko: '경고: aof_last_bgrewrite_status가 ok가 아닌 경우.',
  },
  RedisSaveFailing: {
    en: 'Critical if rdb_last_bgsave_status is not ok and Redis refuses writes as a result. Warning if it still accepts them.',
    ko: '심각: rdb_last_bgsave_status가 ok가 아니어서 쓰기가 거부되는 경우. 경고: 쓰기는 가능한 경우.',
  },
  RedisNoPersistence: {
    en: 'Warning if appendonly is no and save is empty.',
    ko: '경고: appendonly가 no이고 save가 비어 있는 경우.',
  },
  RedisMemoryHigh: {
    en: 'Warning if used_memory is above 80 % of maxmemory. Critical above 95 %.',
    ko: '경고: used_memory가 maxmemory의 80%를 넘는 경우. 심각: 95%를 넘는 경우.',
  },
  RedisEvicting: {
    en: 'Warning if evicted_keys increased between two samples.',
    ko: '경고: 두 측정 사이에 evicted_keys가 증가한 경우.',
  },
  RedisReplicaLinkDown: {
    en: 'Warning if master_link_status is not up. Critical after 60 s.',
    ko: '경고: master_link_status가 up이 아닌 경우. 심각: 60초가 지난 경우.',
  },
  RedisReplicaSyncing: {
    en: 'Warning if master_sync_in_progress is 1 and the link is not up yet.',
    ko: '경고: master_sync_in_progress가 1이고 링크가 아직 up이 아닌 경우.',
  },
  RedisReplicaSilent: {
    en: 'Warning if the replica has received nothing from the master for more than 10 s.',
    ko: '경고: 복제본이 10초 넘게 마스터에서 아무것도 받지 못한 경우.',
  },
  RedisReplicaLag: {
    en: 'Warning if the lag exceeds thresholds.redis_lag_bytes.',
    ko: '경고: 지연이 thresholds.redis_lag_bytes를 넘는 경우.',
  },
  RedisReplicaOfAnother: {
    en: 'Warning if master_host is not the agreed master.',
    ko: '경고: master_host가 합의된 마스터가 아닌 경우.',
  },
  RedisReplicaWritable: {en: 'Warning if slave_read_only is 0.', ko: '경고: slave_read_only가 0인 경우.'},
  RedisNoReplica: {
    en: 'Critical if no replica could serve if it were promoted now.',
    ko: '심각: 지금 승격해 서비스할 수 있는 복제본이 없는 경우.',
  },
  RedisWritesRefused: {
    en: 'Critical if the master has fewer healthy replicas than min-replicas-to-write.',
    ko: '심각: 정상 복제본이 min-replicas-to-write보다 적은 경우.',
  },
  RedisUnboundedLoss: {
    en: 'Warning if min-replicas-to-write or min-replicas-max-lag is 0. Either value disables the protection.',
    ko: '경고: min-replicas-to-write 또는 min-replicas-max-lag가 0이어서 보호 기능이 꺼진 경우.',
  },
  RedisTwoMasters: {
    en: 'Critical if two instances report the master role and the sentinels do not agree on one.',
    ko: '심각: 두 인스턴스가 마스터로 동작하고 센티널이 하나로 합의하지 못한 경우.',
  },
  RedisSentinelsDisagree: {
    en: 'Warning if the sentinels report different masters. Critical in the second consecutive sample.',
    ko: '경고: 센티널마다 보고하는 마스터가 다른 경우. 심각: 두 번 연속 측정된 경우.',
  },
  RedisStaleMaster: {
    en: 'Critical if an instance other than the agreed master has the master role and accepts writes, or keeps the role for longer than both 10 s and failover-timeout. Warning until then.',
    ko: '심각: 합의된 마스터가 아닌 인스턴스가 마스터로 동작하며 쓰기를 받거나, 10초와 failover-timeout이 지나도록 그 역할을 유지하는 경우. 경고: 그 전까지.',
  },
  RedisNoMaster: {
    en: 'Critical if no instance has the master role and every instance that could have it was read.',
    ko: '심각: 마스터가 될 수 있는 인스턴스를 모두 조회했으나 마스터가 없는 경우.',
  },
  RedisFailoverUnderWay: {
    en: 'Critical if a replica has become master and the sentinels still report the old master, which is down. At least one sentinel must have a quorum.',
    ko: '심각: 복제본이 마스터가 되었으나 센티널은 아직 다운된 이전 마스터를 보고하는 경우. 쿼럼이 있는 센티널이 하나 이상 있어야 합니다.',
  },
  RedisMasterLost: {
    en: 'Critical if the master that the sentinels report is on a controller that is down, and no replica has been promoted.',
    ko: '심각: 센티널이 보고하는 마스터의 컨트롤러가 다운되었고 아직 승격이 없는 경우.',
  },
  RedisMasterDownAgreed: {
    en: 'Critical if a sentinel flags the master as o_down, which means that a quorum agrees.',
    ko: '심각: 센티널이 마스터를 o_down(쿼럼 합의)으로 표시한 경우.',
  },
  RedisMasterSuspected: {
    en: 'Warning if a sentinel flags the master as s_down without a quorum.',
    ko: '경고: 쿼럼 합의 없이 센티널이 마스터를 s_down으로 표시한 경우.',
  },
  RedisSentinelDown: {
    en: 'Warning if the sentinel unit is not running.',
    ko: '경고: 센티널 유닛이 실행 중이 아닌 경우.',
  },
  RedisSentinelNotAnswering: {
    en: 'Unknown if the sentinel is running and the query for its master fails.',
    ko: '확인 불가: 센티널은 실행 중이나 마스터 조회가 실패한 경우.',
  },
  RedisNoQuorum: {
    en: 'Critical if SENTINEL CKQUORUM does not return OK.',
    ko: '심각: SENTINEL CKQUORUM이 OK를 반환하지 않는 경우.',
  },
  RedisSentinelsTooFew: {
    en: 'Critical if no sentinel reports a quorum and fewer sentinels are running than a failover needs. It is not raised while a controller that may run a sentinel could not be read.',
    ko: '심각: 쿼럼을 보고하는 센티널이 없고 실행 중인 센티널이 페일오버에 필요한 수보다 적은 경우. 센티널이 실행 중일 수 있는 컨트롤러를 조회하지 못한 동안은 제외합니다.',
  },
  RedisStaleSentinels: {
    en: 'Warning if num-other-sentinels is higher than the number of other controllers.',
    ko: '경고: num-other-sentinels가 다른 컨트롤러 수보다 많은 경우.',
  },
  RedisSentinelsMissing: {
    en: 'Warning if num-other-sentinels is lower than the number of other controllers.',
    ko: '경고: num-other-sentinels가 다른 컨트롤러 수보다 적은 경우.',
  },
  RedisSentinelTilt: {en: 'Warning if sentinel_tilt is 1.', ko: '경고: sentinel_tilt가 1인 경우.'},
  RedisClusterDown: {
    en: 'Critical if no responding node reports cluster_state ok.',
    ko: '심각: 응답하는 노드 중 cluster_state가 ok인 노드가 없는 경우.',
  },
  RedisClusterStateFail: {
    en: 'Critical if cluster_state is fail on this node and ok on another.',
    ko: '심각: 이 노드의 cluster_state는 fail이고 다른 노드는 ok인 경우.',
  },
  RedisClusterSlotsMissing: {
    en: 'Critical if cluster_slots_assigned is not 16384.',
    ko: '심각: cluster_slots_assigned가 16384가 아닌 경우.',
  },
  RedisClusterSlotsFailing: {
    en: 'Critical if cluster_slots_fail is above 0.',
    ko: '심각: cluster_slots_fail이 0보다 큰 경우.',
  },
  RedisClusterSlotsSuspected: {
    en: 'Warning if cluster_slots_pfail is above 0 and no slot has failed.',
    ko: '경고: cluster_slots_pfail이 0보다 크고 실패한 슬롯은 없는 경우.',
  },
  RedisClusterTooSmall: {
    en: 'Warning if fewer than three masters have slots.',
    ko: '경고: 슬롯을 가진 마스터가 3개 미만인 경우.',
  },
  RedisClusterDisagreement: {
    en: 'Warning if the nodes report different slot owners. Critical in the second consecutive sample.',
    ko: '경고: 노드마다 보고하는 슬롯 담당 노드가 다른 경우. 심각: 두 번 연속 측정된 경우.',
  },
  RedisClusterNodeFailed: {
    en: 'Warning if the node has the flag fail, which means that a majority agrees.',
    ko: '경고: 노드에 fail 플래그(과반수 합의)가 있는 경우.',
  },
  RedisClusterNodeSuspected: {
    en: 'Warning if a node sets the flag fail? and a majority has not agreed yet.',
    ko: '경고: 한 노드가 fail? 플래그를 표시했고 과반수는 아직 합의하지 않은 경우.',
  },
  RedisClusterLeftover: {
    en: 'Warning if a node is listed with the flag handshake or noaddr.',
    ko: '경고: handshake 또는 noaddr 플래그가 있는 노드가 목록에 있는 경우.',
  },
  RedisClusterColocatedMasters: {
    en: 'Warning if the failure of one controller would leave no majority of masters.',
    ko: '경고: 컨트롤러 한 대의 장애로 마스터의 과반수를 잃게 되는 경우.',
  },
  RedisMasterWithoutReplica: {
    en: 'Warning if a running master has no running replica on another controller.',
    ko: '경고: 실행 중인 마스터의 복제본이 다른 컨트롤러에서 실행되고 있지 않은 경우.',
  },
  RedisNotClustered: {
    en: 'Critical if cluster_enabled is 0 and the configuration specifies cluster mode.',
    ko: '심각: 설정은 클러스터 모드인데 cluster_enabled가 0인 경우.',
  },
  RedisMayEvict: {
    en: 'Warning if maxmemory-policy begins with allkeys or volatile.',
    ko: '경고: maxmemory-policy가 allkeys나 volatile로 시작하는 경우.',
  },
  RedisSentinelLayout: {
    en: 'Warning if a sentinel knows fewer than three sentinels in total, or its quorum is below 2.',
    ko: '경고: 센티널이 모두 3개 미만이거나 쿼럼이 2 미만인 경우.',
  },
} satisfies MessagesByCode;
