// What to do about each code concerning the controllers and the cluster as a whole, where the message itself does not
// say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const hostAdvice = {
  ReadingLost: {
    en: 'Run `hpcha-tui status` again. If the error persists, check the load of the host and the privileges of the SSH account.',
    ko: '`hpcha-tui status`를 다시 실행하십시오. 오류가 계속되면 호스트의 부하와 SSH 계정의 권한을 확인하십시오.',
  },
  ControllerLost: {
    check: {
      en: 'Check its power and network, and start it. Its services rejoin automatically.',
      ko: '전원과 네트워크를 확인하고 호스트를 켜십시오. 서비스는 자동으로 다시 합류합니다.',
    },
    remedy: {
      en: 'If the hardware has failed, run `hpcha-tui node replace HOST`.',
      ko: '하드웨어 고장이면 `hpcha-tui node replace HOST`를 실행하십시오.',
    },
  },
  ControllerUnreachable: {
    en: 'Check the host through its BMC or local console before you treat it as down.',
    ko: '다운으로 판단하기 전에 BMC나 로컬 콘솔로 호스트를 확인하십시오.',
  },
  ControllerRefusesUs: {
    en: 'Log in with `ssh` as the configured user, and correct the key, the user or the `known_hosts` entry.',
    ko: '설정된 사용자로 `ssh` 로그인을 시도하고 키, 사용자 또는 `known_hosts` 항목을 수정하십시오.',
  },
  NodePartitioned: {
    en: 'Check the network and the firewall between the controllers. Do not bootstrap Galera on this host.',
    ko: '컨트롤러 사이의 네트워크와 방화벽을 확인하십시오. 이 호스트에서 Galera를 부트스트랩하지 마십시오.',
  },
  NoTolerance: {
    en: 'Restore the failed controller or service before any maintenance. If nothing has failed, add a controller or a witness.',
    ko: '유지보수 전에 장애가 난 컨트롤러나 서비스를 복구하십시오. 장애가 없다면 컨트롤러나 witness를 추가하십시오.',
  },
  VipOnUnhealthyNode: {
    check: {en: 'Repair the listed service.', ko: '표시된 서비스를 복구하십시오.'},
    remedy: {
      en: 'If the VIP does not fail over within a few seconds, run `hpcha-tui failover-vip` first.',
      ko: '몇 초 안에 VIP가 페일오버되지 않으면 먼저 `hpcha-tui failover-vip`를 실행하십시오.',
    },
  },
  SlurmTakeoverImminent: {
    en: 'Repair the Gluster mount on the host. Afterwards check with `hpcha-tui status` that only one slurmctld is active.',
    ko: '해당 호스트의 Gluster 마운트를 복구한 뒤 `hpcha-tui status`로 활성 slurmctld가 하나뿐인지 확인하십시오.',
  },
  NetworkLinkLost: {
    en: 'Check the cable, the switch port and `ip address` for that address on the controller. Its services rejoin automatically when the link works again.',
    ko: '해당 주소의 케이블과 스위치 포트, 컨트롤러의 `ip address` 출력을 확인하십시오. 링크가 복구되면 서비스가 자동으로 다시 합류합니다.',
  },
  NetworkPathLost: {
    en: 'Check the switches, VLANs and firewall rules between the two controllers.',
    ko: '두 컨트롤러 사이의 스위치, VLAN, 방화벽 규칙을 확인하십시오.',
  },
  NetworkDown: {
    en: "Check that network's switch, and that it allows pings between the controllers. With two controllers, check the link of each.",
    ko: '해당 네트워크의 스위치와 컨트롤러 간 ping 허용 여부를 확인하십시오. 컨트롤러가 두 대이면 각각의 링크를 확인하십시오.',
  },
  SiteMountMissing: {
    check: {en: 'Check the file server.', ko: '파일 서버를 확인하십시오.'},
    remedy: {
      en: 'If the mount has a `source` in the configuration, run `hpcha-tui start --phase 1`; otherwise mount it yourself.',
      ko: '설정에 `source`가 있는 마운트는 `hpcha-tui start --phase 1`을 실행하고, 그 밖에는 직접 마운트하십시오.',
    },
  },
  SiteMountUnresponsive: {
    check: {
      en: 'If every controller reports this, check the file server. Otherwise check the network between this controller and the server.',
      ko: '모든 컨트롤러에서 보고되면 파일 서버를, 그렇지 않으면 해당 컨트롤러와 서버 사이의 네트워크를 확인하십시오.',
    },
    remedy: {
      en: 'For "Stale file handle" or "not connected", run `umount --lazy` on the path and then `hpcha-tui start --phase 1`.',
      ko: '"Stale file handle"이나 "not connected"이면 해당 경로에 `umount --lazy`를 실행한 뒤 `hpcha-tui start --phase 1`을 실행하십시오.',
    },
  },
  SiteMountReadOnly: {
    en: 'Check the export on the file server and the kernel log, then mount it read-write again.',
    ko: '파일 서버의 내보내기 설정과 커널 로그를 확인한 뒤 읽기·쓰기로 다시 마운트하십시오.',
  },
  SiteMountFilling: {
    en: 'Free some space or enlarge the file system on the file server.',
    ko: '파일 서버에서 공간을 확보하거나 파일 시스템을 확장하십시오.',
  },
  SiteMountNotRedundant: {
    en: 'No action is needed. If the file system survives the failure of one server, set `redundant: true` for it.',
    ko: '조치할 필요는 없습니다. 서버 한 대의 장애를 견디는 파일 시스템이라면 `redundant: true`를 지정하십시오.',
  },
  DiskFilling: {en: 'Free some space or enlarge the file system.', ko: '공간을 확보하거나 파일 시스템을 확장하십시오.'},
  DiskFull: {
    en: 'Free some space now. Never delete files directly from a Gluster brick; delete them through the mount.',
    ko: '즉시 공간을 확보하십시오. Gluster 브릭의 파일은 직접 삭제하지 말고 마운트를 통해 삭제하십시오.',
  },
  DiskDatadirFull: {
    en: 'Free some space now, without deleting files that MariaDB manages, or enlarge the file system.',
    ko: 'MariaDB가 관리하는 파일은 삭제하지 말고 즉시 공간을 확보하거나 파일 시스템을 확장하십시오.',
  },
  InodesFilling: {
    en: 'Find directories with many small files (`du --inodes -x`) and clean them up.',
    ko: '작은 파일이 많은 디렉터리를 찾아(`du --inodes -x`) 정리하십시오.',
  },
  FilesystemReadOnly: {
    en: 'Check `dmesg` for disk errors. Put the controller into maintenance before you repair the file system.',
    ko: '`dmesg`에서 디스크 오류를 확인하십시오. 파일 시스템을 복구하기 전에 컨트롤러를 유지보수 모드로 전환하십시오.',
  },
  MemoryLow: {
    en: 'Find the largest processes (`ps aux --sort=-rss`) and stop those that do not belong on a controller.',
    ko: '메모리를 많이 쓰는 프로세스를 찾아(`ps aux --sort=-rss`) 컨트롤러에 필요 없는 것은 중지하십시오.',
  },
  HostCallsItselfOtherwise: {
    en: 'Run `hostnamectl set-hostname NAME` on the host, or correct `hostname` in the configuration.',
    ko: '해당 호스트에서 `hostnamectl set-hostname NAME`을 실행하거나 설정의 `hostname`을 수정하십시오.',
  },
  ClockSkew: {
    en: "Check `chronyc tracking` and `chronyc sources` on the host. Until the clocks agree, Slurm's heartbeat cannot prevent two active controllers.",
    ko: '해당 호스트에서 `chronyc tracking`과 `chronyc sources`를 확인하십시오. 시계가 맞기 전에는 Slurm 하트비트가 이중 활성을 막지 못합니다.',
  },
  OwnClockDiffers: {
    en: 'Synchronise the clock of the host that runs the console. The cluster is not affected.',
    ko: '콘솔을 실행하는 호스트의 시계를 동기화하십시오. 클러스터에는 영향이 없습니다.',
  },
  TimeNotSynchronised: {
    en: 'Start chrony, and check with `chronyc sources` that a time server is reachable.',
    ko: 'chrony를 시작하고 `chronyc sources`로 시간 서버에 접속되는지 확인하십시오.',
  },
  UnitFailed: {
    en: 'Read `journalctl -u UNIT` on the host and fix the cause. `systemctl reset-failed UNIT` clears an old failure.',
    ko: '해당 호스트에서 `journalctl -u UNIT`으로 원인을 찾아 해결하십시오. 지난 실패 기록은 `systemctl reset-failed UNIT`으로 지웁니다.',
  },
  UnitMasked: {
    check: {
      en: 'Check with `hpcha-tui journal` whether an operation masked the unit, and finish that operation first. Otherwise run `systemctl unmask UNIT` on the host, with `--runtime` if the unit is masked-runtime.',
      ko: '`hpcha-tui journal`로 운영 작업이 mask한 유닛인지 확인하고, 그렇다면 그 작업을 먼저 마치십시오. 아니면 해당 호스트에서 `systemctl unmask UNIT`을 실행하되, masked-runtime 상태이면 `--runtime`을 붙이십시오.',
    },
    remedy: {
      en: 'To end maintenance, run `hpcha-tui maintenance off HOST`.',
      ko: '유지보수를 끝내려면 `hpcha-tui maintenance off HOST`를 실행하십시오.',
    },
  },
  OperationLockHeld: {
    check: {
      en: 'Wait for the operation; `hpcha-tui runs list` shows it.',
      ko: '운영 작업이 끝날 때까지 기다리십시오. `hpcha-tui runs list`로 확인할 수 있습니다.',
    },
    remedy: {
      en: 'If its Runner has died, run `hpcha-tui runs release`.',
      ko: 'Runner가 종료되었다면 `hpcha-tui runs release`를 실행하십시오.',
    },
  },
  RestartPending: {
    remedy: {
      en: 'Run `hpcha-tui setup` again. It performs the pending restarts in a safe order.',
      ko: '`hpcha-tui setup`을 다시 실행하십시오. 남은 재시작을 안전한 순서로 수행합니다.',
    },
  },
  DrillResidue: {
    en: 'If a drill is running, wait for its automatic rollback. Otherwise remove the listed item on the host.',
    ko: '훈련이 실행 중이면 자동 롤백을 기다리십시오. 아니면 해당 호스트에서 표시된 항목을 제거하십시오.',
  },
  ControllerReturning: {
    en: 'Wait. If a service stays down, follow the advice for its own finding.',
    ko: '기다리십시오. 복구되지 않는 서비스가 있으면 해당 진단 항목의 조치를 따르십시오.',
  },
  ServiceReturning: {
    en: 'Wait until the finding clears before you start any maintenance.',
    ko: '이 항목이 사라진 뒤에 유지보수를 시작하십시오.',
  },
  ServiceStateUnknown: {
    en: 'Assume that the service is still down. Run `hpcha-tui status` to see why its probe fails.',
    ko: '서비스가 아직 중단된 상태라고 가정하십시오. `hpcha-tui status`로 프로브가 실패하는 이유를 확인하십시오.',
  },
  OrderedChange: {
    en: 'Before you repair anything, run `hpcha-tui journal` to see who started the operation and why.',
    ko: '복구하기 전에 `hpcha-tui journal`로 누가 왜 실행했는지 확인하십시오.',
  },
  FirewallFlushed: {
    en: 'Run `systemctl restart hpcha-firewall` on the host. A common cause is `flush ruleset` in `/etc/nftables.conf`.',
    ko: '해당 호스트에서 `systemctl restart hpcha-firewall`을 실행하십시오. 흔한 원인은 `/etc/nftables.conf`의 `flush ruleset`입니다.',
  },
  PortGuardMissing: {
    check: {
      en: 'Run `systemctl restart hpcha-port-guard` on the host.',
      ko: '해당 호스트에서 `systemctl restart hpcha-port-guard`를 실행하십시오.',
    },
    remedy: {
      en: 'If that unit does not exist, run `hpcha-tui setup`.',
      ko: '그 유닛이 없으면 `hpcha-tui setup`을 실행하십시오.',
    },
  },
  UserCheckFailed: {
    en: 'After the repair, this finding clears within 20 s. To repeat a check yourself, run `/usr/local/lib/hpcha/user-checks NAME` on that controller.',
    ko: '복구하면 이 진단 항목은 20초 안에 사라집니다. 직접 다시 점검하려면 해당 컨트롤러에서 `/usr/local/lib/hpcha/user-checks NAME`을 실행하십시오.',
  },
} satisfies AdviceByCode;
