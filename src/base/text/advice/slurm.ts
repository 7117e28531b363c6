// What to do about each code concerning Slurm, where the message itself does not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const slurmAdvice = {
  SlurmNoController: {
    check: {
      en: 'Read `journalctl -u slurmctld` on the controllers.',
      ko: '컨트롤러에서 `journalctl -u slurmctld`를 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 4`.', ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmNobodyInControl: {
    en: 'Users get "Unable to contact slurm controller". If no failover follows, fix the other Slurm findings and read `journalctl -u slurmctld` on the controllers.',
    ko: '사용자에게는 "Unable to contact slurm controller" 오류가 발생합니다. 페일오버되지 않으면 다른 Slurm 진단 항목을 해결하고 컨트롤러의 `journalctl -u slurmctld`를 확인하십시오.',
  },
  SlurmManualFailover: {
    en: 'For automatic failover, add a witness (`nodes.witness`) or a third controller.',
    ko: '자동 페일오버가 필요하면 감시 노드(`nodes.witness`)나 세 번째 컨트롤러를 추가하십시오.',
  },
  SlurmTakeoverNeeded: {
    en: 'If that controller is rebooting, wait. If it is unreachable, power it off before the takeover. Running jobs continue.',
    ko: '해당 컨트롤러가 재부팅 중이면 기다리십시오. 접속할 수 없으면 전환하기 전에 전원을 끄십시오. 실행 중인 작업은 계속됩니다.',
  },
  SlurmTakeoverUnderWay: {
    en: 'Wait for the failover. Running jobs continue.',
    ko: '페일오버를 기다리십시오. 실행 중인 작업은 계속됩니다.',
  },
  SlurmHeartbeatLate: {
    en: 'Check the load and the Gluster mount of the active controller.',
    ko: '활성 컨트롤러의 부하와 Gluster 마운트를 확인하십시오.',
  },
  SlurmHeartbeatForeign: {
    en: 'Compare the `SlurmctldHost` lines with `nodes.controllers`. Stop any other slurmctld that uses the same `StateSaveLocation`.',
    ko: '`SlurmctldHost` 줄과 `nodes.controllers`를 비교하고, 같은 `StateSaveLocation`을 쓰는 다른 slurmctld를 중지하십시오.',
  },
  SlurmBackupInControl: {
    check: {en: 'No action is needed.', ko: '조치가 필요 없습니다.'},
    remedy: {
      en: 'To fail back, run `hpcha-tui takeover-slurm --to HOST`.',
      ko: '되돌리려면 `hpcha-tui takeover-slurm --to HOST`를 실행하십시오.',
    },
  },
  SlurmControlUnknown: {
    en: 'Run `scontrol ping`, and check that `StateSaveLocation` is mounted and readable.',
    ko: '`scontrol ping`을 실행하고 `StateSaveLocation`이 마운트되어 읽을 수 있는지 확인하십시오.',
  },
  SlurmStateDirDiverged: {
    en: 'Check `StateSaveLocation` and the mount on each controller. Keep the state of the active controller, and do not switch over until all read it.',
    ko: '각 컨트롤러의 `StateSaveLocation`과 마운트를 확인하십시오. 활성 컨트롤러의 상태를 보존하고, 모두 그 상태를 읽기 전에는 전환하지 마십시오.',
  },
  SlurmStateDirLocal: {
    remedy: {
      en: 'If the shared file system is not mounted, run `hpcha-tui start --phase 1`. Otherwise run `hpcha-tui move-slurm-state`.',
      ko: '공유 파일 시스템이 마운트되지 않았다면 `hpcha-tui start --phase 1`을, 아니면 `hpcha-tui move-slurm-state`를 실행하십시오.',
    },
  },
  SlurmStateDirUnknown: {
    en: 'Check that `slurm.conf` on the host is readable and sets `StateSaveLocation`.',
    ko: '해당 호스트의 `slurm.conf`를 읽을 수 있고 `StateSaveLocation`이 설정되어 있는지 확인하십시오.',
  },
  SlurmStateDirUnreadable: {
    check: {en: 'Fix the GlusterFS findings first.', ko: 'GlusterFS 진단 항목부터 해결하십시오.'},
    remedy: {
      en: 'For "Input/output error", run `hpcha-tui heal-gluster`.',
      ko: '"Input/output error"이면 `hpcha-tui heal-gluster`를 실행하십시오.',
    },
  },
  SlurmctldDown: {
    check: {
      en: 'Read `journalctl -u slurmctld` on the host.',
      ko: '해당 호스트에서 `journalctl -u slurmctld`를 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 4`.', ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmctldLost: {
    en: 'Bring the controller back online; see `ControllerLost`.',
    ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
  },
  SlurmctldNotAnswering: {
    check: {
      en: 'Check munge, the load and the slurmctld log on the host.',
      ko: '해당 호스트의 munge, 부하, slurmctld 로그를 확인하십시오.',
    },
    remedy: {
      en: 'If the active daemon hangs, run `hpcha-tui takeover-slurm`.',
      ko: '활성 데몬이 계속 응답하지 않으면 `hpcha-tui takeover-slurm`을 실행하십시오.',
    },
  },
  SlurmctldUnasked: {
    en: 'Run `scontrol ping` on a controller to see the error.',
    ko: '컨트롤러에서 `scontrol ping`을 실행해 오류를 확인하십시오.',
  },
  SlurmMungeDown: {
    check: {en: 'Read `journalctl -u munge` on the host.', ko: '해당 호스트에서 `journalctl -u munge`를 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 4`.', ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmConfUnread: {
    check: {en: "Check the file's permissions and `slurm.prefix`.", ko: '파일 권한과 `slurm.prefix`를 확인하십시오.'},
    remedy: {
      en: 'If the file is missing, run `hpcha-tui start --phase 4`.',
      ko: '파일이 없으면 `hpcha-tui start --phase 4`를 실행하십시오.',
    },
  },
  SlurmMungeKeyDrift: {
    en: 'Slurm logs "Invalid credential". Copy the `/etc/munge/munge.key` that the compute nodes use to the other hosts, and restart munge there.',
    ko: 'Slurm 로그에는 "Invalid credential"이 기록됩니다. 계산 노드가 사용하는 `/etc/munge/munge.key`를 나머지 호스트에 복사하고 munge를 재시작하십시오.',
  },
  SlurmConfigDrift: {
    remedy: {
      en: 'To keep manual edits, run `hpcha-tui config absorb` first. Then run `hpcha-tui start --phase 4`.',
      ko: '직접 수정한 내용을 유지하려면 먼저 `hpcha-tui config absorb`를 실행하십시오. 그다음 `hpcha-tui start --phase 4`를 실행하십시오.',
    },
  },
  SlurmNotCompared: {
    en: 'Check that the file exists and that the SSH account is allowed to compute its digest.',
    ko: '파일이 있는지와 SSH 계정에 다이제스트를 계산할 권한이 있는지 확인하십시오.',
  },
  SlurmdbdDown: {
    check: {
      en: 'Check that MariaDB is available and read `journalctl -u slurmdbd`.',
      ko: 'MariaDB 상태와 `journalctl -u slurmdbd`를 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 4`.', ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmAccountingDown: {
    check: {
      en: 'Jobs continue without accounting. Restore MariaDB first if it is down.',
      ko: '어카운팅이 중단되어도 작업은 계속됩니다. MariaDB가 다운되었다면 먼저 복구하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 4`.', ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmAccountingQueue: {
    en: 'Restore slurmdbd and MariaDB before the queue is full. `sdiag` shows its size.',
    ko: '큐가 가득 차기 전에 slurmdbd와 MariaDB를 복구하십시오. 큐 크기는 `sdiag`로 볼 수 있습니다.',
  },
  SlurmRunawayJobs: {
    remedy: {
      en: 'Run `hpcha-tui acknowledge-lost-jobs` to close their records.',
      ko: '`hpcha-tui acknowledge-lost-jobs`를 실행해 해당 기록을 종료 처리하십시오.',
    },
  },
  SlurmAccountingLocalhost: {
    remedy: {en: 'Run `hpcha-tui start --phase 4`.', ko: '`hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmNodesDown: {
    en: 'Read the reasons with `sinfo -R` and check slurmd on the nodes. Then run `hpcha-tui slurm-node --nodes NODES --mode resume`.',
    ko: '`sinfo -R`로 사유를 확인하고 노드의 slurmd를 점검한 뒤 `hpcha-tui slurm-node --nodes NODES --mode resume`을 실행하십시오.',
  },
  SlurmNodesDrained: {
    en: 'Read the reasons with `sinfo -R`. When the nodes are ready, run `hpcha-tui slurm-node --nodes NODES --mode resume`.',
    ko: '`sinfo -R`로 사유를 확인하고 노드가 준비되면 `hpcha-tui slurm-node --nodes NODES --mode resume`을 실행하십시오.',
  },
  SlurmNodesDrainedBySlurm: {
    en: 'Look up the reason in the slurmd log of one of the nodes. Repair its cause, and then run `hpcha-tui slurm-node --nodes NODES --mode resume`. "Duplicate jobid" after a failover needs no repair. With the Slurm lease, such a node is undrained automatically. Before Slurm 20.11.5, that case can also have the reason "batch job complete failure", with "Duplicate job id" in slurmctld.log.',
    ko: '해당 노드의 slurmd 로그에서 사유를 확인하십시오. 원인을 해결한 뒤 `hpcha-tui slurm-node --nodes NODES --mode resume`을 실행하십시오. 페일오버 직후의 "Duplicate jobid"는 해결할 원인이 없습니다. Slurm 리스를 쓰는 클러스터에서는 이 노드의 drain이 자동으로 해제됩니다. Slurm 20.11.5 이전 버전에서는 이 경우의 사유가 "batch job complete failure"일 수도 있으며, 이때는 slurmctld.log에 "Duplicate job id"가 남습니다.',
  },
  SlurmDrainOriginUnknown: {
    en: 'Run `sinfo -R`. If it shows the user slurm, Slurm drained the node because of a fault.',
    ko: '`sinfo -R`을 실행하십시오. 사용자가 slurm이면 Slurm이 장애 때문에 노드를 drain한 것입니다.',
  },
  SlurmJobTableFull: {
    en: 'Cancel unneeded jobs with `scancel`, or raise `MaxJobCount` under `slurm.options` and run `hpcha-tui setup`. A MaxSubmitJobs limit keeps one user from filling the table.',
    ko: '`scancel`로 불필요한 작업을 취소하거나, `slurm.options`의 `MaxJobCount`를 늘리고 `hpcha-tui setup`을 실행하십시오. MaxSubmitJobs 제한을 두면 한 사용자가 테이블을 채우지 못합니다.',
  },
  SlurmJobTableFilling: {
    en: 'Cancel unneeded jobs with `scancel`, or raise `MaxJobCount` under `slurm.options` and run `hpcha-tui setup`. A MaxSubmitJobs limit keeps one user from filling the table.',
    ko: '`scancel`로 불필요한 작업을 취소하거나, `slurm.options`의 `MaxJobCount`를 늘리고 `hpcha-tui setup`을 실행하십시오. MaxSubmitJobs 제한을 두면 한 사용자가 테이블을 채우지 못합니다.',
  },
  SlurmAllNodesReserved: {
    en: 'If the reservation is no longer needed, run `scontrol delete ReservationName=NAME`.',
    ko: '예약이 더 필요하지 않으면 `scontrol delete ReservationName=NAME`을 실행하십시오.',
  },
  SlurmKillTaskFailed: {
    en: 'Check the nodes for processes in state D, often caused by a hung mount. Reboot the nodes if necessary, then resume them.',
    ko: '노드에 D 상태 프로세스가 있는지 확인하십시오. 응답 없는 마운트가 흔한 원인입니다. 필요하면 재부팅한 뒤 resume하십시오.',
  },
  SlurmNodesInvalid: {
    en: 'Compare `slurmd -C` on the node with its entry in `nodes.compute_nodes`. Correct the entry and run `hpcha-tui start --phase 4`.',
    ko: '노드의 `slurmd -C` 결과와 `nodes.compute_nodes` 항목을 비교하십시오. 항목을 수정한 뒤 `hpcha-tui start --phase 4`를 실행하십시오.',
  },
  SlurmPartitionNotUp: {
    en: 'Unless this is intended, run `scontrol update PartitionName=NAME State=UP`.',
    ko: '의도한 것이 아니면 `scontrol update PartitionName=NAME State=UP`을 실행하십시오.',
  },
  SlurmClusterUnread: {
    en: 'Run `sinfo` on a controller to see the error. `sdiag` shows whether slurmctld is overloaded.',
    ko: '컨트롤러에서 `sinfo`를 실행해 오류를 확인하십시오. slurmctld의 과부하 여부는 `sdiag`로 볼 수 있습니다.',
  },
  SlurmLineNotUnderstood: {
    en: 'Check those nodes with `sinfo`, and report the line and the Slurm version as a bug.',
    ko: '`sinfo`로 해당 노드를 확인하고, 그 줄과 Slurm 버전을 버그로 보고하십시오.',
  },
  SlurmctldGivesUp: {
    check: {en: 'Fix the error in the quoted line.', ko: '표시된 오류를 해결하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 4`.', ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.'},
  },
  SlurmTakeoverSlow: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 4` to apply slurm.controller_timeout. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 4`로 slurm.controller_timeout을 적용하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
  SlurmMountNotAwaited: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 4`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 4`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
} satisfies AdviceByCode;
