// What to do about each code concerning keepalived and the VIP, where the message itself does not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const keepalivedAdvice = {
  VipAbsent: {
    check: {
      en: 'If keepalived is in FAULT everywhere, first repair the service whose check fails.',
      ko: '모든 호스트의 keepalived가 FAULT이면 점검에 실패하는 서비스부터 복구하십시오.',
    },
    remedy: {en: 'Run `hpcha-tui repair-vip`.', ko: '`hpcha-tui repair-vip`를 실행하십시오.'},
  },
  VipOwnerUnseen: {
    en: 'Ping the VIP and restore SSH access to the listed hosts. Do not add the VIP by hand.',
    ko: 'VIP에 ping을 보내 보고 표시된 호스트의 SSH 접속을 복구하십시오. VIP를 직접 추가하지 마십시오.',
  },
  VipDuplicate: {
    check: {
      en: 'Check that VRRP (IP protocol 112) passes between the controllers.',
      ko: '컨트롤러 사이에 VRRP(IP 프로토콜 112)가 통과하는지 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui repair-vip`.', ko: '그런 다음 `hpcha-tui repair-vip`를 실행하십시오.'},
  },
  VipOrphaned: {
    remedy: {en: 'Run `hpcha-tui repair-vip`.', ko: '`hpcha-tui repair-vip`를 실행하십시오.'},
  },
  AdditionalVipMissing: {
    remedy: {
      en: 'If you have just added this VIP to the configuration, run `hpcha-tui setup`. Otherwise run `hpcha-tui failover-vip`, so that another controller takes all VIPs.',
      ko: '방금 설정에 추가한 VIP라면 `hpcha-tui setup`을 실행하십시오. 그렇지 않으면 `hpcha-tui failover-vip`를 실행해 다른 컨트롤러가 모든 VIP를 맡게 하십시오.',
    },
  },
  AdditionalVipMisplaced: {
    en: 'Run `systemctl restart keepalived` on that controller. keepalived removes the address when it starts.',
    ko: '해당 컨트롤러에서 `systemctl restart keepalived`를 실행하십시오. keepalived가 시작하면서 주소를 제거합니다.',
  },
  VipMasterWithoutAddress: {
    remedy: {
      en: 'Run `hpcha-tui repair-vip`. Check whether a network manager removed the VIP.',
      ko: '`hpcha-tui repair-vip`를 실행하고 네트워크 관리 도구가 VIP를 제거했는지 확인하십시오.',
    },
  },
  VipStaleNeighbour: {
    remedy: {
      en: 'Run `hpcha-tui repair-vip`. If this recurs, check whether the switch drops gratuitous ARP.',
      ko: '`hpcha-tui repair-vip`를 실행하십시오. 재발하면 스위치가 gratuitous ARP를 차단하는지 확인하십시오.',
    },
  },
  VipForeignMac: {
    en: 'Find the host by its MAC address and remove the VIP from it. Exclude the VIP from DHCP ranges.',
    ko: 'MAC 주소로 호스트를 찾아 VIP를 제거하십시오. DHCP 범위에서 VIP를 제외하십시오.',
  },
  VipFlapping: {
    en: 'Read `journalctl -u keepalived` on the controllers to find the check or the link that fails intermittently.',
    ko: '컨트롤러의 `journalctl -u keepalived`에서 간헐적으로 실패하는 점검이나 링크를 찾으십시오.',
  },
  VipMaintenance: {
    remedy: {
      en: 'When the work is finished, run `hpcha-tui maintenance off HOST`.',
      ko: '작업이 끝나면 `hpcha-tui maintenance off HOST`를 실행하십시오.',
    },
  },
  KeepalivedDown: {
    check: {
      en: 'Read `journalctl -u keepalived` on the host.',
      ko: '해당 호스트에서 `journalctl -u keepalived`를 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 5`.', ko: '그런 다음 `hpcha-tui start --phase 5`를 실행하십시오.'},
  },
  KeepalivedLost: {
    en: 'Bring the controller back online; see `ControllerLost`.',
    ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
  },
  KeepalivedFault: {
    en: 'Repair the service whose check fails. keepalived then leaves FAULT automatically.',
    ko: '점검에 실패하는 서비스를 복구하십시오. keepalived는 자동으로 FAULT 상태에서 벗어납니다.',
  },
  KeepalivedCheckFailing: {en: 'Repair the service whose check fails.', ko: '점검에 실패하는 서비스를 복구하십시오.'},
  KeepalivedNotReady: {
    en: 'Wait a few seconds. If the state persists, read `journalctl -u keepalived` on the host.',
    ko: '몇 초 기다리십시오. 상태가 지속되면 해당 호스트에서 `journalctl -u keepalived`를 확인하십시오.',
  },
  KeepalivedStateUnknown: {
    check: {
      en: 'Read the state in `journalctl -u keepalived`.',
      ko: '`journalctl -u keepalived`에서 상태를 확인하십시오.',
    },
    remedy: {
      en: '`hpcha-tui start --phase 5` installs the script that writes the event log.',
      ko: '`hpcha-tui start --phase 5`는 이벤트 로그를 기록하는 스크립트를 설치합니다.',
    },
  },
  VipWeightTooSmall: {
    remedy: {
      en: 'Set the weight of the check to 0, so that a failure causes FAULT, or run `hpcha-tui start --phase 5`.',
      ko: '실패 시 FAULT가 되도록 점검의 weight를 0으로 설정하거나 `hpcha-tui start --phase 5`를 실행하십시오.',
    },
  },
  VipPeerUnlisted: {
    remedy: {
      en: 'Add the missing controllers to `unicast_peer`, or run `hpcha-tui start --phase 5`.',
      ko: '빠진 컨트롤러를 `unicast_peer`에 추가하거나 `hpcha-tui start --phase 5`를 실행하십시오.',
    },
  },
  VipNeverMovesOnFailure: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 5`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 5`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
  VipUnchecked: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 5`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 5`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
  VipCheckShallow: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 5`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 5`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
  VipTwoBornMasters: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 5` to configure BACKUP with distinct priorities. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 5`를 실행하면 모두 우선순위가 다른 BACKUP으로 설정됩니다. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
} satisfies AdviceByCode;
