// The rules behind the findings about Galera, GlusterFS and Redis, in a sentence each: when one is found, and how bad it is.

import type {Messages} from '../../core/message.ts';

export const galeraRules: Messages = {
  GaleraSplitBrain: {
    en: 'Members of a Primary component have different histories, or two disjoint Primary views were seen in two samples in a row: critical.',
    ko: 'Primary 멤버의 이력이 서로 다르거나, 겹치지 않는 Primary 뷰 둘이 연속 두 번 보이면 심각.',
  },
  GaleraViewsDiffer: {
    en: 'Two disjoint views were seen once; a change of view looks so for a moment. The second sample decides.',
    ko: '겹치지 않는 뷰가 한 번 보임. 뷰가 바뀌는 순간에도 그렇게 보이므로 두 번째 측정으로 판정.',
  },
  GaleraNonPrimary: {
    en: 'Servers answer, and none of them is in a Primary component: critical.',
    ko: '응답하는 서버가 있으나 Primary 컴포넌트에 속한 것이 없으면 심각.',
  },
  GaleraAllDown: {
    en: 'Every configured server was seen, and none has a server process. One that cannot be seen is never called down. After an orderly stop (one safe_to_bootstrap: 1, all positions known, none ahead) the remedy is start, else bootstrap-galera, which recovers the positions.',
    ko: '설정된 모든 서버를 확인했고 프로세스가 하나도 없음. 보이지 않는 서버는 중지된 것으로 보지 않음. 정상 중지 뒤(safe_to_bootstrap: 1이 하나뿐이고 모든 위치를 알며 앞선 노드가 없음)에는 start, 그 밖에는 위치를 복구하는 bootstrap-galera로 되살림.',
  },
  GaleraUnobservable: {
    en: 'No server answers SQL and at least one controller could not be seen: unknown, never "all down".',
    ko: 'SQL 응답이 없고 확인하지 못한 컨트롤러가 있으면 확인 불가(모두 중지로 판정하지 않음).',
  },
  GaleraWaitsForPrimary: {
    en: 'Every database controller was read. No server answers SQL, and the start of at least one has not finished: critical.',
    ko: '모든 데이터베이스 컨트롤러를 확인했으나 SQL에 응답하는 서버가 없고, 시작이 끝나지 않은 서버가 하나 이상 있으면 심각.',
  },
  GaleraMembersMissing: {
    en: 'No reachable server is Primary, and the other database controllers are unreachable for their peers too: critical. The remedy contains the overrides for those controllers.',
    ko: '접속 가능한 서버 중 Primary가 없고 나머지 데이터베이스 컨트롤러에는 피어도 접속할 수 없으면 심각. 조치 명령에는 해당 컨트롤러의 --override가 포함됨.',
  },
  GaleraPartitionMinority: {
    en: 'A server speaks and is not in the Primary component that others form: critical. One that the others voted out (Inconsistent) comes back only by a new start, which takes their data: maintenance on, then off. That is offered while all others are Synced in one Primary component and it holds no position or history that they lack.',
    ko: '응답하는 서버가 다른 서버들의 Primary 컴포넌트에 속하지 않으면 심각. 다른 서버들의 투표로 제외된 서버(Inconsistent)는 다시 시작해 데이터를 새로 받아야만 돌아옴: maintenance on 다음 off. 나머지가 모두 하나의 Primary 컴포넌트에서 Synced이고 이 서버에만 있는 위치나 이력이 없을 때만 제시.',
  },
  GaleraNodeDown: {
    en: 'The controller was seen and has no server process, while the others are Primary: warning.',
    ko: '컨트롤러는 확인됐으나 서버 프로세스가 없고 나머지는 Primary이면 경고.',
  },
  GaleraNodeLost: {
    en: 'The controller cannot be reached and the Primary component does not list it: warning.',
    ko: '컨트롤러에 접속할 수 없고 Primary 멤버 목록에도 없으면 경고.',
  },
  GaleraUnknownMember: {
    en: 'The component lists a server whose controller was seen without a server process in two samples: warning.',
    ko: '프로세스가 없는 것으로 두 번 확인된 서버가 멤버 목록에 있으면 경고.',
  },
  GaleraForeignNode: {
    en: 'The component lists an address that is no controller, or more members than are configured: critical.',
    ko: '멤버 목록에 컨트롤러가 아닌 주소가 있거나 설정보다 많으면 심각.',
  },
  GaleraSizeCritical: {
    en: 'Alone among three or more, or fewer than half of the wanted size: critical.',
    ko: '3대 이상 중 하나만 남았거나 원하는 크기의 절반 미만이면 심각.',
  },
  GaleraArbitratorMissing: {
    en: 'An arbitrator is configured and no member without an address is in the component: warning.',
    ko: '중재 노드가 설정됐는데 주소 없는 멤버가 컴포넌트에 없으면 경고.',
  },
  GaleraJoining: {
    en: 'wsrep_local_state is 1 or 3, or a state transfer runs: warning.',
    ko: 'wsrep_local_state가 1 또는 3이거나 상태 전송 중이면 경고.',
  },
  GaleraDonor: {
    en: 'wsrep_local_state is 2 (Donor/Desynced): warning; it still counts.',
    ko: 'wsrep_local_state가 2(Donor/Desynced)이면 경고. 멤버로는 계속 계산.',
  },
  GaleraSqlSilent: {
    en: 'The process runs and SQL does not answer: unknown if the group lists the server, critical if it does not.',
    ko: '프로세스는 있으나 SQL 무응답. 그룹이 멤버로 알면 확인 불가, 아니면 심각.',
  },
  GaleraNotSynced: {
    en: 'A Primary member in a local state other than 1 to 4: critical.',
    ko: 'Primary 멤버의 로컬 상태가 1~4가 아니면 심각.',
  },
  GaleraInconsistent: {
    en: 'wsrep_local_state_comment begins with Inconsistent: critical.',
    ko: 'wsrep_local_state_comment가 Inconsistent로 시작하면 심각.',
  },
  GaleraNotReady: {
    en: 'wsrep_ready or wsrep_connected is not ON, outside of joining: critical.',
    ko: '조인 중이 아닌데 wsrep_ready 또는 wsrep_connected가 ON이 아니면 심각.',
  },
  GaleraOwnHistory: {
    en: 'wsrep_local_state_uuid differs from wsrep_cluster_state_uuid: critical while Synced, else warning.',
    ko: 'wsrep_local_state_uuid와 wsrep_cluster_state_uuid가 다름. Synced이면 심각, 아니면 경고.',
  },
  GaleraEvicted: {
    en: 'wsrep_evs_evict_list is not empty: critical.',
    ko: 'wsrep_evs_evict_list가 비어 있지 않으면 심각.',
  },
  GaleraQueue: {
    en: 'Receive queue above 16, send queue above 10: warning; above 100: critical. Two samples in a row, else information.',
    ko: '수신 큐 16 초과, 송신 큐 10 초과 경고, 100 초과 심각. 연속 두 번이어야 하며 아니면 정보.',
  },
  GaleraLinkFlaps: {
    en: 'wsrep_evs_state is not OPERATIONAL in two samples: warning; for 30 s: critical.',
    ko: 'wsrep_evs_state가 두 측정에서 OPERATIONAL이 아니면 경고, 30초 지속되면 심각.',
  },
  GaleraPeerDelayed: {
    en: 'wsrep_evs_delayed names a peer in two samples: warning; the same one for 5 min: critical.',
    ko: 'wsrep_evs_delayed에 두 번 연속 피어가 있으면 경고, 같은 피어가 5분 지속되면 심각.',
  },
  GaleraDesynced: {
    en: 'wsrep_desync_count above 0 in two samples with wsrep_desync on, or with nobody joining and no transfer running: warning.',
    ko: 'wsrep_desync_count가 두 측정에서 0보다 크고 wsrep_desync가 켜져 있거나, 조인 중인 서버도 전송도 없으면 경고.',
  },
  GaleraFlowControl: {
    en: 'Share of time paused by flow control between two samples: above 5 % warning, above 25 % critical unless it is a donor.',
    ko: '두 측정 사이 흐름 제어로 멈춘 시간 비율. 5% 초과 경고, 도너가 아닌데 25% 초과면 심각.',
  },
  GaleraConnections: {
    en: 'Threads_connected above 80 % of max_connections: warning; above 95 %: critical.',
    ko: 'Threads_connected가 max_connections의 80% 초과 경고, 95% 초과 심각.',
  },
  GaleraLag: {
    en: 'Within one history the last committed positions differ by more than 1 000 in two samples: warning; in one: information.',
    ko: '같은 이력에서 마지막 커밋 위치 차이가 두 번 연속 1,000을 넘으면 경고, 한 번이면 정보.',
  },
  GaleraAddressEmpty: {
    en: 'wsrep_cluster_address in the files lists nobody: the next start would make a second cluster. Critical.',
    ko: '파일의 wsrep_cluster_address가 비어 있음. 다음 시작 때 두 번째 클러스터가 생기므로 심각.',
  },
  GaleraAddressIncomplete: {
    en: 'wsrep_cluster_address does not list every server: warning.',
    ko: 'wsrep_cluster_address에 빠진 서버가 있으면 경고.',
  },
  GaleraStaleBootstrap: {
    en: 'Something left over would make a start a bootstrap: warning, critical if it is there in two samples.',
    ko: '시작을 부트스트랩으로 만들 남은 항목이 있으면 경고, 두 번 연속이면 심각.',
  },
  GaleraIgnoresQuorum: {
    en: 'pc.ignore_quorum or pc.ignore_sb is on: critical.',
    ko: 'pc.ignore_quorum 또는 pc.ignore_sb가 켜져 있으면 심각.',
  },
};

