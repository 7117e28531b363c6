// Messages of the phases of setting up, by code: findings, refusals and notes.

import {defineMessages} from '../../core/message.ts';

export const phaseMessages = defineMessages({
  ControllerUnseen: {
    en: '{host} could not be looked at ({why}). Nothing is set up around a controller that may be alive: make it reachable, then run this again.',
    ko: '{host}을(를) 확인할 수 없습니다({why}). 동작 중일지도 모르는 컨트롤러를 빼고 구성하지는 않습니다. 접속 가능하게 한 뒤 다시 실행하십시오.',
  },
  ComputeNodeSkipped: {
    en: 'Compute node {host} is left out of this run: {why}. Run the same command again when it is back.',
    ko: '계산 노드 {host}은(는) 이번 실행에서 제외됩니다: {why}. 복구되면 같은 명령을 다시 실행하십시오.',
  },
  DistributionUnsupported: {
    en: '{host} runs {found}. Supported are {supported}. Another Debian or Ubuntu is taken by its versions: run apt-get update there first.',
    ko: '{host}의 운영체제는 {found}입니다. 지원 대상은 {supported}입니다. 그 밖의 Debian·Ubuntu는 패키지 버전으로 판단하므로 먼저 apt-get update를 실행하십시오.',
  },
  DistributionLacks: {
    en: '{host}: {service} cannot be set up from {distribution}, which has {reason}. Use a newer release, or turn the service off for this controller.',
    ko: '{host}: {distribution}에서는 {service}을(를) 구성할 수 없습니다({reason}). 더 새로운 배포판을 쓰거나 이 컨트롤러에서 서비스를 끄십시오.',
  },
  BelowMinimum: {
    en: '{host}: {what} {has}, below the recommended minimum of {wants} for a controller.',
    ko: '{host}의 {what}: {has}. 컨트롤러 최소 권장값은 {wants}입니다.',
  },
  FewControllers: {
    en: 'With {count} controllers the loss of one leaves no majority; three are the least for high availability. Name more under nodes.controllers.',
    ko: '컨트롤러가 {count}대이면 한 대를 잃을 때 과반이 남지 않습니다. 고가용성에는 최소 3대가 필요합니다. nodes.controllers에 컨트롤러를 추가하십시오.',
  },
  AddressMissing: {
    en: '{host} has no interface with its configured address {address} (it has {found}). Correct ip_address or the network of the machine.',
    ko: '{host}의 어떤 인터페이스에도 설정된 주소 {address}이(가) 없습니다(현재: {found}). ip_address 또는 네트워크 설정을 고치십시오.',
  },
  HostNameCapitals: {
    en: 'The machine that the configuration calls {host} calls itself {own}: to Slurm these are two machines, and slurmctld does not start. Write hostname: {own} in the configuration.',
    ko: '설정의 {host}은(는) 실제 호스트 이름이 {own}입니다. Slurm은 대소문자를 구별하므로 slurmctld가 시작하지 않습니다. 설정에 hostname: {own}(으)로 쓰십시오.',
  },
  HostNameDiffers: {
    en: '{host} calls itself {own}. Slurm finds a machine by its own name: set it with "hostnamectl set-hostname {host}".',
    ko: '{host}의 실제 호스트 이름은 {own}입니다. Slurm은 서버의 호스트 이름으로 노드를 찾습니다: "hostnamectl set-hostname {host}"로 맞추십시오.',
  },
  FirewallForeign: {
    en: "{host} has other firewall tables ({tables}). They stay as they are and may still block the cluster's ports: let these ports pass there too, or remove what nobody needs (nft list ruleset).",
    ko: '{host}에 다른 방화벽 테이블({tables})이 있습니다. 그대로 두며, 클러스터 포트를 막을 수 있습니다. 거기서도 포트를 허용하거나 쓰지 않는 테이블을 제거하십시오(nft list ruleset).',
  },
  GlusterUnobserved: {
    en: 'Gluster on {host} could not be looked at: {why}.',
    ko: '{host}의 Gluster를 확인할 수 없습니다: {why}.',
  },
  GlusterTooFewControllers: {
    en: 'The volume wants {wanted} bricks on different controllers, and {controllers} have GlusterFS enabled. Lower storage.gluster.replica_count or enable more.',
    ko: '볼륨에는 서로 다른 컨트롤러의 브릭 {wanted}개가 필요하지만 GlusterFS가 켜진 컨트롤러는 {controllers}대입니다. storage.gluster.replica_count를 낮추거나 더 켜십시오.',
  },
  GlusterReplica2: {
    en: 'Two replicas cannot be both safe and available. Set storage.gluster.arbiter: true (a third controller holds names only), or accept it with accept_replica_2: true.',
    ko: '복제본 2개로는 안전성과 가용성을 함께 얻을 수 없습니다. storage.gluster.arbiter: true(세 번째 컨트롤러는 이름만 보관)로 하거나 accept_replica_2: true로 받아들이십시오.',
  },
  GlusterReplica2Accepted: {
    en: 'Two replicas without an arbiter, as accepted: the loss of the first brick stops all writes.',
    ko: '아비터 없이 복제본 2개를 쓰도록 설정되었습니다. 첫 번째 브릭을 잃으면 모든 쓰기가 멈춥니다.',
  },
  GlusterNoReplica: {
    en: 'The volume has one copy of everything: the loss of its controller is the loss of the data. Set storage.gluster.replica_count: 3 before it is made; a volume is not reshaped here later.',
    ko: '볼륨에 사본이 하나뿐입니다. 해당 컨트롤러를 잃으면 데이터를 잃습니다. 볼륨을 만들기 전에 storage.gluster.replica_count: 3으로 하십시오. 만든 뒤에는 여기서 바꾸지 않습니다.',
  },
  GlusterVolumeShape: {
    en: 'The volume {volume} exists as {found}; the configuration wants {wanted}. A volume is never reshaped or deleted here: correct the configuration, or choose another volume_name.',
    ko: '볼륨 {volume}은(는) 이미 {found} 형태이며 설정은 {wanted}입니다. 볼륨을 바꾸거나 지우지 않습니다. 설정을 고치거나 다른 volume_name을 쓰십시오.',
  },
  GlusterBrickUsed: {
    en: '{path} on {host} is not empty ({brick}), and the pool knows no such volume. Move its content away or choose another brick_path; nothing is overwritten.',
    ko: '{host}의 {path}이(가) 비어 있지 않으며({brick}) 풀에는 그런 볼륨이 없습니다. 내용을 옮기거나 다른 brick_path를 쓰십시오. 덮어쓰지 않습니다.',
  },
  GlusterBrickBlank: {
    en: '{volume} has a brick on {host}, and {path} is {brick} there: that copy is left out, because a start would take it for a full one. Mount its disk and run this again; if the disk is new, fill it afterwards: replace-brick --host {host}.',
    ko: '{host}에 {volume}의 브릭이 있어야 하지만 {path}에 내용이 없습니다({brick}). 시작하면 온전한 사본으로 여겨지므로 제외합니다. 디스크를 마운트한 뒤 다시 실행하십시오. 새 디스크이면 이후 replace-brick --host {host} 명령으로 채우십시오.',
  },
  GlusterControllerRebuilt: {
    en: '{host} holds a brick of {volume}, and its own glusterd knows nothing of it: the system was reinstalled. Give it its Gluster identity back before it joins (replacing a controller).',
    ko: '{host}에는 {volume}의 브릭이 있지만 자신의 glusterd는 모릅니다. 시스템이 재설치된 것입니다. 합류 전에 Gluster 식별 정보를 되돌리십시오(컨트롤러 교체).',
  },
  GaleraStartSplitBrain: {
    en: 'Two database clusters serve writes apart from each other ({sides}). No program decides which one to keep: stop the writers and use resolve-split-brain.',
    ko: '서로 떨어진 데이터베이스 클러스터 두 개가 쓰기를 받고 있습니다({sides}). 어느 쪽을 남길지는 사람이 정해야 합니다. 쓰기를 멈추고 resolve-split-brain을 쓰십시오.',
  },
  GaleraOtherCluster: {
    en: 'The database on {host} belongs to the cluster "{found}", the configuration says "{wanted}". It is not touched.',
    ko: '{host}의 데이터베이스는 "{found}" 클러스터 소속이며 설정은 "{wanted}"입니다. 건드리지 않습니다.',
  },
  GaleraForeignData: {
    en: '{host} holds databases of its own ({databases}) and has never been in a cluster. A join would overwrite them: dump and remove them first, or disable mariadb there.',
    ko: '{host}에 클러스터에 속한 적 없는 자체 데이터베이스({databases})가 있습니다. 합류하면 덮어씁니다. 먼저 백업 후 제거하거나 그 컨트롤러에서 mariadb를 끄십시오.',
  },
  GaleraStartUnseen: {
    en: 'The database on {host} could not be looked at ({why}); it may be alive and ahead of the others. Nothing is started from a guess.',
    ko: '{host}의 데이터베이스를 확인할 수 없습니다({why}). 살아 있고 더 앞서 있을 수 있습니다. 추측으로 시작하지 않습니다.',
  },
  GaleraBootstrapLeftover: {
    en: 'A setting on {host} would make every start a new cluster: {leftover}. Remove it first.',
    ko: '{host}의 설정이 시작할 때마다 새 클러스터를 만들게 합니다: {leftover}. 먼저 제거하십시오.',
  },
  GaleraStartBusy: {
    en: 'The database on {host} is on its way ({state}). Wait until it has arrived, then run this again. While no database serves, it may wait for ever for a member that is off, and hear no stop: bootstrap-galera ends that.',
    ko: '{host}의 데이터베이스가 시작 또는 동기화 중입니다({state}). 끝날 때까지 기다린 뒤 다시 실행하십시오. 서비스 중인 데이터베이스가 없으면 꺼진 멤버를 끝없이 기다리며 중지 명령도 듣지 않을 수 있습니다. 그때는 bootstrap-galera가 끝냅니다.',
  },
  GaleraStartNonPrimary: {
    en: 'The database on {host} runs outside of any Primary component ({state}). Restarting it would lose what only its memory knows; bootstrap-galera decides this case.',
    ko: '{host}의 데이터베이스가 Primary 컴포넌트 밖에서 실행 중입니다({state}). 재시작하면 메모리에만 있는 정보를 잃습니다. bootstrap-galera가 이 경우를 다룹니다.',
  },
  GaleraGrastateMalformed: {
    en: 'grastate.dat on {host} cannot be read as one. Look at it before anything joins or starts there.',
    ko: '{host}의 grastate.dat를 읽을 수 없습니다. 합류나 시작 전에 확인하십시오.',
  },
  GaleraOtherHistory: {
    en: 'The database on {host} has the history {own}, the running cluster has {cluster}. Joining would discard its own. If the cluster is the side that lives: resolve-split-brain --keep {cluster}; the data of {host} are put aside.',
    ko: '{host}의 데이터베이스 이력은 {own}, 실행 중인 클러스터는 {cluster}입니다. 합류하면 자신의 이력을 버립니다. 클러스터 쪽을 남기려면 resolve-split-brain --keep {cluster}. {host}의 데이터는 따로 보관합니다.',
  },
  GaleraAheadOfCluster: {
    en: 'The stopped database on {host} is at {own}, the running cluster only at {cluster}: {host} holds commits that the cluster lacks, and starting it would abort or discard them. resolve-split-brain lets you choose a side; the data of the other are put aside, not deleted.',
    ko: '{host}의 정지된 데이터베이스는 {own}까지, 실행 중인 클러스터는 {cluster}까지만 진행되었습니다. 클러스터에 없는 커밋이 {host}에 있으며, 시작하면 중단되거나 커밋을 잃습니다. resolve-split-brain으로 남길 쪽을 고르십시오. 다른 쪽의 데이터는 지우지 않고 따로 보관합니다.',
  },
  GaleraTwoHistories: {
    en: 'The stopped databases have different histories ({sides}). Somebody has to choose which one lives; bootstrap-galera shows both.',
    ko: '중지된 데이터베이스들의 이력이 서로 다릅니다({sides}). 남길 이력은 사람이 골라야 하며 bootstrap-galera가 보여 줍니다.',
  },
  GaleraSeveralSafeFlags: {
    en: 'More than one node says that it was the last to leave ({hosts}). The flags contradict each other; bootstrap-galera compares the positions.',
    ko: '마지막으로 나갔다고 표시한 노드가 둘 이상입니다({hosts}). 표시가 모순되므로 bootstrap-galera가 위치를 비교합니다.',
  },
  GaleraNoSafeNode: {
    en: 'No database node was the last to leave in order ({positions}): the cluster crashed. bootstrap-galera recovers the positions and chooses.',
    ko: '정상적으로 마지막에 나간 데이터베이스 노드가 없습니다({positions}). 클러스터가 비정상 종료되었습니다. bootstrap-galera가 위치를 복구해 고릅니다.',
  },
  GaleraPositionUnknown: {
    en: 'How far {host} had come is not known, so nothing proves that {candidate} is not behind it. bootstrap-galera recovers the position.',
    ko: '{host}이(가) 어디까지 진행했는지 알 수 없어 {candidate}이(가) 뒤처지지 않았다고 증명할 수 없습니다. bootstrap-galera가 위치를 복구합니다.',
  },
  GaleraStaleSafeFlag: {
    en: '{host} is ahead ({own}) of {candidate} ({candidateAt}), which says that it was the last to leave: that flag is stale. Starting from it would lose commits.',
    ko: '{host}({own})가 마지막으로 나갔다고 표시된 {candidate}({candidateAt})보다 앞서 있습니다. 표시가 오래된 것이며, 거기서 시작하면 커밋을 잃습니다.',
  },
  GaleraEvenWithoutArbitrator: {
    en: '{servers} database nodes and no arbitrator: half of them is no majority, so the loss of one may stop all.',
    ko: '데이터베이스 노드 {servers}대에 중재 노드가 없습니다. 절반은 과반이 아니므로 한 대만 잃어도 전체가 멈출 수 있습니다.',
  },
  GaleraFlushNotDurable: {
    en: 'innodb_flush_log_at_trx_commit is {value}: a power failure of all controllers loses the last second of acknowledged commits. Set database.flush_at_commit: 1 unless that is meant.',
    ko: 'innodb_flush_log_at_trx_commit 값이 {value}입니다. 모든 컨트롤러가 동시에 정전되면 마지막 1초의 커밋을 잃습니다. 의도한 것이 아니면 database.flush_at_commit: 1로 하십시오.',
  },
  DatabaseUserReserved: {
    en: 'database.user is "{user}", an account that the system uses for something else. Choose another name, for example admin.',
    ko: 'database.user의 "{user}"는 시스템이 다른 용도로 쓰는 계정입니다. admin 등 다른 이름을 쓰십시오.',
  },
  ServiceNotStoppable: {
    en: '{service} is not run by this version, so there is nothing to stop.',
    ko: '{service}은(는) 이 버전이 실행하지 않으므로 중지할 것이 없습니다.',
  },
  GlusterStillUsed: {
    en: '{by} on {host} keeps its state on the volume. Stop it first: stop --service {first}.',
    ko: '{host}의 {by}이(가) 볼륨에 상태를 저장하고 있습니다. 먼저 중지하십시오: stop --service {first}.',
  },
  FirewallRulesByHand: {
    en: '{tool} is on at {host}, and network.firewall is off: it gets no rules from here. Type there as root: {commands}',
    ko: '{host}에 {tool}이(가) 켜져 있지만 network.firewall이 off여서 규칙을 넣지 않습니다. 그 서버에서 root로 입력하십시오: {commands}',
  },
  RedisOtherProgram: {
    en: '{host} has or can only get {found}, and the cluster is to run {wanted}: their data do not go together. Write redis.program: {found}, or give all controllers the same program.',
    ko: '{host}에는 {found}만 있거나 설치할 수 있는데 클러스터는 {wanted}을(를) 쓰도록 되어 있습니다. 둘의 데이터는 호환되지 않습니다. redis.program: {found}(으)로 적거나 모든 컨트롤러에 같은 프로그램을 쓰십시오.',
  },
  BundleUnreadable: {
    en: '{folder} holds no bundle ({why}). Make it on a machine with the Internet: hpcha-tui bundle --release {release} --output {folder}',
    ko: '{folder}에 번들이 없습니다({why}). 인터넷이 되는 서버에서 만드십시오: hpcha-tui bundle --release {release} --output {folder}',
  },
  BundleOtherSystem: {
    en: 'The bundle is for {made}, and machines run {wanted}. Make one for them: hpcha-tui bundle --release {release} --output {folder}',
    ko: '번들은 {made}용인데 서버는 {wanted}입니다. 맞는 번들을 만드십시오: hpcha-tui bundle --release {release} --output {folder}',
  },
  BundleLacks: {
    en: 'The bundle lacks {names}. Copy it again, or complete it: hpcha-tui bundle --release {release} --output {folder} --add {names}',
    ko: '번들에 {names}이(가) 없습니다. 다시 복사하거나 채우십시오: hpcha-tui bundle --release {release} --output {folder} --add {names}',
  },
  BundleNotUsed: {
    en: "{folder} holds no bundle, so packages come from the machines' own sources. Without the Internet, run hpcha-tui bundle first.",
    ko: '{folder}에 번들이 없어 각 서버의 저장소에서 패키지를 받습니다. 인터넷이 없다면 먼저 hpcha-tui bundle을 실행하십시오.',
  },
});

