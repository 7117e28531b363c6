// The findings about Slurm's daemons and accounting.

import {defineFindings} from '../../base/core/finding-record.ts';

export const slurmDaemonRecords = defineFindings({
  SlurmctldDown: {
    en: 'slurmctld on {host} is not running ({state})',
    ko: '{host}의 slurmctld가 실행 중이 아닙니다({state})',
    rule: {
      en: 'Warning if the slurmctld unit is not running on the controller.',
      ko: '경고: 해당 컨트롤러의 slurmctld 유닛이 실행 중이 아닌 경우.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u slurmctld` on the host.',
        ko: '해당 호스트에서 `journalctl -u slurmctld`를 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 4`.',
        ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'slurm', rank: 2}, stopped: true},
  },
  SlurmctldLost: {
    en: 'slurmctld on {host} is unavailable because the controller is down',
    ko: '{host} 장애로 slurmctld가 중단되었습니다',
    rule: {
      en: 'Warning if the peers confirm that the controller is down.',
      ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
    },
    advice: {
      en: 'Bring the controller back online; see `ControllerLost`.',
      ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
    },
    incident: {follows: ['slurm']},
  },
  SlurmctldNotAnswering: {
    en: 'slurmctld on {host} is running but does not respond',
    ko: '{host}의 slurmctld가 실행 중이지만 응답하지 않습니다',
    rule: {
      en: 'Critical if the active slurmctld is running and scontrol ping reports it as DOWN. Warning for a standby.',
      ko: '심각: 활성 slurmctld가 실행 중이나 scontrol ping 결과가 DOWN인 경우. 경고: 대기 컨트롤러인 경우.',
    },
    advice: {
      check: {
        en: 'Check munge, the load and the slurmctld log on the host.',
        ko: '해당 호스트의 munge, 부하, slurmctld 로그를 확인하십시오.',
      },
      remedy: {
        en: 'If the active daemon hangs, run `hpcha-tui takeover-slurm`.',
        ko: '활성 데몬이 계속 응답하지 않으면 `hpcha-tui takeover-slurm`을 실행하십시오.',
      },
    },
    incident: {cause: {of: 'slurm', rank: 4}, followsChecks: ['slurm'], graceSeconds: 25},
  },
  SlurmctldUnasked: {
    en: 'slurmctld on {host} could not be checked with scontrol ping',
    ko: '{host}의 slurmctld를 scontrol ping으로 조회하지 못했습니다',
    rule: {
      en: 'Unknown if slurmctld is running and no controller could run scontrol ping against it.',
      ko: '확인 불가: slurmctld는 실행 중이나 어느 컨트롤러에서도 scontrol ping으로 조회하지 못한 경우.',
    },
    advice: {
      en: 'Run `scontrol ping` on a controller to see the error.',
      ko: '컨트롤러에서 `scontrol ping`을 실행해 오류를 확인하십시오.',
    },
    incident: {follows: ['slurm'], followsChecks: ['slurm'], graceSeconds: 25, unresponsive: true},
  },
  SlurmMungeDown: {
    en: 'munge on {host} is not running ({state}), so the host cannot communicate with Slurm',
    ko: '{host}의 munge가 실행 중이 아니어서({state}) Slurm과 통신할 수 없습니다',
    rule: {
      en: 'Critical if munge is not running on the active controller. Warning on other controllers.',
      ko: '심각: 활성 컨트롤러의 munge가 실행 중이 아닌 경우. 경고: 그 밖의 컨트롤러.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u munge` on the host.',
        ko: '해당 호스트에서 `journalctl -u munge`를 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 4`.',
        ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'slurm', rank: 1}, stopped: true},
  },
  SlurmConfUnread: {
    en: 'slurm.conf on {host} could not be read',
    ko: '{host}의 slurm.conf를 읽지 못했습니다',
    rule: {
      en: 'Unknown if slurm.conf is missing or unreadable.',
      ko: '확인 불가: slurm.conf가 없거나 읽을 수 없는 경우.',
    },
    advice: {
      check: {en: "Check the file's permissions and `slurm.prefix`.", ko: '파일 권한과 `slurm.prefix`를 확인하십시오.'},
      remedy: {
        en: 'If the file is missing, run `hpcha-tui start --phase 4`.',
        ko: '파일이 없으면 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
  },
  SlurmMungeKeyDrift: {
    en: 'The controllers have different munge keys: {groups}',
    ko: '컨트롤러마다 munge 키가 다릅니다: {groups}',
    rule: {
      en: 'Critical if the digests of munge.key differ.',
      ko: '심각: munge.key의 다이제스트가 서로 다른 경우.',
    },
    advice: {
      en: 'Slurm logs "Invalid credential". Copy the `/etc/munge/munge.key` that the compute nodes use to the other hosts, and restart munge there.',
      ko: 'Slurm 로그에는 "Invalid credential"이 기록됩니다. 계산 노드가 사용하는 `/etc/munge/munge.key`를 나머지 호스트에 복사하고 munge를 재시작하십시오.',
    },
    lint: 'L05',
  },
  SlurmConfigDrift: {
    en: 'slurm.conf differs between the controllers: {groups}',
    ko: '컨트롤러마다 slurm.conf가 다릅니다: {groups}',
    rule: {
      en: 'Warning if the digests of slurm.conf differ. Info if the files differ only in comments and spacing.',
      ko: '경고: slurm.conf의 다이제스트가 서로 다른 경우. 정보: 주석과 공백만 다른 경우.',
    },
    advice: {
      remedy: {
        en: 'To keep manual edits, run `hpcha-tui config absorb` first. Then run `hpcha-tui start --phase 4`.',
        ko: '직접 수정한 내용을 유지하려면 먼저 `hpcha-tui config absorb`를 실행하십시오. 그다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
  },
  SlurmNotCompared: {
    en: '{what} on {host} could not be read, so it was not compared with the other controllers',
    ko: '{host}의 {what}을(를) 읽지 못해 다른 컨트롤러와 비교하지 못했습니다',
    rule: {
      en: 'Info if a digest could not be read, so that a difference would not be detected.',
      ko: '정보: 다이제스트를 읽지 못해 차이를 감지할 수 없는 경우.',
    },
    advice: {
      en: 'Check that the file exists and that the SSH account is allowed to compute its digest.',
      ko: '파일이 있는지와 SSH 계정에 다이제스트를 계산할 권한이 있는지 확인하십시오.',
    },
  },
  SlurmdbdDown: {
    en: 'slurmdbd on {host} is not running ({state})',
    ko: '{host}의 slurmdbd가 실행 중이 아닙니다({state})',
    rule: {
      en: 'Warning if slurm.conf names the host for accounting and slurmdbd is not running there.',
      ko: '경고: slurm.conf가 어카운팅 호스트로 지정한 곳에서 slurmdbd가 실행 중이 아닌 경우.',
    },
    advice: {
      check: {
        en: 'Check that MariaDB is available and read `journalctl -u slurmdbd`.',
        ko: 'MariaDB 상태와 `journalctl -u slurmdbd`를 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 4`.',
        ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
    incident: {cause: {of: 'slurm', rank: 3}, followsMajorityLoss: true, stopped: true},
  },
  SlurmAccountingDown: {
    en: 'slurmdbd does not respond; slurmctld is queueing accounting records ({queue} so far)',
    ko: 'slurmdbd가 응답하지 않아 slurmctld가 어카운팅 기록을 큐에 보관 중입니다(현재 {queue}개)',
    rule: {
      en: 'Warning if sacctmgr cannot reach slurmdbd. slurmctld queues the records up to a limit.',
      ko: '경고: sacctmgr가 slurmdbd에 접속하지 못한 경우. slurmctld가 한도까지 기록을 보관합니다.',
    },
    advice: {
      check: {
        en: 'Jobs continue without accounting. Restore MariaDB first if it is down.',
        ko: '어카운팅이 중단되어도 작업은 계속됩니다. MariaDB가 다운되었다면 먼저 복구하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 4`.',
        ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
    incident: {followsAnywhere: ['mariadb', 'slurm'], followsChecks: ['accounting', 'database'], degrades: true},
  },
  SlurmAccountingQueue: {
    en: '{queue} accounting records are queued for slurmdbd ({percent} % of the limit, {limit}); records above the limit are discarded',
    ko: '어카운팅 기록 {queue}개가 slurmdbd 전송을 기다립니다(한도 {limit}의 {percent}%). 한도를 넘는 기록은 폐기됩니다',
    rule: {
      en: 'Warning if the queue is above 25 % of the limit or has not emptied for a minute. Critical above 75 %.',
      ko: '경고: 큐가 한도의 25%를 넘거나 1분 동안 비워지지 않은 경우. 심각: 75%를 넘는 경우.',
    },
    advice: {
      en: 'Restore slurmdbd and MariaDB before the queue is full. `sdiag` shows its size.',
      ko: '큐가 가득 차기 전에 slurmdbd와 MariaDB를 복구하십시오. 큐 크기는 `sdiag`로 볼 수 있습니다.',
    },
    incident: {followsAnywhere: ['mariadb', 'slurm'], followsChecks: ['accounting', 'database']},
  },
  SlurmRunawayJobs: {
    en: 'Runaway jobs are still running according to the accounting, although slurmctld does not know them ({count}): {jobs}. sreport keeps charging them',
    ko: 'slurmctld에는 없는 runaway 작업이 어카운팅에 실행 중으로 남아 있습니다({count}개): {jobs}. sreport에는 사용량이 계속 집계됩니다',
    rule: {
      en: 'Info if sacct lists a job as running that squeue does not list. They are compared every 5 minutes, while no accounting messages are queued and the queue has at most 10,000 jobs.',
      ko: '정보: sacct에는 실행 중인 작업이 squeue에는 없는 경우. 대기 중인 어카운팅 메시지가 없고 큐의 작업이 10,000개 이하일 때 5분마다 비교합니다.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui acknowledge-lost-jobs` to close their records.',
        ko: '`hpcha-tui acknowledge-lost-jobs`를 실행해 해당 기록을 종료 처리하십시오.',
      },
    },
  },
  SlurmJobsVanished: {
    en: 'Jobs that are running or pending according to the accounting are no longer in the queue ({count}): {jobs}',
    ko: '어카운팅에는 실행 중이거나 대기 중인 작업이 큐에서 사라졌습니다({count}개): {jobs}',
    rule: {
      en: 'Warning in place of SlurmRunawayJobs if Slurm has no automatic failover. Pending jobs count too, unless they were never eligible to start.',
      ko: '경고: Slurm이 자동으로 페일오버하지 않는 클러스터에서 SlurmRunawayJobs 대신 보고됩니다. 시작할 자격을 얻은 적이 있는 대기 작업도 포함합니다.',
    },
    advice: {
      remedy: {
        en: 'Find the owners with `sacct -D -j`, and ask them to submit again what did not finish. Then run `hpcha-tui acknowledge-lost-jobs`. If a later job has got the same ID, Slurm closes the record only after that job has left the queue.',
        ko: '`sacct -D -j`로 소유자를 찾아 끝나지 않은 작업을 다시 제출하도록 알리십시오. 그런 다음 `hpcha-tui acknowledge-lost-jobs`를 실행하십시오. 이후의 작업이 같은 ID를 받았다면 그 작업이 큐에서 사라진 뒤에야 기록을 종료 처리할 수 있습니다.',
      },
    },
  },
  SlurmAccountingLocalhost: {
    en: 'AccountingStorageHost is localhost, so after a failover accounting goes to another slurmdbd or to none',
    ko: 'AccountingStorageHost가 localhost여서 페일오버 후에는 다른 slurmdbd에 기록되거나 기록되지 않습니다',
    rule: {
      en: 'Warning if AccountingStorageHost is localhost and there is more than one SlurmctldHost.',
      ko: '경고: SlurmctldHost가 둘 이상인데 AccountingStorageHost가 localhost인 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 4`.', ko: '`hpcha-tui start --phase 4`를 실행하십시오.'},
    },
    lint: 'L18',
  },
});
