// Messages of the findings about Galera, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const galeraMessages = defineMessages({
  GaleraNotDeployedHere: {
    en: 'Galera is configured for {host} but is not deployed there',
    ko: '{host}에 Galera가 설정되어 있지만 배포되지 않았습니다',
  },
  GaleraSplitBrain: withAdvice({
    en: [
      'Galera split-brain ({kind}): {names} are in separate Primary components.',
      'Stop the clients that write and do not restart MariaDB. Then run hpcha-tui resolve-split-brain.',
    ],
    ko: [
      'Galera 스플릿 브레인({kind}): {names}이(가) 서로 다른 Primary 컴포넌트에 있습니다.',
      '쓰기 클라이언트를 중지하고 MariaDB는 재시작하지 마십시오. 그다음 hpcha-tui resolve-split-brain을 실행하십시오.',
    ],
  }),
  GaleraViewsDiffer: {
    en: 'Primary members report different member lists ({names}): a view change, a blocked server or the start of a split-brain',
    ko: 'Primary 멤버들의 멤버 목록이 다릅니다({names}). 뷰 변경 중이거나, 서버가 멈춰 있거나, 스플릿 브레인의 시작입니다',
  },
  GaleraNonPrimary: withAdvice({
    en: [
      'Galera has no Primary component: MariaDB on {names} is running but refuses queries.',
      'Do not restart it. Check the network, then run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      'Galera에 Primary 컴포넌트가 없습니다. {names}의 MariaDB가 실행 중이지만 쿼리를 거부합니다.',
      '재시작하지 마십시오. 네트워크를 확인한 뒤 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraAllDown: withAdvice({
    en: ['All {count} database servers are down.', 'Run hpcha-tui {remedy}.'],
    ko: ['데이터베이스 서버 {count}대가 모두 다운되었습니다.', 'hpcha-tui {remedy} 명령을 실행하십시오.'],
  }),
  GaleraUnobservable: withAdvice({
    en: [
      'No database server responded, and the state of {names} is unknown. A server there may still be Primary.',
      'Check the connection and run systemctl status mariadb there before any bootstrap.',
    ],
    ko: [
      '응답한 데이터베이스 서버가 없고 {names}의 상태를 알 수 없습니다. 해당 서버가 아직 Primary일 수 있습니다.',
      '부트스트랩하기 전에 연결을 확인하고 해당 호스트에서 systemctl status mariadb를 실행하십시오.',
    ],
  }),
  GaleraWaitsForPrimary: withAdvice({
    en: [
      'No database server answers queries. MariaDB on {names} is starting and waits for a Primary component.',
      'If no automatic recovery follows within two minutes, run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '쿼리에 응답하는 데이터베이스 서버가 없습니다. {names}의 MariaDB가 시작 중이며 Primary 컴포넌트를 기다리고 있습니다.',
      '2분 안에 자동 복구가 시작되지 않으면 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraMembersMissing: withAdvice({
    en: [
      'No reachable database server is Primary, and {names} cannot be reached.',
      'Bring {names} back online. Use the override only after you have confirmed that {names} is powered off: commits that exist only there are lost.',
    ],
    ko: [
      '접속 가능한 데이터베이스 서버 중 Primary가 없고 {names}에 접속할 수 없습니다.',
      '{names}을(를) 복구하십시오. --override는 {names}의 전원이 꺼진 것을 확인한 뒤에만 사용하십시오. 해당 호스트에만 있는 커밋은 유실됩니다.',
    ],
  }),
  GaleraPartitionMinority: {
    en: '{host} is outside the Primary component ({status}) and refuses queries; the other servers continue',
    ko: '{host}이(가) Primary 컴포넌트 밖에 있어({status}) 쿼리를 거부합니다. 다른 서버는 계속 서비스합니다',
  },
  GaleraNodeDown: {
    en: 'MariaDB on {host} is not running ({state})',
    ko: '{host}의 MariaDB가 실행 중이 아닙니다({state})',
  },
  GaleraNodeLost: {
    en: '{host} has dropped out of the Galera cluster',
    ko: '{host}이(가) Galera 클러스터에서 이탈했습니다',
  },
  GaleraUnknownMember: {
    en: 'Galera lists {host} as a member, but MariaDB is not running there',
    ko: 'Galera 멤버 목록에 {host}이(가) 있지만 해당 호스트의 MariaDB는 실행 중이 아닙니다',
  },
  GaleraForeignNode: {
    en: 'The Galera cluster has members that are not in the configuration: {names} (configured members: {wanted})',
    ko: '설정에 없는 노드가 Galera 클러스터에 있습니다: {names} (설정된 멤버: {wanted})',
  },
  GaleraSizeCritical: {
    en: 'Galera has only {size} of {wanted} members; another failure would stop the database',
    ko: 'Galera 멤버가 {wanted}대 중 {size}대뿐입니다. 장애가 더 발생하면 데이터베이스가 중지됩니다',
  },
  GaleraArbitratorMissing: {
    en: 'The arbitrator (garbd) on {host} is not in the Galera cluster ({state})',
    ko: '{host}의 중재 노드(garbd)가 Galera 클러스터에 없습니다({state})',
  },
  GaleraEvenSize: {
    en: 'Galera has {count} servers and no arbitrator; an even network split would stop both halves',
    ko: '중재 노드 없이 Galera 서버가 {count}대입니다. 네트워크가 절반으로 단절되면 양쪽 모두 중지됩니다',
  },
  GaleraJoining: {
    en: 'MariaDB on {host} is joining the cluster (IST or SST) and does not serve queries yet',
    ko: '{host}의 MariaDB가 클러스터에 합류 중이어서(IST 또는 SST) 아직 쿼리를 처리하지 않습니다',
  },
  GaleraDonor: {
    en: '{host} is the donor of a state transfer ({state})',
    ko: '{host}이(가) 상태 전송의 도너(donor)입니다({state})',
  },
  GaleraSqlSilent: {
    en: 'MariaDB on {host} is running but does not respond: {error}',
    ko: '{host}의 MariaDB가 실행 중이지만 응답하지 않습니다: {error}',
  },
  GaleraNotSynced: {
    en: 'MariaDB on {host} is not Synced: {state}',
    ko: '{host}의 MariaDB가 Synced 상태가 아닙니다: {state}',
  },
  GaleraDataDiffers: {
    en: 'The database servers have different data ({sides}); tables: {count}, first {table}, compared at {time} UTC',
    ko: '데이터베이스 서버 간에 데이터가 다릅니다({sides}). {table} 등 테이블 {count}개, 비교 시각 {time} UTC',
  },
  GaleraNotCompared: {
    en: 'Some tables could not be compared between the database servers; tables: {count}, first {table}',
    ko: '데이터베이스 서버 간에 비교하지 못한 테이블이 있습니다. {table} 등 {count}개',
  },
  GaleraComparisonOld: {
    en: 'The data of the database servers has not been compared for {days} days',
    ko: '데이터베이스 서버 간 데이터가 {days}일 동안 비교되지 않았습니다',
  },
  GaleraComparisonUnread: {
    en: 'The last comparison of the database servers cannot be read on {host}',
    ko: '{host}에서 데이터베이스 서버의 마지막 비교 결과를 읽을 수 없습니다',
  },
  GaleraInconsistent: {
    en: 'The data on {host} is inconsistent with the cluster ({state}); the node must be rebuilt by SST',
    ko: '{host}의 데이터가 클러스터와 일치하지 않아({state}) SST로 재구성해야 합니다',
  },
  GaleraNotReady: {
    en: 'MariaDB on {host} refuses queries: {fields} is OFF',
    ko: '{host}의 MariaDB가 쿼리를 거부합니다: {fields}이(가) OFF입니다',
  },
  GaleraOwnHistory: {
    en: '{host} has a different state UUID ({own}) than the cluster ({cluster})',
    ko: '{host}의 state UUID({own})가 클러스터({cluster})와 다릅니다',
  },
  GaleraEvicted: withAdvice({
    en: ['{host} has evicted Galera members: {list}.', 'Restart MariaDB on the evicted members.'],
    ko: ['{host}이(가) 다음 Galera 멤버를 제외했습니다: {list}.', '제외된 멤버의 MariaDB를 재시작하십시오.'],
  }),
  GaleraQueue: {
    en: 'The Galera {queue} queue on {host} has {length} entries',
    ko: '{host}의 Galera {queue} 큐 길이가 {length}입니다',
  },
  GaleraLinkFlaps: {
    en: 'Galera group communication on {host} is in state {state}; the network link may be flapping',
    ko: '{host}의 Galera 그룹 통신 상태가 {state}입니다. 네트워크 링크가 불안정할 수 있습니다',
  },
  GaleraPeerDelayed: withAdvice({
    en: ['{host} reports delayed Galera peers: {delayed}.', 'Check network latency and packet loss.'],
    ko: ['{host}에서 Galera 피어의 응답이 지연됩니다: {delayed}.', '네트워크 지연과 패킷 손실을 확인하십시오.'],
  }),
  GaleraDesynced: {
    en: 'MariaDB on {host} is desynced (wsrep_desync_count {count}) without a state transfer; a backup may have caused this',
    ko: '{host}의 MariaDB가 상태 전송 없이 desync 상태입니다(wsrep_desync_count {count}). 백업이 원인일 수 있습니다',
  },
  GaleraFlowControl: {
    en: 'Flow control paused replication on {host} for {percent} % of the time',
    ko: '{host}의 복제가 전체 시간의 {percent}% 동안 흐름 제어로 일시 중지되었습니다',
  },
  GaleraNotApplying: {
    en: 'MariaDB on {host} has applied no change since seqno {seqno}, so it returns old data and its own writes wait',
    ko: '{host}의 MariaDB가 seqno {seqno} 이후 변경을 적용하지 않아 이전 데이터를 반환하며, 이 서버의 쓰기는 대기 중입니다',
  },
  GaleraStalled: {
    en: 'MariaDB on {host} has applied no change since seqno {seqno}, which blocks writes on all database servers',
    ko: '{host}의 MariaDB가 seqno {seqno} 이후 변경을 적용하지 않아 모든 데이터베이스 서버의 쓰기가 멈췄습니다',
  },
  GaleraConnections: {
    en: 'MariaDB on {host} uses {used} of {most} connections ({percent} %)',
    ko: '{host}의 MariaDB가 연결 {most}개 중 {used}개를 사용 중입니다({percent}%)',
  },
  GaleraLag: {
    en: 'Galera members are {count} transactions apart',
    ko: 'Galera 멤버 간 트랜잭션 차이가 {count}개입니다',
  },
  GaleraAddressEmpty: {
    en: 'wsrep_cluster_address on {host} lists no members ("{address}"); its next start would create a second cluster',
    ko: '{host}의 wsrep_cluster_address에 멤버가 없습니다("{address}"). 다음에 시작하면 두 번째 클러스터가 만들어집니다',
  },
  GaleraAddressIncomplete: {
    en: 'wsrep_cluster_address on {host} does not list {names}',
    ko: '{host}의 wsrep_cluster_address에 {names}이(가) 빠져 있습니다',
  },
  GaleraStaleBootstrap: {
    en: 'A leftover setting on {host} would bootstrap a new cluster at the next start: {what}',
    ko: '{host}에 남은 설정 때문에 다음 시작 시 새 클러스터가 부트스트랩됩니다: {what}',
  },
  GaleraIgnoresQuorum: {
    en: '{option} is enabled on {host}; after a network partition both sides would accept writes',
    ko: '{host}에 {option}이(가) 켜져 있습니다. 네트워크가 단절되면 양쪽 모두 쓰기를 허용합니다',
  },
  GaleraWithoutTls: {
    en: 'Galera on {host} replicates without TLS, and asks a joiner for no certificate',
    ko: '{host}의 Galera가 TLS 없이 복제하며 합류하는 노드에 인증서를 요구하지 않습니다',
  },
  GaleraAcceptsPlaintext: {
    en: 'Galera on {host} uses TLS, but still accepts members without it',
    ko: '{host}의 Galera가 TLS를 사용하지만 TLS 없는 멤버도 아직 허용합니다',
  },
  GaleraFlushOff: {
    en: 'innodb_flush_log_at_trx_commit is 0 on {host}; a power outage of all controllers would lose acknowledged commits',
    ko: '{host}의 innodb_flush_log_at_trx_commit이 0입니다. 모든 컨트롤러가 정전되면 완료 응답을 받은 커밋이 유실됩니다',
  },
  GaleraReadOnly: {en: 'MariaDB on {host} is read-only', ko: '{host}의 MariaDB가 읽기 전용입니다'},
  GaleraRejectsQueries: {
    en: 'MariaDB on {host} rejects queries (wsrep_reject_queries={value})',
    ko: '{host}의 MariaDB가 쿼리를 거부합니다(wsrep_reject_queries={value})',
  },
  GaleraNamesDiffer: {
    en: 'The database servers have different values of wsrep_cluster_name: {names}',
    ko: '데이터베이스 서버마다 wsrep_cluster_name이 다릅니다: {names}',
  },
  GaleraVersionsDiffer: withAdvice({
    en: ['Galera members run different versions: {versions}.', 'Finish the upgrade.'],
    ko: ['Galera 멤버의 버전이 서로 다릅니다: {versions}.', '업그레이드를 완료하십시오.'],
  }),
  GaleraSlowDetection: {
    en: 'evs.suspect_timeout is {suspect} on {host}, so a member failure blocks all writes for about {seconds} s',
    ko: '{host}의 evs.suspect_timeout이 {suspect}입니다. 멤버 장애 시 모든 쓰기가 약 {seconds}초 동안 중지됩니다',
  },
});