// Messages of refusals and notes of the phases Redis, Slurm and keepalived, by code.

export const phaseServiceMessages = defineMessages({
  RedisMasterUndecided: {
    en: 'Redis on {host} ({address}) calls itself master, and it is not the only one. Let the sentinels settle it (look at status), then run this again.',
    ko: '{host}({address})의 Redis 외에도 자신을 마스터로 보고하는 노드가 있습니다. 센티널이 정리할 때까지 기다린 뒤(status로 확인) 다시 실행하십시오.',
  },
  RedisUnclear: {
    en: 'What Redis on {host} is could not be told ({why}). Look at it before anything is changed there.',
    ko: '{host}의 Redis 상태를 알 수 없습니다({why}). 변경하기 전에 확인하십시오.',
  },
  RedisModeDiffers: {
    en: 'Redis on {host} runs in {found} mode, the configuration says {wanted}. Changing the mode would drop its data: move them by hand, or correct redis.mode.',
    ko: '{host}의 Redis는 {found} 모드이고 설정은 {wanted}입니다. 모드를 바꾸면 데이터를 잃습니다. 직접 옮기거나 redis.mode를 고치십시오.',
  },
  RedisPasswordUnquotable: {
    en: 'redis.password holds a quote, a backslash or a control character, which redis.conf cannot carry. Choose another one.',
    ko: 'redis.password에 redis.conf가 담을 수 없는 따옴표, 역슬래시 또는 제어 문자가 있습니다. 다른 값을 쓰십시오.',
  },
  SentinelPasswordUnquotable: {
    en: 'redis.password holds an apostrophe or a blank: a sentinel writes it into its own file without quotes, and does not start a second time. Choose another one.',
    ko: 'redis.password에 작은따옴표나 공백이 있습니다. 센티널이 자기 설정 파일에 따옴표 없이 다시 써서 다음부터 시작하지 못합니다. 다른 값을 쓰십시오.',
  },
  RedisTooFewSentinels: {
    en: 'Only {sentinels} of at least three sentinels: if one controller is lost, the rest may not be able to choose a new master. Enable redis on three controllers.',
    ko: '센티널이 {sentinels}개로 3개 미만입니다. 컨트롤러 한 대를 잃으면 새 마스터를 뽑지 못할 수 있습니다. 컨트롤러 3대에서 redis를 켜십시오.',
  },
  RedisClusterTooFewControllers: {
    en: 'Redis in cluster mode needs three controllers, and {controllers} have redis enabled: with fewer masters the loss of one leaves no majority. Enable redis on more, or set redis.mode: sentinel.',
    ko: 'Redis 클러스터 모드에는 컨트롤러 3대가 필요하지만 redis가 켜진 컨트롤러는 {controllers}대입니다. 마스터가 더 적으면 하나를 잃을 때 과반이 남지 않습니다. redis를 더 켜거나 redis.mode: sentinel로 하십시오.',
  },
  AccountNumbersDiffer: {
    en: 'The account {account} has different numbers (uid:gid {numbers}), and its files on the volume would belong to somebody else. None is renumbered here: give it the same numbers on all machines (usermod -u, groupmod -g, then chown its files), then run this again.',
    ko: '{account} 계정의 번호(uid:gid)가 서버마다 다릅니다({numbers}). 볼륨에 있는 파일의 소유자가 달라집니다. 여기서는 번호를 바꾸지 않습니다. 모든 서버에서 같은 번호로 맞춘 뒤(usermod -u, groupmod -g, 그리고 파일 chown) 다시 실행하십시오.',
  },
  AccountNumbersTaken: {
    en: 'The account {account} on {host} has the numbers {found} (uid:gid), the configuration wants {wanted}. It is not renumbered here: correct accounts.{account}, or give it these numbers yourself (usermod -u, groupmod -g, then chown its files).',
    ko: '{host}의 {account} 계정 번호(uid:gid)는 {found}이고 설정은 {wanted}입니다. 여기서는 번호를 바꾸지 않습니다. accounts.{account}을(를) 고치거나 직접 번호를 맞추십시오(usermod -u, groupmod -g, 그리고 파일 chown).',
  },
  SlurmNoAccounting: {
    en: 'Accounting is enabled, but no controller has both Slurm and MariaDB: jobs run without being recorded. Enable mariadb on one of them, or set slurm.accounting: false.',
    ko: '어카운팅이 켜져 있지만 Slurm과 MariaDB가 함께 있는 컨트롤러가 없습니다. 작업이 기록되지 않습니다. 그중 한 대에서 mariadb를 켜거나 slurm.accounting: false로 하십시오.',
  },
  SlurmJobsNotConfined: {
    en: 'slurm.process_tracking asks for control groups, and this Slurm cannot use those of the machines (version 2 needs Slurm 22.05): jobs are followed by their processes and not confined to their cores and memory.',
    ko: 'slurm.process_tracking에 cgroup이 설정되어 있지만 이 Slurm은 서버의 cgroup v2를 쓸 수 없습니다(Slurm 22.05부터 지원). 작업은 프로세스로 추적하며 코어와 메모리 제한은 적용되지 않습니다.',
  },
  SlurmOneAccountingHost: {
    en: 'Only one controller can run slurmdbd: while it is away, records wait in slurmctld. Enable slurm and mariadb on a second one.',
    ko: 'slurmdbd를 실행할 컨트롤러가 한 대뿐입니다. 없는 동안 기록은 slurmctld에서 기다립니다. 두 번째 컨트롤러에서도 slurm과 mariadb를 켜십시오.',
  },
  MungeKeysDiffer: {
    en: 'The munge key of {host} (SHA-256 {digest}…) is not that of every other controller with Slurm, and more than one of these keys is in use: Slurm refuses messages between them. None is replaced here. Choose the right key, copy /etc/munge/munge.key to the others, restart munge there, then run this again.',
    ko: '{host}의 munge 키(SHA-256 {digest}…)가 Slurm이 있는 다른 컨트롤러와 모두 같지는 않으며 둘 이상의 키가 사용 중입니다. 서로의 Slurm 메시지를 거부하게 됩니다. 여기서는 어느 키도 바꾸지 않습니다. 올바른 키를 정해 /etc/munge/munge.key를 나머지에 복사하고 munge를 재시작한 뒤 다시 실행하십시오.',
  },
  SlurmOtherCluster: {
    en: 'The state of Slurm on {host} belongs to the cluster "{found}", the configuration says "{wanted}". Correct slurm.cluster_name; mixing them corrupts the state.',
    ko: '{host}의 Slurm 상태는 "{found}" 클러스터의 것이며 설정은 "{wanted}"입니다. slurm.cluster_name을 고치십시오. 섞으면 상태가 손상됩니다.',
  },
  SlurmStateElsewhere: {
    en: 'Slurm on {host} keeps its state in {found}, here it would be {wanted}: all jobs would be forgotten. Stop Slurm and move the directory first.',
    ko: '{host}의 Slurm 상태는 {found}에 있고 여기서는 {wanted}이(가) 됩니다. 모든 작업을 잊게 되니 먼저 Slurm을 멈추고 디렉터리를 옮기십시오.',
  },
  SlurmPrefixEmpty: {
    en: 'There is no Slurm under {prefix} on {host}. Install it there, or leave slurm.prefix out to use the packages.',
    ko: '{host}의 {prefix}에 Slurm이 없습니다. 설치하거나 slurm.prefix를 빼고 패키지를 쓰십시오.',
  },
  SlurmWithoutGluster: {
    en: 'Slurm on {host} would have no shared state: {mount} is a Gluster volume, and GlusterFS is off there. Turn glusterfs on for it, or slurm off.',
    ko: '{host}의 Slurm에 공유 상태가 없게 됩니다. {mount}은(는) Gluster 볼륨인데 그곳에는 GlusterFS가 꺼져 있습니다. glusterfs를 켜거나 slurm을 끄십시오.',
  },
  SlurmPasswordUnquotable: {
    en: 'slurm.db_password holds a space, a quote, #, a backslash or a control character, which slurmdbd.conf cannot carry. Choose another one.',
    ko: 'slurm.db_password에 slurmdbd.conf가 담을 수 없는 공백, 따옴표, #, 역슬래시 또는 제어 문자가 있습니다. 다른 값을 쓰십시오.',
  },
  VipInterfaceUnknown: {
    en: '{host} has no interface {wanted}. Correct network.interface or the address of the controller.',
    ko: '{host}에 {wanted} 인터페이스가 없습니다. network.interface 또는 컨트롤러 주소를 고치십시오.',
  },
  VipWithoutStandby: {
    en: 'Only {host} has keepalived: if it is lost, nobody takes the virtual address.',
    ko: 'keepalived가 {host}에만 있습니다. 잃으면 VIP를 받을 곳이 없습니다.',
  },
  GrafanaNotOffered: {
    en: 'A password for Grafana is configured, and the package sources of {host} offer no package grafana: it is not deployed there. The history is kept all the same, and drawn on the page Monitoring; with Grafana’s repository or a mirror among the sources, phase 6 deploys it.',
    ko: 'Grafana 비밀번호가 설정되어 있지만 {host}의 패키지 저장소에 grafana 패키지가 없어 설치하지 않습니다. 이력은 그대로 보관되며 모니터링 페이지에 그래프로 나옵니다. 저장소에 Grafana(또는 미러)를 추가하면 6단계에서 설치합니다.',
  },
  GrafanaSourcesUnread: {
    en: 'A password for Grafana is configured, and {host} has not read its package sources yet: whether they offer Grafana is not known. Run phase 6 once more afterwards.',
    ko: 'Grafana 비밀번호가 설정되어 있지만 {host}이(가) 아직 패키지 저장소 목록을 읽지 않아 Grafana가 있는지 알 수 없습니다. 이후 6단계를 한 번 더 실행하십시오.',
  },
  GrafanaForeign: {
    en: 'Grafana serves on {host} already and was not deployed by phase 6: it is left as it is. The dashboard is templates/web/grafana-dashboard.json.eta, its data source the Prometheus at 127.0.0.1:9095 with the uid hpcha.',
    ko: '{host}에서 6단계가 설치하지 않은 Grafana가 이미 동작 중이므로 그대로 둡니다. 대시보드는 templates/web/grafana-dashboard.json.eta이고, 데이터 원본은 127.0.0.1:9095의 Prometheus(uid hpcha)입니다.',
  },
  WebNotEnabled: {
    en: 'The configuration enables the web services on no controller.',
    ko: '설정에서 웹 서비스를 사용하는 컨트롤러가 없습니다.',
  },
  WebPasswordNowhere: {
    en: 'No controller was seen to have the web services, so nothing could give {user} a new password. Set them up or start them first: hpcha-tui start --phase 6.',
    ko: '웹 서비스가 있는 컨트롤러를 확인하지 못해 {user}의 비밀번호를 다시 발급할 수 없습니다. 먼저 hpcha-tui start --phase 6으로 구성하거나 시작하십시오.',
  },
});

