// The rules behind findings about the cluster as a whole: who belongs to a service, who was lost, and how it is set up.

import type {Messages} from '../../core/message.ts';

export const memberRules: Messages = {
  GlusterNotDeployedHere: {
    en: 'The configuration wants GlusterFS there, other controllers have it and this one has not: warning.',
    ko: '설정상 GlusterFS가 있어야 하고 다른 컨트롤러에는 있으나 이곳에는 없으면 경고.',
  },
  GlusterPeerMissing: {
    en: 'One of the two does not have the other in its pool: critical.',
    ko: '둘 중 하나라도 상대를 풀의 멤버로 갖고 있지 않으면 심각.',
  },
  GlusterPeerAsymmetry: {
    en: 'One sees the other connected and not the other way round: warning, critical in the second sample.',
    ko: '한쪽만 상대를 연결된 것으로 보면 경고, 두 번째 측정에서도 그러면 심각.',
  },
  GlusterPeersApart: {
    en: 'Both see each other disconnected while both controllers were seen: warning.',
    ko: '두 컨트롤러가 모두 확인됐는데 서로 연결이 끊긴 것으로 보면 경고.',
  },
  GlusterPeerRejected: {
    en: 'A peer is in the state "Peer Rejected": critical.',
    ko: '피어 상태가 "Peer Rejected"이면 심각.',
  },
  GlusterVolumeMissing: {
    en: 'The pool answers and has no volume of the configured name: critical.',
    ko: '풀은 응답하나 설정된 이름의 볼륨이 없으면 심각.',
  },
  GlusterVolumeStopped: {
    en: 'The volume exists and is not started: critical.',
    ko: '볼륨이 있으나 시작되지 않았으면 심각.',
  },
  GlusterHealPending: {
    en: 'Entries wait to be healed: information while a brick is down, warning in the second sample with all bricks up.',
    ko: '복구 대기 항목이 있음. 브릭이 중단된 동안은 정보, 모든 브릭이 정상인데 두 번째 측정에도 있으면 경고.',
  },
  GaleraNotDeployedHere: {
    en: 'The configuration wants MariaDB there, others have it and this one has not: warning.',
    ko: '설정상 MariaDB가 있어야 하고 다른 곳에는 있으나 이곳에는 없으면 경고.',
  },
  RedisNodeLost: {
    en: 'The controller is gone, as its peers confirm, and Redis with it: warning.',
    ko: '다른 노드들이 컨트롤러의 중단을 확인했고 Redis도 함께 잃었으면 경고.',
  },
  SlurmctldLost: {
    en: 'The controller is gone, as its peers confirm, and slurmctld with it: warning.',
    ko: '다른 노드들이 컨트롤러의 중단을 확인했고 slurmctld도 함께 잃었으면 경고.',
  },
  KeepalivedLost: {
    en: 'The controller is gone, as its peers confirm, and keepalived with it: warning.',
    ko: '다른 노드들이 컨트롤러의 중단을 확인했고 keepalived도 함께 잃었으면 경고.',
  },
  SlurmctldUnasked: {
    en: 'slurmctld runs there, and no controller could ask it with scontrol ping: unknown.',
    ko: 'slurmctld는 도는데 어느 컨트롤러도 scontrol ping으로 물어볼 수 없었으면 확인 불가.',
  },
  SlurmConfUnread: {
    en: 'slurm.conf is not there or cannot be read: unknown.',
    ko: 'slurm.conf가 없거나 읽을 수 없으면 확인 불가.',
  },
  SlurmNotCompared: {
    en: 'A digest could not be read, so a difference would go unseen: information.',
    ko: '다이제스트를 읽지 못해 차이가 있어도 보이지 않으므로 정보.',
  },
  SlurmStateDirUnknown: {
    en: 'Neither slurm.conf nor the mount table told where the state lies: unknown.',
    ko: 'slurm.conf와 마운트 테이블에서 상태 디렉터리 위치를 읽지 못함 → 알 수 없음.',
  },
  SlurmClusterUnread: {
    en: 'Nodes and jobs could not be asked for although somebody is in control: unknown.',
    ko: '제어 중인 컨트롤러가 있는데 노드와 작업을 조회하지 못하면 확인 불가.',
  },
  SlurmBackupInControl: {
    en: 'The active slurmctld is not on the first SlurmctldHost: information.',
    ko: '활성 slurmctld가 첫 번째 SlurmctldHost가 아닌 곳에 있으면 정보.',
  },
  SlurmNodesDrained: {
    en: 'Nodes are drained on purpose, for another reason than "Kill task failed": information.',
    ko: '"Kill task failed"가 아닌 이유로 노드가 drain되어 있으면 정보.',
  },
  SlurmNodesInvalid: {
    en: 'slurmctld marks nodes as INVALID_REG, with less than slurm.conf says: warning.',
    ko: 'slurmctld가 노드를 INVALID_REG(slurm.conf보다 자원이 적음)로 표시하면 경고.',
  },
  SlurmTakeoverImminent: {
    en: 'The mount of the controller in control does not answer while its heartbeat ages: warning, with the seconds that are left.',
    ko: '제어 중인 컨트롤러의 마운트가 응답하지 않고 하트비트가 오래됨. 남은 시간과 함께 경고.',
  },
  KeepalivedNotReady: {
    en: 'The daemon runs in a state that is neither MASTER, BACKUP nor FAULT: warning.',
    ko: '데몬이 MASTER, BACKUP, FAULT가 아닌 상태로 돌고 있으면 경고.',
  },
  KeepalivedStateUnknown: {
    en: 'The daemon runs and its event log says no state: unknown; information where the kernel holds the address.',
    ko: '데몬은 도는데 이벤트 기록에 상태가 없으면 확인 불가. 커널이 주소를 가진 곳이면 정보.',
  },
  HostCallsItselfOtherwise: {
    en: 'The machine’s own hostname is not the configured one: warning.',
    ko: '서버의 호스트 이름이 설정과 다르면 경고.',
  },
  TimeNotSynchronised: {
    en: 'chronyc says that the clock is not synchronised, or chrony is installed and its unit does not run: warning.',
    ko: 'chronyc가 시계가 동기화되지 않았다고 하거나, 설치된 chrony의 유닛이 실행 중이 아니면 경고.',
  },
};

