// Messages of the findings about keepalived and the VIP, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const keepalivedMessages = defineMessages({
  VipAbsent: {en: 'No controller holds the VIP {vip}', ko: 'VIP {vip}을(를) 보유한 컨트롤러가 없습니다'},
  VipOwnerUnseen: {
    en: 'No reachable controller holds the VIP {vip}; it may be on {hosts}',
    ko: '접속 가능한 컨트롤러 중에는 VIP {vip}을(를) 보유한 것이 없습니다. {hosts}에 있을 수 있습니다',
  },
  VipDuplicate: {
    en: 'The VIP {vip} is on more than one controller: {owners}',
    ko: 'VIP {vip}이(가) 여러 컨트롤러에 동시에 있습니다: {owners}',
  },
  VipOrphaned: {
    en: 'Orphaned VIP on {host} ({interface}): keepalived is {unit}, and its last state was {state}',
    ko: 'VIP가 {host}({interface})에 남아 있습니다: keepalived {unit}, 마지막 상태 {state}',
  },
  AdditionalVipMissing: {
    en: '{host} holds the VIP {vip}, but not the additional VIP {address}',
    ko: '{host}에 VIP {vip}은(는) 있지만 추가 VIP {address}이(가) 없습니다',
  },
  AdditionalVipMisplaced: {
    en: '{host} has the additional VIP {address}, although it does not hold the VIP {vip}',
    ko: '{host}에 VIP {vip}은(는) 없는데 추가 VIP {address}이(가) 있습니다',
  },
  VipMasterWithoutAddress: {
    en: 'keepalived on {host} is MASTER, but the VIP is on none of its interfaces',
    ko: '{host}의 keepalived가 MASTER이지만 VIP가 어떤 인터페이스에도 없습니다',
  },
  VipStaleNeighbour: {
    en: '{host} has a stale ARP entry for the VIP {vip}: {mac}, but the owner is {owner} ({ownerMac})',
    ko: '{host}의 ARP 캐시에 VIP {vip}의 이전 MAC({mac})이 남아 있습니다. 현재 보유 호스트는 {owner}({ownerMac})입니다',
  },
  VipForeignMac: {
    en: 'A host outside the cluster uses the VIP {vip}: {host} resolves it to {mac}, but the owner is {owner} ({ownerMac})',
    ko: '클러스터 밖의 호스트가 VIP {vip}을(를) 사용합니다. {host}의 ARP 항목은 {mac}이고 실제 보유 호스트는 {owner}({ownerMac})입니다',
  },
  VipFlapping: {
    en: 'The VIP is flapping: {host} became MASTER {count} times in ten minutes',
    ko: 'VIP가 반복해서 이동합니다. {host}이(가) 10분 동안 {count}번 MASTER가 되었습니다',
  },
  VipMaintenance: {
    en: '{host} has been in maintenance for {minutes} min and cannot hold the VIP ({owner}: {reason})',
    ko: '{host}이(가) {minutes}분째 유지보수 중이어서 VIP를 보유할 수 없습니다({owner}: {reason})',
  },
  KeepalivedDown: {
    en: 'keepalived on {host} is not running ({state})',
    ko: '{host}의 keepalived가 실행 중이 아닙니다({state})',
  },
  KeepalivedLost: {
    en: 'keepalived on {host} is unavailable because the controller is down',
    ko: '{host} 장애로 keepalived가 중단되었습니다',
  },
  KeepalivedFault: {
    en: 'keepalived on {host} is in FAULT and cannot hold the VIP; failing checks: {checks}',
    ko: '{host}의 keepalived가 FAULT 상태여서 VIP를 보유할 수 없습니다. 실패한 점검: {checks}',
  },
  KeepalivedCheckFailing: {
    en: 'keepalived health checks are failing on {host}: {checks}',
    ko: '{host}에서 keepalived 점검이 실패합니다: {checks}',
  },
  KeepalivedNotReady: {
    en: 'keepalived on {host} is in state {state} and cannot take over the VIP yet',
    ko: '{host}의 keepalived가 {state} 상태여서 아직 VIP를 받을 수 없습니다',
  },
  KeepalivedStateUnknown: {
    en: 'keepalived on {host} has no event log, so its VRRP state is unknown',
    ko: '{host}의 keepalived에 이벤트 로그가 없어 VRRP 상태를 알 수 없습니다',
  },
  VipNeverMovesOnFailure: {
    en: 'A failing check on {host} ({checks}) only lowers its priority, so with nopreempt the VIP never fails over',
    ko: '{host}에서 점검({checks})이 실패해도 우선순위만 낮아지므로 nopreempt에서는 VIP가 페일오버되지 않습니다',
  },
  VipUnchecked: {
    en: 'keepalived on {host} checks no service, so the VIP fails over only if the whole host fails',
    ko: '{host}의 keepalived가 서비스를 점검하지 않아 호스트 전체가 다운될 때만 VIP가 페일오버됩니다',
  },
  VipCheckShallow: {
    en: 'The check "{command}" on {host} only tests that a process exists, so a non-Primary database or a hung mount passes it',
    ko: '{host}의 점검 "{command}"은(는) 프로세스 존재만 확인하므로 non-Primary 데이터베이스나 응답 없는 마운트도 통과합니다',
  },
  VipTwoBornMasters: {
    en: '{hosts} are all configured with state MASTER, so each takes the VIP when it starts',
    ko: '{hosts}이(가) 모두 state MASTER로 설정되어 있어 시작할 때마다 VIP를 가져갑니다',
  },
  VipWeightTooSmall: {
    en: "A failing check on {host} ({checks}) does not lower its priority {priority} below the next controller's {best}, so the VIP does not fail over",
    ko: '{host}에서 점검({checks})이 실패해도 우선순위 {priority}이(가) 다음 컨트롤러의 {best} 아래로 내려가지 않아 VIP가 페일오버되지 않습니다',
  },
  VipPeerUnlisted: {
    en: 'unicast_peer on {host} does not list {hosts}, which can cause a duplicate VIP',
    ko: '{host}의 unicast_peer에 {hosts}이(가) 없어 VIP가 중복될 수 있습니다',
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
  }),
});
