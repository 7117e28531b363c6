// The findings about Slurm's nodes and queue, and obstacles to a failover.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const slurmClusterRecords = defineFindings({
  SlurmNodesDown: {
    en: '{down} of {total} compute nodes ({percent} %) are down or not responding: {nodes}',
    ko: '계산 노드 {total}대 중 {down}대({percent}%)가 다운되었거나 응답하지 않습니다: {nodes}',
    rule: {
      en: 'Info if up to 5 % of the nodes are unavailable. Warning above 5 %. Critical above 20 %.',
      ko: '정보: 사용할 수 없는 노드가 5% 이하인 경우. 경고: 5%를 넘는 경우. 심각: 20%를 넘는 경우.',
    },
    advice: {
      en: 'Read the reasons with `sinfo -R` and check slurmd on the nodes. Then run `hpcha-tui slurm-node --nodes NODES --mode resume`.',
      ko: '`sinfo -R`로 사유를 확인하고 노드의 slurmd를 점검한 뒤 `hpcha-tui slurm-node --nodes NODES --mode resume`을 실행하십시오.',
    },
    incident: {followsChecks: ['nodes']},
  },
  SlurmNodesDrained: {
    en: 'Drained compute nodes ({count}): {nodes}',
    ko: '계산 노드 {count}대가 drain 상태입니다: {nodes}',
    rule: {
      en: 'Info if nodes are drained for a reason other than "Kill task failed".',
      ko: '정보: "Kill task failed" 이외의 사유로 drain된 노드가 있는 경우.',
    },
    advice: {
      en: 'Read the reasons with `sinfo -R`. When the nodes are ready, run `hpcha-tui slurm-node --nodes NODES --mode resume`.',
      ko: '`sinfo -R`로 사유를 확인하고 노드가 준비되면 `hpcha-tui slurm-node --nodes NODES --mode resume`을 실행하십시오.',
    },
  },
  SlurmNodesDrainedBySlurm: {
    en: 'Slurm drained {count} of {total} compute nodes with the reason "{reason}": {nodes}',
    ko: 'Slurm이 계산 노드 {total}대 중 {count}대를 "{reason}" 사유로 drain했습니다: {nodes}',
    rule: {
      en: 'Warning if the user slurm set the reason of a drained node, as slurmctld does after a prolog error, or if slurmd has drained its own node. Critical if that affects more than 20 % of the nodes.',
      ko: '경고: drain된 노드의 사유를 slurm 사용자가 설정한 경우(프롤로그 오류 등), 또는 slurmd가 자기 노드를 drain한 경우. 심각: 그런 노드가 20%를 넘는 경우.',
    },
    advice: {
      en: 'Look up the reason in the slurmd log of one of the nodes. Repair its cause, and then run `hpcha-tui slurm-node --nodes NODES --mode resume`. "Duplicate jobid" after a failover needs no repair. With the Slurm lease, such a node is undrained automatically. Before Slurm 20.11.5, that case can also have the reason "batch job complete failure", with "Duplicate job id" in slurmctld.log.',
      ko: '해당 노드의 slurmd 로그에서 사유를 확인하십시오. 원인을 해결한 뒤 `hpcha-tui slurm-node --nodes NODES --mode resume`을 실행하십시오. 페일오버 직후의 "Duplicate jobid"는 해결할 원인이 없습니다. Slurm 리스를 쓰는 클러스터에서는 이 노드의 drain이 자동으로 해제됩니다. Slurm 20.11.5 이전 버전에서는 이 경우의 사유가 "batch job complete failure"일 수도 있으며, 이때는 slurmctld.log에 "Duplicate job id"가 남습니다.',
    },
  },
  SlurmDrainOriginUnknown: {
    en: 'Cannot tell whether an operator or a fault drained these compute nodes ({count}): {nodes}',
    ko: '계산 노드 {count}대를 운영자가 drain했는지 장애로 drain되었는지 알 수 없습니다: {nodes}',
    rule: {
      en: 'Unknown if nodes are drained, and the sinfo query for who drained them fails or times out.',
      ko: '확인 불가: drain된 노드가 있고, 누가 drain했는지 묻는 sinfo 조회가 실패하거나 시간 초과된 경우.',
    },
    advice: {
      en: 'Run `sinfo -R`. If it shows the user slurm, Slurm drained the node because of a fault.',
      ko: '`sinfo -R`을 실행하십시오. 사용자가 slurm이면 Slurm이 장애 때문에 노드를 drain한 것입니다.',
    },
  },
  SlurmJobTableFull: {
    en: 'Slurm accepts no more jobs: it holds {jobs}, MaxJobCount is {limit}, and {owner}',
    ko: 'Slurm이 작업을 더 받지 못합니다. 작업 {jobs}개, MaxJobCount {limit}, {owner}',
    rule: {
      en: 'Critical if the pending and running jobs reach 98 % of MaxJobCount. Slurm updates the count every 30 s, and leaves out finished jobs that still occupy the table.',
      ko: '심각: 대기 및 실행 중인 작업이 MaxJobCount의 98%에 이른 경우. Slurm은 이 수를 30초마다 갱신하며, 테이블에 남아 있는 종료된 작업은 세지 않습니다.',
    },
    advice: {
      en: 'Cancel unneeded jobs with `scancel`, or raise `MaxJobCount` under `slurm.options` and run `hpcha-tui setup`. A MaxSubmitJobs limit keeps one user from filling the table.',
      ko: '`scancel`로 불필요한 작업을 취소하거나, `slurm.options`의 `MaxJobCount`를 늘리고 `hpcha-tui setup`을 실행하십시오. MaxSubmitJobs 제한을 두면 한 사용자가 테이블을 채우지 못합니다.',
    },
    incident: {blocks: ['submit']},
  },
  SlurmJobTableFilling: {
    en: 'Slurm will soon accept no more jobs: it holds {jobs}, MaxJobCount is {limit}, and {owner}',
    ko: 'Slurm이 곧 작업을 더 받지 못하게 됩니다. 작업 {jobs}개, MaxJobCount {limit}, {owner}',
    rule: {
      en: 'Warning if the pending and running jobs reach 80 % of MaxJobCount.',
      ko: '경고: 대기 및 실행 중인 작업이 MaxJobCount의 80%에 이른 경우.',
    },
    advice: {
      en: 'Cancel unneeded jobs with `scancel`, or raise `MaxJobCount` under `slurm.options` and run `hpcha-tui setup`. A MaxSubmitJobs limit keeps one user from filling the table.',
      ko: '`scancel`로 불필요한 작업을 취소하거나, `slurm.options`의 `MaxJobCount`를 늘리고 `hpcha-tui setup`을 실행하십시오. MaxSubmitJobs 제한을 두면 한 사용자가 테이블을 채우지 못합니다.',
    },
  },
  SlurmAllNodesReserved: {
    en: 'No job can start outside a reservation, because every usable node is reserved: {reservations}',
    ko: '사용 가능한 노드가 모두 예약되어 예약 밖의 작업을 시작할 수 없습니다: {reservations}',
    rule: {
      en: 'Warning if every node that is not down or drained is in a maintenance reservation, or idle in another one.',
      ko: '경고: down이나 drain 상태가 아닌 모든 노드가 유지보수 예약에 속하거나 다른 예약에 묶여 유휴 상태인 경우.',
    },
    advice: {
      en: 'If the reservation is no longer needed, run `scontrol delete ReservationName=NAME`.',
      ko: '예약이 더 필요하지 않으면 `scontrol delete ReservationName=NAME`을 실행하십시오.',
    },
    incident: {blocks: ['run']},
  },
  SlurmKillTaskFailed: {
    en: 'Compute nodes drained because a job could not be killed ({count}): {nodes}',
    ko: '작업을 종료하지 못해 계산 노드 {count}대가 drain되었습니다: {nodes}',
    rule: {
      en: 'Warning if a node is drained with the reason "Kill task failed".',
      ko: '경고: "Kill task failed" 사유로 drain된 노드가 있는 경우.',
    },
    advice: {
      en: 'Check the nodes for processes in state D, often caused by a hung mount. Reboot the nodes if necessary, then resume them.',
      ko: '노드에 D 상태 프로세스가 있는지 확인하십시오. 응답 없는 마운트가 흔한 원인입니다. 필요하면 재부팅한 뒤 resume하십시오.',
    },
  },
  SlurmNodesInvalid: {
    en: 'Compute nodes have fewer resources than slurm.conf declares: {nodes}',
    ko: '계산 노드의 자원이 slurm.conf에 적힌 것보다 적습니다: {nodes}',
    rule: {
      en: 'Warning if slurmctld marks nodes as INVALID_REG.',
      ko: '경고: slurmctld가 노드를 INVALID_REG로 표시한 경우.',
    },
    advice: {
      en: 'Compare `slurmd -C` on the node with its entry in `nodes.compute_nodes`. Correct the entry and run `hpcha-tui start --phase 4`.',
      ko: '노드의 `slurmd -C` 결과와 `nodes.compute_nodes` 항목을 비교하십시오. 항목을 수정한 뒤 `hpcha-tui start --phase 4`를 실행하십시오.',
    },
  },
  SlurmPartitionNotUp: {
    en: 'Partition {partition} is {state}',
    ko: '파티션 {partition}의 상태가 {state}입니다',
    rule: {en: 'Warning if a partition is not UP.', ko: '경고: 파티션이 UP이 아닌 경우.'},
    advice: {
      en: 'Unless this is intended, run `scontrol update PartitionName=NAME State=UP`.',
      ko: '의도한 것이 아니면 `scontrol update PartitionName=NAME State=UP`을 실행하십시오.',
    },
  },
  SlurmClusterUnread: {
    en: 'The state of nodes and jobs could not be read: {error}',
    ko: '노드와 작업의 상태를 읽지 못했습니다: {error}',
    rule: {
      en: 'Unknown if a slurmctld is active but the query for nodes and jobs failed.',
      ko: '확인 불가: 활성 slurmctld가 있지만 노드와 작업 조회가 실패한 경우.',
    },
    advice: {
      en: 'Run `sinfo` on a controller to see the error. `sdiag` shows whether slurmctld is overloaded.',
      ko: '컨트롤러에서 `sinfo`를 실행해 오류를 확인하십시오. slurmctld의 과부하 여부는 `sdiag`로 볼 수 있습니다.',
    },
    incident: {followsAnywhere: ['slurm'], followsChecks: ['slurm'], graceSeconds: 25, interrupts: true},
  },
  SlurmTakeoverSlow: {
    en: 'SlurmctldTimeout is {seconds} s, so no job can be submitted for that long after the active controller fails',
    ko: 'SlurmctldTimeout이 {seconds}초여서 활성 컨트롤러 장애 시 그동안 작업을 제출할 수 없습니다',
    rule: {
      en: 'Info if SlurmctldTimeout is 60 s or longer and there is a standby.',
      ko: '정보: 대기 컨트롤러가 있는데 SlurmctldTimeout이 60초 이상인 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 4` to apply slurm.controller_timeout. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 4`로 slurm.controller_timeout을 적용하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L19',
  },
  SlurmMountNotAwaited: {
    en: 'slurmctld on {host} does not wait for the mount of {path}, so at boot it may start with an empty job queue',
    ko: '{host}의 slurmctld가 {path}의 마운트를 기다리지 않아 부팅 시 빈 작업 큐로 시작할 수 있습니다',
    rule: {
      en: 'Warning if the state is on Gluster and the slurmctld unit has neither RequiresMountsFor= for it nor a mount in Requires= or BindsTo=.',
      ko: '경고: 상태가 Gluster에 있는데 slurmctld 유닛에 RequiresMountsFor=가 없고 Requires=나 BindsTo=에도 마운트가 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 4`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 4`를 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L17',
  },
  SlurmLineNotUnderstood: {
    en: 'A line of sinfo output could not be parsed, and its nodes are not counted: {line}',
    ko: 'sinfo 출력 중 해석하지 못한 줄이 있어 그 노드는 집계에서 빠졌습니다: {line}',
    rule: {
      en: 'Warning if a line is neither a group of nodes nor part of a reason. The other lines are still used.',
      ko: '경고: 노드 그룹도 사유의 일부도 아닌 줄이 있는 경우. 나머지 줄은 그대로 사용합니다.',
    },
    advice: {
      en: 'Check those nodes with `sinfo`, and report the line and the Slurm version as a bug.',
      ko: '`sinfo`로 해당 노드를 확인하고, 그 줄과 Slurm 버전을 버그로 보고하십시오.',
    },
  },
  SlurmctldGivesUp: {
    en: 'slurmctld on {host} exits during startup: {line}',
    ko: '{host}의 slurmctld가 시작하자마자 종료됩니다: {line}',
    rule: {
      en: 'Warning if slurmctld has failed and its last log lines contain "fatal:".',
      ko: '경고: slurmctld가 실패했고 마지막 로그에 "fatal:"이 있는 경우.',
    },
    advice: {
      check: {en: 'Fix the error in the quoted line.', ko: '표시된 오류를 해결하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 4`.',
        ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
  },
  SlurmStateUnreadable: withAdvice({
    en: [
      'slurmctld on {host} cannot read its state ({line}).',
      'Restore {state} from a backup. Starting slurmctld with -i loses all jobs permanently.',
    ],
    ko: [
      '{host}의 slurmctld가 상태 파일을 읽지 못합니다({line}).',
      '백업에서 {state}을(를) 복원하십시오. -i로 시작하면 모든 작업이 영구히 사라집니다.',
    ],
    rule: {
      en: 'Warning if the fatal error of a failed slurmctld concerns its state files.',
      ko: '경고: 실패한 slurmctld의 fatal 오류가 상태 파일에 관한 것인 경우.',
    },
  }),
  SlurmClusterIdMismatch: withAdvice({
    en: [
      'slurmctld on {host} and the accounting database have different cluster IDs.',
      'If the database was recreated, stop every slurmctld and delete {state}/clustername once.',
    ],
    ko: [
      '{host}의 slurmctld와 어카운팅 DB의 클러스터 ID가 다릅니다.',
      'DB를 새로 만들었다면 모든 slurmctld를 중지하고 {state}/clustername을 한 번 삭제하십시오.',
    ],
    rule: {
      en: 'Warning if the fatal error of a failed slurmctld is CLUSTER ID MISMATCH.',
      ko: '경고: 실패한 slurmctld의 fatal 오류가 CLUSTER ID MISMATCH인 경우.',
    },
  }),
  SlurmNodesUnhealthy: withAdvice({
    en: [
      'The health check drained {count} of {total} compute nodes with the reason "{reason}": {nodes}.',
      'Repair that, and they are resumed automatically.',
    ],
    ko: [
      '상태 점검이 계산 노드 {total}대 중 {count}대를 "{reason}" 사유로 drain했습니다: {nodes}.',
      '원인을 해결하면 자동으로 재개됩니다.',
    ],
    rule: {
      en: 'Warning if the node health check has drained a node. Critical if that affects more than 20 % of the nodes. Further nodes may have the fault, because health.max_drained_percent limits the drains.',
      ko: '경고: 노드 상태 점검이 노드를 drain한 경우. 심각: 그런 노드가 20%를 넘는 경우. health.max_drained_percent가 drain 수를 제한하므로 다른 노드에도 같은 문제가 있을 수 있습니다.',
    },
  }),
});
