// The findings about a controller's mounts, disks, memory, name and clock.

import {defineFindings} from '../../base/core/finding-record.ts';
import {hasFailed} from '../../base/core/user-checks.ts';
import {onEachController} from '../conditions.ts';

export const hostResourceRecords = defineFindings({
  SiteMountMissing: {
    en: '{path} is not mounted on {host}',
    ko: '{host}에 {path}이(가) 마운트되어 있지 않습니다',
    rule: {
      en: 'One of storage.mounts is not in the mount table of a controller. Critical if it holds the home directories or the state of slurmctld. Warning otherwise.',
      ko: 'storage.mounts의 마운트가 컨트롤러의 마운트 테이블에 없는 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트인 경우. 경고: 그 밖의 경우.',
    },
    advice: {
      check: {en: 'Check the file server.', ko: '파일 서버를 확인하십시오.'},
      remedy: {
        en: 'If the mount has a `source` in the configuration, run `hpcha-tui start --phase 1`; otherwise mount it yourself.',
        ko: '설정에 `source`가 있는 마운트는 `hpcha-tui start --phase 1`을 실행하고, 그 밖에는 직접 마운트하십시오.',
      },
    },
  },
  SiteMountUnresponsive: {
    en: '{path} does not respond on {host}: {error}',
    ko: '{host}에서 {path}이(가) 응답하지 않습니다: {error}',
    rule: {
      en: 'statfs on one of storage.mounts fails or takes longer than 3 s. Critical if it holds the home directories or the state of slurmctld. Warning otherwise.',
      ko: 'storage.mounts의 마운트에서 statfs가 실패하거나 3초 넘게 걸리는 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트인 경우. 경고: 그 밖의 경우.',
    },
    advice: {
      check: {
        en: 'If every controller reports this, check the file server. Otherwise check the network between this controller and the server.',
        ko: '모든 컨트롤러에서 보고되면 파일 서버를, 그렇지 않으면 해당 컨트롤러와 서버 사이의 네트워크를 확인하십시오.',
      },
      remedy: {
        en: 'For "Stale file handle" or "not connected", run `umount --lazy` on the path and then `hpcha-tui start --phase 1`.',
        ko: '"Stale file handle"이나 "not connected"이면 해당 경로에 `umount --lazy`를 실행한 뒤 `hpcha-tui start --phase 1`을 실행하십시오.',
      },
    },
  },
  SiteMountReadOnly: {
    en: '{path} is mounted read-only on {host}',
    ko: '{host}에 {path}이(가) 읽기 전용으로 마운트되어 있습니다',
    rule: {
      en: 'One of storage.mounts is mounted read-only, although read_only is not set. Critical if it holds the home directories or the state of slurmctld. Warning otherwise.',
      ko: 'read_only를 지정하지 않은 storage.mounts의 마운트가 읽기 전용인 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트인 경우. 경고: 그 밖의 경우.',
    },
    advice: {
      en: 'Check the export on the file server and the kernel log, then mount it read-write again.',
      ko: '파일 서버의 내보내기 설정과 커널 로그를 확인한 뒤 읽기·쓰기로 다시 마운트하십시오.',
    },
  },
  SiteMountFilling: {
    en: 'The shared file system {path} is {percent} % full, as seen on {host}',
    ko: '{host}에서 확인한 공유 파일 시스템 {path}의 사용률이 {percent}%입니다',
    rule: {
      en: 'Warning if usage has reached thresholds.disk_warning_percent. Critical at thresholds.disk_critical_percent if the mount holds the home directories or the state of slurmctld.',
      ko: '경고: 사용률이 thresholds.disk_warning_percent 이상인 경우. 심각: 홈 디렉터리나 slurmctld 상태가 있는 마운트의 사용률이 thresholds.disk_critical_percent 이상인 경우.',
    },
    advice: {
      en: 'Free some space or enlarge the file system on the file server.',
      ko: '파일 서버에서 공간을 확보하거나 파일 시스템을 확장하십시오.',
    },
  },
  SiteMountNotRedundant: {
    en: 'The file server of {path} is a single point of failure: users cannot work while it is down',
    ko: '{path}의 파일 서버는 단일 장애 지점입니다. 이 서버가 중단되면 사용자가 작업할 수 없습니다',
    rule: {
      en: 'Info if the home directories or the state of slurmctld are on one of storage.mounts without redundant: true.',
      ko: '정보: 홈 디렉터리나 slurmctld 상태가 redundant: true가 없는 storage.mounts의 마운트에 있는 경우.',
    },
    advice: {
      en: 'No action is needed. If the file system survives the failure of one server, set `redundant: true` for it.',
      ko: '조치할 필요는 없습니다. 서버 한 대의 장애를 견디는 파일 시스템이라면 `redundant: true`를 지정하십시오.',
    },
  },
  DiskFilling: {
    en: '{path} on {host} is {percent} % full',
    ko: '{host}의 {path} 사용률이 {percent}%입니다',
    rule: {
      en: 'Warning if usage has reached thresholds.disk_warning_percent.',
      ko: '경고: 사용률이 thresholds.disk_warning_percent 이상인 경우.',
    },
    advice: {en: 'Free some space or enlarge the file system.', ko: '공간을 확보하거나 파일 시스템을 확장하십시오.'},
  },
  DiskFull: {
    en: '{path} on {host} is {percent} % full',
    ko: '{host}의 {path}이(가) 거의 찼습니다({percent}%)',
    rule: {
      en: 'Critical if usage has reached thresholds.disk_critical_percent.',
      ko: '심각: 사용률이 thresholds.disk_critical_percent 이상인 경우.',
    },
    advice: {
      en: 'Free some space now. Never delete files directly from a Gluster brick; delete them through the mount.',
      ko: '즉시 공간을 확보하십시오. Gluster 브릭의 파일은 직접 삭제하지 말고 마운트를 통해 삭제하십시오.',
    },
  },
  DiskDatadirFull: {
    en: '{path} on {host} is {percent} % full; a full data directory makes this Galera node inconsistent and stops it',
    ko: '{host}의 {path} 사용률이 {percent}%입니다. 데이터 디렉터리가 가득 차면 이 Galera 노드는 불일치 상태가 되어 중지됩니다',
    rule: {
      en: 'Critical if the file system of the database is more than 95 % full.',
      ko: '심각: 데이터베이스 파일 시스템의 사용률이 95%를 넘는 경우.',
    },
    advice: {
      en: 'Free some space now, without deleting files that MariaDB manages, or enlarge the file system.',
      ko: 'MariaDB가 관리하는 파일은 삭제하지 말고 즉시 공간을 확보하거나 파일 시스템을 확장하십시오.',
    },
    incident: {symptoms: ['DiskFull']},
  },
  InodesFilling: {
    en: '{path} on {host} has used {percent} % of its inodes',
    ko: '{host}의 {path} inode 사용률이 {percent}%입니다',
    rule: {
      en: 'Warning if inode usage has reached thresholds.disk_warning_percent. Critical at thresholds.disk_critical_percent.',
      ko: '경고: inode 사용률이 thresholds.disk_warning_percent 이상인 경우. 심각: thresholds.disk_critical_percent 이상인 경우.',
    },
    advice: {
      en: 'Find directories with many small files (`du --inodes -x`) and clean them up.',
      ko: '작은 파일이 많은 디렉터리를 찾아(`du --inodes -x`) 정리하십시오.',
    },
  },
  FilesystemReadOnly: {
    en: '{path} on {host} is mounted read-only',
    ko: '{host}의 {path}이(가) 읽기 전용으로 마운트되어 있습니다',
    rule: {
      en: 'Critical if a file system that the services need is mounted read-only.',
      ko: '심각: 서비스에 필요한 파일 시스템이 읽기 전용으로 마운트된 경우.',
    },
    advice: {
      en: 'Check `dmesg` for disk errors. Put the controller into maintenance before you repair the file system.',
      ko: '`dmesg`에서 디스크 오류를 확인하십시오. 파일 시스템을 복구하기 전에 컨트롤러를 유지보수 모드로 전환하십시오.',
    },
  },
  DiskHung: {
    en: 'The disk of {path} on {host} hangs',
    ko: '{host}에서 {path}의 디스크가 응답하지 않습니다',
    rule: {
      en: 'Critical if a synced test write in the directory of MariaDB, Redis or the brick does not finish within 10 s, twice in a row.',
      ko: '심각: MariaDB, Redis 또는 브릭 디렉터리에 대한 동기 쓰기 테스트가 두 번 연속 10초 안에 끝나지 않는 경우.',
    },
    advice: {
      en: 'Read `dmesg` on that controller. The disk can block the volume and the database on all hosts, so power that controller off if the others are healthy.',
      ko: '해당 컨트롤러의 `dmesg`를 확인하십시오. 이 디스크 때문에 모든 호스트에서 볼륨과 데이터베이스가 멈출 수 있으므로, 다른 컨트롤러가 정상이면 전원을 끄십시오.',
    },
    incident: {follows: ['host'], degrades: true},
    when: onEachController('host', ({userChecks = []}) => {
      const {error = ''} = userChecks.find((result) => result.name === 'disks' && hasFailed(result)) ?? {};
      // The check prints each directory before it writes there.
      const path = /^no response .* (\/.*)$/.exec(error)?.[1];
      const evidence = {command: '/usr/local/lib/hpcha/user-checks disks', raw: error};
      return path === undefined ? undefined : {level: 'critical', params: {path}, evidence};
    }),
  },
  MemoryLow: {
    en: 'Only {percent} % of the memory on {host} is available',
    ko: '{host}의 가용 메모리가 {percent}%뿐입니다',
    rule: {
      en: 'Warning if less than 5 % of the memory is available. Critical below 2 %.',
      ko: '경고: 가용 메모리가 5% 미만인 경우. 심각: 2% 미만인 경우.',
    },
    advice: {
      en: 'Find the largest processes (`ps aux --sort=-rss`) and stop those that do not belong on a controller.',
      ko: '메모리를 많이 쓰는 프로세스를 찾아(`ps aux --sort=-rss`) 컨트롤러에 필요 없는 것은 중지하십시오.',
    },
  },
  HostCallsItselfOtherwise: {
    en: 'The host name of {host} is {actual}, so Slurm and Galera cannot find it under its configured name',
    ko: '{host}의 실제 호스트 이름이 {actual}입니다. Slurm과 Galera가 설정된 이름으로 찾지 못합니다',
    rule: {
      en: 'Warning if the host name differs from the configuration.',
      ko: '경고: 호스트 이름이 설정과 다른 경우.',
    },
    advice: {
      en: 'Run `hostnamectl set-hostname NAME` on the host, or correct `hostname` in the configuration.',
      ko: '해당 호스트에서 `hostnamectl set-hostname NAME`을 실행하거나 설정의 `hostname`을 수정하십시오.',
    },
  },
  ClockSkew: {
    en: "The controllers' clocks differ by {ms} ms, most on {host}; Slurm's heartbeat needs synchronised clocks",
    ko: '컨트롤러 간 시계 차이가 {ms} ms입니다({host}이(가) 가장 큼). Slurm 하트비트는 시계가 맞아야 동작합니다',
    rule: {
      en: 'Warning if the clocks differ by thresholds.clock_skew_warning_ms. Critical at thresholds.clock_skew_critical_ms. The message names the host that deviates most.',
      ko: '경고: 시계 차이가 thresholds.clock_skew_warning_ms 이상인 경우. 심각: thresholds.clock_skew_critical_ms 이상인 경우. 차이가 가장 큰 호스트를 표시합니다.',
    },
    advice: {
      en: "Check `chronyc tracking` and `chronyc sources` on the host. Until the clocks agree, Slurm's heartbeat cannot prevent two active controllers.",
      ko: '해당 호스트에서 `chronyc tracking`과 `chronyc sources`를 확인하십시오. 시계가 맞기 전에는 Slurm 하트비트가 이중 활성을 막지 못합니다.',
    },
  },
  OwnClockDiffers: {
    en: "The local clock differs from the controllers' clocks by {ms} ms",
    ko: '이 호스트의 시계가 컨트롤러와 {ms} ms 다릅니다',
    rule: {
      en: "Info if the controllers' clocks agree and the clock of the console's host differs.",
      ko: '정보: 컨트롤러의 시계는 모두 일치하고 콘솔 호스트의 시계만 다른 경우.',
    },
    advice: {
      en: 'Synchronise the clock of the host that runs the console. The cluster is not affected.',
      ko: '콘솔을 실행하는 호스트의 시계를 동기화하십시오. 클러스터에는 영향이 없습니다.',
    },
  },
  TimeNotSynchronised: {
    en: 'chrony on {host} is not running or has no time source',
    ko: '{host}의 chrony가 실행 중이 아니거나 시간 서버와 동기화되지 않았습니다',
    rule: {
      en: 'Warning if chronyc reports that the clock is not synchronised, or chrony is installed and not running.',
      ko: '경고: chronyc가 동기화되지 않았다고 보고하거나, 설치된 chrony가 실행 중이 아닌 경우.',
    },
    advice: {
      en: 'Start chrony, and check with `chronyc sources` that a time server is reachable.',
      ko: 'chrony를 시작하고 `chronyc sources`로 시간 서버에 접속되는지 확인하십시오.',
    },
    incident: {follows: ['host']},
  },
});
