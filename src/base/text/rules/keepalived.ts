// When each finding about keepalived and the VIP is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const keepalivedRules = {
  VipAbsent: {
    en: 'Warning if no controller has the VIP on an interface during the failover time (three advertisements plus 2 s). Critical after that, or immediately if no controller is eligible.',
    ko: '경고: 페일오버 시간(VRRP 광고 3회와 2초) 동안 어느 인터페이스에도 VIP가 없는 경우. 심각: 그 시간이 지났거나 VIP를 받을 수 있는 컨트롤러가 없는 경우.',
  },
  VipOwnerUnseen: {
    en: 'Unknown if no reachable controller holds the VIP and a controller that could hold it was not read.',
    ko: '확인 불가: 접속 가능한 컨트롤러에는 VIP가 없고, VIP를 보유할 수 있는 컨트롤러를 조회하지 못한 경우.',
  },
  VipDuplicate: {
    en: 'Critical if two controllers hold the VIP and this lasts for two samples, has existed for a long time, or keepalived is not running on one of them. Warning until then.',
    ko: '심각: 두 컨트롤러가 VIP를 보유한 상태가 두 번 연속 측정되거나, 오래 지속되었거나, 한쪽의 keepalived가 실행 중이 아닌 경우. 경고: 그 전까지.',
  },
  VipOrphaned: {
    en: 'Critical if a controller holds the VIP while keepalived is stopped there or has settled in a state other than MASTER.',
    ko: '심각: keepalived가 중지되었거나 MASTER가 아닌 상태가 지속되는 컨트롤러에 VIP가 있는 경우.',
  },
  AdditionalVipMissing: {
    en: 'Critical if the holder of network.vip lacks one of network.additional_vips, and no failover is in progress.',
    ko: '심각: 페일오버 중이 아닌데 network.vip 보유자에게 network.additional_vips 중 하나가 없는 경우.',
  },
  AdditionalVipMisplaced: {
    en: 'Critical if a controller has one of network.additional_vips without network.vip, and no failover is in progress.',
    ko: '심각: 페일오버 중이 아닌데 network.vip가 없는 컨트롤러에 network.additional_vips 중 하나가 있는 경우.',
  },
  VipMasterWithoutAddress: {
    en: 'Critical if keepalived has been MASTER for longer than the failover time and no interface has the VIP.',
    ko: '심각: keepalived가 페일오버 시간보다 오래 MASTER인데 인터페이스에 VIP가 없는 경우.',
  },
  VipStaleNeighbour: {
    en: 'Warning if an ARP entry for the VIP has the MAC address of another controller. Critical after 60 s.',
    ko: '경고: VIP의 ARP 항목이 다른 컨트롤러의 MAC 주소인 경우. 심각: 60초가 지난 경우.',
  },
  VipForeignMac: {
    en: 'Critical if an ARP entry for the VIP has a MAC address that belongs to no controller.',
    ko: '심각: VIP의 ARP 항목이 어느 컨트롤러의 MAC 주소도 아닌 경우.',
  },
  VipFlapping: {
    en: 'Warning if a controller became MASTER more than twice in 10 minutes.',
    ko: '경고: 한 컨트롤러가 10분 동안 3번 이상 MASTER가 된 경우.',
  },
  VipMaintenance: {
    en: 'Warning while the maintenance flag is set, as a reminder.',
    ko: '경고: 유지보수 플래그가 설정된 동안. 해제를 잊지 않도록 표시합니다.',
  },
  KeepalivedDown: {
    en: 'Warning if the keepalived unit is not running.',
    ko: '경고: keepalived 유닛이 실행 중이 아닌 경우.',
  },
  KeepalivedLost: {
    en: 'Warning if the peers confirm that the controller is down.',
    ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
  },
  KeepalivedFault: {
    en: 'Warning if the VRRP state is FAULT for a reason other than maintenance.',
    ko: '경고: 유지보수 이외의 이유로 VRRP 상태가 FAULT인 경우.',
  },
  KeepalivedCheckFailing: {
    en: 'Warning if a health check fails and keepalived is not in FAULT yet.',
    ko: '경고: 점검이 실패하지만 keepalived가 아직 FAULT가 아닌 경우.',
  },
  KeepalivedNotReady: {
    en: 'Warning if keepalived is running in a state other than MASTER, BACKUP or FAULT.',
    ko: '경고: keepalived가 MASTER, BACKUP, FAULT가 아닌 상태로 실행 중인 경우.',
  },
  KeepalivedStateUnknown: {
    en: 'Unknown if keepalived is running and its event log contains no state. Info if the controller holds the VIP.',
    ko: '확인 불가: keepalived는 실행 중이나 이벤트 로그에 상태가 없는 경우. 정보: 그 컨트롤러가 VIP를 보유한 경우.',
  },
  VipNeverMovesOnFailure: {
    en: 'Warning if nopreempt is combined with a check whose weight is not 0.',
    ko: '경고: nopreempt와 weight가 0이 아닌 점검이 함께 설정된 경우.',
  },
  VipUnchecked: {
    en: 'Warning if keepalived.conf has no vrrp_script.',
    ko: '경고: keepalived.conf에 vrrp_script가 없는 경우.',
  },
  VipCheckShallow: {
    en: 'Warning if a check uses is-active, pidof, pgrep or killall -0 and queries no service.',
    ko: '경고: 점검이 is-active, pidof, pgrep, killall -0만 사용하고 서비스를 조회하지 않는 경우.',
  },
  VipTwoBornMasters: {
    en: 'Warning if more than one keepalived.conf has state MASTER.',
    ko: '경고: state MASTER인 keepalived.conf가 둘 이상인 경우.',
  },
  VipWeightTooSmall: {
    en: 'Warning if the priority minus the weight of a check is not below the priority of the best healthy peer.',
    ko: '경고: 우선순위에서 점검의 weight를 뺀 값이 정상 피어의 최고 우선순위보다 낮지 않은 경우.',
  },
  VipPeerUnlisted: {
    en: 'Warning if unicast_peer is set and omits a controller that runs keepalived. That controller receives no advertisements and takes the VIP too.',
    ko: '경고: unicast_peer 목록에 keepalived를 실행하는 컨트롤러가 빠진 경우. 그 컨트롤러는 VRRP 광고를 받지 못해 VIP를 함께 올립니다.',
  },
  VrrpAdvertsNotReceived: {
    en: 'Critical if two controllers stay MASTER for 20 s although both are in the Primary component of Galera. It names the one with the lower priority.',
    ko: '심각: 두 컨트롤러가 모두 Galera Primary 컴포넌트에 있는데도 20초 동안 MASTER인 경우. 우선순위가 낮은 컨트롤러를 표시합니다.',
  },
} satisfies MessagesByCode;
