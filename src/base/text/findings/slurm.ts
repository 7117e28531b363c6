// Messages of the findings about Slurm, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const slurmMessages = defineMessages({
  SlurmNoController: {
    en: 'slurmctld is not running on any controller',
    ko: '어느 컨트롤러에서도 slurmctld가 실행되지 않습니다',
  },
  SlurmNobodyInControl: {
    en: 'No slurmctld is active, so Slurm accepts no commands',
    ko: '활성 slurmctld가 없어 Slurm이 명령을 받지 않습니다',
  },
  SlurmManualFailover: {
    en: 'Two controllers cannot form a majority, so only takeover-slurm moves slurmctld. A witness makes the failover automatic',
    ko: '컨트롤러 두 대로는 과반수를 구성할 수 없어 slurmctld는 takeover-slurm으로만 옮겨집니다. 감시 노드를 추가하면 자동으로 페일오버됩니다',
  },
  SlurmTakeoverNeeded: {
    en: 'slurmctld is not active on {controller}, and {standby} does not take over automatically. Unless {controller} is about to return, run takeover-slurm',
    ko: '{controller}에서 slurmctld가 활성 상태가 아니며 {standby}은(는) 자동으로 페일오버를 받지 않습니다. {controller}이(가) 곧 복귀하지 않는다면 takeover-slurm을 실행하십시오',
  },
  SlurmTakeoverUnderWay: {
    en: 'The active Slurm controller {controller} is down; a standby takes over in about {left} s',
    ko: '활성 Slurm 컨트롤러 {controller}이(가) 다운되어 약 {left}초 안에 대기 컨트롤러로 페일오버됩니다',
  },
  SlurmHeartbeatLate: {
    en: 'The Slurm heartbeat of {controller} is {age} s old; at {timeout} s it counts as failed',
    ko: '{controller}의 Slurm 하트비트가 {age}초 지났습니다. {timeout}초가 되면 장애로 간주됩니다',
  },
  SlurmHeartbeatForeign: {
    en: 'The Slurm heartbeat was written by a controller that is not in the configuration (index {index})',
    ko: '설정에 없는 컨트롤러가 Slurm 하트비트를 기록했습니다(인덱스 {index})',
  },
  SlurmBackupInControl: {
    en: 'slurmctld is active on {controller} instead of the primary, {primary}',
    ko: 'slurmctld가 1순위인 {primary} 대신 {controller}에서 활성 상태입니다',
  },
  SlurmControlUnknown: {
    en: 'The active slurmctld is unknown because no heartbeat could be read',
    ko: '하트비트를 읽을 수 없어 활성 slurmctld를 알 수 없습니다',
  },
  SlurmDualControl: withAdvice({
    en: [
      'Two slurmctld daemons are active and jobs are being lost: {controllers} wrote the heartbeat within {seconds} s.',
      'Run hpcha-tui takeover-slurm to stop the unresponsive one.',
    ],
    ko: [
      'slurmctld 두 개가 동시에 활성 상태여서 작업이 유실되고 있습니다. {controllers}이(가) {seconds}초 안에 하트비트를 번갈아 기록했습니다.',
      'hpcha-tui takeover-slurm으로 응답하지 않는 쪽을 중지하십시오.',
    ],
  }),
  SlurmControlDisputed: withAdvice({
    en: [
      'slurmctld is active on {heartbeat}, but {registered} is registered with slurmdbd, so changes to users and limits may not reach it.',
      'If this lasts longer than two minutes, restart slurmctld on {heartbeat}.',
    ],
    ko: [
      'slurmctld는 {heartbeat}에서 활성 상태이지만 slurmdbd에는 {registered}이(가) 등록되어 있어 사용자와 제한의 변경이 전달되지 않을 수 있습니다.',
      '2분 넘게 지속되면 {heartbeat}의 slurmctld를 재시작하십시오.',
    ],
  }),
  SlurmStateDirDiverged: {
    en: 'The controllers do not read the same Slurm state; a failover would lose jobs',
    ko: '컨트롤러마다 읽는 Slurm 상태가 다릅니다. 페일오버되면 작업이 유실됩니다',
  },
  SlurmStateDirLocal: {
    en: "Slurm's state on {host} ({path}) is on {fstype}, which is not a shared file system",
    ko: '{host}의 Slurm 상태({path})가 공유 파일 시스템이 아닌 {fstype}에 있습니다',
  },
  SlurmStateDirUnknown: {
    en: "The location of Slurm's state on {host} could not be determined",
    ko: '{host}에서 Slurm 상태의 위치를 읽지 못했습니다',
  },
  SlurmStateDirUnreadable: {
    en: "Slurm's state on {host} ({path}) cannot be read: {error}",
    ko: '{host}의 Slurm 상태({path})를 읽을 수 없습니다: {error}',
  },
  SlurmctldDown: {
    en: 'slurmctld on {host} is not running ({state})',
    ko: '{host}의 slurmctld가 실행 중이 아닙니다({state})',
  },
  SlurmctldLost: {
    en: 'slurmctld on {host} is unavailable because the controller is down',
    ko: '{host} 장애로 slurmctld가 중단되었습니다',
  },
  SlurmctldNotAnswering: {
    en: 'slurmctld on {host} is running but does not respond',
    ko: '{host}의 slurmctld가 실행 중이지만 응답하지 않습니다',
  },
  SlurmctldUnasked: {
    en: 'slurmctld on {host} could not be checked with scontrol ping',
    ko: '{host}의 slurmctld를 scontrol ping으로 조회하지 못했습니다',
  },
  SlurmMungeDown: {
    en: 'munge on {host} is not running ({state}), so the host cannot communicate with Slurm',
    ko: '{host}의 munge가 실행 중이 아니어서({state}) Slurm과 통신할 수 없습니다',
  },
  SlurmConfUnread: {en: 'slurm.conf on {host} could not be read', ko: '{host}의 slurm.conf를 읽지 못했습니다'},
  SlurmMungeKeyDrift: {
    en: 'The controllers have different munge keys: {groups}',
    ko: '컨트롤러마다 munge 키가 다릅니다: {groups}',
  },
  SlurmConfigDrift: {
    en: 'slurm.conf differs between the controllers: {groups}',
    ko: '컨트롤러마다 slurm.conf가 다릅니다: {groups}',
  },
  SlurmNotCompared: {
    en: '{what} on {host} could not be read, so it was not compared with the other controllers',
    ko: '{host}의 {what}을(를) 읽지 못해 다른 컨트롤러와 비교하지 못했습니다',
  },
  SlurmdbdDown: {
    en: 'slurmdbd on {host} is not running ({state})',
    ko: '{host}의 slurmdbd가 실행 중이 아닙니다({state})',
  },
  SlurmAccountingDown: {
    en: 'slurmdbd does not respond; slurmctld is queueing accounting records ({queue} so far)',
    ko: 'slurmdbd가 응답하지 않아 slurmctld가 어카운팅 기록을 큐에 보관 중입니다(현재 {queue}개)',
  },
  SlurmAccountingQueue: {
    en: '{queue} accounting records are queued for slurmdbd ({percent} % of the limit, {limit}); records above the limit are discarded',
    ko: '어카운팅 기록 {queue}개가 slurmdbd 전송을 기다립니다(한도 {limit}의 {percent}%). 한도를 넘는 기록은 폐기됩니다',
  },
  SlurmRunawayJobs: {
    en: 'Runaway jobs are still running according to the accounting, although slurmctld does not know them ({count}): {jobs}. sreport keeps charging them',
    ko: 'slurmctld에는 없는 runaway 작업이 어카운팅에 실행 중으로 남아 있습니다({count}개): {jobs}. sreport에는 사용량이 계속 집계됩니다',
  },
  SlurmAccountingLocalhost: {
    en: 'AccountingStorageHost is localhost, so after a failover accounting goes to another slurmdbd or to none',
    ko: 'AccountingStorageHost가 localhost여서 페일오버 후에는 다른 slurmdbd에 기록되거나 기록되지 않습니다',
  },
  SlurmNodesDown: {
    en: '{down} of {total} compute nodes ({percent} %) are down or not responding: {nodes}',
    ko: '계산 노드 {total}대 중 {down}대({percent}%)가 다운되었거나 응답하지 않습니다: {nodes}',
  },
  SlurmNodesDrained: {
    en: 'Drained compute nodes ({count}): {nodes}',
    ko: '계산 노드 {count}대가 drain 상태입니다: {nodes}',
  },
  SlurmNodesDrainedBySlurm: {
    en: 'Slurm drained {count} of {total} compute nodes with the reason "{reason}": {nodes}',
    ko: 'Slurm이 계산 노드 {total}대 중 {count}대를 "{reason}" 사유로 drain했습니다: {nodes}',
  },
  SlurmDrainOriginUnknown: {
    en: 'Cannot tell whether an operator or a fault drained these compute nodes ({count}): {nodes}',
    ko: '계산 노드 {count}대를 운영자가 drain했는지 장애로 drain되었는지 알 수 없습니다: {nodes}',
  },
  SlurmJobTableFull: {
    en: 'Slurm accepts no more jobs: it holds {jobs}, MaxJobCount is {limit}, and {owner}',
    ko: 'Slurm이 작업을 더 받지 못합니다. 작업 {jobs}개, MaxJobCount {limit}, {owner}',
  },
  SlurmJobTableFilling: {
    en: 'Slurm will soon accept no more jobs: it holds {jobs}, MaxJobCount is {limit}, and {owner}',
    ko: 'Slurm이 곧 작업을 더 받지 못하게 됩니다. 작업 {jobs}개, MaxJobCount {limit}, {owner}',
  },
  SlurmAllNodesReserved: {
    en: 'No job can start outside a reservation, because every usable node is reserved: {reservations}',
    ko: '사용 가능한 노드가 모두 예약되어 예약 밖의 작업을 시작할 수 없습니다: {reservations}',
  },
  SlurmKillTaskFailed: {
    en: 'Compute nodes drained because a job could not be killed ({count}): {nodes}',
    ko: '작업을 종료하지 못해 계산 노드 {count}대가 drain되었습니다: {nodes}',
  },
  SlurmNodesInvalid: {
    en: 'Compute nodes have fewer resources than slurm.conf declares: {nodes}',
    ko: '계산 노드의 자원이 slurm.conf에 적힌 것보다 적습니다: {nodes}',
  },
  SlurmPartitionNotUp: {en: 'Partition {partition} is {state}', ko: '파티션 {partition}의 상태가 {state}입니다'},
  SlurmClusterUnread: {
    en: 'The state of nodes and jobs could not be read: {error}',
    ko: '노드와 작업의 상태를 읽지 못했습니다: {error}',
  },
  SlurmTakeoverSlow: {
    en: 'SlurmctldTimeout is {seconds} s, so no job can be submitted for that long after the active controller fails',
    ko: 'SlurmctldTimeout이 {seconds}초여서 활성 컨트롤러 장애 시 그동안 작업을 제출할 수 없습니다',
  },
  SlurmMountNotAwaited: {
    en: 'slurmctld on {host} does not wait for the mount of {path}, so at boot it may start with an empty job queue',
    ko: '{host}의 slurmctld가 {path}의 마운트를 기다리지 않아 부팅 시 빈 작업 큐로 시작할 수 있습니다',
  },
  SlurmLineNotUnderstood: {
    en: 'A line of sinfo output could not be parsed, and its nodes are not counted: {line}',
    ko: 'sinfo 출력 중 해석하지 못한 줄이 있어 그 노드는 집계에서 빠졌습니다: {line}',
  },
  SlurmctldGivesUp: {
    en: 'slurmctld on {host} exits during startup: {line}',
    ko: '{host}의 slurmctld가 시작하자마자 종료됩니다: {line}',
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
  }),
});
