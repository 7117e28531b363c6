// The findings of `doctor`.

import {defineFindings, notice} from '../../base/core/finding-record.ts';

export const doctorRecords = defineFindings({
  DoctorHostUnread: notice({
    en: [
      '{host} could not be inspected: {why}.',
      'Run hpcha-tui doctor with an account that has full sudo privileges.',
    ],
    ko: ['{host}을(를) 점검하지 못했습니다: {why}.', 'sudo 권한이 모두 있는 계정으로 hpcha-tui doctor를 실행하십시오.'],
  }),
  NodeDiffersFromPeers: notice({
    en: [
      '{name} differs on {host}: {found}, while other nodes of this kind have {usual}.',
      'Install the same version. A new kernel or driver also needs a reboot.',
    ],
    ko: [
      '{host}의 {name}이(가) 다릅니다: {found}. 같은 종류의 다른 노드는 {usual}입니다.',
      '같은 버전을 설치하십시오. 새 커널이나 드라이버는 재부팅도 필요합니다.',
    ],
  }),
  DoctorNotChecked: notice({
    en: [
      'This was not checked on {host}: {why}.',
      'Check it by hand, or remove the cause and run hpcha-tui doctor again.',
    ],
    ko: [
      '{host}에서 이 항목을 점검하지 못했습니다: {why}.',
      '직접 확인하거나, 원인을 없앤 뒤 hpcha-tui doctor를 다시 실행하십시오.',
    ],
  }),
  PlatformUntested: notice({
    en: [
      '{host} runs {found}, on which hpcha-tui has not been tested.',
      'Run hpcha-tui test --all and the drills before production use.',
    ],
    ko: [
      '{host}의 운영체제 {found}에서는 hpcha-tui를 테스트하지 않았습니다.',
      '운영을 시작하기 전에 hpcha-tui test --all과 훈련을 실행하십시오.',
    ],
  }),
  BrickOnRootFileSystem: notice({
    en: [
      'The brick {path} on {host} is on the root file system. Users who fill the volume also fill the disk of the databases and logs.',
      'Mount a separate disk above that path before the first setup. Later, use hpcha-tui replace-brick.',
    ],
    ko: [
      '{host}의 브릭 {path}이(가) 루트 파일 시스템에 있습니다. 사용자가 볼륨을 가득 채우면 데이터베이스와 로그의 디스크도 가득 찹니다.',
      '첫 setup 전에 그 경로의 상위에 별도 디스크를 마운트하십시오. 배포한 뒤에는 hpcha-tui replace-brick을 사용하십시오.',
    ],
  }),
  FsyncSlow: notice({
    en: [
      'An fsync under /var/lib on {host} takes {ms} ms. Above {limit} ms, database writes and job submissions become slow.',
      'Put /var/lib on an SSD, or stop the other load on that disk.',
    ],
    ko: [
      '{host}의 /var/lib에서 fsync에 {ms} ms가 걸립니다. {limit} ms를 넘으면 데이터베이스 쓰기와 작업 제출이 느려집니다.',
      '/var/lib를 SSD에 두거나 그 디스크의 다른 부하를 없애십시오.',
    ],
  }),
  NameResolvesWrongly: notice({
    en: [
      'On {host}, the name {name} resolves to {found} instead of {address}. Gluster and Slurm connect by name.',
      'Remove other entries for that name from /etc/hosts, then run hpcha-tui setup.',
    ],
    ko: [
      '{host}에서 이름 {name}의 해석 결과가 {address}이(가) 아니라 {found}입니다. Gluster와 Slurm은 이름으로 접속합니다.',
      '/etc/hosts에서 그 이름의 다른 항목을 지운 뒤 hpcha-tui setup을 실행하십시오.',
    ],
  }),
  HostsFileRewritten: notice({
    en: [
      'cloud-init rewrites /etc/hosts on {host} at every boot, without the names of the cluster.',
      'hpcha-tui setup adds them to its template.',
    ],
    ko: [
      'cloud-init이 부팅할 때마다 {host}의 /etc/hosts를 클러스터 이름 없이 다시 씁니다.',
      'hpcha-tui setup이 cloud-init 템플릿에 이름을 추가합니다.',
    ],
  }),
  ClockDiffers: notice({
    en: [
      'The clock of {host} differs from that of {other} by {ms} ms. munge rejects credentials if clocks are too far apart.',
      'Check the time sources there with chronyc sources.',
    ],
    ko: [
      '{host}의 시계가 {other}와(과) {ms} ms 다릅니다. 시계 차이가 크면 munge가 자격 증명을 거부합니다.',
      '그 호스트에서 chronyc sources로 시간 소스를 확인하십시오.',
    ],
  }),
  ClockSyncUnconfirmed: notice({
    en: [
      'timedatectl on {host} does not report a synchronized clock.',
      'hpcha-tui setup installs chrony. If this remains afterwards, check chronyc sources there.',
    ],
    ko: [
      '{host}의 timedatectl이 시계가 동기화되었다고 보고하지 않습니다.',
      'hpcha-tui setup이 chrony를 설치합니다. 그 뒤에도 계속되면 그 호스트에서 chronyc sources를 확인하십시오.',
    ],
  }),
  ControllerLinkSlow: notice({
    en: [
      'A round trip from {host} to {peer} takes {ms} ms. Every write to the databases and the volume waits for it.',
      'Connect the controllers to the same local network.',
    ],
    ko: [
      '{host}에서 {peer}까지 왕복에 {ms} ms가 걸립니다. 데이터베이스와 볼륨의 모든 쓰기가 이 시간만큼 기다립니다.',
      '컨트롤러를 같은 로컬 네트워크에 연결하십시오.',
    ],
  }),
  PathMtuTooSmall: notice({
    en: [
      '{host} has an MTU of {mtu}, but packets of that size do not reach {peer}. Logins work, and large transfers hang.',
      'Set the same MTU on both hosts and on the switches between them.',
    ],
    ko: [
      '{host}의 MTU는 {mtu}이지만 그 크기의 패킷이 {peer}에 도달하지 못합니다. 로그인은 되지만 큰 전송은 멈춥니다.',
      '두 호스트와 그 사이의 스위치에 같은 MTU를 설정하십시오.',
    ],
  }),
  VipUsedElsewhere: notice({
    en: [
      'No controller holds the VIP {vip}, but {host} gets a response from that address.',
      'Set network.vip to an unused address, or remove it from the other host.',
    ],
    ko: [
      'VIP {vip}을(를) 보유한 컨트롤러가 없는데 {host}이(가) 그 주소에서 응답을 받았습니다.',
      'network.vip를 사용하지 않는 주소로 바꾸거나 다른 호스트에서 그 주소를 제거하십시오.',
    ],
  }),
  PortTaken: notice({
    en: [
      'On {host}, {process} listens on port {port}, which {service} needs.',
      'Stop and disable that program, or move it to another port.',
    ],
    ko: [
      '{host}에서 {service}에 필요한 포트 {port}을(를) {process}이(가) 사용하고 있습니다.',
      '그 프로그램을 중지하고 비활성화하거나 다른 포트로 옮기십시오.',
    ],
  }),
  AutomaticRestarts: notice({
    en: [
      "On {host}, {programs} may restart the cluster's services, on all hosts within the same hour.",
      'hpcha-tui setup excludes those services. Update them with hpcha-tui upgrade.',
    ],
    ko: [
      '{host}에서 {programs}이(가) 클러스터 서비스를 재시작할 수 있으며, 모든 호스트에서 한 시간 안에 일어납니다.',
      'hpcha-tui setup이 이 서비스를 대상에서 제외합니다. 업데이트는 hpcha-tui upgrade로 하십시오.',
    ],
  }),
  MungeVulnerable: notice({
    en: [
      'munge {version} on {host} lacks the fix for CVE-2026-25506. A local user can obtain the munge key and act as any user in Slurm.',
      'Install the security update of munge. If untrusted users had access, replace the key too.',
    ],
    ko: [
      '{host}의 munge {version}에 CVE-2026-25506 수정이 없습니다. 로컬 사용자가 munge 키를 얻어 Slurm에서 다른 사용자로 행세할 수 있습니다.',
      'munge 보안 업데이트를 설치하십시오. 신뢰할 수 없는 사용자가 접근했다면 키도 교체하십시오.',
    ],
  }),
  AppArmorDeniesSst: notice({
    en: [
      "MariaDB's AppArmor profile on {host} does not allow Galera's SST scripts, so no node can join from or on this host.",
      'Upgrade mariadb-server to 11.8.6-6 or later, or run aa-complain /etc/apparmor.d/mariadbd.',
    ],
    ko: [
      '{host}의 MariaDB AppArmor 프로파일이 Galera SST 스크립트를 허용하지 않아 이 호스트는 donor도 joiner도 될 수 없습니다.',
      'mariadb-server를 11.8.6-6 이상으로 업그레이드하거나 aa-complain /etc/apparmor.d/mariadbd를 실행하십시오.',
    ],
  }),
});