// Sentences about what is a site's own: its settings, files, users and GPUs.

export const siteMessages = defineMessages({
  SettingsByHand: {
    en: '{path} on {hosts} has settings that this program did not write, and they would be lost: {list}. Keep them: hpcha-tui config absorb',
    ko: '{hosts}의 {path}에 이 프로그램이 쓰지 않은 설정이 있으며 진행하면 사라집니다: {list}. 유지하려면: hpcha-tui config absorb',
  },
  SiteFileUnreadable: {
    en: 'The configuration names {path}, which cannot be read ({why}). Put it there, or correct its path.',
    ko: '설정에 적힌 {path}을(를) 읽을 수 없습니다({why}). 파일을 두거나 경로를 고치십시오.',
  },
  SlurmSettingGone: {
    en: 'Slurm {version} would end on {list}: remove them from the configuration.',
    ko: 'Slurm {version}은(는) {list}이(가) 있으면 종료됩니다. 설정에서 빼십시오.',
  },
  SlurmSettingOurs: {
    en: 'The failover rests on settings that slurm.include or slurm.lines would replace: {list}. Remove them there.',
    ko: 'slurm.include 또는 slurm.lines가 페일오버에 필요한 설정을 덮어씁니다: {list}. 그 줄을 빼십시오.',
  },
  GpuDevicesMissing: {
    en: '{nodes}: fewer GPUs are in /dev than gres says, so no job runs there. Install the driver (nvidia-smi has to list them), then run phase 4 again.',
    ko: '{nodes}: /dev의 GPU가 gres보다 적어 작업을 받지 못합니다. 드라이버를 설치하고(nvidia-smi로 확인) 4단계를 다시 실행하십시오.',
  },
  GpuFileKept: {
    en: '{nodes}: gres.conf was written by hand, and stays. Remove it to have it written.',
    ko: '{nodes}: 손으로 쓴 gres.conf를 그대로 둡니다. 자동으로 만들려면 삭제하십시오.',
  },
  GpusNotConfined: {
    en: '{nodes}: without control groups every job can open every GPU. Use Slurm 22.05 or later with slurm.process_tracking: cgroup.',
    ko: '{nodes}: cgroup이 없으면 모든 작업이 모든 GPU를 열 수 있습니다. Slurm 22.05 이상에서 slurm.process_tracking: cgroup을 쓰십시오.',
  },
  UserDiffers: {
    en: '{user} is not the same on all machines ({numbers}): jobs fail there, or files belong to somebody else. Check LDAP or SSSD there, or give the user a uid under users.',
    ko: '{user}의 번호가 서버마다 다릅니다({numbers}). 작업이 실패하거나 파일 소유자가 달라집니다. LDAP·SSSD를 확인하거나 users에 uid를 적으십시오.',
  },
  UserNumbersTaken: {
    en: '{user} is to be {wanted}, and is: {numbers}. Nobody is renumbered: write the numbers that the machines have.',
    ko: '{user}은(는) {wanted}이어야 하는데 실제는 {numbers}입니다. 번호는 바꾸지 않으므로 서버의 번호를 설정에 적으십시오.',
  },
  SlurmNoRebootProgram: {
    en: 'Slurm has no program to reboot nodes with. Set slurm.options.RebootProgram: /usr/sbin/reboot and run phase 4.',
    ko: 'Slurm에 재부팅 프로그램이 없습니다. slurm.options.RebootProgram: /usr/sbin/reboot을 적고 4단계를 실행하십시오.',
  },
  SlurmRebootOfController: {
    en: '{host} is a controller too. Take it out first: hpcha-tui maintenance on {host}',
    ko: '{host}은(는) 컨트롤러이기도 합니다. 먼저 점검 모드로 전환하십시오: hpcha-tui maintenance on {host}',
  },
  AlertsNowhere: {
    en: 'No controller that answers sends alerts. Write alerts.channels, then run phase 6.',
    ko: '응답하는 컨트롤러 중 알림을 보내는 곳이 없습니다. alerts.channels를 적고 6단계를 실행하십시오.',
  },
});
