// The findings about which controller holds the VIP.

import {defineFindings} from '../../base/core/finding-record.ts';

export const vipRecords = defineFindings({
  VipAbsent: {
    en: 'No controller holds the VIP {vip}',
    ko: 'VIP {vip}을(를) 보유한 컨트롤러가 없습니다',
    rule: {
      en: 'Warning if no controller has the VIP on an interface during the failover time (three advertisements plus 2 s). Critical after that, or immediately if no controller is eligible.',
      ko: '경고: 페일오버 시간(VRRP 광고 3회와 2초) 동안 어느 인터페이스에도 VIP가 없는 경우. 심각: 그 시간이 지났거나 VIP를 받을 수 있는 컨트롤러가 없는 경우.',
    },
    advice: {
      check: {
        en: 'If keepalived is in FAULT everywhere, first repair the service whose check fails.',
        ko: '모든 호스트의 keepalived가 FAULT이면 점검에 실패하는 서비스부터 복구하십시오.',
      },
      remedy: {en: 'Run `hpcha-tui repair-vip`.', ko: '`hpcha-tui repair-vip`를 실행하십시오.'},
    },
    incident: {outageOf: 'keepalived', graceSeconds: 5, confirmedBy: 'keepalived'},
  },
  VipOwnerUnseen: {
    en: 'No reachable controller holds the VIP {vip}; it may be on {hosts}',
    ko: '접속 가능한 컨트롤러 중에는 VIP {vip}을(를) 보유한 것이 없습니다. {hosts}에 있을 수 있습니다',
    rule: {
      en: 'Unknown if no reachable controller holds the VIP and a controller that could hold it was not read.',
      ko: '확인 불가: 접속 가능한 컨트롤러에는 VIP가 없고, VIP를 보유할 수 있는 컨트롤러를 조회하지 못한 경우.',
    },
    advice: {
      en: 'Ping the VIP and restore SSH access to the listed hosts. Do not add the VIP by hand.',
      ko: 'VIP에 ping을 보내 보고 표시된 호스트의 SSH 접속을 복구하십시오. VIP를 직접 추가하지 마십시오.',
    },
    incident: {followsAnywhere: ['keepalived'], graceSeconds: 5, interrupts: true},
  },
  VipDuplicate: {
    en: 'The VIP {vip} is on more than one controller: {owners}',
    ko: 'VIP {vip}이(가) 여러 컨트롤러에 동시에 있습니다: {owners}',
    rule: {
      en: 'Critical if two controllers hold the VIP and this lasts for two samples, has existed for a long time, or keepalived is not running on one of them. Warning until then.',
      ko: '심각: 두 컨트롤러가 VIP를 보유한 상태가 두 번 연속 측정되거나, 오래 지속되었거나, 한쪽의 keepalived가 실행 중이 아닌 경우. 경고: 그 전까지.',
    },
    advice: {
      check: {
        en: 'Check that VRRP (IP protocol 112) passes between the controllers.',
        ko: '컨트롤러 사이에 VRRP(IP 프로토콜 112)가 통과하는지 확인하십시오.',
      },
      remedy: {en: 'Then run `hpcha-tui repair-vip`.', ko: '그런 다음 `hpcha-tui repair-vip`를 실행하십시오.'},
    },
    incident: {symptoms: ['VipOrphaned', 'VipStaleNeighbour', 'NoTolerance'], confirmedBy: 'keepalived'},
  },
  VipOrphaned: {
    en: 'Orphaned VIP on {host} ({interface}): keepalived is {unit}, and its last state was {state}',
    ko: 'VIP가 {host}({interface})에 남아 있습니다: keepalived {unit}, 마지막 상태 {state}',
    rule: {
      en: 'Critical if a controller holds the VIP while keepalived is stopped there or has settled in a state other than MASTER.',
      ko: '심각: keepalived가 중지되었거나 MASTER가 아닌 상태가 지속되는 컨트롤러에 VIP가 있는 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui repair-vip`.', ko: '`hpcha-tui repair-vip`를 실행하십시오.'},
    },
    incident: {follows: ['keepalived'], confirmedBy: 'keepalived'},
  },
  AdditionalVipMissing: {
    en: '{host} holds the VIP {vip}, but not the additional VIP {address}',
    ko: '{host}에 VIP {vip}은(는) 있지만 추가 VIP {address}이(가) 없습니다',
    rule: {
      en: 'Critical if the holder of network.vip lacks one of network.additional_vips, and no failover is in progress.',
      ko: '심각: 페일오버 중이 아닌데 network.vip 보유자에게 network.additional_vips 중 하나가 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'If you have just added this VIP to the configuration, run `hpcha-tui setup`. Otherwise run `hpcha-tui failover-vip`, so that another controller takes all VIPs.',
        ko: '방금 설정에 추가한 VIP라면 `hpcha-tui setup`을 실행하십시오. 그렇지 않으면 `hpcha-tui failover-vip`를 실행해 다른 컨트롤러가 모든 VIP를 맡게 하십시오.',
      },
    },
  },
  AdditionalVipMisplaced: {
    en: '{host} has the additional VIP {address}, although it does not hold the VIP {vip}',
    ko: '{host}에 VIP {vip}은(는) 없는데 추가 VIP {address}이(가) 있습니다',
    rule: {
      en: 'Critical if a controller has one of network.additional_vips without network.vip, and no failover is in progress.',
      ko: '심각: 페일오버 중이 아닌데 network.vip가 없는 컨트롤러에 network.additional_vips 중 하나가 있는 경우.',
    },
    advice: {
      en: 'Run `systemctl restart keepalived` on that controller. keepalived removes the address when it starts.',
      ko: '해당 컨트롤러에서 `systemctl restart keepalived`를 실행하십시오. keepalived가 시작하면서 주소를 제거합니다.',
    },
  },
  VipMasterWithoutAddress: {
    en: 'keepalived on {host} is MASTER, but the VIP is on none of its interfaces',
    ko: '{host}의 keepalived가 MASTER이지만 VIP가 어떤 인터페이스에도 없습니다',
    rule: {
      en: 'Critical if keepalived has been MASTER for longer than the failover time and no interface has the VIP.',
      ko: '심각: keepalived가 페일오버 시간보다 오래 MASTER인데 인터페이스에 VIP가 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui repair-vip`. Check whether a network manager removed the VIP.',
        ko: '`hpcha-tui repair-vip`를 실행하고 네트워크 관리 도구가 VIP를 제거했는지 확인하십시오.',
      },
    },
    incident: {follows: ['keepalived'], confirmedBy: 'keepalived'},
  },
  VipStaleNeighbour: {
    en: '{host} has a stale ARP entry for the VIP {vip}: {mac}, but the owner is {owner} ({ownerMac})',
    ko: '{host}의 ARP 캐시에 VIP {vip}의 이전 MAC({mac})이 남아 있습니다. 현재 보유 호스트는 {owner}({ownerMac})입니다',
    rule: {
      en: 'Warning if an ARP entry for the VIP has the MAC address of another controller. Critical after 60 s.',
      ko: '경고: VIP의 ARP 항목이 다른 컨트롤러의 MAC 주소인 경우. 심각: 60초가 지난 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui repair-vip`. If this recurs, check whether the switch drops gratuitous ARP.',
        ko: '`hpcha-tui repair-vip`를 실행하십시오. 재발하면 스위치가 gratuitous ARP를 차단하는지 확인하십시오.',
      },
    },
    incident: {follows: ['keepalived'], graceSeconds: 25, confirmedBy: 'keepalived'},
  },
  VipForeignMac: {
    en: 'A host outside the cluster uses the VIP {vip}: {host} resolves it to {mac}, but the owner is {owner} ({ownerMac})',
    ko: '클러스터 밖의 호스트가 VIP {vip}을(를) 사용합니다. {host}의 ARP 항목은 {mac}이고 실제 보유 호스트는 {owner}({ownerMac})입니다',
    rule: {
      en: 'Critical if an ARP entry for the VIP has a MAC address that belongs to no controller.',
      ko: '심각: VIP의 ARP 항목이 어느 컨트롤러의 MAC 주소도 아닌 경우.',
    },
    advice: {
      en: 'Find the host by its MAC address and remove the VIP from it. Exclude the VIP from DHCP ranges.',
      ko: 'MAC 주소로 호스트를 찾아 VIP를 제거하십시오. DHCP 범위에서 VIP를 제외하십시오.',
    },
  },
  VipFlapping: {
    en: 'The VIP is flapping: {host} became MASTER {count} times in ten minutes',
    ko: 'VIP가 반복해서 이동합니다. {host}이(가) 10분 동안 {count}번 MASTER가 되었습니다',
    rule: {
      en: 'Warning if a controller became MASTER more than twice in 10 minutes.',
      ko: '경고: 한 컨트롤러가 10분 동안 3번 이상 MASTER가 된 경우.',
    },
    advice: {
      en: 'Read `journalctl -u keepalived` on the controllers to find the check or the link that fails intermittently.',
      ko: '컨트롤러의 `journalctl -u keepalived`에서 간헐적으로 실패하는 점검이나 링크를 찾으십시오.',
    },
  },
});
