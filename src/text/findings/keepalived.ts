// Messages about keepalived and the virtual address by code: findings, and refusals of moving and repairing it.

import {defineMessages} from '../../core/message.ts';

export const keepalivedMessages = defineMessages({
  VipAbsent: {
    en: 'Nobody holds the VIP {vip}',
    ko: 'VIP {vip}을(를) 가진 컨트롤러가 없습니다',
  },
  VipOwnerUnseen: {
    en: 'Nobody that answers holds the VIP {vip}; it may be on {hosts}',
    ko: '응답하는 컨트롤러 중 VIP {vip}을(를) 가진 것이 없습니다. {hosts}에 있을 수 있습니다',
  },
  VipDuplicate: {
    en: 'The VIP {vip} is on several controllers at once: {owners}',
    ko: 'VIP {vip}이(가) 여러 컨트롤러에 동시에 있습니다: {owners}',
  },
  VipOrphaned: {
    en: 'The VIP was left behind on {host} ({interface}): keepalived is {unit}, its last state {state}',
    ko: 'VIP가 {host}({interface})에 남아 있습니다: keepalived {unit}, 마지막 상태 {state}',
  },
  VipMasterWithoutAddress: {
    en: 'keepalived on {host} is MASTER, but the VIP is on none of its interfaces',
    ko: '{host}의 keepalived가 MASTER이지만 VIP가 어떤 인터페이스에도 없습니다',
  },
  VipStaleNeighbour: {
    en: '{host} still believes {mac} to hold the VIP {vip}; it is on {owner} ({ownerMac})',
    ko: '{host}은(는) 아직 {mac}이(가) VIP {vip}을(를) 가졌다고 믿습니다. 실제로는 {owner}({ownerMac})에 있습니다',
  },
  VipForeignMac: {
    en: 'A machine that is no controller answers for the VIP {vip}: {host} sees {mac}, the owner is {owner} ({ownerMac})',
    ko: '컨트롤러가 아닌 서버가 VIP {vip}에 응답합니다: {host}이(가) 본 MAC {mac}, 실제 소유자 {owner}({ownerMac})',
  },
  VipFlapping: {
    en: '{host} became MASTER {count} times in ten minutes',
    ko: '{host}이(가) 10분 동안 {count}번 MASTER가 되었습니다',
  },
  VipMaintenance: {
    en: '{host} is kept from the VIP by {owner} for {minutes} min: {reason}',
    ko: '{owner}이(가) {minutes}분째 {host}을(를) VIP에서 제외하고 있습니다: {reason}',
  },
  KeepalivedDown: {
    en: 'keepalived on {host} is not running ({state})',
    ko: '{host}의 keepalived가 실행 중이 아닙니다 ({state})',
  },
  KeepalivedLost: {
    en: 'keepalived on {host} is lost with its controller',
    ko: '{host}의 keepalived를 컨트롤러와 함께 잃었습니다',
  },
  KeepalivedFault: {
    en: 'keepalived on {host} is in FAULT and cannot take the VIP; failing checks: {checks}',
    ko: '{host}의 keepalived가 FAULT 상태라 VIP를 가질 수 없습니다. 실패한 검사: {checks}',
  },
  KeepalivedCheckFailing: {
    en: 'Checks of keepalived fail on {host}: {checks}',
    ko: '{host}에서 keepalived 검사가 실패합니다: {checks}',
  },
  KeepalivedNotReady: {
    en: 'keepalived on {host} runs, but its state is {state}: it could not take the VIP now',
    ko: '{host}의 keepalived가 실행 중이지만 상태가 {state}입니다. 지금은 VIP를 가질 수 없습니다',
  },
  KeepalivedStateUnknown: {
    en: 'keepalived on {host} keeps no event log: whether it could take the VIP is not known',
    ko: '{host}의 keepalived에 이벤트 기록이 없습니다: VIP를 이어받을 수 있는지 알 수 없습니다',
  },
  VipSlowAdverts: {
    en: 'The keepalived of at least one controller computes wrong checksums in VRRP 3, so all of them speak VRRP 2: after a failure the address moves within four seconds instead of one. keepalived 2.2.8 and later is free of this fault.',
    ko: '일부 컨트롤러의 keepalived가 VRRP 3 체크섬을 잘못 계산하므로 모두 VRRP 2를 씁니다. 장애 시 가상 IP는 1초가 아니라 4초 안에 옮겨집니다. keepalived 2.2.8부터는 이 결함이 없습니다.',
  },
  VipNeverMovesOnFailure: {
    en: 'A failing check on {host} only lowers its priority ({checks}), and with nopreempt no backup takes the address for that: it stays where the service is broken. Phase 5 writes checks that give the address away',
    ko: '{host}의 점검이 실패해도 우선순위만 낮아집니다({checks}). nopreempt에서는 BACKUP 상태의 컨트롤러가 VIP를 가져가지 않아 고장 난 곳에 그대로 남습니다. 5단계가 주소를 내주는 점검을 기록합니다',
  },
  VipUnchecked: {
    en: 'keepalived on {host} checks no service: the address stays there whatever fails but the machine itself. Phase 5 writes functional checks',
    ko: '{host}의 keepalived가 서비스를 점검하지 않습니다. 서버 자체가 죽지 않는 한 무엇이 고장 나도 주소가 남습니다. 5단계가 기능 점검을 기록합니다',
  },
  VipCheckShallow: {
    en: 'The check "{command}" on {host} only asks whether something runs: a database that is not Primary or a hung mount passes it. Phase 5 writes checks that ask the services',
    ko: '{host}의 점검 "{command}"은(는) 실행 여부만 봅니다. Primary가 아닌 데이터베이스나 멈춘 마운트도 통과합니다. 5단계가 서비스에 직접 묻는 점검을 기록합니다',
  },
  VipTwoBornMasters: {
    en: '{hosts} are all configured as state MASTER: when one starts it takes the address from the other. Phase 5 makes everybody BACKUP with a priority of its own',
    ko: '{hosts}이(가) 모두 state MASTER로 설정되어 있습니다. 한쪽이 시작하면 주소를 빼앗습니다. 5단계가 모두 BACKUP과 서로 다른 우선순위로 설정합니다',
  },
  VipWeightTooSmall: {
    en: 'A failing check on {host} ({checks}) does not bring its priority {priority} below the {best} of the next: the address stays where the service is dead',
    ko: '{host}에서 검사({checks})가 실패해도 우선순위 {priority}이(가) 다음 노드의 {best} 아래로 내려가지 않습니다. 서비스가 죽어도 VIP가 넘어가지 않습니다',
  },
  VipPeerUnlisted: {
    en: 'unicast_peer of {host} lacks {hosts}: while {host} holds the address, they take it as well',
    ko: '{host}의 unicast_peer에 {hosts}이(가) 없습니다. {host}이(가) VIP를 가진 동안 그쪽도 VIP를 올립니다',
  },
});