// The rules behind the findings about GlusterFS, in a sentence each: when one is found, and how bad it is.

export const glusterRules: Messages = {
  GlusterdDown: {
    en: 'The unit glusterd does not run: warning; bricks may go on serving.',
    ko: 'glusterd 유닛이 실행 중이 아니면 경고. 브릭은 계속 서비스할 수 있음.',
  },
  GlusterBrickDown: {
    en: 'The vantage calls the brick offline: warning.',
    ko: '조회한 컨트롤러가 브릭을 오프라인으로 보면 경고.',
  },
  GlusterBrickUnreachable: {
    en: 'The brick has a process and real clients cannot connect to it: warning, and it counts as down.',
    ko: '브릭 프로세스는 있으나 클라이언트가 접속하지 못하면 경고. 중단으로 계산.',
  },
  GlusterBrickUnseen: {
    en: 'Nobody could tell how the brick is: unknown, neither up nor down.',
    ko: '브릭 상태를 아무도 알려주지 못하면 확인 불가.',
  },
  GlusterQuorumLost: {
    en: 'Client quorum of a replica set is lost even if every unseen brick is counted as up: critical.',
    ko: '확인하지 못한 브릭을 모두 정상으로 세어도 복제 집합의 쿼럼이 부족하면 심각.',
  },
  GlusterSplitBrainFiles: {en: 'Any entry in split brain: critical.', ko: '스플릿 브레인 항목이 하나라도 있으면 심각.'},
  GlusterHealUnknown: {
    en: 'A connected brick did not tell its entries to heal: unknown, never 0; information while a brick is down.',
    ko: '연결된 브릭이 복구 대기 수를 알려주지 않으면 확인 불가(0으로 보지 않음). 브릭이 중단된 동안은 정보.',
  },
  GlusterMountMissing: {
    en: 'Nothing is mounted at the mount point: critical where slurmctld runs, else warning.',
    ko: '마운트 지점에 아무것도 없음. slurmctld가 도는 곳이면 심각, 아니면 경고.',
  },
  GlusterMountForeign: {
    en: 'Something other than fuse.glusterfs is mounted there: critical.',
    ko: '그 위치에 fuse.glusterfs가 아닌 것이 마운트돼 있으면 심각.',
  },
  GlusterMountHung: {
    en: 'statfs on the mount failed or hung: critical.',
    ko: '마운트의 statfs가 실패하거나 멈추면 심각.',
  },
  GlusterEntriesUnreadable: {
    en: 'The automatic repair on a controller found entries that answer EIO or whose GFIDs differ, and could not repair them: critical.',
    ko: '컨트롤러의 자동 복구가 EIO를 반환하거나 GFID가 서로 다른 항목을 발견했으나 복구하지 못하면 심각.',
  },
  GlusterHealStalled: {
    en: 'With all bricks connected, entries have waited for 5 minutes and none was healed: warning.',
    ko: '모든 브릭이 연결된 상태에서 항목이 5분 동안 대기하고 하나도 복구되지 않으면 경고.',
  },
  GlusterVersionsKept: {
    en: 'The directory .hpcha/kept of the volume holds versions that a repair replaced: information.',
    ko: '볼륨의 .hpcha/kept 디렉터리에 복구 중 교체된 버전이 있으면 정보.',
  },
  GlusterRepairNotWorking: {
    en: 'The last pass of the automatic repair failed, or its report is older than 15 minutes: warning.',
    ko: '자동 복구의 마지막 점검이 실패했거나 보고서가 15분보다 오래되면 경고.',
  },
  GlusterWriteCheckStale: {
    en: "The controller's own write check last succeeded more than 35 s ago: warning; more than 70 s: critical.",
    ko: '쓰기 점검의 마지막 성공이 35초를 넘으면 경고, 70초를 넘으면 심각.',
  },
  GlusterSelfHealDown: {
    en: 'Bricks run there and no self-heal daemon does: warning.',
    ko: '브릭은 도는데 자가 복구 데몬이 없으면 경고.',
  },
  GlusterVolumeUnseen: {
    en: 'The volume could not be asked of any controller: unknown.',
    ko: '어느 컨트롤러에서도 볼륨을 조회하지 못하면 확인 불가.',
  },
  GlusterVolumeBusy: {
    en: 'The volume does not answer, a controller is confirmed to be gone, and every other mount answers: warning.',
    ko: '볼륨 무응답이나 컨트롤러 중단이 확인됐고 나머지 마운트가 모두 응답하면 경고.',
  },
};

