// The findings about the Redis master and the Sentinels.

import {defineFindings} from '../../base/core/finding-record.ts';

export const redisSentinelRecords = defineFindings({
  RedisTwoMasters: {
    en: 'Several Redis instances are masters, and the sentinels do not agree on one: {masters}',
    ko: 'Redis 마스터가 여러 개이고 센티널이 하나로 합의하지 못했습니다: {masters}',
    rule: {
      en: 'Critical if two instances report the master role and the sentinels do not agree on one.',
      ko: '심각: 두 인스턴스가 마스터로 동작하고 센티널이 하나로 합의하지 못한 경우.',
    },
    advice: {
      en: 'Stop the clients that write, and restore the network between the controllers. The sentinels then demote one master, which discards its writes.',
      ko: '쓰기 클라이언트를 중지하고 컨트롤러 간 네트워크를 복구하십시오. 센티널이 한쪽을 복제본으로 강등하며 그쪽의 쓰기는 폐기됩니다.',
    },
    incident: {confirmedBy: 'redis'},
  },
  RedisSentinelsDisagree: {
    en: 'The sentinels report different Redis masters: {masters}',
    ko: '센티널마다 보고하는 Redis 마스터가 다릅니다: {masters}',
    rule: {
      en: 'Warning if the sentinels report different masters. Critical in the second consecutive sample.',
      ko: '경고: 센티널마다 보고하는 마스터가 다른 경우. 심각: 두 번 연속 측정된 경우.',
    },
    advice: {
      en: 'This is normal for a few seconds after a failover. If it persists, check the network between the sentinels.',
      ko: '페일오버 직후 몇 초 동안은 정상입니다. 지속되면 센티널 간 네트워크를 확인하십시오.',
    },
    incident: {graceSeconds: 12, confirmedBy: 'redis'},
  },
  RedisStaleMaster: {
    en: 'Redis on {host} still acts as master, but the sentinels promoted {master}; writes on {host} will be discarded',
    ko: '센티널이 {master}을(를) 승격했지만 {host}의 Redis가 아직 마스터로 동작합니다. {host}의 쓰기는 폐기됩니다',
    rule: {
      en: 'Critical if an instance other than the agreed master has the master role and accepts writes, or keeps the role for longer than both 10 s and failover-timeout. Warning until then.',
      ko: '심각: 합의된 마스터가 아닌 인스턴스가 마스터로 동작하며 쓰기를 받거나, 10초와 failover-timeout이 지나도록 그 역할을 유지하는 경우. 경고: 그 전까지.',
    },
    advice: {
      en: 'Keep clients away from this instance, and check that the sentinels can reach it. They demote it automatically.',
      ko: '클라이언트가 이 인스턴스를 쓰지 않게 하고 센티널이 접속되는지 확인하십시오. 센티널이 자동으로 강등합니다.',
    },
    incident: {follows: ['redis'], graceSeconds: 25, confirmedBy: 'redis'},
  },
  RedisNoMaster: {
    en: 'Redis has no master (the sentinels report: {named})',
    ko: 'Redis 마스터가 없습니다(센티널이 지목한 마스터: {named})',
    rule: {
      en: 'Critical if no instance has the master role and every instance that could have it was read.',
      ko: '심각: 마스터가 될 수 있는 인스턴스를 모두 조회했으나 마스터가 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 3`. A failover needs a majority of the sentinels and a replica.',
        ko: '`hpcha-tui start --phase 3`을 실행하십시오. 페일오버에는 센티널 과반수와 복제본이 필요합니다.',
      },
    },
    incident: {outageOf: 'redis', graceSeconds: 12},
  },
  RedisFailoverUnderWay: {
    en: 'Redis failover in progress: {to} has been promoted, but the sentinels still report {from}',
    ko: 'Redis 페일오버 진행 중: {to}이(가) 승격되었지만 센티널은 아직 {from}을(를) 마스터로 보고합니다',
    rule: {
      en: 'Critical if a replica has become master and the sentinels still report the old master, which is down. At least one sentinel must have a quorum.',
      ko: '심각: 복제본이 마스터가 되었으나 센티널은 아직 다운된 이전 마스터를 보고하는 경우. 쿼럼이 있는 센티널이 하나 이상 있어야 합니다.',
    },
    advice: {
      en: 'Wait a few seconds for the failover to finish.',
      ko: '페일오버가 끝날 때까지 몇 초 기다리십시오.',
    },
    incident: {graceSeconds: 12, interrupts: true},
  },
  RedisMasterLost: {
    en: 'The Redis master {master} is down and no replica has been promoted yet',
    ko: 'Redis 마스터 {master}이(가) 다운되었고 아직 승격된 복제본이 없습니다',
    rule: {
      en: 'Critical if the master that the sentinels report is on a controller that is down, and no replica has been promoted.',
      ko: '심각: 센티널이 보고하는 마스터의 컨트롤러가 다운되었고 아직 승격이 없는 경우.',
    },
    advice: {
      en: 'Wait for the failover. If none follows, check that a majority of the sentinels and a replica are running.',
      ko: '페일오버를 기다리십시오. 진행되지 않으면 센티널 과반수와 복제본이 실행 중인지 확인하십시오.',
    },
    incident: {outageOf: 'redis', graceSeconds: 12},
  },
  RedisMasterDownAgreed: {
    en: 'The sentinels agree that the Redis master {master} is down (reported by {by})',
    ko: '센티널이 Redis 마스터 {master}을(를) 다운으로 판정했습니다(보고: {by})',
    rule: {
      en: 'Critical if a sentinel flags the master as o_down, which means that a quorum agrees.',
      ko: '심각: 센티널이 마스터를 o_down(쿼럼 합의)으로 표시한 경우.',
    },
    advice: {
      en: 'Wait for the failover. If none follows, read the sentinel log for the reason why no replica was chosen.',
      ko: '페일오버를 기다리십시오. 진행되지 않으면 센티널 로그에서 복제본이 선택되지 않은 이유를 확인하십시오.',
    },
    incident: {graceSeconds: 12, interrupts: true},
  },
  RedisMasterSuspected: {
    en: 'The Redis master {master} does not respond to the sentinel on {by}',
    ko: 'Redis 마스터 {master}이(가) {by}의 센티널에 응답하지 않습니다',
    rule: {
      en: 'Warning if a sentinel flags the master as s_down without a quorum.',
      ko: '경고: 쿼럼 합의 없이 센티널이 마스터를 s_down으로 표시한 경우.',
    },
    advice: {
      en: "Check the master's load and the network between that sentinel and the master.",
      ko: '마스터의 부하와 해당 센티널과 마스터 사이의 네트워크를 확인하십시오.',
    },
    incident: {followsAnywhere: ['redis'], graceSeconds: 12},
  },
  RedisSentinelDown: {
    en: 'The sentinel on {host} is not running ({state})',
    ko: '{host}의 센티널이 실행 중이 아닙니다({state})',
    rule: {
      en: 'Warning if the sentinel unit is not running.',
      ko: '경고: 센티널 유닛이 실행 중이 아닌 경우.',
    },
    advice: {
      check: {en: 'Read the sentinel log on the host.', ko: '해당 호스트에서 센티널 로그를 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 3`.',
        ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.',
      },
    },
    incident: {cause: {of: 'redis', rank: 3}, stopped: true},
  },
  RedisSentinelNotAnswering: {
    en: 'The sentinel on {host} is running but does not report a master: {error}',
    ko: '{host}의 센티널이 실행 중이지만 마스터를 보고하지 않습니다: {error}',
    rule: {
      en: 'Unknown if the sentinel is running and the query for its master fails.',
      ko: '확인 불가: 센티널은 실행 중이나 마스터 조회가 실패한 경우.',
    },
    advice: {
      en: 'Check `redis.password`, `redis.sentinel.master_name` and the sentinel log.',
      ko: '`redis.password`, `redis.sentinel.master_name`과 센티널 로그를 확인하십시오.',
    },
    incident: {follows: ['redis'], unresponsive: true},
  },
  RedisNoQuorum: {
    en: 'The sentinel on {host} has no quorum for a failover: {answer}',
    ko: '{host}의 센티널에 페일오버에 필요한 쿼럼이 없습니다: {answer}',
    rule: {
      en: 'Critical if SENTINEL CKQUORUM does not return OK.',
      ko: '심각: SENTINEL CKQUORUM이 OK를 반환하지 않는 경우.',
    },
    advice: {
      check: {en: 'Check the network between the sentinels.', ko: '센티널 간 네트워크를 확인하십시오.'},
      remedy: {
        en: 'Start the stopped ones with `hpcha-tui start --phase 3`.',
        ko: '중지된 센티널은 `hpcha-tui start --phase 3`으로 시작하십시오.',
      },
    },
    incident: {follows: ['redis'], followsMajorityLoss: true, noQuorum: true},
  },
  RedisSentinelsTooFew: {
    en: 'Only {running} of {all} sentinels are running, so Redis cannot fail over',
    ko: '센티널 {all}개 중 {running}개만 실행 중이어서 Redis가 페일오버할 수 없습니다',
    rule: {
      en: 'Critical if no sentinel reports a quorum and fewer sentinels are running than a failover needs. It is not raised while a controller that may run a sentinel could not be read.',
      ko: '심각: 쿼럼을 보고하는 센티널이 없고 실행 중인 센티널이 페일오버에 필요한 수보다 적은 경우. 센티널이 실행 중일 수 있는 컨트롤러를 조회하지 못한 동안은 제외합니다.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 3`.', ko: '`hpcha-tui start --phase 3`을 실행하십시오.'},
    },
    incident: {followsAnywhere: ['redis']},
  },
  RedisStaleSentinels: {
    en: 'The sentinel on {host} lists {others} other sentinels instead of {expected}; stale entries count towards the majority',
    ko: '{host}의 센티널에 다른 센티널이 {expected}개가 아닌 {others}개 등록되어 있습니다. 남은 항목도 과반수 계산에 포함됩니다',
    rule: {
      en: 'Warning if num-other-sentinels is higher than the number of other controllers.',
      ko: '경고: num-other-sentinels가 다른 컨트롤러 수보다 많은 경우.',
    },
    advice: {
      en: 'While all sentinels are running, execute `SENTINEL RESET MASTER_NAME` on one at a time, 30 s apart.',
      ko: '모든 센티널이 실행 중일 때 `SENTINEL RESET MASTER_NAME`을 30초 간격으로 하나씩 실행하십시오.',
    },
  },
  RedisSentinelsMissing: {
    en: 'The sentinel on {host} lists only {others} of {expected} other sentinels',
    ko: '{host}의 센티널에 다른 센티널 {expected}개 중 {others}개만 등록되어 있습니다',
    rule: {
      en: 'Warning if num-other-sentinels is lower than the number of other controllers.',
      ko: '경고: num-other-sentinels가 다른 컨트롤러 수보다 적은 경우.',
    },
    advice: {
      check: {
        en: 'Check that every sentinel can reach the master.',
        ko: '모든 센티널이 마스터에 접속할 수 있는지 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 3`.',
        ko: '그런 다음 `hpcha-tui start --phase 3`을 실행하십시오.',
      },
    },
    lint: 'L11',
    incident: {follows: ['redis']},
  },
  RedisSentinelTilt: {
    en: 'The sentinel on {host} is in TILT mode after a clock jump or a stall, and takes no action',
    ko: '{host}의 센티널이 시계 변경이나 지연 때문에 TILT 모드가 되어 동작하지 않습니다',
    rule: {en: 'Warning if sentinel_tilt is 1.', ko: '경고: sentinel_tilt가 1인 경우.'},
    advice: {
      en: "TILT mode ends after 30 s without another disturbance. If it recurs, check the host's load and time synchronisation.",
      ko: '30초 동안 이상이 없으면 TILT 모드가 해제됩니다. 재발하면 호스트의 부하와 시간 동기화를 확인하십시오.',
    },
    incident: {follows: ['redis']},
  },
});
