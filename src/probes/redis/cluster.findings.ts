// The findings about Redis Cluster, and weaknesses of Redis's setup.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const redisClusterRecords = defineFindings({
  RedisClusterDown: {
    en: 'The Redis cluster is down',
    ko: 'Redis 클러스터가 중단되었습니다',
    rule: {
      en: 'Critical if no responding node reports cluster_state ok.',
      ko: '심각: 응답하는 노드 중 cluster_state가 ok인 노드가 없는 경우.',
    },
    advice: {
      check: {
        en: 'Bring the missing controllers online; clients get `CLUSTERDOWN` meanwhile.',
        ko: '빠진 컨트롤러를 복구하십시오. 그동안 클라이언트에는 `CLUSTERDOWN` 오류가 발생합니다.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 3`.',
        ko: '복구한 뒤 `hpcha-tui start --phase 3`을 실행하십시오.',
      },
    },
    incident: {outageOf: 'redis', noQuorum: true},
  },
  RedisClusterStateFail: {
    en: 'Redis on {host} (port {port}) reports cluster_state fail while other nodes report ok; it is isolated',
    ko: '{host}의 Redis(포트 {port})만 cluster_state fail을 보고합니다. 다른 노드와 단절된 상태입니다',
    rule: {
      en: 'Critical if cluster_state is fail on this node and ok on another.',
      ko: '심각: 이 노드의 cluster_state는 fail이고 다른 노드는 ok인 경우.',
    },
    advice: {
      en: 'Check the network to the other nodes, including the cluster bus port (the Redis port plus 10000).',
      ko: '클러스터 버스 포트(Redis 포트 + 10000)를 포함해 다른 노드와의 통신을 확인하십시오.',
    },
    incident: {follows: ['redis'], followsMajorityLoss: true},
  },
  RedisClusterSlotsMissing: {
    en: 'Only {assigned} of 16384 Redis slots are assigned, so some keys cannot be stored',
    ko: 'Redis 슬롯 16384개 중 {assigned}개만 할당되어 일부 키를 저장할 수 없습니다',
    rule: {
      en: 'Critical if cluster_slots_assigned is not 16384.',
      ko: '심각: cluster_slots_assigned가 16384가 아닌 경우.',
    },
    advice: {
      remedy: {
        en: 'Start every node with `hpcha-tui start --phase 3`. If slots are still missing, inspect them with `redis-cli --cluster check`.',
        ko: '`hpcha-tui start --phase 3`으로 모든 노드를 시작하십시오. 그래도 슬롯이 빠져 있으면 `redis-cli --cluster check`로 확인하십시오.',
      },
    },
  },
  RedisClusterSlotsFailing: {
    en: '{slots} Redis slots belong to a failed master',
    ko: 'Redis 슬롯 {slots}개가 장애가 난 마스터에 속해 있습니다',
    rule: {
      en: 'Critical if cluster_slots_fail is above 0.',
      ko: '심각: cluster_slots_fail이 0보다 큰 경우.',
    },
    advice: {
      en: 'Wait for a replica to be promoted. If the master has none, bring the master back online.',
      ko: '복제본이 승격될 때까지 기다리십시오. 복제본이 없으면 마스터를 복구하십시오.',
    },
    incident: {graceSeconds: 12, interrupts: true},
  },
  RedisClusterSlotsSuspected: {
    en: '{slots} Redis slots belong to a master that may have failed',
    ko: 'Redis 슬롯 {slots}개가 장애가 의심되는 마스터에 속해 있습니다',
    rule: {
      en: 'Warning if cluster_slots_pfail is above 0 and no slot has failed.',
      ko: '경고: cluster_slots_pfail이 0보다 크고 실패한 슬롯은 없는 경우.',
    },
    advice: {
      en: 'Check the suspected master and its network.',
      ko: '장애가 의심되는 마스터와 네트워크를 확인하십시오.',
    },
    incident: {graceSeconds: 12},
  },
  RedisClusterTooSmall: {
    en: 'Only {masters} Redis masters have slots; one failure would leave no majority',
    ko: '슬롯을 가진 Redis 마스터가 {masters}개뿐이어서 하나만 고장 나도 과반수를 잃습니다',
    rule: {
      en: 'Warning if fewer than three masters have slots.',
      ko: '경고: 슬롯을 가진 마스터가 3개 미만인 경우.',
    },
    advice: {
      en: 'Distribute the slots over at least three masters on different controllers.',
      ko: '서로 다른 컨트롤러에 있는 마스터 3개 이상에 슬롯을 분산하십시오.',
    },
  },
  RedisClusterDisagreement: {
    en: 'The Redis nodes disagree about the slot assignment',
    ko: 'Redis 노드마다 슬롯 할당 정보가 다릅니다',
    rule: {
      en: 'Warning if the nodes report different slot owners. Critical in the second consecutive sample.',
      ko: '경고: 노드마다 보고하는 슬롯 담당 노드가 다른 경우. 심각: 두 번 연속 측정된 경우.',
    },
    advice: {
      en: 'This is normal briefly after a failover. If it persists, check the network and run `redis-cli --cluster check`.',
      ko: '페일오버 직후에는 정상입니다. 지속되면 네트워크를 확인하고 `redis-cli --cluster check`를 실행하십시오.',
    },
    incident: {graceSeconds: 12, confirmedBy: 'redis'},
  },
  RedisClusterNodeFailed: {
    en: 'The Redis cluster has marked {node} on {host} as failed',
    ko: 'Redis 클러스터가 {host}의 {node}을(를) 장애로 표시했습니다',
    rule: {
      en: 'Warning if the node has the flag fail, which means that a majority agrees.',
      ko: '경고: 노드에 fail 플래그(과반수 합의)가 있는 경우.',
    },
    advice: {
      check: {en: 'Check the host.', ko: '호스트를 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 3`.',
        ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.',
      },
    },
    incident: {follows: ['redis']},
  },
  RedisClusterNodeSuspected: {
    en: 'The Redis cluster suspects that {node} on {host} has failed',
    ko: 'Redis 클러스터가 {host}의 {node}을(를) 장애로 의심합니다',
    rule: {
      en: 'Warning if a node sets the flag fail? and a majority has not agreed yet.',
      ko: '경고: 한 노드가 fail? 플래그를 표시했고 과반수는 아직 합의하지 않은 경우.',
    },
    advice: {
      en: "Check the node's load and network.",
      ko: '해당 노드의 부하와 네트워크를 확인하십시오.',
    },
    incident: {follows: ['redis']},
  },
  RedisClusterLeftover: {
    en: 'The Redis cluster lists a node without a usable address: {node} ({flags})',
    ko: 'Redis 클러스터에 주소를 알 수 없는 노드가 남아 있습니다: {node} ({flags})',
    rule: {
      en: 'Warning if a node is listed with the flag handshake or noaddr.',
      ko: '경고: handshake 또는 noaddr 플래그가 있는 노드가 목록에 있는 경우.',
    },
    advice: {
      en: 'If the node no longer exists, execute `CLUSTER FORGET NODE_ID` on every other node within 60 s.',
      ko: '더 이상 없는 노드이면 60초 안에 다른 모든 노드에서 `CLUSTER FORGET NODE_ID`를 실행하십시오.',
    },
  },
  RedisClusterColocatedMasters: {
    en: '{host} runs {count} of {masters} Redis masters; if it fails, Redis cannot fail over',
    ko: '{host}에 Redis 마스터 {masters}개 중 {count}개가 있어 이 호스트에 장애가 나면 페일오버할 수 없습니다',
    rule: {
      en: 'Warning if the failure of one controller would leave no majority of masters.',
      ko: '경고: 컨트롤러 한 대의 장애로 마스터의 과반수를 잃게 되는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui switch-redis` to spread the masters.',
        ko: '`hpcha-tui switch-redis`로 마스터를 분산하십시오.',
      },
    },
    lint: 'L10',
  },
  RedisMasterWithoutReplica: {
    en: 'The Redis master {node} has no replica on another controller',
    ko: 'Redis 마스터 {node}의 복제본이 다른 컨트롤러에 없습니다',
    rule: {
      en: 'Warning if a running master has no running replica on another controller.',
      ko: '경고: 실행 중인 마스터의 복제본이 다른 컨트롤러에서 실행되고 있지 않은 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 3`.', ko: '`hpcha-tui start --phase 3`을 실행하십시오.'},
    },
    lint: 'L10',
    incident: {followsAnywhere: ['redis']},
  },
  RedisNotClustered: {
    en: 'Redis on {host} (port {port}) is not in cluster mode, but the configuration specifies it',
    ko: '설정은 클러스터 모드이지만 {host}의 Redis(포트 {port})는 클러스터 모드가 아닙니다',
    rule: {
      en: 'Critical if cluster_enabled is 0 and the configuration specifies cluster mode.',
      ko: '심각: 설정은 클러스터 모드인데 cluster_enabled가 0인 경우.',
    },
    advice: {
      en: 'Correct `redis.mode`. To change the mode of a running Redis, you must migrate its data by hand.',
      ko: '`redis.mode`를 수정하십시오. 실행 중인 Redis의 모드를 바꾸려면 데이터를 직접 이전해야 합니다.',
    },
  },
  RedisMayEvict: {
    en: 'Redis on {host} (port {port}) may evict sessions and locks when memory is full (maxmemory-policy {policy})',
    ko: '{host}의 Redis(포트 {port})는 메모리가 부족하면 세션과 잠금 키를 삭제할 수 있습니다(maxmemory-policy {policy})',
    rule: {
      en: 'Warning if maxmemory-policy begins with allkeys or volatile.',
      ko: '경고: maxmemory-policy가 allkeys나 volatile로 시작하는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 3` to set noeviction. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 3`을 실행하면 noeviction으로 설정됩니다. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L12',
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
    rule: {
      en: 'Warning if a sentinel knows fewer than three sentinels in total, or its quorum is below 2.',
      ko: '경고: 센티널이 모두 3개 미만이거나 쿼럼이 2 미만인 경우.',
    },
    lint: 'L11',
  }),
});
