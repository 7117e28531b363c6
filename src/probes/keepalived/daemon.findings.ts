// The findings about keepalived's state and configuration.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const keepalivedRecords = defineFindings({
  VipMaintenance: {
    en: '{host} has been in maintenance for {minutes} min and cannot hold the VIP ({owner}: {reason})',
    ko: '{host}이(가) {minutes}분째 유지보수 중이어서 VIP를 보유할 수 없습니다({owner}: {reason})',
    rule: {
      en: 'Warning while the maintenance flag is set, as a reminder.',
      ko: '경고: 유지보수 플래그가 설정된 동안. 해제를 잊지 않도록 표시합니다.',
    },
    advice: {
      remedy: {
        en: 'When the work is finished, run `hpcha-tui maintenance off HOST`.',
        ko: '작업이 끝나면 `hpcha-tui maintenance off HOST`를 실행하십시오.',
      },
    },
    incident: {follows: ['keepalived']},
  },
  KeepalivedDown: {
    en: 'keepalived on {host} is not running ({state})',
    ko: '{host}의 keepalived가 실행 중이 아닙니다({state})',
    rule: {
      en: 'Warning if the keepalived unit is not running.',
      ko: '경고: keepalived 유닛이 실행 중이 아닌 경우.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u keepalived` on the host.',
        ko: '해당 호스트에서 `journalctl -u keepalived`를 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 5`.',
        ko: '그런 다음 `hpcha-tui start --phase 5`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'keepalived', rank: 1}, stopped: true},
  },
  KeepalivedLost: {
    en: 'keepalived on {host} is unavailable because the controller is down',
    ko: '{host} 장애로 keepalived가 중단되었습니다',
    rule: {
      en: 'Warning if the peers confirm that the controller is down.',
      ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
    },
    advice: {
      en: 'Bring the controller back online; see `ControllerLost`.',
      ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
    },
    incident: {follows: ['keepalived']},
  },
  KeepalivedFault: {
    en: 'keepalived on {host} is in FAULT and cannot hold the VIP; failing checks: {checks}',
    ko: '{host}의 keepalived가 FAULT 상태여서 VIP를 보유할 수 없습니다. 실패한 점검: {checks}',
    rule: {
      en: 'Warning if the VRRP state is FAULT for a reason other than maintenance.',
      ko: '경고: 유지보수 이외의 이유로 VRRP 상태가 FAULT인 경우.',
    },
    advice: {
      en: 'Repair the service whose check fails. keepalived then leaves FAULT automatically.',
      ko: '점검에 실패하는 서비스를 복구하십시오. keepalived는 자동으로 FAULT 상태에서 벗어납니다.',
    },
    incident: {
      follows: ['glusterfs', 'mariadb', 'redis', 'keepalived', 'web'],
      followsChecks: ['store'],
      followsMajorityLoss: true,
      graceSeconds: 12,
    },
  },
  KeepalivedCheckFailing: {
    en: 'keepalived health checks are failing on {host}: {checks}',
    ko: '{host}에서 keepalived 점검이 실패합니다: {checks}',
    rule: {
      en: 'Warning if a health check fails and keepalived is not in FAULT yet.',
      ko: '경고: 점검이 실패하지만 keepalived가 아직 FAULT가 아닌 경우.',
    },
    advice: {en: 'Repair the service whose check fails.', ko: '점검에 실패하는 서비스를 복구하십시오.'},
    incident: {
      follows: ['glusterfs', 'mariadb', 'redis', 'keepalived', 'web'],
      followsChecks: ['store'],
      followsMajorityLoss: true,
      graceSeconds: 12,
    },
  },
  KeepalivedNotReady: {
    en: 'keepalived on {host} is in state {state} and cannot take over the VIP yet',
    ko: '{host}의 keepalived가 {state} 상태여서 아직 VIP를 받을 수 없습니다',
    rule: {
      en: 'Warning if keepalived is running in a state other than MASTER, BACKUP or FAULT.',
      ko: '경고: keepalived가 MASTER, BACKUP, FAULT가 아닌 상태로 실행 중인 경우.',
    },
    advice: {
      en: 'Wait a few seconds. If the state persists, read `journalctl -u keepalived` on the host.',
      ko: '몇 초 기다리십시오. 상태가 지속되면 해당 호스트에서 `journalctl -u keepalived`를 확인하십시오.',
    },
    incident: {follows: ['keepalived']},
  },
  KeepalivedStateUnknown: {
    en: 'keepalived on {host} has no event log, so its VRRP state is unknown',
    ko: '{host}의 keepalived에 이벤트 로그가 없어 VRRP 상태를 알 수 없습니다',
    rule: {
      en: 'Unknown if keepalived is running and its event log contains no state. Info if the controller holds the VIP.',
      ko: '확인 불가: keepalived는 실행 중이나 이벤트 로그에 상태가 없는 경우. 정보: 그 컨트롤러가 VIP를 보유한 경우.',
    },
    advice: {
      check: {
        en: 'Read the state in `journalctl -u keepalived`.',
        ko: '`journalctl -u keepalived`에서 상태를 확인하십시오.',
      },
      remedy: {
        en: '`hpcha-tui start --phase 5` installs the script that writes the event log.',
        ko: '`hpcha-tui start --phase 5`는 이벤트 로그를 기록하는 스크립트를 설치합니다.',
      },
    },
    incident: {follows: ['keepalived']},
  },
  VipNeverMovesOnFailure: {
    en: 'A failing check on {host} ({checks}) only lowers its priority, so with nopreempt the VIP never fails over',
    ko: '{host}에서 점검({checks})이 실패해도 우선순위만 낮아지므로 nopreempt에서는 VIP가 페일오버되지 않습니다',
    rule: {
      en: 'Warning if nopreempt is combined with a check whose weight is not 0.',
      ko: '경고: nopreempt와 weight가 0이 아닌 점검이 함께 설정된 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 5`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 5`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L07',
  },
  VipUnchecked: {
    en: 'keepalived on {host} checks no service, so the VIP fails over only if the whole host fails',
    ko: '{host}의 keepalived가 서비스를 점검하지 않아 호스트 전체가 다운될 때만 VIP가 페일오버됩니다',
    rule: {
      en: 'Warning if keepalived.conf has no vrrp_script.',
      ko: '경고: keepalived.conf에 vrrp_script가 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 5`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 5`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L07',
  },
  VipCheckShallow: {
    en: 'The check "{command}" on {host} only tests that a process exists, so a non-Primary database or a hung mount passes it',
    ko: '{host}의 점검 "{command}"은(는) 프로세스 존재만 확인하므로 non-Primary 데이터베이스나 응답 없는 마운트도 통과합니다',
    rule: {
      en: 'Warning if a check uses is-active, pidof, pgrep or killall -0 and queries no service.',
      ko: '경고: 점검이 is-active, pidof, pgrep, killall -0만 사용하고 서비스를 조회하지 않는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 5`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 5`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L08',
  },
  VipTwoBornMasters: {
    en: '{hosts} are all configured with state MASTER, so each takes the VIP when it starts',
    ko: '{hosts}이(가) 모두 state MASTER로 설정되어 있어 시작할 때마다 VIP를 가져갑니다',
    rule: {
      en: 'Warning if more than one keepalived.conf has state MASTER.',
      ko: '경고: state MASTER인 keepalived.conf가 둘 이상인 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 5` to configure BACKUP with distinct priorities. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 5`를 실행하면 모두 우선순위가 다른 BACKUP으로 설정됩니다. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L09',
  },
  VipWeightTooSmall: {
    en: "A failing check on {host} ({checks}) does not lower its priority {priority} below the next controller's {best}, so the VIP does not fail over",
    ko: '{host}에서 점검({checks})이 실패해도 우선순위 {priority}이(가) 다음 컨트롤러의 {best} 아래로 내려가지 않아 VIP가 페일오버되지 않습니다',
    rule: {
      en: 'Warning if the priority minus the weight of a check is not below the priority of the best healthy peer.',
      ko: '경고: 우선순위에서 점검의 weight를 뺀 값이 정상 피어의 최고 우선순위보다 낮지 않은 경우.',
    },
    advice: {
      remedy: {
        en: 'Set the weight of the check to 0, so that a failure causes FAULT, or run `hpcha-tui start --phase 5`.',
        ko: '실패 시 FAULT가 되도록 점검의 weight를 0으로 설정하거나 `hpcha-tui start --phase 5`를 실행하십시오.',
      },
    },
  },
  VipPeerUnlisted: {
    en: 'unicast_peer on {host} does not list {hosts}, which can cause a duplicate VIP',
    ko: '{host}의 unicast_peer에 {hosts}이(가) 없어 VIP가 중복될 수 있습니다',
    rule: {
      en: 'Warning if unicast_peer is set and omits a controller that runs keepalived. That controller receives no advertisements and takes the VIP too.',
      ko: '경고: unicast_peer 목록에 keepalived를 실행하는 컨트롤러가 빠진 경우. 그 컨트롤러는 VRRP 광고를 받지 못해 VIP를 함께 올립니다.',
    },
    advice: {
      remedy: {
        en: 'Add the missing controllers to `unicast_peer`, or run `hpcha-tui start --phase 5`.',
        ko: '빠진 컨트롤러를 `unicast_peer`에 추가하거나 `hpcha-tui start --phase 5`를 실행하십시오.',
      },
    },
  },
  VrrpAdvertsNotReceived: withAdvice({
    en: [
      '{host} receives no VRRP adverts from {peer}, so both hold the VIP.',
      'Run systemctl stop keepalived on {host}. Start it again when no firewall drops IP protocol 112 and both have the same virtual_router_id.',
    ],
    ko: [
      '{host}이(가) {peer}의 VRRP 광고를 받지 못해 두 서버 모두 VIP를 보유합니다.',
      '{host}에서 systemctl stop keepalived를 실행하십시오. 방화벽이 IP 프로토콜 112를 차단하지 않고 virtual_router_id가 같은지 확인한 뒤 다시 시작하십시오.',
    ],
    rule: {
      en: 'Critical if two controllers stay MASTER for 20 s although both are in the Primary component of Galera. It names the one with the lower priority.',
      ko: '심각: 두 컨트롤러가 모두 Galera Primary 컴포넌트에 있는데도 20초 동안 MASTER인 경우. 우선순위가 낮은 컨트롤러를 표시합니다.',
    },
    incident: {symptoms: ['VipDuplicate', 'VipStaleNeighbour', 'NoTolerance']},
  }),
});