// The rules behind the findings about Redis, in a sentence each: when one is found, and how bad it is.

export const redisRules: Messages = {
  RedisNodeDown: {en: 'The unit does not run: warning.', ko: '유닛이 실행 중이 아니면 경고.'},
  RedisNotAnswering: {
    en: 'The unit runs and Redis does not answer: unknown, until its peers confirm that it is down.',
    ko: '유닛은 실행 중이나 무응답. 다른 노드가 중단을 확인할 때까지 알 수 없음.',
  },
  RedisAofFailing: {en: 'aof_last_write_status is not ok: critical.', ko: 'aof_last_write_status가 ok가 아니면 심각.'},
  RedisSaveFailing: {
    en: 'rdb_last_bgsave_status is not ok: critical where Redis then refuses writes, else warning.',
    ko: 'rdb_last_bgsave_status가 ok가 아님. 그 때문에 쓰기가 거부되면 심각, 아니면 경고.',
  },
  RedisMemoryHigh: {
    en: 'used_memory above 80 % of maxmemory: warning; above 95 %: critical.',
    ko: 'used_memory가 maxmemory의 80% 초과 경고, 95% 초과 심각.',
  },
  RedisEvicting: {en: 'evicted_keys grew between two samples: warning.', ko: '두 측정 사이 evicted_keys가 늘면 경고.'},
  RedisReplicaLinkDown: {
    en: 'master_link_status is not up: warning, critical after 60 s.',
    ko: 'master_link_status가 up이 아니면 경고, 60초가 지나면 심각.',
  },
  RedisReplicaSilent: {
    en: 'Nothing heard from the master for more than 10 s: warning.',
    ko: '마스터로부터 10초 넘게 소식이 없으면 경고.',
  },
  RedisReplicaLag: {
    en: 'More bytes behind than thresholds.redis_lag_bytes: warning.',
    ko: 'thresholds.redis_lag_bytes보다 많이 뒤처지면 경고.',
  },
  RedisNoReplica: {
    en: 'The master has no replica that would serve if promoted now: critical.',
    ko: '지금 승격해 서비스할 수 있는 복제본이 없으면 심각.',
  },
  RedisWritesRefused: {
    en: 'Fewer good replicas than min-replicas-to-write: the master refuses writes. Critical.',
    ko: '정상 복제본이 min-replicas-to-write보다 적어 쓰기가 거부되면 심각.',
  },
  RedisUnboundedLoss: {
    en: 'min-replicas-to-write is 0, or min-replicas-max-lag, which switches it off: a cut-off master goes on taking writes that will be lost. Warning.',
    ko: 'min-replicas-to-write가 0이거나 min-replicas-max-lag가 0이어서 꺼져 있으면 고립된 마스터의 쓰기가 유실될 수 있어 경고.',
  },
  RedisTwoMasters: {
    en: 'Two instances call themselves master and the sentinels do not agree on one: critical.',
    ko: '두 인스턴스가 마스터라 하고 센티널도 합의하지 못하면 심각.',
  },
  RedisSentinelsDisagree: {
    en: 'Sentinels name different masters: warning, critical if it was so in the sample before.',
    ko: '센티널들이 서로 다른 마스터를 말하면 경고, 앞 측정에서도 그랬으면 심각.',
  },
  RedisStaleMaster: {
    en: 'An instance calls itself master beside the one that the sentinels agree on: critical if it accepts writes, or stays longer than 10 s and failover-timeout.',
    ko: '센티널이 합의한 마스터 외에 마스터라 하는 인스턴스. 쓰기를 받거나 10초와 failover-timeout보다 오래 남으면 심각.',
  },
  RedisNoQuorum: {
    en: 'SENTINEL CKQUORUM does not answer OK: critical.',
    ko: 'SENTINEL CKQUORUM의 답이 OK가 아니면 심각.',
  },
  RedisSentinelsTooFew: {
    en: 'No sentinel tells of a quorum, and fewer units run than a failover takes: critical. Not while a controller that may run one was not seen.',
    ko: '쿼럼을 답하는 센티널이 없고 실행 중인 유닛이 페일오버에 필요한 수보다 적으면 심각. 센티널이 실행 중일 수 있는 컨트롤러를 확인하지 못한 동안은 제외.',
  },
  RedisMasterDownAgreed: {
    en: 'A sentinel flags the master o_down: a quorum agrees. Critical.',
    ko: '센티널이 마스터를 o_down으로 표시(쿼럼 합의)하면 심각.',
  },
  RedisMasterSuspected: {
    en: 'A sentinel flags the master s_down, alone: warning.',
    ko: '한 센티널만 마스터를 s_down으로 표시하면 경고.',
  },
  RedisSentinelTilt: {
    en: 'sentinel_tilt is 1: it distrusts its clock and does not act. Warning.',
    ko: 'sentinel_tilt가 1이면 시계를 믿지 못해 동작하지 않음. 경고.',
  },
  RedisClusterDown: {
    en: 'cluster_state is not ok on every node that answers: critical.',
    ko: '응답하는 모든 노드의 cluster_state가 ok가 아니면 심각.',
  },
  RedisClusterDisagreement: {
    en: 'Nodes differ about who owns which slots: warning, critical if they did in the sample before.',
    ko: '노드들의 슬롯 소유 의견이 다르면 경고, 앞 측정에서도 그랬으면 심각.',
  },
  RedisClusterColocatedMasters: {
    en: 'One controller holds so many masters that without it no majority is left: warning.',
    ko: '한 컨트롤러에 마스터가 몰려 그것을 잃으면 과반이 남지 않으면 경고.',
  },
};