// The rules behind findings about how a cluster is set up: settings that make a failure dangerous before it happens
// (docs/services.md#posture-lints).

export const postureRules: Messages = {
  GaleraEvenSize: {
    en: 'An even number of database servers and no arbitrator: information.',
    ko: '데이터베이스 서버가 짝수이고 중재 노드가 없으면 정보.',
  },
  GaleraFlushOff: {
    en: 'innodb_flush_log_at_trx_commit is 0: warning; information where the configuration asks for it.',
    ko: 'innodb_flush_log_at_trx_commit이 0이면 경고. 설정이 그렇게 요구했으면 정보.',
  },
  GaleraReadOnly: {en: 'read_only is ON: warning.', ko: 'read_only가 ON이면 경고.'},
  GaleraRejectsQueries: {
    en: 'wsrep_reject_queries is not NONE: warning.',
    ko: 'wsrep_reject_queries가 NONE이 아니면 경고.',
  },
  GaleraNamesDiffer: {
    en: 'The files of the servers set different values of wsrep_cluster_name: critical.',
    ko: '서버마다 wsrep_cluster_name이 다르면 심각.',
  },
  GaleraVersionsDiffer: {
    en: 'Nodes run different versions: warning; long-term series of MariaDB that are no neighbours: critical.',
    ko: '노드의 버전이 서로 다르면 경고, MariaDB 장기 지원 계열이 인접하지 않으면 심각.',
  },
  GaleraSlowDetection: {
    en: 'evs.suspect_timeout is PT5S or more: information.',
    ko: 'evs.suspect_timeout이 PT5S 이상이면 정보.',
  },
  GlusterShapeDiffers: {
    en: 'The volume’s replica count, arbiter included, is not the configured one: warning.',
    ko: '볼륨의 복제 수(아비터 포함)가 설정과 다르면 경고.',
  },
  GlusterOption: {
    en: 'Client quorum is not auto, server quorum is not server, self-heal is off, or entries are settled by age or size: warning.',
    ko: '클라이언트 쿼럼이 auto가 아님, 서버 쿼럼이 server가 아님, 자가 복구 꺼짐, 시각이나 크기로 자동 해결 중 하나면 경고.',
  },
  GlusterMountNotInFstab: {
    en: 'The volume is mounted and fstab has no line for the mount point: information.',
    ko: '볼륨은 마운트됐으나 fstab에 그 지점이 없으면 정보.',
  },
  GlusterMountOneServer: {
    en: 'The mount’s line in fstab has no backup-volfile-servers and there is more than one server: information.',
    ko: '서버가 둘 이상인데 fstab 줄에 backup-volfile-servers가 없으면 정보.',
  },
  RedisNotClustered: {
    en: 'cluster_enabled is 0 and the configuration says cluster mode: critical.',
    ko: '설정은 클러스터 모드인데 cluster_enabled가 0이면 심각.',
  },
  RedisMasterWithoutReplica: {
    en: 'A living master has no living replica on another controller: warning.',
    ko: '살아 있는 마스터의 살아 있는 복제본이 다른 컨트롤러에 없으면 경고.',
  },
  RedisMayEvict: {
    en: 'maxmemory-policy begins with allkeys or volatile: warning.',
    ko: 'maxmemory-policy가 allkeys나 volatile로 시작하면 경고.',
  },
  RedisSentinelLayout: {
    en: 'A sentinel knows fewer than three sentinels in all, or its quorum is below 2: warning.',
    ko: '센티널이 아는 센티널이 모두 세 개 미만이거나 쿼럼이 2 미만이면 경고.',
  },
  SlurmWithoutNodes: {
    en: 'Slurm is enabled and no compute node is named: phase 4 refuses.',
    ko: 'Slurm이 켜져 있으나 계산 노드가 없으면 4단계가 거부.',
  },
  SlurmAccountingLocalhost: {
    en: 'AccountingStorageHost is localhost and there is more than one SlurmctldHost: warning.',
    ko: 'SlurmctldHost가 둘 이상인데 AccountingStorageHost가 localhost이면 경고.',
  },
  SlurmTakeoverSlow: {
    en: 'SlurmctldTimeout is 60 s or more and there is a standby: information.',
    ko: '예비가 있는데 SlurmctldTimeout이 60초 이상이면 정보.',
  },
  SlurmMountNotAwaited: {
    en: 'The state lies on Gluster and slurmctld’s unit has neither RequiresMountsFor= for it nor a mount in Requires= or BindsTo=: warning.',
    ko: '상태가 Gluster에 있으나 slurmctld 유닛에 RequiresMountsFor=도, Requires=나 BindsTo=의 마운트도 없으면 경고.',
  },
  VipNeverMovesOnFailure: {
    en: 'nopreempt together with a check of a weight other than 0: warning.',
    ko: 'nopreempt와 가중치가 0이 아닌 점검이 함께 있으면 경고.',
  },
  VipUnchecked: {
    en: 'keepalived.conf has no vrrp_script: warning.',
    ko: 'keepalived.conf에 vrrp_script가 없으면 경고.',
  },
  VipCheckShallow: {
    en: 'A check’s command or script uses is-active, pidof, pgrep or killall -0 and asks no service anything: warning.',
    ko: '점검이 is-active, pidof, pgrep, killall -0만 쓰고 서비스에 묻지 않으면 경고.',
  },
  VipTwoBornMasters: {
    en: 'More than one keepalived.conf says state MASTER: warning.',
    ko: 'state MASTER인 keepalived.conf가 둘 이상이면 경고.',
  },
  VipWeightTooSmall: {
    en: 'The priority less the weight of a check is not below that of the best healthy peer: warning.',
    ko: '우선순위에서 검사의 weight를 뺀 값이 정상 노드의 최고 우선순위보다 낮지 않으면 경고.',
  },
  VipPeerUnlisted: {
    en: 'There is a list unicast_peer, and a controller with keepalived is not in it: warning.',
    ko: 'unicast_peer 목록에 keepalived를 쓰는 컨트롤러가 빠져 있으면 경고.',
  },
  GlusterTwoCopies: {
    en: 'Replica 2, and cluster.quorum-type is not auto: warning.',
    ko: 'replica 2이고 cluster.quorum-type이 auto가 아니면 경고.',
  },
};
