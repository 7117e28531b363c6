// What to do about each code concerning Redis, where the message itself does not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const redisAdvice = {
  RedisNodeDown: {
    check: {en: "Read the unit's log on the host.", ko: '해당 호스트에서 유닛의 로그를 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 3`.', ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisNodeLost: {
    en: 'Bring the controller back online; see `ControllerLost`.',
    ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
  },
  RedisNotAnswering: {
    en: "For `NOAUTH` or `WRONGPASS`, correct `redis.password`. Otherwise check the Redis log and the host's memory and disk.",
    ko: '`NOAUTH`나 `WRONGPASS` 오류이면 `redis.password`를 수정하십시오. 그 밖에는 Redis 로그와 호스트의 메모리, 디스크를 확인하십시오.',
  },
  RedisLoading: {
    en: 'Wait. A restart would begin the load again.',
    ko: '기다리십시오. 재시작하면 처음부터 다시 로드합니다.',
  },
  RedisAofFailing: {
    en: 'Check the free space and the permissions of the Redis data directory. Redis retries automatically.',
    ko: 'Redis 데이터 디렉터리의 남은 공간과 권한을 확인하십시오. Redis는 자동으로 재시도합니다.',
  },
  RedisAofRewriteFailing: {
    en: "Check the host's free disk space and memory, then execute `BGREWRITEAOF`.",
    ko: '호스트의 디스크 공간과 메모리를 확인한 뒤 `BGREWRITEAOF`를 실행하십시오.',
  },
  RedisSaveFailing: {
    en: "Check the host's free disk space and memory, then execute `BGSAVE`.",
    ko: '호스트의 디스크 공간과 메모리를 확인한 뒤 `BGSAVE`를 실행하십시오.',
  },
  RedisNoPersistence: {
    en: 'Execute `CONFIG SET appendonly yes` and `CONFIG REWRITE` before Redis restarts.',
    ko: 'Redis가 재시작되기 전에 `CONFIG SET appendonly yes`와 `CONFIG REWRITE`를 실행하십시오.',
  },
  RedisMemoryHigh: {
    en: 'Delete keys that are not needed, or raise `redis.maxmemory` and run `hpcha-tui start --phase 3`.',
    ko: '불필요한 키를 삭제하거나 `redis.maxmemory`를 늘리고 `hpcha-tui start --phase 3`을 실행하십시오.',
  },
  RedisEvicting: {
    en: 'Raise `redis.maxmemory` and run `hpcha-tui start --phase 3`.',
    ko: '`redis.maxmemory`를 늘리고 `hpcha-tui start --phase 3`을 실행하십시오.',
  },
  RedisReplicaLinkDown: {
    en: 'Check that the master is running and reachable from the host, and that `masterauth` matches its password.',
    ko: '마스터가 실행 중이고 해당 호스트에서 접속되는지, `masterauth`가 마스터의 비밀번호와 같은지 확인하십시오.',
  },
  RedisReplicaSyncing: {
    en: "Wait. If it starts over repeatedly, read the master's log.",
    ko: '기다리십시오. 재동기화가 반복되면 마스터의 로그를 확인하십시오.',
  },
  RedisReplicaSilent: {
    en: 'Check the master and the network between the two hosts.',
    ko: '마스터와 두 호스트 사이의 네트워크를 확인하십시오.',
  },
  RedisReplicaLag: {
    en: "Check the replica's load and network. A failover to this replica would lose the missing writes.",
    ko: '복제본의 부하와 네트워크를 확인하십시오. 이 복제본으로 페일오버되면 받지 못한 쓰기가 유실됩니다.',
  },
  RedisReplicaOfAnother: {
    en: 'The sentinels normally correct this. If it persists, check that they can reach the replica.',
    ko: '보통 센티널이 자동으로 바로잡습니다. 지속되면 센티널이 복제본에 접속되는지 확인하십시오.',
  },
  RedisReplicaWritable: {
    en: 'Execute `CONFIG SET replica-read-only yes` and `CONFIG REWRITE` on the replica.',
    ko: '복제본에서 `CONFIG SET replica-read-only yes`와 `CONFIG REWRITE`를 실행하십시오.',
  },
  RedisNoReplica: {
    check: {
      en: 'Do not stop the master until a replica is in sync.',
      ko: '복제본이 동기화되기 전에는 마스터를 중지하지 마십시오.',
    },
    remedy: {
      en: 'Start the replicas with `hpcha-tui start --phase 3`.',
      ko: '`hpcha-tui start --phase 3`으로 복제본을 시작하십시오.',
    },
  },
  RedisWritesRefused: {
    check: {
      en: 'Check the replicas and their network; clients get `NOREPLICAS` until one connects.',
      ko: '복제본과 네트워크를 확인하십시오. 복제본이 연결될 때까지 클라이언트에는 `NOREPLICAS` 오류가 발생합니다.',
    },
    remedy: {
      en: 'Start stopped replicas with `hpcha-tui start --phase 3`.',
      ko: '중지된 복제본은 `hpcha-tui start --phase 3`으로 시작하십시오.',
    },
  },
  RedisUnboundedLoss: {
    remedy: {en: 'Run `hpcha-tui start --phase 3`.', ko: '`hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisTwoMasters: {
    en: 'Stop the clients that write, and restore the network between the controllers. The sentinels then demote one master, which discards its writes.',
    ko: '쓰기 클라이언트를 중지하고 컨트롤러 간 네트워크를 복구하십시오. 센티널이 한쪽을 복제본으로 강등하며 그쪽의 쓰기는 폐기됩니다.',
  },
  RedisSentinelsDisagree: {
    en: 'This is normal for a few seconds after a failover. If it persists, check the network between the sentinels.',
    ko: '페일오버 직후 몇 초 동안은 정상입니다. 지속되면 센티널 간 네트워크를 확인하십시오.',
  },
  RedisStaleMaster: {
    en: 'Keep clients away from this instance, and check that the sentinels can reach it. They demote it automatically.',
    ko: '클라이언트가 이 인스턴스를 쓰지 않게 하고 센티널이 접속되는지 확인하십시오. 센티널이 자동으로 강등합니다.',
  },
  RedisNoMaster: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 3`. A failover needs a majority of the sentinels and a replica.',
      ko: '`hpcha-tui start --phase 3`을 실행하십시오. 페일오버에는 센티널 과반수와 복제본이 필요합니다.',
    },
  },
  RedisFailoverUnderWay: {
    en: 'Wait a few seconds for the failover to finish.',
    ko: '페일오버가 끝날 때까지 몇 초 기다리십시오.',
  },
  RedisMasterLost: {
    en: 'Wait for the failover. If none follows, check that a majority of the sentinels and a replica are running.',
    ko: '페일오버를 기다리십시오. 진행되지 않으면 센티널 과반수와 복제본이 실행 중인지 확인하십시오.',
  },
  RedisMasterDownAgreed: {
    en: 'Wait for the failover. If none follows, read the sentinel log for the reason why no replica was chosen.',
    ko: '페일오버를 기다리십시오. 진행되지 않으면 센티널 로그에서 복제본이 선택되지 않은 이유를 확인하십시오.',
  },
  RedisMasterSuspected: {
    en: "Check the master's load and the network between that sentinel and the master.",
    ko: '마스터의 부하와 해당 센티널과 마스터 사이의 네트워크를 확인하십시오.',
  },
  RedisSentinelDown: {
    check: {en: 'Read the sentinel log on the host.', ko: '해당 호스트에서 센티널 로그를 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 3`.', ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisSentinelNotAnswering: {
    en: 'Check `redis.password`, `redis.sentinel.master_name` and the sentinel log.',
    ko: '`redis.password`, `redis.sentinel.master_name`과 센티널 로그를 확인하십시오.',
  },
  RedisNoQuorum: {
    check: {en: 'Check the network between the sentinels.', ko: '센티널 간 네트워크를 확인하십시오.'},
    remedy: {
      en: 'Start the stopped ones with `hpcha-tui start --phase 3`.',
      ko: '중지된 센티널은 `hpcha-tui start --phase 3`으로 시작하십시오.',
    },
  },
  RedisSentinelsTooFew: {
    remedy: {en: 'Run `hpcha-tui start --phase 3`.', ko: '`hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisStaleSentinels: {
    en: 'While all sentinels are running, execute `SENTINEL RESET MASTER_NAME` on one at a time, 30 s apart.',
    ko: '모든 센티널이 실행 중일 때 `SENTINEL RESET MASTER_NAME`을 30초 간격으로 하나씩 실행하십시오.',
  },
  RedisSentinelsMissing: {
    check: {
      en: 'Check that every sentinel can reach the master.',
      ko: '모든 센티널이 마스터에 접속할 수 있는지 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 3`.', ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisSentinelTilt: {
    en: "TILT mode ends after 30 s without another disturbance. If it recurs, check the host's load and time synchronisation.",
    ko: '30초 동안 이상이 없으면 TILT 모드가 해제됩니다. 재발하면 호스트의 부하와 시간 동기화를 확인하십시오.',
  },
  RedisClusterDown: {
    check: {
      en: 'Bring the missing controllers online; clients get `CLUSTERDOWN` meanwhile.',
      ko: '빠진 컨트롤러를 복구하십시오. 그동안 클라이언트에는 `CLUSTERDOWN` 오류가 발생합니다.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 3`.', ko: '복구한 뒤 `hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisClusterStateFail: {
    en: 'Check the network to the other nodes, including the cluster bus port (the Redis port plus 10000).',
    ko: '클러스터 버스 포트(Redis 포트 + 10000)를 포함해 다른 노드와의 통신을 확인하십시오.',
  },
  RedisClusterSlotsMissing: {
    remedy: {
      en: 'Start every node with `hpcha-tui start --phase 3`. If slots are still missing, inspect them with `redis-cli --cluster check`.',
      ko: '`hpcha-tui start --phase 3`으로 모든 노드를 시작하십시오. 그래도 슬롯이 빠져 있으면 `redis-cli --cluster check`로 확인하십시오.',
    },
  },
  RedisClusterSlotsFailing: {
    en: 'Wait for a replica to be promoted. If the master has none, bring the master back online.',
    ko: '복제본이 승격될 때까지 기다리십시오. 복제본이 없으면 마스터를 복구하십시오.',
  },
  RedisClusterSlotsSuspected: {
    en: 'Check the suspected master and its network.',
    ko: '장애가 의심되는 마스터와 네트워크를 확인하십시오.',
  },
  RedisClusterTooSmall: {
    en: 'Distribute the slots over at least three masters on different controllers.',
    ko: '서로 다른 컨트롤러에 있는 마스터 3개 이상에 슬롯을 분산하십시오.',
  },
  RedisClusterDisagreement: {
    en: 'This is normal briefly after a failover. If it persists, check the network and run `redis-cli --cluster check`.',
    ko: '페일오버 직후에는 정상입니다. 지속되면 네트워크를 확인하고 `redis-cli --cluster check`를 실행하십시오.',
  },
  RedisClusterNodeFailed: {
    check: {en: 'Check the host.', ko: '호스트를 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 3`.', ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisClusterNodeSuspected: {
    en: "Check the node's load and network.",
    ko: '해당 노드의 부하와 네트워크를 확인하십시오.',
  },
  RedisClusterLeftover: {
    en: 'If the node no longer exists, execute `CLUSTER FORGET NODE_ID` on every other node within 60 s.',
    ko: '더 이상 없는 노드이면 60초 안에 다른 모든 노드에서 `CLUSTER FORGET NODE_ID`를 실행하십시오.',
  },
  RedisClusterColocatedMasters: {
    remedy: {
      en: 'Run `hpcha-tui switch-redis` to spread the masters.',
      ko: '`hpcha-tui switch-redis`로 마스터를 분산하십시오.',
    },
  },
  RedisMasterWithoutReplica: {
    remedy: {en: 'Run `hpcha-tui start --phase 3`.', ko: '`hpcha-tui start --phase 3`을 실행하십시오.'},
  },
  RedisNotClustered: {
    en: 'Correct `redis.mode`. To change the mode of a running Redis, you must migrate its data by hand.',
    ko: '`redis.mode`를 수정하십시오. 실행 중인 Redis의 모드를 바꾸려면 데이터를 직접 이전해야 합니다.',
  },
  RedisMayEvict: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 3` to set noeviction. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 3`을 실행하면 noeviction으로 설정됩니다. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
} satisfies AdviceByCode;
