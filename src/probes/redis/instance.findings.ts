// The findings about a Redis instance and its replication.

import {defineFindings} from '../../base/core/finding-record.ts';

export const redisInstanceRecords = defineFindings({
  RedisNodeDown: {
    en: 'Redis on {host} (port {port}) is not running: {unit} is {state}',
    ko: '{host}의 Redis(포트 {port})가 실행 중이 아닙니다: {unit} 상태 {state}',
    rule: {en: 'Warning if the Redis unit is not running.', ko: '경고: Redis 유닛이 실행 중이 아닌 경우.'},
    advice: {
      check: {en: "Read the unit's log on the host.", ko: '해당 호스트에서 유닛의 로그를 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 3`.',
        ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.',
      },
    },
    incident: {cause: {of: 'redis', rank: 1}, stopped: true},
  },
  RedisNodeLost: {
    en: 'Redis on {host} is unavailable because the controller is down',
    ko: '{host} 장애로 Redis가 중단되었습니다',
    rule: {
      en: 'Warning if the peers confirm that the controller is down.',
      ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
    },
    advice: {
      en: 'Bring the controller back online; see `ControllerLost`.',
      ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
    },
    incident: {follows: ['redis']},
  },
  RedisNotAnswering: {
    en: 'Redis on {host} (port {port}) is running but does not respond: {error}',
    ko: '{host}의 Redis(포트 {port})가 실행 중이지만 응답하지 않습니다: {error}',
    rule: {
      en: 'Unknown if the unit is running and Redis does not respond. Warning once the sentinels confirm that it is down. Critical once a Redis cluster has marked it as failed.',
      ko: '확인 불가: 유닛은 실행 중이나 Redis가 응답하지 않는 경우. 경고: 센티널이 다운을 확인한 경우. 심각: Redis 클러스터가 장애로 표시한 경우.',
    },
    advice: {
      en: "For `NOAUTH` or `WRONGPASS`, correct `redis.password`. Otherwise check the Redis log and the host's memory and disk.",
      ko: '`NOAUTH`나 `WRONGPASS` 오류이면 `redis.password`를 수정하십시오. 그 밖에는 Redis 로그와 호스트의 메모리, 디스크를 확인하십시오.',
    },
    incident: {cause: {of: 'redis', rank: 2}, graceSeconds: 12, unresponsive: true},
  },
  RedisLoading: {
    en: 'Redis on {host} (port {port}) is still loading its data',
    ko: '{host}의 Redis(포트 {port})가 아직 데이터를 로드하는 중입니다',
    rule: {
      en: 'Warning if INFO reports loading or async_loading.',
      ko: '경고: INFO의 loading 또는 async_loading이 1인 경우.',
    },
    advice: {
      en: 'Wait. A restart would begin the load again.',
      ko: '기다리십시오. 재시작하면 처음부터 다시 로드합니다.',
    },
    incident: {follows: ['redis']},
  },
  RedisAofFailing: {
    en: 'Redis on {host} (port {port}) cannot write its append-only file and refuses writes',
    ko: '{host}의 Redis(포트 {port})가 AOF 파일을 쓰지 못해 쓰기를 거부합니다',
    rule: {
      en: 'Critical if aof_last_write_status is not ok.',
      ko: '심각: aof_last_write_status가 ok가 아닌 경우.',
    },
    advice: {
      en: 'Check the free space and the permissions of the Redis data directory. Redis retries automatically.',
      ko: 'Redis 데이터 디렉터리의 남은 공간과 권한을 확인하십시오. Redis는 자동으로 재시도합니다.',
    },
  },
  RedisAofRewriteFailing: {
    en: 'Redis on {host} (port {port}) could not rewrite its append-only file, which keeps growing',
    ko: '{host}의 Redis(포트 {port})가 AOF 파일을 다시 쓰지 못해 파일이 계속 커집니다',
    rule: {
      en: 'Warning if aof_last_bgrewrite_status is not ok.',
      ko: '경고: aof_last_bgrewrite_status가 ok가 아닌 경우.',
    },
    advice: {
      en: "Check the host's free disk space and memory, then execute `BGREWRITEAOF`.",
      ko: '호스트의 디스크 공간과 메모리를 확인한 뒤 `BGREWRITEAOF`를 실행하십시오.',
    },
  },
  RedisSaveFailing: {
    en: 'The last RDB snapshot of Redis on {host} (port {port}) failed',
    ko: '{host}의 Redis(포트 {port})가 마지막 RDB 스냅샷을 저장하지 못했습니다',
    rule: {
      en: 'Critical if rdb_last_bgsave_status is not ok and Redis refuses writes as a result. Warning if it still accepts them.',
      ko: '심각: rdb_last_bgsave_status가 ok가 아니어서 쓰기가 거부되는 경우. 경고: 쓰기는 가능한 경우.',
    },
    advice: {
      en: "Check the host's free disk space and memory, then execute `BGSAVE`.",
      ko: '호스트의 디스크 공간과 메모리를 확인한 뒤 `BGSAVE`를 실행하십시오.',
    },
  },
  RedisNoPersistence: {
    en: 'Redis on {host} (port {port}) has no persistence; a restart as master would lose all data',
    ko: '{host}의 Redis(포트 {port})가 데이터를 디스크에 저장하지 않습니다. 마스터로 재시작하면 모든 데이터가 유실됩니다',
    rule: {
      en: 'Warning if appendonly is no and save is empty.',
      ko: '경고: appendonly가 no이고 save가 비어 있는 경우.',
    },
    advice: {
      en: 'Execute `CONFIG SET appendonly yes` and `CONFIG REWRITE` before Redis restarts.',
      ko: 'Redis가 재시작되기 전에 `CONFIG SET appendonly yes`와 `CONFIG REWRITE`를 실행하십시오.',
    },
  },
  RedisMemoryHigh: {
    en: 'Redis on {host} (port {port}) uses {percent} % of its maxmemory',
    ko: '{host}의 Redis(포트 {port})가 maxmemory의 {percent}%를 사용 중입니다',
    rule: {
      en: 'Warning if used_memory is above 80 % of maxmemory. Critical above 95 %.',
      ko: '경고: used_memory가 maxmemory의 80%를 넘는 경우. 심각: 95%를 넘는 경우.',
    },
    advice: {
      en: 'Delete keys that are not needed, or raise `redis.maxmemory` and run `hpcha-tui start --phase 3`.',
      ko: '불필요한 키를 삭제하거나 `redis.maxmemory`를 늘리고 `hpcha-tui start --phase 3`을 실행하십시오.',
    },
    incident: {followsChecks: ['redis']},
  },
  RedisEvicting: {
    en: 'Redis on {host} (port {port}) evicted {count} keys to free memory',
    ko: '{host}의 Redis(포트 {port})가 메모리 확보를 위해 키 {count}개를 삭제했습니다',
    rule: {
      en: 'Warning if evicted_keys increased between two samples.',
      ko: '경고: 두 측정 사이에 evicted_keys가 증가한 경우.',
    },
    advice: {
      en: 'Raise `redis.maxmemory` and run `hpcha-tui start --phase 3`.',
      ko: '`redis.maxmemory`를 늘리고 `hpcha-tui start --phase 3`을 실행하십시오.',
    },
  },
  RedisReplicaLinkDown: {
    en: 'The Redis replica on {host} has been disconnected from its master for {seconds} s',
    ko: '{host}의 Redis 복제본이 {seconds}초 동안 마스터와 연결되지 않았습니다',
    rule: {
      en: 'Warning if master_link_status is not up. Critical after 60 s.',
      ko: '경고: master_link_status가 up이 아닌 경우. 심각: 60초가 지난 경우.',
    },
    advice: {
      en: 'Check that the master is running and reachable from the host, and that `masterauth` matches its password.',
      ko: '마스터가 실행 중이고 해당 호스트에서 접속되는지, `masterauth`가 마스터의 비밀번호와 같은지 확인하십시오.',
    },
    incident: {follows: ['redis'], followsMajorityLoss: true, graceSeconds: 25},
  },
  RedisReplicaSyncing: {
    en: 'The Redis replica on {host} is performing a full resynchronisation',
    ko: '{host}의 Redis 복제본이 전체 재동기화 중입니다',
    rule: {
      en: 'Warning if master_sync_in_progress is 1 and the link is not up yet.',
      ko: '경고: master_sync_in_progress가 1이고 링크가 아직 up이 아닌 경우.',
    },
    advice: {
      en: "Wait. If it starts over repeatedly, read the master's log.",
      ko: '기다리십시오. 재동기화가 반복되면 마스터의 로그를 확인하십시오.',
    },
    incident: {follows: ['redis'], graceSeconds: 25},
  },
  RedisReplicaSilent: {
    en: 'The Redis replica on {host} has received nothing from its master for {seconds} s',
    ko: '{host}의 Redis 복제본이 {seconds}초 동안 마스터에서 데이터를 받지 못했습니다',
    rule: {
      en: 'Warning if the replica has received nothing from the master for more than 10 s.',
      ko: '경고: 복제본이 10초 넘게 마스터에서 아무것도 받지 못한 경우.',
    },
    advice: {
      en: 'Check the master and the network between the two hosts.',
      ko: '마스터와 두 호스트 사이의 네트워크를 확인하십시오.',
    },
    incident: {follows: ['redis'], graceSeconds: 25},
  },
  RedisReplicaLag: {
    en: 'The Redis replica on {host} is {bytes} bytes behind its master',
    ko: '{host}의 Redis 복제본이 마스터보다 {bytes}바이트 뒤처져 있습니다',
    rule: {
      en: 'Warning if the lag exceeds thresholds.redis_lag_bytes.',
      ko: '경고: 지연이 thresholds.redis_lag_bytes를 넘는 경우.',
    },
    advice: {
      en: "Check the replica's load and network. A failover to this replica would lose the missing writes.",
      ko: '복제본의 부하와 네트워크를 확인하십시오. 이 복제본으로 페일오버되면 받지 못한 쓰기가 유실됩니다.',
    },
    incident: {follows: ['redis']},
  },
  RedisReplicaOfAnother: {
    en: 'The Redis replica on {host} replicates from {follows}, but the master is {master}',
    ko: '{host}의 Redis 복제본이 {follows}에서 복제하고 있지만 마스터는 {master}입니다',
    rule: {
      en: 'Warning if master_host is not the agreed master.',
      ko: '경고: master_host가 합의된 마스터가 아닌 경우.',
    },
    advice: {
      en: 'The sentinels normally correct this. If it persists, check that they can reach the replica.',
      ko: '보통 센티널이 자동으로 바로잡습니다. 지속되면 센티널이 복제본에 접속되는지 확인하십시오.',
    },
    incident: {follows: ['redis'], graceSeconds: 25, confirmedBy: 'redis'},
  },
  RedisReplicaWritable: {
    en: 'The Redis replica on {host} accepts writes, which its master will overwrite',
    ko: '{host}의 Redis 복제본이 쓰기를 허용합니다. 기록된 내용은 마스터가 덮어씁니다',
    rule: {en: 'Warning if slave_read_only is 0.', ko: '경고: slave_read_only가 0인 경우.'},
    advice: {
      en: 'Execute `CONFIG SET replica-read-only yes` and `CONFIG REWRITE` on the replica.',
      ko: '복제본에서 `CONFIG SET replica-read-only yes`와 `CONFIG REWRITE`를 실행하십시오.',
    },
  },
  RedisNoReplica: {
    en: 'The Redis master on {host} has no replica that could be promoted',
    ko: '{host}의 Redis 마스터에 승격 가능한 복제본이 없습니다',
    rule: {
      en: 'Critical if no replica could serve if it were promoted now.',
      ko: '심각: 지금 승격해 서비스할 수 있는 복제본이 없는 경우.',
    },
    advice: {
      check: {
        en: 'Do not stop the master until a replica is in sync.',
        ko: '복제본이 동기화되기 전에는 마스터를 중지하지 마십시오.',
      },
      remedy: {
        en: 'Start the replicas with `hpcha-tui start --phase 3`.',
        ko: '`hpcha-tui start --phase 3`으로 복제본을 시작하십시오.',
      },
    },
    incident: {followsMajorityLoss: true, graceSeconds: 12},
  },
  RedisWritesRefused: {
    en: 'The Redis master on {host} refuses writes: {good} healthy replicas, {wanted} required',
    ko: '{host}의 Redis 마스터가 쓰기를 거부합니다: 정상 복제본 {good}개, 필요 {wanted}개',
    rule: {
      en: 'Critical if the master has fewer healthy replicas than min-replicas-to-write.',
      ko: '심각: 정상 복제본이 min-replicas-to-write보다 적은 경우.',
    },
    advice: {
      check: {
        en: 'Check the replicas and their network; clients get `NOREPLICAS` until one connects.',
        ko: '복제본과 네트워크를 확인하십시오. 복제본이 연결될 때까지 클라이언트에는 `NOREPLICAS` 오류가 발생합니다.',
      },
      remedy: {
        en: 'Start stopped replicas with `hpcha-tui start --phase 3`.',
        ko: '중지된 복제본은 `hpcha-tui start --phase 3`으로 시작하십시오.',
      },
    },
    incident: {outageOf: 'redis', graceSeconds: 12},
  },
  RedisUnboundedLoss: {
    en: 'min-replicas-to-write is off on {host}; an isolated master would keep accepting writes that are later lost',
    ko: '{host}의 min-replicas-to-write가 꺼져 있습니다. 마스터가 단절되어도 쓰기를 계속 받으며 그 쓰기는 유실됩니다',
    rule: {
      en: 'Warning if min-replicas-to-write or min-replicas-max-lag is 0. Either value disables the protection.',
      ko: '경고: min-replicas-to-write 또는 min-replicas-max-lag가 0이어서 보호 기능이 꺼진 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 3`.', ko: '`hpcha-tui start --phase 3`을 실행하십시오.'},
    },
    lint: 'L12',
  },
});
