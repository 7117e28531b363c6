// Messages of the findings about the controllers and the cluster as a whole, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const hostMessages = defineMessages({
  ReadingLost: {
    en: '{service} on {host} could not be read: {error}',
    ko: '{host}의 {service} 상태를 읽지 못했습니다: {error}',
  },
  ControllerMajorityLost: withAdvice({
    en: [
      'Quorum is lost: it needs {needed} of {total} controllers, and {names} cannot be reached.',
      'Power on or reconnect the missing controllers before you change anything else.',
    ],
    ko: [
      '쿼럼을 잃었습니다. 컨트롤러 {total}대 중 {needed}대가 필요하지만 {names}에 접속할 수 없습니다.',
      '다른 조치보다 먼저 해당 컨트롤러의 전원을 켜거나 네트워크를 복구하십시오.',
    ],
  }),
  QuorumLostInMaintenance: withAdvice({
    en: [
      'Quorum is lost: {names} cannot be reached during the maintenance of {hosts}.',
      'Power on or reconnect {names}, or end the maintenance if the work allows it.',
    ],
    ko: [
      '쿼럼을 잃었습니다. {hosts}의 유지보수 중에 {names}에 접속할 수 없게 되었습니다.',
      '{names}의 전원이나 네트워크를 복구하거나, 가능하면 유지보수를 끝내십시오.',
    ],
  }),
  ControllerLost: {
    en: '{host} is down or isolated: it is unreachable from here ({error}) and from {peers}',
    ko: '{host}이(가) 다운되었거나 단절되었습니다. 이 호스트({error})와 {peers}에서 모두 접속할 수 없습니다',
  },
  ManagementPathLost: withAdvice({
    en: [
      '{host} is unreachable from here ({error}), but {peers} can still reach it.',
      'Do not treat it as down. Check the route to it, and sshd or the service that the error names.',
    ],
    ko: [
      '여기서는 {host}에 접속할 수 없지만({error}) {peers}은(는) 통신 중입니다.',
      '다운으로 취급하지 마십시오. 접속 경로를 확인하고, sshd 또는 오류에 나온 서비스를 확인하십시오.',
    ],
  }),
  ControllerUnreachable: {
    en: '{host} is unreachable ({error}), and no peer can confirm that it is down',
    ko: '{host}에 접속할 수 없고({error}) 다운 여부를 확인해 줄 다른 컨트롤러도 없습니다',
  },
  ControllerRefusesUs: {
    en: 'SSH login to {host} failed, so its health is unknown: {error}',
    ko: '{host}에 SSH 로그인하지 못해 상태를 알 수 없습니다: {error}',
  },
  NodePartitioned: {
    en: '{host} is reachable from here but isolated from its peers (ports {links})',
    ko: '{host}은(는) 응답하지만 다른 컨트롤러와 단절되어 있습니다(포트 {links})',
  },
  NoTolerance: {
    en: 'No fault tolerance: another controller failure would stop {services}',
    ko: '장애 허용 0대: 컨트롤러가 한 대 더 고장 나면 {services} 서비스가 중지됩니다',
  },
  VipOnUnhealthyNode: {
    en: 'The VIP {vip} is on {host}, which is unhealthy: {faults}',
    ko: 'VIP {vip}이(가) 정상이 아닌 {host}에 있습니다: {faults}',
  },
  SlurmTakeoverImminent: {
    en: 'The active slurmctld on {host} cannot write its state: its heartbeat is {age} s old, and failover starts at {limit} s',
    ko: '{host}의 활성 slurmctld가 상태를 기록하지 못합니다. 하트비트가 {age}초 지났으며 {limit}초가 되면 페일오버됩니다',
  },
  NetworkLinkLost: {
    en: '{host} is running, but is cut off from the {network} ({address})',
    ko: '{host}은(는) 동작 중이지만 {network}({address})에서 단절되었습니다',
  },
  NetworkPathLost: {
    en: '{host} cannot reach {peer} in the {network}',
    ko: '{host}이(가) {network}에서 {peer}에 접근할 수 없습니다',
  },
  NetworkDown: {
    en: 'No controller responds to another in the {network}, although they do in another network',
    ko: '다른 네트워크에서는 통신이 되지만 {network}에서는 어떤 컨트롤러도 서로 응답하지 않습니다',
  },
  SiteMountMissing: {en: '{path} is not mounted on {host}', ko: '{host}에 {path}이(가) 마운트되어 있지 않습니다'},
  SiteMountUnresponsive: {
    en: '{path} does not respond on {host}: {error}',
    ko: '{host}에서 {path}이(가) 응답하지 않습니다: {error}',
  },
  SiteMountReadOnly: {
    en: '{path} is mounted read-only on {host}',
    ko: '{host}에 {path}이(가) 읽기 전용으로 마운트되어 있습니다',
  },
  SiteMountFilling: {
    en: 'The shared file system {path} is {percent} % full, as seen on {host}',
    ko: '{host}에서 확인한 공유 파일 시스템 {path}의 사용률이 {percent}%입니다',
  },
  SiteMountNotRedundant: {
    en: 'The file server of {path} is a single point of failure: users cannot work while it is down',
    ko: '{path}의 파일 서버는 단일 장애 지점입니다. 이 서버가 중단되면 사용자가 작업할 수 없습니다',
  },
  DiskFilling: {en: '{path} on {host} is {percent} % full', ko: '{host}의 {path} 사용률이 {percent}%입니다'},
  DiskFull: {en: '{path} on {host} is {percent} % full', ko: '{host}의 {path}이(가) 거의 찼습니다({percent}%)'},
  DiskDatadirFull: {
    en: '{path} on {host} is {percent} % full; a full data directory makes this Galera node inconsistent and stops it',
    ko: '{host}의 {path} 사용률이 {percent}%입니다. 데이터 디렉터리가 가득 차면 이 Galera 노드는 불일치 상태가 되어 중지됩니다',
  },
  InodesFilling: {
    en: '{path} on {host} has used {percent} % of its inodes',
    ko: '{host}의 {path} inode 사용률이 {percent}%입니다',
  },
  FilesystemReadOnly: {
    en: '{path} on {host} is mounted read-only',
    ko: '{host}의 {path}이(가) 읽기 전용으로 마운트되어 있습니다',
  },
  MemoryLow: {
    en: 'Only {percent} % of the memory on {host} is available',
    ko: '{host}의 가용 메모리가 {percent}%뿐입니다',
  },
  HostCallsItselfOtherwise: {
    en: 'The host name of {host} is {actual}, so Slurm and Galera cannot find it under its configured name',
    ko: '{host}의 실제 호스트 이름이 {actual}입니다. Slurm과 Galera가 설정된 이름으로 찾지 못합니다',
  },
  ClockSkew: {
    en: "The controllers' clocks differ by {ms} ms, most on {host}; Slurm's heartbeat needs synchronised clocks",
    ko: '컨트롤러 간 시계 차이가 {ms} ms입니다({host}이(가) 가장 큼). Slurm 하트비트는 시계가 맞아야 동작합니다',
  },
  OwnClockDiffers: {
    en: "The local clock differs from the controllers' clocks by {ms} ms",
    ko: '이 호스트의 시계가 컨트롤러와 {ms} ms 다릅니다',
  },
  TimeNotSynchronised: {
    en: 'chrony on {host} is not running or has no time source',
    ko: '{host}의 chrony가 실행 중이 아니거나 시간 서버와 동기화되지 않았습니다',
  },
  UnitFailed: {en: '{unit} on {host} has failed', ko: '{host}의 {unit} 유닛이 실패했습니다'},
  UnitMasked: {
    en: '{unit} on {host} is {state} and cannot start',
    ko: '{host}의 {unit}이(가) {state} 상태라 시작할 수 없습니다',
  },
  BackupsOld: withAdvice({
    en: [
      'The latest database backup found is {hours} h old; backups should run nightly.',
      'Check systemctl status hpcha-backup on the controllers.',
    ],
    ko: [
      '확인된 최신 데이터베이스 백업이 {hours}시간 전 것입니다. 백업은 매일 밤 실행되어야 합니다.',
      '컨트롤러에서 systemctl status hpcha-backup을 확인하십시오.',
    ],
  }),
  BackupSnapshotsOld: withAdvice({
    en: [
      'No restic snapshot has finished for {hours} h, so newer files are not backed up.',
      'Run systemctl status hpcha-archive.service hpcha-archive.timer on the controller that holds the VIP. A snapshot may be hanging there, or the timer may be stopped.',
    ],
    ko: [
      '{hours}시간 동안 완료된 restic 스냅샷이 없어 그 이후의 파일은 백업되지 않았습니다.',
      'VIP를 가진 컨트롤러에서 systemctl status hpcha-archive.service hpcha-archive.timer를 실행하십시오. 스냅샷이 멈춰 있거나 타이머가 중지되었을 수 있습니다.',
    ],
  }),
  BackupIncomplete: withAdvice({
    en: [
      'The last run of {unit} on {host} did not save everything.',
      'Read the reason in journalctl -u {unit} there, remove the cause, and take a new backup.',
    ],
    ko: [
      '{host}에서 마지막으로 실행한 {unit}이(가) 일부를 저장하지 못했습니다.',
      '해당 호스트의 journalctl -u {unit}에서 원인을 확인해 해결한 뒤 다시 백업하십시오.',
    ],
  }),
  BackupVerifyFailed: withAdvice({
    en: [
      'The last test restore of a backup by {unit} on {host} failed.',
      'Repeat the verification to see the reason. Do not rely on this backup until it passes.',
    ],
    ko: [
      '{host}에서 {unit} 백업의 마지막 시험 복원이 실패했습니다.',
      '검증을 다시 실행해 원인을 확인하십시오. 통과하기 전에는 이 백업에 의존하지 마십시오.',
    ],
  }),
  HomesNotBackedUp: withAdvice({
    en: [
      'No scheduled backup contains the home directories in {path}.',
      'Set backup.repository, leave backup.at enabled, and run setup. If they are backed up by other means or need no backup, set accept.no_home_backup: true.',
    ],
    ko: [
      '{path}의 홈 디렉터리를 포함하는 예약 백업이 없습니다.',
      'backup.repository를 지정하고 backup.at을 켜 둔 상태에서 setup을 실행하십시오. 다른 방법으로 백업하거나 백업이 필요 없다면 accept.no_home_backup: true로 설정하십시오.',
    ],
  }),
  HomesNotInSnapshots: withAdvice({
    en: [
      'The snapshots leave out {path}, which holds home directories.',
      'Set backup: true for it in storage.mounts. If it is backed up by other means or needs no backup, set accept.no_home_backup: true.',
    ],
    ko: [
      '홈 디렉터리가 있는 {path} 파일 시스템이 스냅샷에서 빠져 있습니다.',
      'storage.mounts의 해당 항목에 backup: true를 지정하십시오. 다른 방법으로 백업하거나 백업이 필요 없다면 accept.no_home_backup: true로 설정하십시오.',
    ],
  }),
  NoAlertChannel: withAdvice({
    en: [
      'No alert channel is configured, so no failure is reported to an administrator.',
      'Add one to alerts.channels and run setup. If the cluster is monitored by other means, set accept.no_alerts: true.',
    ],
    ko: [
      '알림 채널이 없어 장애가 나도 관리자에게 알림이 가지 않습니다.',
      'alerts.channels에 채널을 추가하고 setup을 실행하십시오. 다른 방법으로 모니터링한다면 accept.no_alerts: true로 설정하십시오.',
    ],
  }),
  BackupUnverified: withAdvice({
    en: [
      'No backup by {unit} has had a test restore in the last {days} days.',
      'Verify one now. After an upgrade of hpcha-tui, run setup to enable the weekly verification.',
    ],
    ko: [
      '최근 {days}일 동안 {unit} 백업을 시험 복원한 적이 없습니다.',
      '지금 검증하십시오. hpcha-tui를 업그레이드했다면 setup을 실행해 주간 검증을 활성화하십시오.',
    ],
  }),
  OperationLockHeld: {
    en: 'An operation holds the cluster lock on {hosts}',
    ko: '운영 작업이 {hosts}에서 클러스터 잠금을 보유 중입니다',
  },
  RestartPending: {
    en: '{unit} on {host} must be restarted to apply its new configuration',
    ko: '{host}의 {unit}에 새 설정을 적용하려면 재시작해야 합니다',
  },
  DrillResidue: {
    en: 'A drill left a fault or a marker on {host}: {what}',
    ko: '{host}에 훈련이 남긴 항목이 있습니다: {what}',
  },
  NoControllerReachable: withAdvice({
    en: ['No controller is reachable ({error}).', "Check this host's network, VPN and SSH key first."],
    ko: ['어느 컨트롤러에도 접속할 수 없습니다({error}).', '이 호스트의 네트워크, VPN, SSH 키부터 확인하십시오.'],
  }),
  ControllerReturning: {en: '{host} is recovering', ko: '{host}이(가) 복귀 중입니다'},
  ServiceReturning: {en: '{service} on {host} is recovering', ko: '{host}의 {service}이(가) 복귀 중입니다'},
  ServiceStateUnknown: {
    en: '{service} on {host} has failed. Its current state is unknown, because its probe fails',
    ko: '{host}의 {service}에 장애가 발생했습니다. 프로브가 실패해 현재 상태는 알 수 없습니다',
  },
  OrderedChange: {en: 'Planned operation: {action} on {hosts}', ko: '계획된 운영 작업: {hosts}에서 {action}'},
  FirewallFlushed: {
    en: 'The firewall table on {host} was flushed; the ports of MariaDB, Redis and Slurm are open to the whole network',
    ko: '{host}의 방화벽 테이블이 삭제되어 MariaDB, Redis, Slurm 포트가 네트워크 전체에 열려 있습니다',
  },
  PortGuardMissing: {
    en: "The port guard is not loaded on {host}; ordinary users can reach the internal ports of GlusterFS, Galera and the portal, and other users' data",
    ko: '{host}에 포트 가드가 적용되어 있지 않아 일반 사용자가 GlusterFS, Galera, 포털의 내부 포트와 다른 사용자의 데이터에 접근할 수 있습니다',
  },
  UserCheckFailed: {
    en: '{effect}: {cause} ({hosts}). {fix} Error: "{error}"',
    ko: '{effect}: {cause}({hosts}). {fix} 오류: "{error}"',
  },
  UserCheckUnexplained: withAdvice({
    en: [
      '{effect} ({hosts}): "{error}". The cause was not found.',
      'Run hpcha-tui status --all to see the recent log lines.',
    ],
    ko: ['{effect}({hosts}): "{error}". 원인을 찾지 못했습니다.', 'hpcha-tui status --all로 최근 로그를 확인하십시오.'],
  }),
  UserCheckJobRefused: withAdvice({
    en: [
      'Whether jobs can start is not checked, because Slurm refuses the test job of the user nobody: "{error}".',
      'Set health.user and health.job_options, and run hpcha-tui setup.',
    ],
    ko: [
      'Slurm이 nobody 사용자의 테스트 작업을 거부하여 작업 시작 가능 여부를 점검하지 못합니다: "{error}".',
      'health.user와 health.job_options를 설정하고 hpcha-tui setup을 실행하십시오.',
    ],
  }),
});
