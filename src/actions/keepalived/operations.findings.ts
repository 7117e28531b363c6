// The refusals and notices about setting up keepalived (phase 5), failover-vip and repair-vip.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const vipOperationRecords = defineFindings({
  VipInterfaceUnknown: refusal({
    en: ['{host} has no interface {wanted}.', "Correct network.interface or the controller's ip_address."],
    ko: ['{host}에 {wanted} 인터페이스가 없습니다.', 'network.interface 또는 컨트롤러 주소를 고치십시오.'],
  }),
  VipOutsideSubnet: refusal({
    en: [
      'The VIP {vip} is not in the subnet of {wanted} on any controller.',
      'Correct network.vip or network.interface. For an address that is routed to the controllers, set network.vip_prefix to 32.',
    ],
    ko: [
      'VIP {vip}이(가) 어느 컨트롤러에서도 {wanted}의 서브넷에 속하지 않습니다.',
      'network.vip 또는 network.interface를 고치십시오. 컨트롤러로 라우팅되는 주소라면 network.vip_prefix를 32로 설정하십시오.',
    ],
  }),
  VipWithoutStandby: notice({
    en: [
      'keepalived is enabled only on {host}, so the VIP cannot fail over.',
      'Enable keepalived on another controller.',
    ],
    ko: [
      'keepalived가 {host}에만 켜져 있어 VIP가 페일오버될 수 없습니다.',
      '다른 컨트롤러에서도 keepalived를 켜십시오.',
    ],
  }),
  VipSlowAdverts: notice({
    en: [
      "keepalived on at least one controller computes wrong VRRP 3 checksums (link-time-optimised builds before 2.2.8, such as Ubuntu's). All controllers therefore use VRRP 2, and the VIP fails over within four seconds instead of one.",
      'For a faster failover, use keepalived 2.2.8 or later.',
    ],
    ko: [
      '일부 컨트롤러의 keepalived가 VRRP 3 체크섬을 잘못 계산합니다(Ubuntu 패키지처럼 링크 시간 최적화로 빌드된 2.2.8 이전 버전). 그래서 모두 VRRP 2를 사용하며 VIP 페일오버에 1초가 아닌 최대 4초가 걸립니다.',
      '더 빠른 페일오버가 필요하면 keepalived 2.2.8 이상을 사용하십시오.',
    ],
  }),
  VipMoveNoOwner: refusal({
    en: ['No controller holds the VIP {vip}, so it cannot be moved.', 'Run hpcha-tui repair-vip.'],
    ko: ['VIP {vip}을(를) 보유한 컨트롤러가 없어 옮길 수 없습니다.', 'hpcha-tui repair-vip를 실행하십시오.'],
  }),
  VipMoveTwoOwners: refusal({
    en: ['The VIP {vip} is on more than one controller: {names}.', 'Run hpcha-tui repair-vip first.'],
    ko: ['VIP {vip}이(가) 여러 컨트롤러에 동시에 있습니다: {names}.', '먼저 hpcha-tui repair-vip를 실행하십시오.'],
  }),
  VipMovedJustNow: refusal({
    en: [
      '{host} has held the VIP for only {ago} s.',
      'Wait {left} s to avoid flapping, or use --override VipMovedJustNow:{host}.',
    ],
    ko: [
      '{host}이(가) VIP를 보유한 지 {ago}초밖에 되지 않았습니다.',
      '반복 이동을 피하려면 {left}초 기다리십시오. 바로 옮기려면 --override VipMovedJustNow:{host}을(를) 사용하십시오.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'Client connections are dropped a second time within a short period.',
        ko: '짧은 시간 안에 클라이언트 연결이 다시 끊어집니다.',
      },
    },
  }),
  VipTargetUnknown: refusal({
    en: ['{host} is not a controller with keepalived.', 'Choose one of: {names}.'],
    ko: ['{host}은(는) keepalived가 있는 컨트롤러가 아닙니다.', '다음 중에서 선택하십시오: {names}.'],
  }),
  VipTargetOwns: refusal({
    en: ['{host} already holds the VIP {vip}.', 'Choose another controller.'],
    ko: ['{host}이(가) 이미 VIP {vip}을(를) 보유하고 있습니다.', '다른 컨트롤러를 선택하십시오.'],
  }),
  VipTargetUnseen: refusal({
    en: ['{host} could not be checked ({why}), so its health is unknown.', 'Restore the connection, then try again.'],
    ko: ['{host}을(를) 확인할 수 없어({why}) 상태를 알 수 없습니다.', '연결을 복구한 뒤 다시 실행하십시오.'],
  }),
  VipTargetDaemon: refusal({
    en: ['keepalived on {host} is {state}.', 'Start it with hpcha-tui start --phase 5.'],
    ko: ['{host}의 keepalived가 {state} 상태입니다.', 'hpcha-tui start --phase 5로 시작하십시오.'],
  }),
  VipTargetState: refusal({
    en: [
      'keepalived on {host} is in state {state}, not BACKUP, so it cannot take over the VIP.',
      'Run hpcha-tui status to see its health checks.',
    ],
    ko: [
      '{host}의 keepalived가 BACKUP이 아닌 {state} 상태여서 VIP를 받을 수 없습니다.',
      'hpcha-tui status로 점검 결과를 확인하십시오.',
    ],
  }),
  VipTargetMaintenance: refusal({
    en: ['{host} is in maintenance ({owner}: {reason}).', 'Run hpcha-tui maintenance off {host} first.'],
    ko: [
      '{host}은(는) 유지보수 중입니다({owner}: {reason}).',
      '먼저 hpcha-tui maintenance off {host} 명령을 실행하십시오.',
    ],
  }),
  VipTargetCheck: refusal({
    en: [
      'The health check {name} fails on {host}, so it would release the VIP immediately.',
      'Repair that service first.',
    ],
    ko: ['{host}에서 {name} 점검이 실패하므로 VIP를 받아도 즉시 반납하게 됩니다.', '해당 서비스를 먼저 복구하십시오.'],
  }),
  VipTargetDatabase: refusal({
    en: ['MariaDB on {host} is not available ({state}).', 'Repair it first.'],
    ko: ['{host}의 MariaDB를 사용할 수 없습니다({state}).', '먼저 복구하십시오.'],
  }),
  VipTargetMount: refusal({
    en: ['The Gluster mount on {host} is not available ({state}).', 'Repair it first.'],
    ko: ['{host}의 Gluster 마운트를 사용할 수 없습니다({state}).', '먼저 복구하십시오.'],
  }),
  VipTargetDisk: refusal({
    en: ['{path} on {host} is full or read-only ({state}).', 'Free some space or repair the file system first.'],
    ko: [
      '{host}의 {path}이(가) 가득 찼거나 읽기 전용입니다({state}).',
      '먼저 공간을 확보하거나 파일 시스템을 복구하십시오.',
    ],
  }),
  VipTargetClock: refusal({
    en: ['The clock on {host} is off by {ms} ms.', 'Fix its time synchronisation first.'],
    ko: ['{host}의 시계가 {ms} ms 어긋나 있습니다.', '먼저 시간 동기화를 고치십시오.'],
  }),
  VipUnseenBystander: notice({
    en: [
      '{host} could not be checked ({why}) and does not take part in the switchover.',
      'When it is reachable again, run hpcha-tui status to confirm that it does not hold the VIP.',
    ],
    ko: [
      '{host}을(를) 확인할 수 없어({why}) VIP 전환에서 제외합니다.',
      '다시 접속되면 hpcha-tui status로 VIP를 보유하고 있지 않은지 확인하십시오.',
    ],
  }),
  VipDaemonMasked: notice({
    en: [
      'keepalived on {host} is masked and is left that way.',
      'To include it again, run systemctl unmask keepalived there and repeat this command. A runtime mask needs unmask --runtime.',
    ],
    ko: [
      '{host}의 keepalived가 mask되어 있어 그대로 둡니다.',
      '다시 참여시키려면 해당 호스트에서 systemctl unmask keepalived를 실행한 뒤 이 명령을 다시 실행하십시오. 런타임 mask는 unmask --runtime으로 해제합니다.',
    ],
  }),
  VipForeignMachine: refusal({
    en: [
      'A host outside the cluster ({mac}) uses the VIP {vip}.',
      'Find that host and remove the VIP from it by hand.',
    ],
    ko: ['클러스터 밖의 호스트({mac})가 VIP {vip}을(를) 사용합니다.', '해당 호스트를 찾아 VIP를 직접 제거하십시오.'],
  }),
});
