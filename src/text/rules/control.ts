// The rules behind the findings about Slurm, the virtual address, the controllers and the web services, in a sentence each.

import type {Messages} from '../../core/message.ts';

export const controlRules: Messages = {
  SlurmNoController: {
    en: 'slurmctld runs nowhere, and every controller was seen or is confirmed to be gone: critical.',
    ko: '모든 컨트롤러를 확인(또는 중단이 확인)했고 slurmctld가 어디에도 없으면 심각.',
  },
  SlurmNobodyInControl: {
    en: 'No supervisor has an active slurmctld or, without the lease, the newest heartbeat is older than SlurmctldTimeout: critical.',
    ko: '활성 slurmctld를 가진 슈퍼바이저가 없거나, 리스가 없는 경우 최신 하트비트가 SlurmctldTimeout보다 오래되면 심각.',
  },
  SlurmTakeoverUnderWay: {
    en: 'The lease or the heartbeat is still valid, and its host is down: critical until a standby has taken over.',
    ko: '리스 또는 하트비트는 아직 유효하나 해당 호스트가 다운됨. 예비가 이어받을 때까지 심각.',
  },
  SlurmHeartbeatLate: {
    en: 'The heartbeat is older than two beats and a second: warning.',
    ko: '하트비트가 두 주기와 1초보다 오래되면 경고.',
  },
  SlurmHeartbeatForeign: {
    en: 'The heartbeat names an index that slurm.conf does not have, or a controller there that is none of the configuration: critical.',
    ko: '하트비트의 인덱스가 slurm.conf에 없거나 그 컨트롤러가 설정에 없으면 심각.',
  },
  SlurmDualControl: {
    en: 'The writer of the heartbeat changed and changed back sooner than a takeover can, read by one controller: critical.',
    ko: '하트비트를 쓴 컨트롤러가 승계 시간보다 빨리 바뀌었다 돌아온 것을 한 컨트롤러가 읽으면 심각.',
  },
  SlurmControlDisputed: {
    en: 'slurmdbd knows another controller in control than the heartbeat: warning, critical if the writer does not answer.',
    ko: 'slurmdbd와 하트비트가 말하는 제어 컨트롤러가 다르면 경고, 쓴 쪽이 무응답이면 심각.',
  },
  SlurmControlUnknown: {
    en: 'slurmctld runs and no heartbeat could be read anywhere: unknown.',
    ko: 'slurmctld는 도는데 하트비트를 어디서도 읽지 못하면 확인 불가.',
  },
  SlurmStateDirLocal: {
    en: 'StateSaveLocation is not on fuse.glusterfs: critical.',
    ko: 'StateSaveLocation이 fuse.glusterfs 위에 없으면 심각.',
  },
  SlurmStateDirDiverged: {
    en: 'Controllers read different paths or heartbeats: critical; different contents only once: warning.',
    ko: '컨트롤러마다 경로나 하트비트가 다르면 심각, 내용 차이가 한 번뿐이면 경고.',
  },
  SlurmStateDirUnreadable: {
    en: 'The heartbeat file cannot be read: critical on the active controller, and on every running one if the mount returns an error and none is known to be active. Otherwise it is a warning.',
    ko: '하트비트 파일을 읽지 못함. 활성 컨트롤러이거나, 마운트가 오류를 반환하고 활성 컨트롤러를 알 수 없으면 심각. 그 외에는 경고.',
  },
  SlurmctldDown: {
    en: 'The unit slurmctld does not run there: warning.',
    ko: '그곳의 slurmctld 유닛이 실행 중이 아니면 경고.',
  },
  SlurmctldNotAnswering: {
    en: 'slurmctld runs and scontrol ping calls it DOWN: critical for the one in control, else warning.',
    ko: 'slurmctld는 도는데 scontrol ping이 DOWN이라 함. 제어 중이면 심각, 아니면 경고.',
  },
  SlurmMungeDown: {
    en: 'munge does not run: critical on the controller in control, else warning.',
    ko: 'munge가 실행 중이 아님. 제어 중인 컨트롤러면 심각, 아니면 경고.',
  },
  SlurmMungeKeyDrift: {en: 'The digests of munge.key differ: critical.', ko: 'munge.key의 다이제스트가 다르면 심각.'},
  SlurmConfigDrift: {en: 'The digests of slurm.conf differ: warning.', ko: 'slurm.conf의 다이제스트가 다르면 경고.'},
  SlurmdbdDown: {
    en: 'slurm.conf names it for accounting and slurmdbd does not run there: warning.',
    ko: 'slurm.conf가 지정한 곳에서 slurmdbd가 돌지 않으면 경고.',
  },
  SlurmAccountingDown: {
    en: 'sacctmgr did not reach slurmdbd: warning; slurmctld keeps records up to a limit.',
    ko: 'sacctmgr가 slurmdbd에 닿지 못하면 경고. slurmctld가 한도까지 보관.',
  },
  SlurmAccountingQueue: {
    en: 'Records waiting for slurmdbd: above 25 % of the limit or for a minute warning, above 75 % critical.',
    ko: 'slurmdbd를 기다리는 기록이 한도의 25% 초과이거나 1분 지속되면 경고, 75% 초과면 심각.',
  },
  SlurmNodesDown: {
    en: 'Nodes that cannot work: above 5 % warning, above 20 % critical, fewer information.',
    ko: '일하지 못하는 노드 5% 초과 경고, 20% 초과 심각, 그 이하는 정보.',
  },
  SlurmKillTaskFailed: {
    en: 'A node is drained with the reason "Kill task failed": warning.',
    ko: '"Kill task failed" 이유로 drain된 노드가 있으면 경고.',
  },
  SlurmPartitionNotUp: {en: 'A partition is not UP: warning.', ko: '파티션이 UP이 아니면 경고.'},

  VipAbsent: {
    en: 'No kernel holds the address: warning during a takeover (three adverts and 2 s), then critical; at once if nobody is able to take it.',
    ko: '주소를 가진 커널이 없음. 승계 시간(광고 3회+2초)까지 경고, 이후 심각. 이어받을 곳이 없으면 바로 심각.',
  },
  VipSlowAdverts: {
    en: 'A controller has or will get a keepalived before 2.2.8 that was built with link-time optimisation, as Ubuntu builds it: phase 5 then writes VRRP 2 with adverts of one second for all.',
    ko: '링크 시간 최적화로 빌드된 2.2.8 이전 keepalived(Ubuntu 패키지)가 있거나 설치될 컨트롤러가 있음. 이때 5단계는 모든 컨트롤러에 VRRP 2와 1초 간격 광고를 씀.',
  },
  VipOwnerUnseen: {
    en: 'Nobody seen holds the address, and a controller that could hold it was not seen: unknown.',
    ko: '확인된 곳에는 주소가 없고 확인 못 한 컨트롤러가 있으면 확인 불가.',
  },
  VipDuplicate: {
    en: 'Two kernels hold the address: critical if it stays over two samples, is long settled, or one has no daemon.',
    ko: '두 커널이 주소를 가짐. 두 번 연속이거나 오래 지속됐거나 한쪽에 데몬이 없으면 심각.',
  },
  VipOrphaned: {
    en: 'The address is held where keepalived is dead, or settled in another state than MASTER: critical.',
    ko: 'keepalived가 죽었거나 MASTER가 아닌 상태로 굳은 곳에 주소가 있으면 심각.',
  },
  VipMasterWithoutAddress: {
    en: 'MASTER for longer than a takeover and the kernel has no address: critical.',
    ko: '승계 시간이 지났는데 MASTER인 곳의 커널에 주소가 없으면 심각.',
  },
  VipForeignMac: {
    en: 'A neighbour table has a MAC for the address that no controller has: critical.',
    ko: '이웃 테이블의 VIP MAC이 어느 컨트롤러의 것도 아니면 심각.',
  },
  VipStaleNeighbour: {
    en: "A neighbour table has another controller's MAC for the address: warning, critical after 60 s.",
    ko: '이웃 테이블이 VIP를 다른 컨트롤러의 MAC으로 알면 경고, 60초가 지나면 심각.',
  },
  VipFlapping: {
    en: 'Became MASTER more than twice in 10 minutes: warning.',
    ko: '10분간 MASTER가 된 횟수가 2회를 넘으면 경고.',
  },
  VipMaintenance: {
    en: 'The maintenance flag is set: warning, so that nobody forgets it.',
    ko: '유지보수 표시가 있으면 잊지 않도록 경고.',
  },
  VipOnUnhealthyNode: {
    en: 'The owner of the address is not Primary in Galera, its Gluster mount is missing, foreign, hangs or fails the write check, or nginx does not answer there and does elsewhere: critical.',
    ko: '주소를 가진 곳의 Galera가 Primary가 아니거나, Gluster 마운트가 없거나 다른 것이거나 멈추거나 쓰기 점검에 실패하거나, nginx가 그곳에서만 응답하지 않으면 심각.',
  },
  KeepalivedDown: {en: 'The unit keepalived does not run: warning.', ko: 'keepalived 유닛이 실행 중이 아니면 경고.'},
  KeepalivedFault: {
    en: 'VRRP state FAULT, other than by maintenance alone: warning.',
    ko: '유지보수 때문만이 아닌 VRRP FAULT 상태이면 경고.',
  },
  KeepalivedCheckFailing: {
    en: 'A functional check fails where the daemon is not in FAULT yet: warning.',
    ko: '아직 FAULT는 아니지만 기능 점검이 실패하면 경고.',
  },

  ReadingLost: {
    en: 'The controller answers and this reading did not succeed: unknown.',
    ko: '컨트롤러는 응답하나 이 항목을 읽지 못하면 확인 불가.',
  },
  ControllerLost: {
    en: 'We cannot reach it, and its peers (Galera, Redis, Slurm, Gluster, ping) confirm that it is gone: warning.',
    ko: '접속할 수 없고 다른 컨트롤러들(Galera, Redis, Slurm, Gluster, ping)도 중단을 확인하면 경고.',
  },
  ManagementPathLost: {
    en: 'We cannot reach it, and a peer works with it right now: only our way is broken. Warning.',
    ko: '우리는 접속할 수 없으나 다른 컨트롤러가 지금 함께 동작함. 접속 경로만 문제이므로 경고.',
  },
  ControllerUnreachable: {
    en: 'We cannot reach it and nobody can say anything: unknown. Unreachable is not down.',
    ko: '접속할 수 없고 아무도 확인해 주지 못하면 확인 불가. 접속 불가는 중단이 아님.',
  },
  ControllerRefusesUs: {
    en: 'Login or host key were refused: our way in is wrong, which says nothing about it. Unknown.',
    ko: '로그인이나 호스트 키가 거부됨. 접속 방법 문제이므로 알 수 없음.',
  },
  NodePartitioned: {
    en: 'Reachable for us, non-Primary in Galera and without any Gluster peer: critical.',
    ko: '우리는 접속되나 Galera non-Primary이고 Gluster 피어가 하나도 없으면 심각.',
  },
  NoTolerance: {
    en: 'The least tolerance of the deployed services is 0: warning, also when all is green.',
    ko: '배포된 서비스의 최소 여유가 0이면 모두 정상이어도 경고.',
  },
  DiskFilling: {
    en: 'Used at least thresholds.disk_warning_percent: warning.',
    ko: '사용률이 thresholds.disk_warning_percent 이상이면 경고.',
  },
  DiskFull: {
    en: 'Used at least thresholds.disk_critical_percent: critical.',
    ko: '사용률이 thresholds.disk_critical_percent 이상이면 심각.',
  },
  DiskDatadirFull: {
    en: 'More than 95 % used under the database: critical, a full one aborts the server.',
    ko: '데이터베이스 디스크 사용률이 95%를 넘으면 심각. 가득 차면 서버가 중단됨.',
  },
  InodesFilling: {
    en: 'Inodes used at least the disk thresholds: warning or critical.',
    ko: 'inode 사용률이 디스크 임계값 이상이면 경고 또는 심각.',
  },
  FilesystemReadOnly: {
    en: 'A file system that services need is mounted read-only: critical.',
    ko: '서비스에 필요한 파일 시스템이 읽기 전용이면 심각.',
  },
  MemoryLow: {
    en: 'Memory available below 5 %: warning; below 2 %: critical.',
    ko: '가용 메모리 5% 미만 경고, 2% 미만 심각.',
  },
  ClockSkew: {
    en: 'Controllers differ by thresholds.clock_skew_warning_ms or _critical_ms; the odd one out is named.',
    ko: '컨트롤러 시계 차이가 thresholds.clock_skew_warning_ms 또는 _critical_ms 이상. 가장 다른 곳을 지목.',
  },
  OwnClockDiffers: {
    en: 'All controllers agree and this machine differs: information.',
    ko: '컨트롤러는 모두 일치하고 이 서버만 다르면 정보.',
  },
  UnitFailed: {
    en: 'systemd counts a failed unit: warning if it is one of ours or a mount, else information.',
    ko: 'systemd에 실패한 유닛이 있음. 관리 대상이나 마운트면 경고, 아니면 정보.',
  },
  UnitMasked: {en: 'A managed unit is masked: warning.', ko: '관리 대상 유닛이 mask되어 있으면 경고.'},
  RestartPending: {
    en: 'A changed configuration waits for a restart (a mark in /var/lib/hpcha/pending): warning.',
    ko: '바뀐 설정이 재시작을 기다리면(/var/lib/hpcha/pending 표시) 경고.',
  },
  DrillResidue: {
    en: 'A table, a queue or a mark that only drills make was found: warning.',
    ko: '훈련만 만드는 테이블, 큐, 표시가 남아 있으면 경고.',
  },
  DrillRtoDisagrees: {
    en: 'The last drill of its kind from this machine took more than 1.5 times the predicted time and 0.5 s to recover: information here, a warning in its report. It stands until a newer drill agrees.',
    ko: '이 서버에서 한 같은 종류의 마지막 훈련이 예측의 1.5배에 0.5초를 더한 것보다 오래 걸렸음. 여기서는 정보, 보고서에서는 경고. 더 새로운 훈련이 예측과 맞을 때까지 남음.',
  },
  BackupsOld: {
    en: 'A nightly copy is configured, and the newest name under /var/lib/hpcha/backups on the controllers that were seen is more than 50 h old: warning.',
    ko: '야간 백업이 설정되어 있는데 확인된 컨트롤러의 /var/lib/hpcha/backups에서 최신 이름이 50시간보다 오래되면 경고.',
  },
  OperationLockHeld: {en: '/run/hpcha/op.json exists: information.', ko: '/run/hpcha/op.json이 있으면 정보.'},
  SlurmLineNotUnderstood: {
    en: 'A line that is neither a group of nodes nor a part of a reason: warning. The other lines are used.',
    ko: '노드 그룹도 사유의 일부도 아닌 줄이 있으면 경고. 나머지 줄은 그대로 사용합니다.',
  },
  NoControllerReachable: {
    en: 'Of several controllers none lets us in: unknown.',
    ko: '여러 컨트롤러 중 어느 곳에도 접속하지 못하면 확인 불가.',
  },
  ControllerReturning: {
    en: 'It answers again or has just booted, and not all of its services are back: warning.',
    ko: '다시 응답하거나 방금 부팅했는데 서비스가 아직 다 올라오지 않았으면 경고.',
  },
  ServiceReturning: {
    en: 'It runs again, and what followed from its absence is not over: warning.',
    ko: '다시 실행 중이지만 장애의 영향이 아직 남아 있으면 경고.',
  },
  OrderedChange: {
    en: 'A run has marked these services before it changed them. What follows keeps its level and raises no alarm.',
    ko: '작업이 변경 전에 해당 서비스를 표시해 둔 경우. 그 영향은 등급은 유지하되 알림을 울리지 않습니다.',
  },
  FirewallFlushed: {
    en: 'hpcha-firewall.service is active, and nft lists no table inet hpcha: warning.',
    ko: 'hpcha-firewall.service가 active인데 nft에 inet hpcha 테이블이 없으면 경고.',
  },
  SlurmctldGivesUp: {
    en: 'slurmctld has failed, and its last lines hold "fatal:": warning.',
    ko: 'slurmctld가 실패했고 마지막 로그에 "fatal:"이 있으면 경고.',
  },
  SlurmStateUnreadable: {
    en: 'The fatal line of a failed slurmctld is about its state files: warning.',
    ko: '실패한 slurmctld의 fatal 로그가 상태 파일에 관한 것이면 경고.',
  },
  SlurmClusterIdMismatch: {
    en: 'The fatal line of a failed slurmctld says CLUSTER ID MISMATCH: warning.',
    ko: '실패한 slurmctld의 fatal 로그가 CLUSTER ID MISMATCH이면 경고.',
  },
};

