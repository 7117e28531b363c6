// When each finding about Galera is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const galeraRules = {
  GaleraNotDeployedHere: {
    en: 'Warning if the configuration enables MariaDB on the controller and only other controllers have it.',
    ko: '경고: 설정에서 MariaDB를 사용하는 컨트롤러인데 다른 컨트롤러에만 배포된 경우.',
  },
  GaleraSplitBrain: {
    en: 'Critical if Primary members have different state UUIDs, or two consecutive samples show two disjoint Primary views. The view of a joiner does not count.',
    ko: '심각: Primary 멤버의 state UUID가 서로 다르거나, 겹치지 않는 Primary 뷰 두 개가 두 번 연속 측정된 경우. joiner의 뷰는 제외합니다.',
  },
  GaleraViewsDiffer: {
    en: 'Warning if one sample shows two disjoint Primary views, or while a server shows an outdated view. A normal view change can cause both briefly.',
    ko: '경고: 겹치지 않는 Primary 뷰가 한 번 측정되었거나 서버가 이전 뷰를 표시하는 경우. 둘 다 정상적인 뷰 변경 중에도 잠시 나타날 수 있습니다.',
  },
  GaleraNonPrimary: {
    en: 'Critical if servers respond and none of them is in a Primary component.',
    ko: '심각: 응답하는 서버 중 Primary 컴포넌트에 속한 서버가 없는 경우.',
  },
  GaleraAllDown: {
    en: 'Critical if every database controller was read and none has a server process. An unreachable controller never counts as down. After a clean shutdown (one node has safe_to_bootstrap: 1, every seqno is known and none is higher) the remedy is start. Otherwise it is bootstrap-galera, which recovers the seqnos.',
    ko: '심각: 모든 데이터베이스 컨트롤러를 조회했고 서버 프로세스가 하나도 없는 경우. 접속할 수 없는 컨트롤러는 다운으로 보지 않습니다. 정상 종료 후(safe_to_bootstrap: 1인 노드가 하나이고, 모든 seqno를 알며, 더 높은 seqno가 없음)에는 start로, 그 밖에는 seqno를 복구하는 bootstrap-galera로 조치합니다.',
  },
  GaleraUnobservable: {
    en: 'Unknown if no server responds to SQL and at least one database controller could not be read.',
    ko: '확인 불가: SQL에 응답하는 서버가 없고 조회하지 못한 데이터베이스 컨트롤러가 있는 경우.',
  },
  GaleraWaitsForPrimary: {
    en: 'Critical if every database controller was read, no server responds to SQL, and at least one server is still starting.',
    ko: '심각: 모든 데이터베이스 컨트롤러를 조회했으나 SQL에 응답하는 서버가 없고, 시작 중인 서버가 있는 경우.',
  },
  GaleraMembersMissing: {
    en: 'Critical if no reachable server is Primary and the other database controllers are unreachable from their peers too. The suggested command contains the overrides for those controllers.',
    ko: '심각: 접속 가능한 서버 중 Primary가 없고 나머지 데이터베이스 컨트롤러에는 피어도 접속할 수 없는 경우. 조치 명령에는 해당 컨트롤러의 --override가 포함됩니다.',
  },
  GaleraPartitionMinority: {
    en: 'Critical if a server responds but is not in the Primary component that the others form. A server that was voted out (Inconsistent) must be restarted and rebuilt by SST. That remedy is suggested only if all the others are Synced in one Primary component and this server has no state UUID or seqno that they lack.',
    ko: '심각: 응답하는 서버가 다른 서버들의 Primary 컴포넌트에 속하지 않은 경우. 투표로 제외된 서버(Inconsistent)는 재시작해 SST로 재구성해야 합니다. 이 조치는 나머지가 모두 하나의 Primary 컴포넌트에서 Synced이고 이 서버에만 있는 state UUID나 seqno가 없을 때만 제시됩니다.',
  },
  GaleraNodeDown: {
    en: 'Warning if the controller has no MariaDB server process while the others are Primary.',
    ko: '경고: 컨트롤러에 MariaDB 서버 프로세스가 없고 나머지는 Primary인 경우.',
  },
  GaleraNodeLost: {
    en: 'Warning if the controller is unreachable and the Primary component does not list it.',
    ko: '경고: 컨트롤러에 접속할 수 없고 Primary 멤버 목록에도 없는 경우.',
  },
  GaleraUnknownMember: {
    en: 'Warning if, in two samples, the component lists a controller that has no server process.',
    ko: '경고: 서버 프로세스가 없는 컨트롤러가 두 번의 측정에서 멤버 목록에 있는 경우.',
  },
  GaleraForeignNode: {
    en: 'Critical if the component lists an address that belongs to no controller, or more members than are configured.',
    ko: '심각: 멤버 목록에 컨트롤러가 아닌 주소가 있거나 멤버 수가 설정보다 많은 경우.',
  },
  GaleraSizeCritical: {
    en: 'Critical if only one member of three or more is left, or fewer than half of the configured members.',
    ko: '심각: 3대 이상 중 한 대만 남았거나 설정된 멤버의 절반 미만이 남은 경우.',
  },
  GaleraArbitratorMissing: {
    en: 'Warning if an arbitrator is configured and the component has no member without an address.',
    ko: '경고: 중재 노드가 설정되어 있는데 컴포넌트에 주소 없는 멤버가 없는 경우.',
  },
  GaleraEvenSize: {
    en: 'Info if the number of database servers is even and there is no arbitrator.',
    ko: '정보: 데이터베이스 서버가 짝수이고 중재 노드가 없는 경우.',
  },
  GaleraJoining: {
    en: 'Warning if wsrep_local_state is 1 or 3, or a state transfer is running.',
    ko: '경고: wsrep_local_state가 1 또는 3이거나 상태 전송 중인 경우.',
  },
  GaleraDonor: {
    en: 'Warning if wsrep_local_state is 2 (Donor/Desynced). The node still counts as a member.',
    ko: '경고: wsrep_local_state가 2(Donor/Desynced)인 경우. 도너도 멤버로 계산합니다.',
  },
  GaleraSqlSilent: {
    en: 'Unknown if the process is running, SQL gets no response, and the cluster still lists the server. Critical if the cluster does not list it.',
    ko: '확인 불가: 프로세스는 실행 중이나 SQL에 응답하지 않고 멤버 목록에는 있는 경우. 심각: 멤버 목록에도 없는 경우.',
  },
  GaleraNotSynced: {
    en: 'Critical if a Primary member has a wsrep_local_state other than 1 to 4.',
    ko: '심각: Primary 멤버의 wsrep_local_state가 1~4가 아닌 경우.',
  },
  GaleraDataDiffers: {
    en: 'Critical if the last comparison found an InnoDB table that differs between the servers, or is missing or unreadable on some.',
    ko: '심각: 마지막 비교에서 서버 간에 내용이 다르거나, 일부 서버에서 없거나 읽을 수 없는 InnoDB 테이블을 찾은 경우.',
  },
  GaleraNotCompared: {
    en: 'Warning if no server could read a table in the last comparison, or if the table changed too fast.',
    ko: '경고: 마지막 비교에서 어느 서버도 테이블을 읽지 못했거나 테이블이 너무 빠르게 바뀐 경우.',
  },
  GaleraComparisonOld: {
    en: 'Warning if the last comparison is at least 3 days old, all servers are Synced, and database.compare_at is not false. Before the first result, the days count from the setup of the nightly run.',
    ko: '경고: 모든 서버가 Synced이고 database.compare_at이 false가 아닌데 마지막 비교 후 3일 이상 지난 경우. 첫 결과가 없으면 야간 비교를 설정한 시점부터 셉니다.',
  },
  GaleraComparisonUnread: {
    en: 'Info if /var/lib/hpcha/galera-comparison.json is damaged, or the command that reads it fails.',
    ko: '정보: /var/lib/hpcha/galera-comparison.json이 손상되었거나 이 파일을 읽는 명령이 실패한 경우.',
  },
  GaleraInconsistent: {
    en: 'Critical if wsrep_local_state_comment begins with Inconsistent.',
    ko: '심각: wsrep_local_state_comment가 Inconsistent로 시작하는 경우.',
  },
  GaleraNotReady: {
    en: 'Critical if wsrep_ready or wsrep_connected is not ON and the node is not joining.',
    ko: '심각: 합류 중이 아닌데 wsrep_ready 또는 wsrep_connected가 ON이 아닌 경우.',
  },
  GaleraOwnHistory: {
    en: 'Critical if wsrep_local_state_uuid differs from wsrep_cluster_state_uuid on a Synced node. Warning in any other state.',
    ko: '심각: Synced 노드의 wsrep_local_state_uuid가 wsrep_cluster_state_uuid와 다른 경우. 경고: 그 밖의 상태에서 다른 경우.',
  },
  GaleraEvicted: {
    en: 'Critical if wsrep_evs_evict_list is not empty.',
    ko: '심각: wsrep_evs_evict_list가 비어 있지 않은 경우.',
  },
  GaleraQueue: {
    en: 'Warning if the receive queue is above 16 or the send queue above 10 in two consecutive samples. Critical above 100. Info after one sample.',
    ko: '경고: 두 번 연속 수신 큐가 16을 넘거나 송신 큐가 10을 넘는 경우. 심각: 100을 넘는 경우. 정보: 한 번만 측정된 경우.',
  },
  GaleraLinkFlaps: {
    en: 'Warning if wsrep_evs_state is not OPERATIONAL in two samples. Critical after 30 s.',
    ko: '경고: wsrep_evs_state가 두 번의 측정에서 OPERATIONAL이 아닌 경우. 심각: 30초 동안 지속된 경우.',
  },
  GaleraPeerDelayed: {
    en: 'Warning if wsrep_evs_delayed lists a peer in two samples. Critical if it lists the same peer for 5 minutes.',
    ko: '경고: wsrep_evs_delayed에 두 번 연속 피어가 있는 경우. 심각: 같은 피어가 5분 동안 있는 경우.',
  },
  GaleraDesynced: {
    en: 'Warning if wsrep_desync_count is above 0 in two samples, and either wsrep_desync is ON or no node is joining and no transfer is running.',
    ko: '경고: wsrep_desync_count가 두 번의 측정에서 0보다 크고, wsrep_desync가 ON이거나 합류 중인 노드도 상태 전송도 없는 경우.',
  },
  GaleraNotApplying: {
    en: 'Warning if wsrep_last_committed of a Synced node is unchanged for 5 s while another member is ahead. It becomes GaleraStalled when flow control starts.',
    ko: '경고: 다른 멤버가 앞서 있는데도 Synced 노드의 wsrep_last_committed가 5초 동안 그대로인 경우. 흐름 제어가 시작되면 GaleraStalled로 바뀝니다.',
  },
  GaleraStalled: {
    en: 'Critical if wsrep_flow_control_requested is true and wsrep_last_committed is unchanged in two samples at least 2 s apart, while another node is ahead.',
    ko: '심각: 2초 이상 간격의 두 측정에서 wsrep_flow_control_requested가 true이고 wsrep_last_committed가 같으며, 다른 노드가 앞서 있는 경우.',
  },
  GaleraFlowControl: {
    en: 'Warning if flow control paused the node for more than 5 % of the time between two samples. Critical above 25 %, unless the node is a donor.',
    ko: '경고: 두 측정 사이에 흐름 제어로 중지된 시간이 5%를 넘는 경우. 심각: 도너가 아닌데 25%를 넘는 경우.',
  },
  GaleraConnections: {
    en: 'Warning if Threads_connected is above 80 % of max_connections. Critical above 95 %.',
    ko: '경고: Threads_connected가 max_connections의 80%를 넘는 경우. 심각: 95%를 넘는 경우.',
  },
  GaleraLag: {
    en: 'Warning if the last committed seqnos of nodes with the same state UUID differ by more than 1,000 in two samples. Info after one sample.',
    ko: '경고: state UUID가 같은 노드의 마지막 커밋 seqno 차이가 두 번 연속 1,000을 넘는 경우. 정보: 한 번만 측정된 경우.',
  },
  GaleraAddressEmpty: {
    en: 'Critical if wsrep_cluster_address in the option files lists no members.',
    ko: '심각: 옵션 파일의 wsrep_cluster_address에 멤버가 없는 경우.',
  },
  GaleraAddressIncomplete: {
    en: 'Warning if wsrep_cluster_address does not list every database server.',
    ko: '경고: wsrep_cluster_address에 빠진 데이터베이스 서버가 있는 경우.',
  },
  GaleraStaleBootstrap: {
    en: 'Warning if a leftover setting would turn a start into a bootstrap. Critical if two samples show it. While hpcha-tui bootstraps a server, the temporary flag of galera_new_cluster is not reported.',
    ko: '경고: 시작을 부트스트랩으로 바꾸는 설정이 남아 있는 경우. 심각: 두 번 연속 측정된 경우. hpcha-tui가 서버를 부트스트랩하는 동안에는 galera_new_cluster의 임시 플래그를 보고하지 않습니다.',
  },
  GaleraIgnoresQuorum: {
    en: 'Critical if pc.ignore_quorum or pc.ignore_sb is enabled.',
    ko: '심각: pc.ignore_quorum 또는 pc.ignore_sb가 켜져 있는 경우.',
  },
  GaleraWithoutTls: {
    en: 'Warning if socket.ssl is off on a server that hpcha-tui has configured.',
    ko: '경고: hpcha-tui가 설정한 서버에서 socket.ssl이 꺼져 있는 경우.',
  },
  GaleraAcceptsPlaintext: {
    en: 'Warning if socket.dynamic is on, on a server that hpcha-tui has configured.',
    ko: '경고: hpcha-tui가 설정한 서버에서 socket.dynamic이 켜져 있는 경우.',
  },
  GaleraFlushOff: {
    en: 'Warning if innodb_flush_log_at_trx_commit is 0. Info if the configuration requests that value.',
    ko: '경고: innodb_flush_log_at_trx_commit이 0인 경우. 정보: 설정에서 그 값을 지정한 경우.',
  },
  GaleraReadOnly: {en: 'Warning if read_only is ON.', ko: '경고: read_only가 ON인 경우.'},
  GaleraRejectsQueries: {
    en: 'Warning if wsrep_reject_queries is not NONE.',
    ko: '경고: wsrep_reject_queries가 NONE이 아닌 경우.',
  },
  GaleraNamesDiffer: {
    en: 'Critical if the option files of the servers set different values of wsrep_cluster_name.',
    ko: '심각: 서버마다 옵션 파일의 wsrep_cluster_name이 다른 경우.',
  },
  GaleraVersionsDiffer: {
    en: 'Warning if the nodes run different versions. Critical if they run MariaDB long-term series that are not adjacent.',
    ko: '경고: 노드의 버전이 서로 다른 경우. 심각: MariaDB 장기 지원 계열이 서로 인접하지 않은 경우.',
  },
  GaleraSlowDetection: {
    en: 'Info if evs.suspect_timeout is PT5S or longer.',
    ko: '정보: evs.suspect_timeout이 PT5S 이상인 경우.',
  },
} satisfies MessagesByCode;
