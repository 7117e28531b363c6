// The refusals and notices about the hosts, their packages and the site's own files and users.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const hostSetupRecords = defineFindings({
  ControllerUnseen: refusal({
    en: [
      '{host} could not be checked ({why}). It may still be running, so the operation cannot proceed without it.',
      'Restore the connection, then try again. If the controller has failed for good, run hpcha-tui node replace {host}.',
    ],
    ko: [
      '{host}을(를) 확인할 수 없습니다({why}). 실행 중일 수 있으므로 이 컨트롤러를 빼고 진행하지 않습니다.',
      '연결을 복구한 뒤 다시 실행하십시오. 복구할 수 없는 장애라면 hpcha-tui node replace {host} 명령을 실행하십시오.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'Only `stop` and `power off --all` accept this override. The services on that host may keep running while the others stop.',
        ko: '`stop`과 `power off --all`에서만 사용할 수 있습니다. 다른 호스트가 중지되는 동안 해당 호스트의 서비스는 계속 실행될 수 있습니다.',
      },
    },
  }),
  StartSkipsDatabase: notice({
    en: [
      'MariaDB on {names} is not in a Primary component, and this run does not start it.',
      'Run hpcha-tui bootstrap-galera afterwards.',
    ],
    ko: [
      '{names}의 MariaDB는 Primary 컴포넌트에 속해 있지 않으며 이번 실행에서 시작하지 않습니다.',
      '이어서 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  ComputeNodeSkipped: notice({
    en: ['Compute node {host} is skipped in this run: {why}.', 'Run the same command again when it is available.'],
    ko: ['계산 노드 {host}은(는) 이번 실행에서 제외됩니다: {why}.', '복구되면 같은 명령을 다시 실행하십시오.'],
  }),
  DistributionUnsupported: refusal({
    en: [
      '{host} runs {found}. The supported systems are {supported}.',
      'Use a supported system. Other Debian and Ubuntu releases are evaluated by their package versions, so run apt-get update there first.',
    ],
    ko: [
      '{host}의 운영체제는 {found}입니다. 지원 대상은 {supported}입니다.',
      '지원되는 운영체제를 사용하십시오. 그 밖의 Debian·Ubuntu는 패키지 버전으로 판단하므로 먼저 apt-get update를 실행하십시오.',
    ],
  }),
  DistributionLacks: refusal({
    en: [
      '{service} cannot be set up on {host}: {distribution} has {reason}.',
      'Use a newer release, or disable the service for this controller.',
    ],
    ko: [
      '{host}: {distribution}에서는 {service}을(를) 구성할 수 없습니다({reason}).',
      '더 새로운 배포판을 쓰거나 이 컨트롤러에서 서비스를 끄십시오.',
    ],
  }),
  BelowMinimum: notice({
    en: [
      '{host} is below the recommended minimum for a controller ({what}: {has}, recommended: {wants}).',
      'Use a larger host for production.',
    ],
    ko: [
      '{host}이(가) 컨트롤러 최소 권장 사양에 못 미칩니다({what}: {has}, 권장: {wants}).',
      '운영 환경에서는 더 높은 사양의 호스트를 사용하십시오.',
    ],
  }),
  FewControllers: notice({
    en: [
      'With {count} controllers, one failure leaves no majority. High availability needs three votes.',
      'Add controllers to nodes.controllers, or add a witness (nodes.witness) to two controllers.',
    ],
    ko: [
      '컨트롤러가 {count}대이면 한 대만 고장 나도 과반수를 잃습니다. 고가용성에는 투표 노드 3대가 필요합니다.',
      'nodes.controllers에 컨트롤러를 추가하거나, 2대 구성이면 witness(nodes.witness)를 추가하십시오.',
    ],
  }),
  ReplicationNetworkChanged: refusal({
    en: [
      'The services on {host} replicate through {used}, but the configuration now assigns {wanted}. A deployed cluster cannot move its replication to another network.',
      'Restore the previous storage_address, or remove it if there was none. To change networks, back up, reinstall the controllers and run restore --all.',
    ],
    ko: [
      '{host}의 서비스는 {used}(으)로 복제하고 있지만 설정에는 {wanted}이(가) 지정되어 있습니다. 배포된 클러스터의 복제 네트워크는 바꿀 수 없습니다.',
      'storage_address를 이전 값으로 되돌리거나, 원래 없었다면 지우십시오. 네트워크를 바꾸려면 백업하고 컨트롤러를 다시 설치한 뒤 restore --all을 실행하십시오.',
    ],
  }),
  AddressMissing: refusal({
    en: [
      'No interface on {host} has its configured address {address} (found: {found}).',
      'Correct that address in the configuration file, or the network configuration of the host.',
    ],
    ko: [
      '{host}의 어떤 인터페이스에도 설정된 주소 {address}이(가) 없습니다(현재: {found}).',
      '설정 파일의 해당 주소 또는 호스트의 네트워크 설정을 고치십시오.',
    ],
  }),
  HostNameCapitals: notice({
    en: [
      "The host name of {host} is {own}. Slurm's host names are case-sensitive, so slurmctld would not start.",
      'Set hostname: {own} in the configuration.',
    ],
    ko: [
      '설정의 {host}은(는) 실제 호스트 이름이 {own}입니다. Slurm은 대소문자를 구별하므로 slurmctld가 시작하지 않습니다.',
      '설정에 hostname: {own}(으)로 쓰십시오.',
    ],
  }),
  HostNameDiffers: notice({
    en: [
      'The host name of {host} is {own}, but Slurm identifies nodes by their host names.',
      'Run "hostnamectl set-hostname {host}" there.',
    ],
    ko: [
      '{host}의 실제 호스트 이름은 {own}입니다. Slurm은 호스트 이름으로 노드를 식별합니다.',
      '해당 호스트에서 "hostnamectl set-hostname {host}" 명령을 실행하십시오.',
    ],
  }),
  FirewallForeign: notice({
    en: [
      "{host} has other firewall tables ({tables}). They are left unchanged and may block the cluster's ports.",
      'Allow the ports there too, or remove unused tables (nft list ruleset).',
    ],
    ko: [
      '{host}에 다른 방화벽 테이블({tables})이 있습니다. 그대로 두며, 클러스터 포트를 막을 수 있습니다.',
      '거기서도 포트를 허용하거나 쓰지 않는 테이블을 제거하십시오(nft list ruleset).',
    ],
  }),
  TrustedHostsNeedStamp: notice({
    en: [
      'The hosts in network.trusted can mount the volume only if they stamp the connections of root.',
      'On each one that mounts it, load {path} of a compute node with nft -f, also at every boot.',
    ],
    ko: [
      'network.trusted의 호스트는 root의 연결에 스탬프를 붙여야 볼륨을 마운트할 수 있습니다.',
      '볼륨을 마운트하는 호스트마다 계산 노드의 {path} 파일을 nft -f로 적용하고, 부팅할 때마다 적용되도록 하십시오.',
    ],
  }),
  FirewallRulesByHand: notice({
    en: [
      '{tool} is active on {host}, but network.firewall is off, so no rules are added to it.',
      'Run there as root: {commands}',
    ],
    ko: [
      '{host}에 {tool}이(가) 켜져 있지만 network.firewall이 off여서 규칙을 추가하지 않습니다.',
      '해당 호스트에서 root로 실행하십시오: {commands}',
    ],
  }),
  ServiceNotStoppable: refusal({
    en: ['This version of hpcha-tui does not manage {service}, so it cannot stop it.', 'Choose another service.'],
    ko: ['이 버전의 hpcha-tui는 {service}을(를) 관리하지 않아 중지할 수 없습니다.', '다른 서비스를 선택하십시오.'],
  }),
  BundleUnreadable: refusal({
    en: [
      '{folder} contains no readable bundle ({why}).',
      'Create one on a host with Internet access: hpcha-tui bundle --release {release} --output {folder}',
    ],
    ko: [
      '{folder}에 번들이 없습니다({why}).',
      '인터넷이 되는 서버에서 만드십시오: hpcha-tui bundle --release {release} --output {folder}',
    ],
  }),
  BundleOtherSystem: refusal({
    en: [
      'The bundle is for {made}, but the hosts run {wanted}.',
      'Create a matching one: hpcha-tui bundle --release {release} --output {folder}',
    ],
    ko: [
      '번들은 {made}용인데 서버는 {wanted}입니다.',
      '맞는 번들을 만드십시오: hpcha-tui bundle --release {release} --output {folder}',
    ],
  }),
  BundleLacks: refusal({
    en: [
      'The bundle does not contain {names}.',
      'Copy it again, or add the packages: hpcha-tui bundle --release {release} --output {folder} --add {names}',
    ],
    ko: [
      '번들에 {names}이(가) 없습니다.',
      '다시 복사하거나 패키지를 추가하십시오: hpcha-tui bundle --release {release} --output {folder} --add {names}',
    ],
  }),
  BundleNotUsed: notice({
    en: [
      "{folder} contains no bundle, so packages come from the hosts' own repositories.",
      'If they have no Internet access, run hpcha-tui bundle first.',
    ],
    ko: [
      '{folder}에 번들이 없어 각 서버의 저장소에서 패키지를 받습니다.',
      '인터넷이 없다면 먼저 hpcha-tui bundle을 실행하십시오.',
    ],
  }),
  RestoreNoSource: refusal({
    en: [
      'The configuration has no backup.repository, and no dump was named.',
      'Add the repository, or copy a dump to the backup directory of a new controller and name it with --from.',
    ],
    ko: [
      '설정에 backup.repository가 없고 덤프도 지정되지 않았습니다.',
      '저장소를 설정에 추가하거나, 새 컨트롤러의 백업 디렉터리에 덤프를 복사한 뒤 --from으로 지정하십시오.',
    ],
  }),
  HostsDropped: refusal({
    en: [
      'The cluster has {hosts}, which the configuration file lacks. The file may be an older copy.',
      'Use the newest file. To remove a host, list it in the file again and run hpcha-tui node remove HOST.',
    ],
    ko: [
      '클러스터에 있는 {hosts}이(가) 설정 파일에는 없습니다. 이전 사본일 수 있습니다.',
      '최신 파일을 사용하십시오. 호스트를 제거하려면 파일에 다시 넣은 뒤 hpcha-tui node remove HOST를 실행하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The hosts lose the volume and Slurm without being drained, and their services are not stopped. Use it only for a host that was never in service. `rotate` does not accept it.',
        ko: '해당 호스트는 드레인 없이 볼륨과 Slurm에서 분리되며 서비스도 중지되지 않습니다. 운영에 투입된 적이 없는 호스트에만 사용하십시오. `rotate`에서는 사용할 수 없습니다.',
      },
    },
  }),
  SecretChanged: refusal({
    en: [
      'The cluster uses another value of {keys} than the configuration. The file may be a copy from before a rotation.',
      'Use the newest file. To change the value, run hpcha-tui rotate {secret}, with --from-config if you have chosen it yourself.',
    ],
    ko: [
      '클러스터가 사용하는 {keys} 값이 설정과 다릅니다. 비밀 값을 교체하기 전의 파일 사본일 수 있습니다.',
      '최신 파일을 사용하십시오. 값을 바꾸려면 hpcha-tui rotate {secret} 명령을 실행하고, 직접 정한 값이면 --from-config를 추가하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'A leaked password can become valid again, and services fail until they have the same value. Redis and restic keep their passwords. Use it only if the first `setup` has not finished.',
        ko: '유출된 비밀번호가 다시 유효해질 수 있고, 값이 일치할 때까지 서비스가 실패합니다. Redis와 restic의 비밀번호는 바뀌지 않습니다. 첫 `setup`이 끝나지 않은 경우에만 사용하십시오.',
      },
    },
  }),
  ShellOverridesFile: notice({
    en: [
      'These shell variables override the values in the configuration file: {names}.',
      'To use the values in the file, run: unset {names}',
    ],
    ko: [
      '다음 셸 변수가 설정 파일의 값보다 우선 적용됩니다: {names}.',
      '파일의 값을 사용하려면 다음을 실행하십시오: unset {names}',
    ],
  }),
  SettingsByHand: refusal({
    en: [
      '{path} on {hosts} has manual changes that would be lost: {list}.',
      'To keep them, run hpcha-tui config absorb.',
    ],
    ko: [
      '{hosts}의 {path}에 직접 수정한 설정이 있으며 진행하면 사라집니다: {list}.',
      '유지하려면 hpcha-tui config absorb를 실행하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {en: 'The listed manual changes are overwritten.', ko: '표시된 수동 변경 내용을 덮어씁니다.'},
    },
  }),
  SiteFileUnreadable: refusal({
    en: ['The configuration refers to {path}, which cannot be read ({why}).', 'Create the file, or correct the path.'],
    ko: ['설정에 지정된 {path}을(를) 읽을 수 없습니다({why}).', '파일을 만들거나 경로를 수정하십시오.'],
  }),
  UserDiffers: notice({
    en: [
      'The user {user} is missing or has different IDs on some hosts ({numbers}), so jobs fail or files get the wrong owner.',
      'Check LDAP or SSSD there, or give the user a uid under users.',
    ],
    ko: [
      '사용자 {user}이(가) 일부 호스트에 없거나 ID가 달라({numbers}) 작업이 실패하거나 파일 소유자가 달라집니다.',
      'LDAP·SSSD를 확인하거나 users에 uid를 지정하십시오.',
    ],
  }),
  UserNumbersTaken: refusal({
    en: [
      'The user {user} is configured as {wanted}, but the hosts have: {numbers}. Existing IDs are never changed.',
      'Configure the IDs that the hosts have.',
    ],
    ko: [
      '사용자 {user}의 설정은 {wanted}이지만 호스트의 실제 ID는 {numbers}입니다. 기존 ID는 변경하지 않습니다.',
      '호스트의 실제 ID를 설정에 지정하십시오.',
    ],
  }),
});