// Messages of refusals and notes about moving and repairing the virtual address, by code: which condition, and what to do.

export const moveVipMessages = defineMessages({
  VipMoveNoOwner: {
    en: 'Nobody holds {vip}, so it cannot be moved. Use repair-vip.',
    ko: '{vip}을(를) 가진 컨트롤러가 없어 옮길 수 없습니다. repair-vip를 쓰십시오.',
  },
  VipMoveTwoOwners: {
    en: '{names} hold {vip} at once. End that first: repair-vip.',
    ko: '{names}이(가) {vip}을(를) 동시에 갖고 있습니다. 먼저 repair-vip로 바로잡으십시오.',
  },
  VipMovedJustNow: {
    en: '{host} has held the address for {ago} s only. Wait {left} s, so that it does not flap, or say that you mean it: --override VipMovedJustNow:{host}.',
    ko: '{host}이(가) 주소를 가진 지 {ago}초밖에 되지 않았습니다. {left}초 기다리거나, 의도한 것이면 --override VipMovedJustNow:{host}을(를) 쓰십시오.',
  },
  VipTargetUnknown: {
    en: '{host} is no controller with keepalived. Those are {names}.',
    ko: '{host}은(는) keepalived가 있는 컨트롤러가 아닙니다. 선택 가능: {names}.',
  },
  VipTargetOwns: {
    en: '{host} holds {vip} already: choose another one.',
    ko: '{host}이(가) 이미 {vip}을(를) 갖고 있습니다. 다른 컨트롤러를 고르십시오.',
  },
  VipTargetUnseen: {
    en: '{host} could not be looked at ({why}): whether it could serve is not known. Make it reachable.',
    ko: '{host}을(를) 확인할 수 없어({why}) 서비스 가능 여부를 알 수 없습니다. 접속 가능하게 하십시오.',
  },
  VipTargetDaemon: {
    en: 'keepalived on {host} is {state}. Start it: start --phase 5.',
    ko: '{host}의 keepalived가 {state} 상태입니다. 시작하십시오: start --phase 5.',
  },
  VipTargetState: {
    en: 'keepalived on {host} is in state {state}, not BACKUP: it takes no address. Look at its checks.',
    ko: '{host}의 keepalived가 BACKUP이 아니라 {state} 상태라 주소를 받지 않습니다. 점검 결과를 확인하십시오.',
  },
  VipTargetMaintenance: {
    en: '{host} is in maintenance ({owner}: {reason}). End that first: maintenance off {host}.',
    ko: '{host}은(는) 유지보수 중입니다({owner}: {reason}). 먼저 끝내십시오: maintenance off {host}.',
  },
  VipTargetCheck: {
    en: 'The check {name} fails on {host}: it would give the address away at once. Repair that service there.',
    ko: '{host}에서 {name} 점검이 실패합니다. 주소를 바로 다시 내놓게 됩니다. 그 서비스를 먼저 고치십시오.',
  },
  VipTargetDatabase: {
    en: 'The database on {host} does not serve ({state}). Repair it first.',
    ko: '{host}의 데이터베이스가 서비스하지 않습니다({state}). 먼저 고치십시오.',
  },
  VipTargetMount: {
    en: 'The volume on {host} does not serve ({state}). Repair it first.',
    ko: '{host}의 볼륨이 서비스하지 않습니다({state}). 먼저 고치십시오.',
  },
  VipTargetDisk: {
    en: '{path} on {host} is at {state}. Make room first.',
    ko: '{host}의 {path} 상태: {state}. 먼저 공간을 확보하십시오.',
  },
  VipTargetClock: {
    en: 'The clock of {host} is {ms} ms off. Repair its time synchronisation first.',
    ko: '{host}의 시계가 {ms} ms 어긋나 있습니다. 먼저 시간 동기화를 고치십시오.',
  },
  VipUnseenBystander: {
    en: '{host} could not be looked at ({why}); it is not asked to take part in the move.',
    ko: '{host}을(를) 확인할 수 없습니다({why}). 이동에 참여시키지 않습니다.',
  },
  VipDaemonMasked: {
    en: 'keepalived on {host} is masked; it stays so, because somebody meant it. To let it take part again: systemctl unmask keepalived there, then run this again.',
    ko: '{host}의 keepalived가 mask되어 있습니다. 누군가의 의도이므로 그대로 둡니다. 다시 참여시키려면 그곳에서 systemctl unmask keepalived 후 다시 실행하십시오.',
  },
  VipForeignMachine: {
    en: 'A machine outside of the cluster ({mac}) answers for {vip}. Find it and take the address away from it; nothing here can.',
    ko: '클러스터 밖의 서버({mac})가 {vip}에 응답합니다. 찾아서 주소를 제거하십시오. 여기서는 할 수 없습니다.',
  },
});
