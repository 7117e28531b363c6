// When each finding about the controllers and the cluster as a whole is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const hostRules = {
  ReadingLost: {
    en: 'Unknown if the controller responds but this probe failed.',
    ko: '확인 불가: 컨트롤러는 응답하지만 이 프로브가 실패한 경우.',
  },
  ControllerMajorityLost: {
    en: 'Critical if at least half of the controllers are down or isolated, and a service on the others has no quorum. After a network failure, the unreachable controllers may still be serving.',
    ko: '심각: 컨트롤러의 절반 이상이 다운 또는 단절되고 나머지 컨트롤러의 서비스에 쿼럼이 없는 경우. 네트워크 장애라면 접속되지 않는 컨트롤러가 계속 서비스 중일 수 있습니다.',
  },
  QuorumLostInMaintenance: {
    en: 'Critical if a service has no quorum, and the reachable controllers are a majority only together with those in maintenance.',
    ko: '심각: 서비스에 쿼럼이 없고, 유지보수 중인 컨트롤러를 포함해야만 접속 가능한 컨트롤러가 과반이 되는 경우.',
  },
  ControllerLost: {
    en: 'Warning if the controller is unreachable and its peers confirm this (through Galera, Redis, Slurm, Gluster or ping). Without fencing, a powered-off host cannot be distinguished from an isolated one.',
    ko: '경고: 컨트롤러에 접속할 수 없고 다른 컨트롤러도 이를 확인한 경우(Galera, Redis, Slurm, Gluster, ping). 펜싱 없이는 전원 꺼짐과 네트워크 단절을 구별할 수 없습니다.',
  },
  ManagementPathLost: {
    en: 'Warning if the controller is unreachable from the console while a peer is communicating with it.',
    ko: '경고: 콘솔에서는 접속할 수 없으나 다른 컨트롤러와는 통신 중인 경우.',
  },
  ControllerUnreachable: {
    en: 'Unknown if the controller is unreachable and its peers give no clear evidence. Unreachable does not mean down.',
    ko: '확인 불가: 컨트롤러에 접속할 수 없고 다른 컨트롤러에서도 분명한 근거를 얻지 못한 경우. 접속 불가는 다운을 뜻하지 않습니다.',
  },
  ControllerRefusesUs: {
    en: 'Unknown if the login or the host key was rejected.',
    ko: '확인 불가: 로그인이나 호스트 키가 거부된 경우.',
  },
  NodePartitioned: {
    en: 'Critical if the controller is reachable, non-Primary in Galera, and connected to no Gluster peer.',
    ko: '심각: 콘솔에서는 접속되지만 Galera가 non-Primary이고 연결된 Gluster 피어가 없는 경우.',
  },
  NoTolerance: {
    en: 'Warning if the lowest fault tolerance of the deployed services is 0, even when every service is healthy.',
    ko: '경고: 배포된 서비스의 최소 장애 허용이 0대인 경우. 모든 서비스가 정상이어도 표시됩니다.',
  },
  VipOnUnhealthyNode: {
    en: 'Critical if, on the VIP owner, Galera is not Primary; the Gluster mount is missing, is another file system, hangs or fails the write check; or nginx does not respond although it does on another controller.',
    ko: '심각: VIP 보유 컨트롤러에서 Galera가 Primary가 아니거나, Gluster 마운트가 없거나 다른 파일 시스템이거나 응답하지 않거나 쓰기 점검에 실패하거나, nginx가 그 컨트롤러에서만 응답하지 않는 경우.',
  },
  SlurmTakeoverImminent: {
    en: 'Warning if the mount on the host of the active slurmctld does not respond and the heartbeat is getting older.',
    ko: '경고: 활성 slurmctld 호스트의 마운트가 응답하지 않고 하트비트가 갱신되지 않는 경우.',
  },
  NetworkLinkLost: {
    en: 'Warning if no ping from or to a controller succeeds in one network, while it responds in another and the other controllers reach each other.',
    ko: '경고: 한 네트워크에서 컨트롤러가 주고받는 ping이 모두 실패하지만, 다른 네트워크에서는 응답하고 나머지 컨트롤러끼리는 통신되는 경우.',
  },
  NetworkPathLost: {
    en: 'Warning if a ping between two controllers fails in one network and succeeds in another, and neither is cut off completely.',
    ko: '경고: 두 컨트롤러 사이의 ping이 한 네트워크에서는 실패하고 다른 네트워크에서는 성공하며, 어느 쪽도 완전히 단절되지는 않은 경우.',
  },
  NetworkDown: {
    en: 'Every ping between running controllers fails in one network. Critical for the management and storage networks. Warning for the public network.',
    ko: '한 네트워크에서 동작 중인 컨트롤러 사이의 ping이 모두 실패하는 경우. 심각: 관리 또는 스토리지 네트워크. 경고: 공용 네트워크.',
  },
  SiteMountMissing: {
    en: 'One of storage.mounts is not in the mount table of a controller. Critical if it holds the home directories or the state of slurmctld. Warning otherwise.',
    ko: 'storage.mounts의 마운트가 컨트롤러의 마운트 테이블에 없는 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트인 경우. 경고: 그 밖의 경우.',
  },
  SiteMountUnresponsive: {
    en: 'statfs on one of storage.mounts fails or takes longer than 3 s. Critical if it holds the home directories or the state of slurmctld. Warning otherwise.',
    ko: 'storage.mounts의 마운트에서 statfs가 실패하거나 3초 넘게 걸리는 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트인 경우. 경고: 그 밖의 경우.',
  },
  SiteMountReadOnly: {
    en: 'One of storage.mounts is mounted read-only, although read_only is not set. Critical if it holds the home directories or the state of slurmctld. Warning otherwise.',
    ko: 'read_only를 지정하지 않은 storage.mounts의 마운트가 읽기 전용인 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트인 경우. 경고: 그 밖의 경우.',
  },
  SiteMountFilling: {
    en: 'Warning if usage has reached thresholds.disk_warning_percent. Critical at thresholds.disk_critical_percent if the mount holds the home directories or the state of slurmctld.',
    ko: '경고: 사용률이 thresholds.disk_warning_percent 이상인 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트의 사용률이 thresholds.disk_critical_percent 이상인 경우.',
  },
  SiteMountNotRedundant: {
    en: 'Info if the home directories or the state of slurmctld are on one of storage.mounts without redundant: true.',
    ko: '정보: 홈 디렉터리나 slurmctld 상태가 redundant: true가 없는 storage.mounts의 마운트에 있는 경우.',
  },
  DiskFilling: {
    en: 'Warning if usage has reached thresholds.disk_warning_percent.',
    ko: '경고: 사용률이 thresholds.disk_warning_percent 이상인 경우.',
  },
  DiskFull: {
    en: 'Critical if usage has reached thresholds.disk_critical_percent.',
    ko: '심각: 사용률이 thresholds.disk_critical_percent 이상인 경우.',
  },
  DiskDatadirFull: {
    en: 'Critical if the file system of the database is more than 95 % full.',
    ko: '심각: 데이터베이스 파일 시스템의 사용률이 95%를 넘는 경우.',
  },
  InodesFilling: {
    en: 'Warning if inode usage has reached thresholds.disk_warning_percent. Critical at thresholds.disk_critical_percent.',
    ko: '경고: inode 사용률이 thresholds.disk_warning_percent 이상인 경우. 심각: thresholds.disk_critical_percent 이상인 경우.',
  },
  FilesystemReadOnly: {
    en: 'Critical if a file system that the services need is mounted read-only.',
    ko: '심각: 서비스에 필요한 파일 시스템이 읽기 전용으로 마운트된 경우.',
  },
  MemoryLow: {
    en: 'Warning if less than 5 % of the memory is available. Critical below 2 %.',
    ko: '경고: 가용 메모리가 5% 미만인 경우. 심각: 2% 미만인 경우.',
  },
  HostCallsItselfOtherwise: {
    en: 'Warning if the host name differs from the configuration.',
    ko: '경고: 호스트 이름이 설정과 다른 경우.',
  },
  ClockSkew: {
    en: 'Warning if the clocks differ by thresholds.clock_skew_warning_ms. Critical at thresholds.clock_skew_critical_ms. The message names the host that deviates most.',
    ko: '경고: 시계 차이가 thresholds.clock_skew_warning_ms 이상인 경우. 심각: thresholds.clock_skew_critical_ms 이상인 경우. 차이가 가장 큰 호스트를 표시합니다.',
  },
  OwnClockDiffers: {
    en: "Info if the controllers' clocks agree and the clock of the console's host differs.",
    ko: '정보: 컨트롤러의 시계는 모두 일치하고 콘솔 호스트의 시계만 다른 경우.',
  },
  TimeNotSynchronised: {
    en: 'Warning if chronyc reports that the clock is not synchronised, or chrony is installed and not running.',
    ko: '경고: chronyc가 동기화되지 않았다고 보고하거나, 설치된 chrony가 실행 중이 아닌 경우.',
  },
  UnitFailed: {
    en: 'Warning if a managed unit or a mount unit has failed. Info for any other failed unit.',
    ko: '경고: 관리 대상 유닛이나 마운트 유닛이 실패한 경우. 정보: 그 밖의 유닛이 실패한 경우.',
  },
  UnitMasked: {en: 'Warning if a managed unit is masked.', ko: '경고: 관리 대상 유닛이 mask된 경우.'},
  BackupsOld: {
    en: 'Warning if nightly backups are configured and the newest one in /var/lib/hpcha/backups on the reachable controllers is more than 50 h old.',
    ko: '경고: 야간 백업이 설정되어 있는데 접속 가능한 컨트롤러의 /var/lib/hpcha/backups에 있는 최신 백업이 50시간보다 오래된 경우.',
  },
  BackupSnapshotsOld: {
    en: 'Warning if snapshots are scheduled, and the last one finished more than 50 h ago, or more than 6 h ago with backup.every: hourly.',
    ko: '경고: 스냅샷이 예약되어 있는데 마지막 스냅샷이 끝난 지 50시간(backup.every: hourly이면 6시간)이 넘은 경우.',
  },
  BackupIncomplete: {
    en: 'Warning if the last dump of a controller skipped or lacks a part, or if the last snapshot failed or lacks a part.',
    ko: '경고: 컨트롤러의 마지막 덤프에서 일부가 빠졌거나, 마지막 스냅샷이 실패했거나 일부가 빠진 경우.',
  },
  BackupVerifyFailed: {
    en: "Warning if the last verification of a controller's dump, or the last verification of a snapshot, failed.",
    ko: '경고: 컨트롤러 덤프의 마지막 검증이나 스냅샷의 마지막 검증이 실패한 경우.',
  },
  HomesNotBackedUp: {
    en: 'Warning if hpcha-tui set up the cluster and no snapshots are scheduled, unless accept.no_home_backup is set.',
    ko: '경고: hpcha-tui로 구성한 클러스터에 예약된 스냅샷이 없는 경우. accept.no_home_backup을 설정하면 제외됩니다.',
  },
  HomesNotInSnapshots: {
    en: 'Warning if a file system with home directories has backup: false or root_squash, is not mounted on the controllers or contains the repository, unless accept.no_home_backup is set.',
    ko: '경고: 홈 디렉터리가 있는 파일 시스템이 backup: false 또는 root_squash이거나, 컨트롤러에 마운트되지 않거나, 저장소를 포함하는 경우. accept.no_home_backup을 설정하면 제외됩니다.',
  },
  NoAlertChannel: {
    en: 'Warning if hpcha-tui set up the cluster and no web service sends alerts to a channel or an Alertmanager, unless accept.no_alerts is set.',
    ko: '경고: hpcha-tui로 구성한 클러스터에서 채널이나 Alertmanager로 알림을 보내는 웹 서비스가 없는 경우. accept.no_alerts를 설정하면 제외됩니다.',
  },
  BackupUnverified: {
    en: 'Warning if scheduled backups have existed for more than 50 h, and no controller has verified a dump, or a snapshot, for 9 days.',
    ko: '경고: 예약 백업이 생긴 지 50시간이 넘었는데 9일 동안 어느 컨트롤러도 덤프나 스냅샷을 검증하지 않은 경우.',
  },
  OperationLockHeld: {en: 'Info if /run/hpcha/op.json exists.', ko: '정보: /run/hpcha/op.json이 있는 경우.'},
  RestartPending: {
    en: 'Warning if a marker file in /var/lib/hpcha/pending records a configuration change that needs a restart.',
    ko: '경고: 재시작이 필요한 설정 변경이 /var/lib/hpcha/pending의 표시 파일에 기록된 경우.',
  },
  DrillResidue: {
    en: 'Warning if a firewall table, a traffic queue or a marker file that only drills create exists.',
    ko: '경고: 훈련만 만드는 방화벽 테이블, 트래픽 큐 또는 표시 파일이 있는 경우.',
  },
  NoControllerReachable: {
    en: 'Unknown if the cluster has several controllers and none accepts a connection.',
    ko: '확인 불가: 컨트롤러가 여러 대인데 어느 것에도 접속하지 못한 경우.',
  },
  ControllerReturning: {
    en: 'Warning if the controller responds again or has just booted, and some of its services are not back yet.',
    ko: '경고: 컨트롤러가 다시 응답하거나 방금 부팅했고 일부 서비스가 아직 복구되지 않은 경우.',
  },
  ServiceReturning: {
    en: 'Warning if the service is running again and the effects of its failure have not cleared yet.',
    ko: '경고: 서비스가 다시 실행 중이지만 장애의 영향이 아직 남아 있는 경우.',
  },
  ServiceStateUnknown: {
    en: 'Warning if the service was last observed to be failing and its probe has failed since then.',
    ko: '경고: 마지막으로 관측했을 때 서비스가 장애 상태였고 그 뒤로 프로브가 실패하는 경우.',
  },
  OrderedChange: {
    en: 'Info if a run announced that it would change these services. The resulting findings keep their severity but raise no alert.',
    ko: '정보: 실행이 해당 서비스의 변경을 미리 알린 경우. 그로 인한 진단 항목은 심각도를 유지하지만 알림은 보내지 않습니다.',
  },
  FirewallFlushed: {
    en: 'Warning if hpcha-firewall.service is active and nft lists no table inet hpcha.',
    ko: '경고: hpcha-firewall.service가 active인데 nft에 inet hpcha 테이블이 없는 경우.',
  },
  PortGuardMissing: {
    en: 'Critical if nft lists no table inet hpcha_guard or hpcha_guard_held on a controller that hpcha-tui has deployed.',
    ko: '심각: hpcha-tui가 배포한 컨트롤러의 nft에 inet hpcha_guard와 hpcha_guard_held 테이블이 모두 없는 경우.',
  },
  UserCheckFailed: {
    en: 'Critical if a user check has failed twice in a row, and its error, a dependency or a recent log line shows the cause. Warning for the checks login, accounting, completion, errors and replica. The check nodes has the severity of SlurmNodesDown.',
    ko: '심각: 사용자 점검이 두 번 연속 실패했고 오류, 의존 항목 또는 최근 로그에서 원인이 확인된 경우. 경고: login, accounting, completion, errors, replica 점검인 경우. nodes 점검은 SlurmNodesDown의 심각도를 따릅니다.',
  },
  UserCheckUnexplained: {
    en: 'Critical if a user check has failed twice in a row, its cause is unknown, and no other finding can explain it. Warning if it passes on another controller, and for the checks login and accounting.',
    ko: '심각: 사용자 점검이 두 번 연속 실패했고 원인을 알 수 없으며 다른 진단 항목으로도 설명되지 않는 경우. 경고: 다른 컨트롤러에서는 통과하거나 login과 accounting 점검인 경우.',
  },
  UserCheckJobRefused: {
    en: 'Info if health.user is not set and Slurm rejects the test job, as it does where every job needs an account.',
    ko: '정보: health.user가 설정되지 않았고 Slurm이 테스트 작업을 거부한 경우(모든 작업에 계정이 필요한 사이트 등).',
  },
} satisfies MessagesByCode;
