// The refusals and notices about setting up Redis (phase 3) and switch-redis.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const redisOperationRecords = defineFindings({
  RedisOtherProgram: refusal({
    en: [
      '{host} has or can only install {found}, but the cluster is configured for {wanted}. Their data formats are not compatible.',
      'Set redis.program: {found}, or provide the same program on all controllers.',
    ],
    ko: [
      '{host}에는 {found}만 있거나 설치할 수 있는데 클러스터는 {wanted}을(를) 쓰도록 되어 있습니다. 둘의 데이터는 호환되지 않습니다.',
      'redis.program: {found}(으)로 적거나 모든 컨트롤러에 같은 프로그램을 쓰십시오.',
    ],
  }),
  RedisMasterUndecided: refusal({
    en: [
      'Redis on {host} ({address}) is one of several masters.',
      'Wait until hpcha-tui status shows that the sentinels agree on one, then try again.',
    ],
    ko: [
      '{host}({address})의 Redis 외에도 자신을 마스터로 보고하는 노드가 있습니다.',
      '센티널이 정리할 때까지 기다린 뒤(hpcha-tui status로 확인) 다시 실행하십시오.',
    ],
  }),
  RedisUnclear: refusal({
    en: ['The role of Redis on {host} could not be determined ({why}).', 'Check Redis on that host, then try again.'],
    ko: ['{host}의 Redis 역할을 알 수 없습니다({why}).', '해당 호스트의 Redis를 확인한 뒤 다시 실행하십시오.'],
  }),
  RedisModeDiffers: refusal({
    en: [
      'Redis on {host} runs in {found} mode, but the configuration specifies {wanted}. Changing the mode would delete its data.',
      'Migrate the data by hand, or correct redis.mode.',
    ],
    ko: [
      '{host}의 Redis는 {found} 모드이고 설정은 {wanted}입니다. 모드를 바꾸면 데이터가 유실됩니다.',
      '데이터를 직접 이전하거나 redis.mode를 수정하십시오.',
    ],
  }),
  RedisPasswordUnquotable: refusal({
    en: [
      'redis.password contains a quote, a backslash or a control character, which redis.conf does not support.',
      'Choose another password.',
    ],
    ko: [
      'redis.password에 redis.conf가 담을 수 없는 따옴표, 역슬래시 또는 제어 문자가 있습니다.',
      '다른 값을 쓰십시오.',
    ],
  }),
  SentinelPasswordUnquotable: refusal({
    en: [
      'redis.password contains an apostrophe or a space. A sentinel rewrites its configuration without quotes and then fails to restart.',
      'Choose another password.',
    ],
    ko: [
      'redis.password에 작은따옴표나 공백이 있습니다. 센티널이 자기 설정 파일에 따옴표 없이 다시 써서 다음부터 시작하지 못합니다.',
      '다른 값을 쓰십시오.',
    ],
  }),
  RedisTooFewSentinels: notice({
    en: [
      'Redis has only {sentinels} of the three sentinels that it needs, so it may not fail over when a controller fails.',
      'Enable redis on three controllers.',
    ],
    ko: [
      '센티널이 {sentinels}개로 3개 미만이어서 컨트롤러 장애 시 Redis가 페일오버하지 못할 수 있습니다.',
      '컨트롤러 3대에서 redis를 켜십시오.',
    ],
  }),
  RedisClusterTooFewControllers: refusal({
    en: [
      'Redis cluster mode needs three controllers to keep a majority after a failure, but redis is enabled on {controllers}.',
      'Enable redis on more controllers, or set redis.mode: sentinel.',
    ],
    ko: [
      'Redis 클러스터 모드가 장애 후에도 과반수를 유지하려면 컨트롤러 3대가 필요하지만 redis가 켜진 컨트롤러는 {controllers}대입니다.',
      '더 많은 컨트롤러에서 redis를 켜거나 redis.mode: sentinel로 설정하십시오.',
    ],
  }),
  RedisNoAgreedMaster: refusal({
    en: [
      'The Redis instances and sentinels do not agree on one master (the sentinels report {named}).',
      'Wait for the failover to finish, then try again.',
    ],
    ko: [
      'Redis 인스턴스와 센티널이 하나의 마스터로 합의하지 못했습니다(센티널: {named}).',
      '페일오버가 끝난 뒤 다시 실행하십시오.',
    ],
  }),
  RedisCannotPause: refusal({
    en: [
      'Redis {version} on {host} cannot pause writes during a switchover; that requires Redis 6.2.',
      'Install 6.2 or later. Or let the sentinels move the master, which may lose the latest writes (redis-cli --askpass -p 26379 SENTINEL FAILOVER {name}), and try again.',
    ],
    ko: [
      '{host}의 Redis {version}은(는) 마스터 전환 중 쓰기를 일시 중지할 수 없습니다(6.2부터 가능).',
      '6.2 이상을 설치하십시오. 또는 마지막 쓰기의 유실을 감수하고 센티널로 전환한 뒤(redis-cli --askpass -p 26379 SENTINEL FAILOVER {name}) 다시 실행하십시오.',
    ],
  }),
  RedisSentinelUnfit: refusal({
    en: [
      'The sentinel on {host} cannot take part in the switchover ({why}). A majority of the sentinels is required.',
      'Run hpcha-tui start --phase 3.',
    ],
    ko: [
      '{host}의 센티널이 마스터 전환에 참여할 수 없습니다({why}). 센티널 과반수가 필요합니다.',
      'hpcha-tui start --phase 3을 실행하십시오.',
    ],
  }),
  RedisTargetUnknown: refusal({
    en: ['{host} does not run Redis.', 'Choose one of: {names}.'],
    ko: ['{host}에는 Redis가 없습니다.', '다음 중에서 선택하십시오: {names}.'],
  }),
  RedisTargetIsMaster: refusal({
    en: ['{host} is already the Redis master.', 'Choose another controller.'],
    ko: ['{host}이(가) 이미 마스터입니다.', '다른 컨트롤러를 고르십시오.'],
  }),
  RedisTargetUnseen: refusal({
    en: [
      'Redis on {host} could not be checked ({why}). A lossless switchover needs every instance.',
      'Restore the connection, then try again.',
    ],
    ko: [
      '{host}의 Redis를 확인할 수 없습니다({why}). 유실 없이 전환하려면 모든 인스턴스를 조회할 수 있어야 합니다.',
      '연결을 복구한 뒤 다시 실행하십시오.',
    ],
  }),
  RedisTargetSilent: refusal({
    en: ['Redis on {host} does not respond.', 'Start it with hpcha-tui start --phase 3.'],
    ko: ['{host}의 Redis가 응답하지 않습니다.', 'hpcha-tui start --phase 3으로 시작하십시오.'],
  }),
  RedisTargetNoReplica: refusal({
    en: [
      'Redis on {host} has the role {role}; only a replica can be promoted.',
      'Run hpcha-tui status and fix the Redis findings first.',
    ],
    ko: [
      '{host}의 Redis 역할은 {role}입니다. 복제본만 승격할 수 있습니다.',
      'hpcha-tui status를 실행해 Redis 진단 항목부터 해결하십시오.',
    ],
  }),
  RedisTargetLink: refusal({
    en: ['The replica on {host} is not connected to its master ({state}).', 'Wait until it is in sync again.'],
    ko: ['{host}의 복제본이 마스터와 연결되어 있지 않습니다({state}).', '다시 동기화될 때까지 기다리십시오.'],
  }),
  RedisTargetNever: refusal({
    en: ['The replica on {host} has priority 0 and is never promoted.', 'Change replica-priority there first.'],
    ko: ['{host}의 복제본은 우선순위가 0이라 승격되지 않습니다.', 'replica-priority를 먼저 바꾸십시오.'],
  }),
  RedisTargetBehind: refusal({
    en: ['The replica on {host} is {bytes} bytes behind.', 'Wait until it has caught up.'],
    ko: ['{host}의 복제본이 {bytes} 바이트 뒤처져 있습니다.', '따라잡을 때까지 기다리십시오.'],
  }),
  RedisMastersApart: refusal({
    en: [
      'Every Redis master is on a different controller, so there is nothing to rebalance.',
      'To move a master, pass --to HOST.',
    ],
    ko: ['Redis 마스터가 모두 서로 다른 서버에 있어 재배치할 것이 없습니다.', '옮기려면 --to HOST를 쓰십시오.'],
  }),
  RedisCannotSpread: refusal({
    en: [
      '{hosts} runs more than one Redis master, and no controller without a master has a replica of them.',
      'Repair the replicas with hpcha-tui start --phase 3, or move a master with --to HOST.',
    ],
    ko: [
      '{hosts}에 Redis 마스터가 둘 이상 있지만, 마스터가 없는 컨트롤러에 그 복제본이 없습니다.',
      '먼저 복제본을 고치거나(hpcha-tui start --phase 3) --to HOST로 옮기십시오.',
    ],
  }),
  RedisClusterNotWhole: refusal({
    en: [
      'No reachable Redis node reports cluster_state ok, so the slot assignment is uncertain.',
      'Start the missing nodes first with hpcha-tui start --phase 3.',
    ],
    ko: [
      '접속 가능한 Redis 노드 중 cluster_state ok를 보고하는 노드가 없어 슬롯 할당을 확정할 수 없습니다.',
      '먼저 hpcha-tui start --phase 3으로 빠진 노드를 시작하십시오.',
    ],
  }),
  RedisNoReplicaThere: refusal({
    en: ['{host} has no replica of a master on another controller.', 'Choose a controller that has one.'],
    ko: ['{host}에는 다른 서버 마스터의 복제본이 없습니다.', '복제본이 있는 컨트롤러를 고르십시오.'],
  }),
});