// The rules behind findings about what Redis instances, sentinels and cluster nodes say of themselves and each other.

export const redisStateRules: Messages = {
  RedisLoading: {
    en: 'INFO says loading or async_loading: warning.',
    ko: 'INFO의 loading 또는 async_loading이 1이면 경고.',
  },
  RedisAofRewriteFailing: {
    en: 'aof_last_bgrewrite_status is not ok: warning.',
    ko: 'aof_last_bgrewrite_status가 ok가 아니면 경고.',
  },
  RedisNoPersistence: {
    en: 'appendonly is no and save is empty: warning.',
    ko: 'appendonly가 no이고 save가 비어 있으면 경고.',
  },
  RedisReplicaSyncing: {
    en: 'master_sync_in_progress is 1 and the link is not up yet: warning.',
    ko: 'master_sync_in_progress가 1이고 링크가 아직 up이 아니면 경고.',
  },
  RedisReplicaOfAnother: {
    en: 'master_host is not the master that all agree on: warning.',
    ko: 'master_host가 합의된 마스터가 아니면 경고.',
  },
  RedisReplicaWritable: {en: 'slave_read_only is 0: warning.', ko: 'slave_read_only가 0이면 경고.'},
  RedisNoMaster: {
    en: 'No instance calls itself master, and none that could is unseen: critical.',
    ko: '마스터라 하는 인스턴스가 없고 확인하지 못한 것도 없으면 심각.',
  },
  RedisFailoverUnderWay: {
    en: 'A replica calls itself master and the sentinels still name the old one, which is down: critical until they agree.',
    ko: '복제본이 마스터라 하나 센티널은 아직 중단된 옛 마스터를 지목. 합의할 때까지 심각.',
  },
  RedisMasterLost: {
    en: 'The master that the sentinels name is on a controller that is gone, and nobody is promoted yet: critical.',
    ko: '센티널이 지목한 마스터의 컨트롤러가 사라졌고 아직 승격이 없으면 심각.',
  },
  RedisSentinelDown: {
    en: 'The unit of the sentinel does not run: warning.',
    ko: '센티널 유닛이 실행 중이 아니면 경고.',
  },
  RedisSentinelNotAnswering: {
    en: 'The sentinel runs and does not say what it knows of the master: unknown.',
    ko: '센티널은 도는데 마스터에 대해 답하지 않으면 확인 불가.',
  },
  RedisStaleSentinels: {
    en: 'num-other-sentinels is above the number of the other controllers: warning.',
    ko: 'num-other-sentinels가 다른 컨트롤러 수보다 많으면 경고.',
  },
  RedisSentinelsMissing: {
    en: 'num-other-sentinels is below the number of the other controllers: warning.',
    ko: 'num-other-sentinels가 다른 컨트롤러 수보다 적으면 경고.',
  },
  RedisClusterStateFail: {
    en: 'cluster_state is fail on this node and ok on another: critical.',
    ko: '이 노드의 cluster_state는 fail인데 다른 노드는 ok이면 심각.',
  },
  RedisClusterSlotsMissing: {
    en: 'cluster_slots_assigned is not 16384: critical.',
    ko: 'cluster_slots_assigned가 16384가 아니면 심각.',
  },
  RedisClusterSlotsFailing: {
    en: 'cluster_slots_fail above 0: critical.',
    ko: 'cluster_slots_fail이 0보다 크면 심각.',
  },
  RedisClusterSlotsSuspected: {
    en: 'cluster_slots_pfail above 0 and none failed: warning.',
    ko: 'cluster_slots_pfail이 0보다 크고 실패한 슬롯은 없으면 경고.',
  },
  RedisClusterTooSmall: {
    en: 'Fewer than three masters own slots: warning; after one loss no majority can vote.',
    ko: '슬롯을 가진 마스터가 셋 미만이면 경고. 하나를 잃으면 과반 투표가 불가능.',
  },
  RedisClusterNodeFailed: {
    en: 'The cluster’s own nodes flag it as fail, a majority agrees: warning.',
    ko: '클러스터 노드들이 fail로 표시(과반 합의)하면 경고.',
  },
  RedisClusterNodeSuspected: {
    en: 'A node flags it as fail?, alone until a majority agrees: warning.',
    ko: '한 노드가 fail?로 표시하면 경고. 과반이 합의하기 전까지는 의심.',
  },
  RedisClusterLeftover: {
    en: 'A node is listed with the flags handshake or noaddr: warning.',
    ko: 'handshake 또는 noaddr 표시의 노드가 목록에 남아 있으면 경고.',
  },
};
