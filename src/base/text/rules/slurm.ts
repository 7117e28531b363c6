// When each finding about Slurm is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const slurmRules = {
  SlurmNoController: {
    en: 'Critical if slurmctld is running nowhere and every controller was read or is confirmed down.',
    ko: '심각: 모든 컨트롤러를 조회했거나 다운을 확인했고 slurmctld가 어디에서도 실행 중이 아닌 경우.',
  },
  SlurmNobodyInControl: {
    en: 'Critical if no supervisor has an active slurmctld or, without the lease, the newest heartbeat is older than SlurmctldTimeout.',
    ko: '심각: 활성 slurmctld를 가진 슈퍼바이저가 없거나, 리스를 쓰지 않을 때 최신 하트비트가 SlurmctldTimeout보다 오래된 경우.',
  },
  SlurmManualFailover: {
    en: 'Info on a cluster of two controllers without a witness.',
    ko: '정보: witness 없이 컨트롤러가 두 대인 클러스터.',
  },
  SlurmTakeoverNeeded: {
    en: 'Critical if, on such a cluster, one controller stands by and the other has started no slurmctld or writes no heartbeat.',
    ko: '심각: 그런 클러스터에서 한 컨트롤러는 대기 중이고, 다른 컨트롤러는 slurmctld를 시작하지 않았거나 하트비트를 쓰지 않는 경우.',
  },
  SlurmTakeoverUnderWay: {
    en: 'Critical if the lease or the heartbeat is still valid and its host is down, until a standby has taken over.',
    ko: '심각: 리스나 하트비트는 아직 유효하지만 해당 호스트가 다운된 경우. 페일오버가 끝날 때까지 유지됩니다.',
  },
  SlurmHeartbeatLate: {
    en: 'Warning if the heartbeat is older than two heartbeat intervals plus 1 s.',
    ko: '경고: 하트비트가 두 주기에 1초를 더한 시간보다 오래된 경우.',
  },
  SlurmHeartbeatForeign: {
    en: 'Critical if the index in the heartbeat is not in slurm.conf, or belongs to a host that is not in the configuration.',
    ko: '심각: 하트비트의 인덱스가 slurm.conf에 없거나 그 호스트가 설정에 없는 경우.',
  },
  SlurmBackupInControl: {
    en: 'Info if the active slurmctld is not on the first SlurmctldHost.',
    ko: '정보: 활성 slurmctld가 첫 번째 SlurmctldHost가 아닌 호스트에 있는 경우.',
  },
  SlurmControlUnknown: {
    en: 'Unknown if slurmctld is running and the heartbeat could not be read on any controller.',
    ko: '확인 불가: slurmctld는 실행 중이나 어느 컨트롤러에서도 하트비트를 읽지 못한 경우.',
  },
  SlurmDualControl: {
    en: 'Critical if one controller observed the writer of the heartbeat change and change back faster than a failover allows.',
    ko: '심각: 하트비트를 기록하는 컨트롤러가 페일오버 시간보다 빨리 바뀌었다가 돌아온 것을 한 컨트롤러에서 관측한 경우.',
  },
  SlurmControlDisputed: {
    en: 'Warning if the controller registered with slurmdbd is not the active one. Critical if the active one does not respond.',
    ko: '경고: slurmdbd에 등록된 컨트롤러가 활성 컨트롤러와 다른 경우. 심각: 활성 컨트롤러가 응답하지 않는 경우.',
  },
  SlurmStateDirDiverged: {
    en: 'Critical if the controllers read different paths or heartbeats. Warning if only the contents differ, in one sample.',
    ko: '심각: 컨트롤러마다 경로나 하트비트가 다른 경우. 경고: 내용만 한 번 다르게 측정된 경우.',
  },
  SlurmStateDirLocal: {
    en: 'Critical if StateSaveLocation is not on a shared file system, such as GlusterFS, NFS, CephFS, Lustre or BeeGFS.',
    ko: '심각: StateSaveLocation이 GlusterFS, NFS, CephFS, Lustre, BeeGFS 같은 공유 파일 시스템에 있지 않은 경우.',
  },
  SlurmStateDirUnknown: {
    en: 'Unknown if the location could be read neither from slurm.conf nor from the mount table.',
    ko: '확인 불가: slurm.conf와 마운트 테이블에서 상태 디렉터리의 위치를 읽지 못한 경우.',
  },
  SlurmStateDirUnreadable: {
    en: 'Critical if the heartbeat file cannot be read on the active controller, or on any running controller if the mount returns an error and the active one is unknown. Warning on other controllers.',
    ko: '심각: 활성 컨트롤러에서 하트비트 파일을 읽지 못하거나, 활성 컨트롤러를 알 수 없는 상태에서 마운트가 오류를 반환하는 경우. 경고: 그 밖의 컨트롤러에서 읽지 못하는 경우.',
  },
  SlurmctldDown: {
    en: 'Warning if the slurmctld unit is not running on the controller.',
    ko: '경고: 해당 컨트롤러의 slurmctld 유닛이 실행 중이 아닌 경우.',
  },
  SlurmctldLost: {
    en: 'Warning if the peers confirm that the controller is down.',
    ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
  },
  SlurmctldNotAnswering: {
    en: 'Critical if the active slurmctld is running and scontrol ping reports it as DOWN. Warning for a standby.',
    ko: '심각: 활성 slurmctld가 실행 중이나 scontrol ping 결과가 DOWN인 경우. 경고: 대기 컨트롤러인 경우.',
  },
  SlurmctldUnasked: {
    en: 'Unknown if slurmctld is running and no controller could run scontrol ping against it.',
    ko: '확인 불가: slurmctld는 실행 중이나 어느 컨트롤러에서도 scontrol ping으로 조회하지 못한 경우.',
  },
  SlurmMungeDown: {
    en: 'Critical if munge is not running on the active controller. Warning on other controllers.',
    ko: '심각: 활성 컨트롤러의 munge가 실행 중이 아닌 경우. 경고: 그 밖의 컨트롤러.',
  },
  SlurmConfUnread: {
    en: 'Unknown if slurm.conf is missing or unreadable.',
    ko: '확인 불가: slurm.conf가 없거나 읽을 수 없는 경우.',
  },
  SlurmMungeKeyDrift: {
    en: 'Critical if the digests of munge.key differ.',
    ko: '심각: munge.key의 다이제스트가 서로 다른 경우.',
  },
  SlurmConfigDrift: {
    en: 'Warning if the digests of slurm.conf differ. Info if the files differ only in comments and spacing.',
    ko: '경고: slurm.conf의 다이제스트가 서로 다른 경우. 정보: 주석과 공백만 다른 경우.',
  },
  SlurmNotCompared: {
    en: 'Info if a digest could not be read, so that a difference would not be detected.',
    ko: '정보: 다이제스트를 읽지 못해 차이를 감지할 수 없는 경우.',
  },
  SlurmdbdDown: {
    en: 'Warning if slurm.conf names the host for accounting and slurmdbd is not running there.',
    ko: '경고: slurm.conf가 어카운팅 호스트로 지정한 곳에서 slurmdbd가 실행 중이 아닌 경우.',
  },
  SlurmAccountingDown: {
    en: 'Warning if sacctmgr cannot reach slurmdbd. slurmctld queues the records up to a limit.',
    ko: '경고: sacctmgr가 slurmdbd에 접속하지 못한 경우. slurmctld가 한도까지 기록을 보관합니다.',
  },
  SlurmAccountingQueue: {
    en: 'Warning if the queue is above 25 % of the limit or has not emptied for a minute. Critical above 75 %.',
    ko: '경고: 큐가 한도의 25%를 넘거나 1분 동안 비워지지 않은 경우. 심각: 75%를 넘는 경우.',
  },
  SlurmRunawayJobs: {
    en: 'Info if sacct lists a job as running that squeue does not list. They are compared every 5 minutes, while no accounting messages are queued and the queue has at most 10,000 jobs.',
    ko: '정보: sacct에는 실행 중인 작업이 squeue에는 없는 경우. 대기 중인 어카운팅 메시지가 없고 큐의 작업이 10,000개 이하일 때 5분마다 비교합니다.',
  },
  SlurmAccountingLocalhost: {
    en: 'Warning if AccountingStorageHost is localhost and there is more than one SlurmctldHost.',
    ko: '경고: SlurmctldHost가 둘 이상인데 AccountingStorageHost가 localhost인 경우.',
  },
  SlurmNodesDown: {
    en: 'Info if up to 5 % of the nodes are unavailable. Warning above 5 %. Critical above 20 %.',
    ko: '정보: 사용할 수 없는 노드가 5% 이하인 경우. 경고: 5%를 넘는 경우. 심각: 20%를 넘는 경우.',
  },
  SlurmNodesDrained: {
    en: 'Info if nodes are drained for a reason other than "Kill task failed".',
    ko: '정보: "Kill task failed" 이외의 사유로 drain된 노드가 있는 경우.',
  },
  SlurmNodesDrainedBySlurm: {
    en: 'Warning if the user slurm set the reason of a drained node, as slurmctld does after a prolog error. Critical if that affects more than 20 % of the nodes.',
    ko: '경고: drain된 노드의 사유를 slurm 사용자가 설정한 경우(프롤로그 오류 등). 심각: 그런 노드가 20%를 넘는 경우.',
  },
  SlurmDrainOriginUnknown: {
    en: 'Unknown if nodes are drained, and the sinfo query for who drained them fails or times out.',
    ko: '확인 불가: drain된 노드가 있고, 누가 drain했는지 묻는 sinfo 조회가 실패하거나 시간 초과된 경우.',
  },
  SlurmJobTableFull: {
    en: 'Critical if the pending and running jobs reach 98 % of MaxJobCount. Slurm updates the count every 30 s, and leaves out finished jobs that still occupy the table.',
    ko: '심각: 대기 및 실행 중인 작업이 MaxJobCount의 98%에 이른 경우. Slurm은 이 수를 30초마다 갱신하며, 테이블에 남아 있는 종료된 작업은 세지 않습니다.',
  },
  SlurmJobTableFilling: {
    en: 'Warning if the pending and running jobs reach 80 % of MaxJobCount.',
    ko: '경고: 대기 및 실행 중인 작업이 MaxJobCount의 80%에 이른 경우.',
  },
  SlurmAllNodesReserved: {
    en: 'Warning if every node that is not down or drained is in a maintenance reservation, or idle in another one.',
    ko: '경고: down이나 drain 상태가 아닌 모든 노드가 유지보수 예약에 속하거나 다른 예약에 묶여 유휴 상태인 경우.',
  },
  SlurmKillTaskFailed: {
    en: 'Warning if a node is drained with the reason "Kill task failed".',
    ko: '경고: "Kill task failed" 사유로 drain된 노드가 있는 경우.',
  },
  SlurmNodesInvalid: {
    en: 'Warning if slurmctld marks nodes as INVALID_REG.',
    ko: '경고: slurmctld가 노드를 INVALID_REG로 표시한 경우.',
  },
  SlurmPartitionNotUp: {en: 'Warning if a partition is not UP.', ko: '경고: 파티션이 UP이 아닌 경우.'},
  SlurmClusterUnread: {
    en: 'Unknown if a slurmctld is active but the query for nodes and jobs failed.',
    ko: '확인 불가: 활성 slurmctld가 있지만 노드와 작업 조회가 실패한 경우.',
  },
  SlurmTakeoverSlow: {
    en: 'Info if SlurmctldTimeout is 60 s or longer and there is a standby.',
    ko: '정보: 대기 컨트롤러가 있는데 SlurmctldTimeout이 60초 이상인 경우.',
  },
  SlurmMountNotAwaited: {
    en: 'Warning if the state is on Gluster and the slurmctld unit has neither RequiresMountsFor= for it nor a mount in Requires= or BindsTo=.',
    ko: '경고: 상태가 Gluster에 있는데 slurmctld 유닛에 RequiresMountsFor=가 없고 Requires=나 BindsTo=에도 마운트가 없는 경우.',
  },
  SlurmLineNotUnderstood: {
    en: 'Warning if a line is neither a group of nodes nor part of a reason. The other lines are still used.',
    ko: '경고: 노드 그룹도 사유의 일부도 아닌 줄이 있는 경우. 나머지 줄은 그대로 사용합니다.',
  },
  SlurmctldGivesUp: {
    en: 'Warning if slurmctld has failed and its last log lines contain "fatal:".',
    ko: '경고: slurmctld가 실패했고 마지막 로그에 "fatal:"이 있는 경우.',
  },
  SlurmStateUnreadable: {
    en: 'Warning if the fatal error of a failed slurmctld concerns its state files.',
    ko: '경고: 실패한 slurmctld의 fatal 오류가 상태 파일에 관한 것인 경우.',
  },
  SlurmClusterIdMismatch: {
    en: 'Warning if the fatal error of a failed slurmctld is CLUSTER ID MISMATCH.',
    ko: '경고: 실패한 slurmctld의 fatal 오류가 CLUSTER ID MISMATCH인 경우.',
  },
  SlurmNodesUnhealthy: {
    en: 'Warning if the node health check has drained a node. Critical if that affects more than 20 % of the nodes. Further nodes may have the fault, because health.max_drained_percent limits the drains.',
    ko: '경고: 노드 상태 점검이 노드를 drain한 경우. 심각: 그런 노드가 20%를 넘는 경우. health.max_drained_percent가 drain 수를 제한하므로 다른 노드에도 같은 문제가 있을 수 있습니다.',
  },
} satisfies MessagesByCode;