// The rules behind findings about the web services, nginx in front of them and its certificate.

export const webRules: Messages = {
  WebServiceDown: {en: 'The unit of the service does not run: warning.', ko: '서비스 유닛이 실행 중이 아니면 경고.'},
  WebServiceStarting: {en: 'The unit is activating: warning.', ko: '유닛이 activating 상태이면 경고.'},
  WebServiceSilent: {
    en: 'The unit runs and its health page does not answer: warning.',
    ko: '유닛은 도는데 상태 페이지가 응답하지 않으면 경고.',
  },
  WebServiceFailed: {
    en: 'The health page answers another code than 200, or calls itself failed: warning.',
    ko: '상태 페이지가 200이 아닌 코드로 답하거나 스스로 failed라 하면 경고.',
  },
  WebServiceDegraded: {
    en: 'The health page answers 200 and calls itself neither ok nor failed: warning.',
    ko: '상태 페이지가 200으로 답하나 ok도 failed도 아니라 하면 경고.',
  },
  WebServiceNowhere: {
    en: 'The service, or nginx in front of them all, works on none of the controllers that were seen: critical; warning while one was not seen and is not confirmed to be gone.',
    ko: '확인된 컨트롤러 중 서비스나 그 앞의 nginx가 동작하는 곳이 없으면 심각, 확인하지 못했고 사라진 것으로 확인되지도 않은 곳이 있으면 경고.',
  },
  WebProxyDown: {en: 'The unit nginx does not run: warning.', ko: 'nginx 유닛이 실행 중이 아니면 경고.'},
  WebProxySilent: {
    en: 'nginx runs and does not answer its own health page with 200: warning.',
    ko: 'nginx는 도는데 자체 상태 페이지가 200으로 답하지 않으면 경고.',
  },
  WebCertificateMissing: {
    en: 'No certificate could be read where nginx takes it from: warning.',
    ko: 'nginx가 쓰는 위치에서 인증서를 읽지 못하면 경고.',
  },
  WebCertificateExpired: {en: 'Its end lies in the past: critical.', ko: '만료 시각이 지났으면 심각.'},
  WebCertificateEnds: {
    en: 'It ends sooner than it should have been renewed: warning; within three days: critical. For one that lives for weeks or days: the last 1/4, the last 1/10 of its life.',
    ko: '갱신됐어야 할 시점보다 가까이 만료되면 경고, 3일 이내면 심각. 수명이 짧은 인증서는 수명의 마지막 1/4이면 경고, 1/10이면 심각.',
  },
  WebCertificateNotYet: {en: 'Its beginning lies in the future: warning.', ko: '시작 시각이 미래이면 경고.'},
  WebVersionsDiffer: {
    en: 'Services tell different builds: warning.',
    ko: '서비스들이 서로 다른 빌드라 하면 경고.',
  },
  WebControllerGone: {
    en: 'The controller is gone, as its peers confirm, and its web services with it: warning.',
    ko: '다른 노드들이 컨트롤러의 중단을 확인했고 웹 서비스도 함께 사라졌으면 경고.',
  },
};
