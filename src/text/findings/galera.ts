// Messages about Galera by code: findings, what stands against bringing it back, copies of its databases.

import {defineMessages} from '../../core/message.ts';

export const galeraMessages = defineMessages({
  GaleraNotDeployedHere: {
    en: 'Galera is not deployed on {host}, though the cluster has it',
    ko: '클러스터에는 Galera가 있지만 {host}에는 배포되지 않았습니다',
  },
  GaleraSplitBrain: {
    en: 'Galera has split ({kind}): {names} are Primary apart from each other. Stop the writers; do not restart anything',
    ko: 'Galera 스플릿 브레인({kind}): {names}이(가) 서로 분리된 채 Primary입니다. 쓰기를 멈추고 아무것도 재시작하지 마십시오',
  },
  GaleraViewsDiffer: {
    en: 'Primary members disagree on who is in the cluster ({names}): a change of view, or the start of a split',
    ko: 'Primary 멤버들의 멤버 목록이 다릅니다({names}): 뷰 변경 중이거나 스플릿 브레인의 시작입니다',
  },
  GaleraNonPrimary: {
    en: 'no Primary component: {names} run but refuse queries. Do not restart them',
    ko: 'Primary 컴포넌트가 없습니다: {names}이(가) 실행 중이지만 쿼리를 거부합니다. 재시작하지 마십시오',
  },
  GaleraAllDown: {
    en: 'all {count} database servers were seen to be down; what brings them back: {remedy}',
    ko: '데이터베이스 서버 {count}대가 모두 다운된 것이 확인되었습니다. 되살리는 명령: {remedy}',
  },
  GaleraUnobservable: {
    en: 'No database server answered, and the state of {names} is unknown. A server there may still be Primary. Check the connection and run systemctl status mariadb there before any bootstrap.',
    ko: '응답한 데이터베이스 서버가 없고 {names}의 상태를 알 수 없습니다. 그곳의 서버가 아직 Primary일 수 있습니다. 부트스트랩하기 전에 연결을 확인하고 그곳에서 systemctl status mariadb를 실행하십시오.',
  },
  GaleraWaitsForPrimary: {
    en: 'No database server answers queries. MariaDB on {names} is starting and waits for a Primary component. If no automatic recovery follows within two minutes, run bootstrap-galera.',
    ko: '쿼리에 응답하는 데이터베이스 서버가 없습니다. {names}의 MariaDB가 시작 중이며 Primary 컴포넌트를 기다리고 있습니다. 2분 안에 자동 복구가 시작되지 않으면 bootstrap-galera를 실행하십시오.',
  },
  GaleraMembersMissing: {
    en: 'No reachable database server is Primary, and {names} cannot be reached. Bring {names} back. Use the override only after you have confirmed that {names} is powered off: commits that exist only there are lost.',
    ko: '접속 가능한 데이터베이스 서버 중 Primary가 없고 {names}에 접속할 수 없습니다. {names}을(를) 복구하십시오. --override는 {names}의 전원이 꺼진 것을 확인한 뒤에만 사용하십시오. 그곳에만 있는 커밋은 손실됩니다.',
  },
  GaleraPartitionMinority: {
    en: '{host} is not in the Primary component ({status}): it serves nothing while the others do',
    ko: '{host}이(가) Primary 컴포넌트에 없습니다({status}): 다른 서버만 서비스 중입니다',
  },
  GaleraNodeDown: {
    en: 'MariaDB on {host} does not run ({state})',
    ko: '{host}의 MariaDB가 실행 중이 아닙니다({state})',
  },
  GaleraNodeLost: {
    en: 'Galera has lost {host}: the other members no longer list it',
    ko: 'Galera에서 {host}이(가) 이탈했습니다. 다른 멤버의 목록에 없습니다',
  },
  GaleraUnknownMember: {
    en: 'Galera lists {host} as a member, but no server runs there',
    ko: 'Galera는 {host}을(를) 멤버로 표시하지만 그곳에는 서버가 실행 중이 아닙니다',
  },
  GaleraForeignNode: {
    en: 'somebody else is in this Galera cluster: {names} (configured members: {wanted})',
    ko: '설정에 없는 노드가 Galera 클러스터에 있습니다: {names} (설정된 멤버: {wanted})',
  },
  GaleraSizeCritical: {
    en: 'Galera lives on with {size} of {wanted} members: nothing else may fail',
    ko: 'Galera 멤버가 {wanted} 중 {size}뿐입니다. 더 이상 고장이 나면 안 됩니다',
  },
  GaleraArbitratorMissing: {
    en: 'the arbitrator on {host} is not in the Galera cluster ({state})',
    ko: '{host}의 중재 노드(arbitrator)가 Galera 클러스터에 없습니다({state})',
  },
  GaleraEvenSize: {
    en: '{count} database servers without an arbitrator: if they lose each other, both halves stop',
    ko: '중재 노드 없이 데이터베이스 서버가 {count}대입니다. 서로 단절되면 양쪽 모두 멈춥니다',
  },
  GaleraJoining: {
    en: 'MariaDB on {host} is joining: it receives the data and does not serve yet',
    ko: '{host}의 MariaDB가 합류 중입니다. 데이터를 받는 중이라 아직 서비스하지 않습니다',
  },
  GaleraDonor: {
    en: '{host} is the donor of a state transfer ({state})',
    ko: '{host}이(가) 상태 전송의 도너(donor)입니다({state})',
  },
  GaleraSqlSilent: {
    en: 'MariaDB on {host} runs but does not answer: {error}',
    ko: '{host}의 MariaDB가 실행 중이지만 응답하지 않습니다: {error}',
  },
  GaleraNotSynced: {en: '{host} is not synced: {state}', ko: '{host}이(가) 동기화되지 않았습니다: {state}'},
  GaleraInconsistent: {
    en: '{host} holds data that differ from the cluster ({state}): it must be rebuilt from another member',
    ko: '{host}의 데이터가 클러스터와 다릅니다({state}): 다른 멤버에서 다시 받아야 합니다',
  },
  GaleraNotReady: {
    en: '{host} refuses queries: {fields} is OFF',
    ko: '{host}이(가) 쿼리를 거부합니다: {fields}이(가) OFF입니다',
  },
  GaleraOwnHistory: {
    en: 'the data of {host} have a history of their own ({own}, the cluster {cluster})',
    ko: '{host}의 데이터 이력이 클러스터와 다릅니다 ({own}, 클러스터 {cluster})',
  },
  GaleraEvicted: {
    en: '{host} has evicted members: {list}. They must be restarted',
    ko: '{host}이(가) 다음 멤버를 제외했습니다: {list}. 제외된 멤버를 재시작해야 합니다',
  },
  GaleraQueue: {
    en: 'the {queue} queue of {host} is {length} long',
    ko: '{host}의 {queue} 큐 길이가 {length}입니다',
  },
  GaleraLinkFlaps: {
    en: 'the group communication of {host} is in state {state}: a link flaps',
    ko: '{host}의 그룹 통신 상태가 {state}입니다. 링크가 불안정합니다',
  },
  GaleraPeerDelayed: {
    en: '{host} hears some members late: {delayed}',
    ko: '{host}에서 일부 멤버의 응답이 지연됩니다: {delayed}',
  },
  GaleraDesynced: {
    en: '{host} is desynchronised ({count}) without a transfer: a backup may have left it so',
    ko: '{host}이(가) 전송 없이 비동기화(desync) 상태입니다({count}): 백업이 남긴 것일 수 있습니다',
  },
  GaleraFlowControl: {
    en: '{host} was held back by flow control {percent} % of the time',
    ko: '{host}이(가) 전체 시간의 {percent} % 동안 흐름 제어로 지연되었습니다',
  },
  GaleraConnections: {
    en: '{host} uses {used} of {most} connections ({percent} %)',
    ko: '{host}이(가) 연결 {most}개 중 {used}개를 사용 중입니다 ({percent} %)',
  },
  GaleraLag: {
    en: 'members are {count} transactions apart',
    ko: '멤버 간 트랜잭션 차이가 {count}개입니다',
  },
  GaleraAddressEmpty: {
    en: 'the files of {host} name no members ("{address}"): its next start would begin a second cluster',
    ko: '{host}의 설정에 멤버 목록이 없습니다("{address}"): 다음 시작 시 두 번째 클러스터가 만들어집니다',
  },
  GaleraAddressIncomplete: {
    en: 'wsrep_cluster_address of {host} lacks {names}',
    ko: '{host}의 wsrep_cluster_address에 {names}이(가) 빠져 있습니다',
  },
  GaleraStaleBootstrap: {
    en: 'something on {host} would make its next start a bootstrap: {what}',
    ko: '{host}의 다음 시작을 부트스트랩으로 만드는 잔여물이 있습니다: {what}',
  },
  GaleraIgnoresQuorum: {
    en: '{option} is on at {host}: a partition would let both sides write',
    ko: '{host}에 {option}이(가) 켜져 있습니다. 네트워크가 단절되면 양쪽 모두 쓰기를 허용합니다',
  },
  GaleraFlushOff: {
    en: 'innodb_flush_log_at_trx_commit is 0 on {host}: a power cut of all controllers loses acknowledged commits',
    ko: '{host}의 innodb_flush_log_at_trx_commit이 0입니다. 동시 정전 시 완료된 커밋을 잃습니다',
  },
  GaleraReadOnly: {en: 'MariaDB on {host} is read-only', ko: '{host}의 MariaDB가 읽기 전용입니다'},
  GaleraRejectsQueries: {
    en: 'MariaDB on {host} rejects queries (wsrep_reject_queries={value})',
    ko: '{host}의 MariaDB가 쿼리를 거부합니다 (wsrep_reject_queries={value})',
  },
  GaleraNamesDiffer: {
    en: 'database servers are configured for different clusters: {names}',
    ko: '데이터베이스 서버들이 서로 다른 클러스터 이름으로 설정되어 있습니다: {names}',
  },
  GaleraVersionsDiffer: {
    en: 'members run different versions: {versions}. Finish the upgrade',
    ko: '멤버들의 버전이 서로 다릅니다: {versions}. 업그레이드를 마치십시오',
  },
  GaleraSlowDetection: {
    en: 'evs.suspect_timeout is {suspect} on {host}: after the abrupt loss of a member all writes stand still for about {seconds} s. Phase 2 sets 1.5 s',
    ko: '{host}의 evs.suspect_timeout이 {suspect}입니다. 멤버를 갑자기 잃으면 모든 쓰기가 약 {seconds}초 멈춥니다. 2단계가 1.5초로 설정합니다',
  },
});

// Messages of refusals and notes about bringing Galera back, by code: what stands against it, and what to do.

export const recoverGaleraMessages = defineMessages({
  GaleraPrimaryExists: {
    en: '{names} are in a Primary component and serve. With a Primary nothing is ever bootstrapped; a stopped node is started into it (start --phase 2).',
    ko: '{names}이(가) Primary 컴포넌트에서 서비스 중입니다. Primary가 있으면 절대 부트스트랩하지 않습니다. 중지된 노드는 합류시키십시오(start --phase 2).',
  },
  GaleraUnseenWithPrimary: {
    en: '{host} cannot be reached from here ({why}), while {names} are Primary: unreachable is not down. Repair the way to {host}; its database needs no bootstrap.',
    ko: '여기서 {host}에 접속할 수 없지만({why}) {names}이(가) Primary입니다. 접속 불가는 다운이 아닙니다. {host}(으)로 가는 경로를 고치십시오. 부트스트랩은 필요 없습니다.',
  },
  GaleraBootstrapSplit: {
    en: 'Two database clusters serve writes apart from each other ({sides}). Bootstrapping would make it worse: stop the writers and use resolve-split-brain.',
    ko: '서로 떨어진 데이터베이스 클러스터 두 개가 쓰기를 받고 있습니다({sides}). 부트스트랩은 상황을 악화시킵니다. 쓰기를 멈추고 resolve-split-brain을 쓰십시오.',
  },
  GaleraBootstrapBusy: {
    en: 'MariaDB on {host} runs but is not ready ({state}). Killing it during a state transfer or a crash recovery can damage its data. Follow its progress there with journalctl -fu mariadb, then run this again. If it makes no progress, stop it with systemctl stop mariadb first.',
    ko: '{host}의 MariaDB가 실행 중이지만 준비되지 않았습니다({state}). 상태 전송이나 크래시 복구 중에 강제 종료하면 데이터가 손상될 수 있습니다. 그곳에서 journalctl -fu mariadb로 진행 상황을 확인한 뒤 다시 실행하십시오. 진행이 없으면 먼저 systemctl stop mariadb로 중지하십시오.',
  },
  GaleraUnseen: {
    en: '{host} could not be looked at ({why}); it may be alive, or ahead of the others. Make it reachable. Only if you have seen with your own eyes that it is powered off: --override GaleraUnseen:{host}; commits that only {host} holds are then lost.',
    ko: '{host}을(를) 확인할 수 없습니다({why}). 살아 있거나 더 앞서 있을 수 있습니다. 접속 가능하게 하십시오. 전원이 꺼진 것을 직접 확인한 경우에만 --override GaleraUnseen:{host}을(를) 쓰십시오. {host}에만 있는 커밋은 잃게 됩니다.',
  },
  GaleraUnseenAlive: {
    en: '{host} cannot be reached from here ({why}), but its database port answers {names}: it is alive and may be serving. Repair the way to it; there is no override for this.',
    ko: '여기서 {host}에 접속할 수 없지만({why}) 데이터베이스 포트가 {names}에 응답합니다. 살아서 서비스 중일 수 있습니다. 경로를 고치십시오. 이 거부는 --override로도 넘어갈 수 없습니다.',
  },
  GaleraBelowMajority: {
    en: 'Only {count} of {total} database controllers can be seen: commits that a majority acknowledged may be held by {names} alone. Bring one of them back. If that is impossible: --override GaleraBelowMajority.',
    ko: '데이터베이스 컨트롤러 {total}대 중 {count}대만 확인됩니다. 과반에 반영된 커밋이 {names}에만 있을 수 있습니다. 그중 하나를 복구하십시오. 불가능하면 --override GaleraBelowMajority를 쓰십시오.',
  },
  GaleraNothingToLead: {
    en: 'No database node holds data that a cluster could start from. A first cluster is made by setup (start --phase 2), which sees that really everybody is empty.',
    ko: '클러스터를 시작할 데이터가 있는 데이터베이스 노드가 없습니다. 첫 클러스터는 setup(start --phase 2)이 모두 비어 있음을 확인하고 만듭니다.',
  },
  GaleraDataNotRead: {
    en: 'The database on {host} could not be read ({why}). It may hold the data of the cluster. Restore the connection to {host}, then run this again.',
    ko: '{host}의 데이터베이스를 읽을 수 없습니다({why}). 클러스터의 데이터가 그곳에 있을 수 있습니다. {host} 연결을 복구한 뒤 다시 실행하십시오.',
  },
  GaleraNoPosition: {
    en: 'No database node can start the cluster: the recovery of the data failed on {names}. Read /run/hpcha/galera/recovery.log there and repair the cause. Then delete /run/hpcha/galera/recovered there and run this again.',
    ko: '클러스터를 시작할 수 있는 데이터베이스 노드가 없습니다. {names}에서 데이터 복구에 실패했습니다. 그곳의 /run/hpcha/galera/recovery.log를 확인해 원인을 해결한 뒤 /run/hpcha/galera/recovered를 삭제하고 다시 실행하십시오.',
  },
  GaleraRecoveryDisabled: {
    en: 'The automatic recovery of Galera is turned off (database.auto_recovery). Run bootstrap-galera.',
    ko: 'Galera 자동 복구가 꺼져 있습니다(database.auto_recovery). bootstrap-galera를 실행하십시오.',
  },
  GaleraStoppedOnPurpose: {
    en: 'MariaDB on {host} is stopped or masked ({state}). The automatic recovery does not undo that. Run start, maintenance off or bootstrap-galera.',
    ko: '{host}의 MariaDB가 중지 또는 마스크되어 있습니다({state}). 자동 복구는 이를 되돌리지 않습니다. start, maintenance off 또는 bootstrap-galera를 실행하십시오.',
  },
  GaleraRecoveryDeferred: {
    en: 'The automatic recovery of Galera waits: {why}.',
    ko: 'Galera 자동 복구가 대기 중입니다: {why}.',
  },
  GaleraPositionUnproven: {
    en: '{host} has no database position, so it cannot be proven that {candidate} holds every commit. Check that /var/lib/mysql is mounted on {host}, then run bootstrap-galera.',
    ko: '{host}에 데이터베이스 seqno가 없어 {candidate}에 모든 커밋이 있는지 증명할 수 없습니다. {host}에 /var/lib/mysql이 마운트되어 있는지 확인한 뒤 bootstrap-galera를 실행하십시오.',
  },
  GaleraSecondCandidate: {
    en: 'The automatic bootstrap from {first} did not finish, and {host} would be a second candidate. Read journalctl -u mariadb on {first}, then run bootstrap-galera.',
    ko: '{first}에서의 자동 부트스트랩이 끝나지 않았으며 {host}은(는) 두 번째 후보가 됩니다. {first}에서 journalctl -u mariadb를 확인한 뒤 bootstrap-galera를 실행하십시오.',
  },
  GaleraHistoriesApart: {
    en: 'The databases have different histories ({sides}): whoever joins the other loses its own. A person has to choose which one lives: resolve-split-brain --keep UUID.',
    ko: '데이터베이스들의 이력이 서로 다릅니다({sides}). 합류하는 쪽은 자기 이력을 잃습니다. 남길 이력은 사람이 골라야 합니다: resolve-split-brain --keep UUID.',
  },
  GaleraRecoveryFailed: {
    en: 'How far {host} came cannot be recovered ({why}): it may be ahead of the others. Look at its error log. To go on without its data: --override GaleraRecoveryFailed:{host}; its data are put aside, and it receives a full copy.',
    ko: '{host}의 위치를 복구할 수 없습니다({why}). 다른 노드보다 앞서 있을 수 있습니다. 오류 로그를 확인하십시오. 그 데이터를 포기하고 진행하려면 --override GaleraRecoveryFailed:{host}. 데이터를 따로 보관하고 전체 사본을 받습니다.',
  },
  GaleraFlagsContradict: {
    en: 'More than one node claims to have left last ({hosts}): flags were set by hand, or data were copied. Positions decide.',
    ko: '여러 노드가 마지막으로 종료됐다고 기록하고 있습니다({hosts}). 플래그를 손으로 고쳤거나 데이터를 복사한 경우입니다. seqno로 결정합니다.',
  },
  GaleraFlagStale: {
    en: '{host} is ahead: it holds {own}, while {candidate}, which claims to have left last, holds {candidateAt}. That flag is stale; the furthest leads.',
    ko: '{host}이(가) 앞서 있습니다({own}). 마지막으로 종료됐다는 {candidate}은(는) {candidateAt}입니다. 그 플래그는 낡은 것이므로 가장 앞선 노드로 시작합니다.',
  },
  GaleraGrastateUnreadable: {
    en: '{host} has no readable grastate.dat, and its data do not tell whose they are. Move its data directory away; it then joins with a full copy.',
    ko: '{host}에 읽을 수 있는 grastate.dat이 없고 데이터로도 소속을 알 수 없습니다. 데이터 디렉터리를 옮기면 전체 복사로 합류합니다.',
  },
  GaleraComponentsApart: {
    en: 'The {count} servers that run are not alone in one component (sizes as they see them: {sides}): making one side Primary could be the split. Mend the network between them on port 4567, or reach the member that is not seen, then run this again.',
    ko: '실행 중인 서버 {count}대가 하나의 컴포넌트를 이루지 않습니다(각자 보는 크기: {sides}). 한쪽을 Primary로 만들면 스플릿 브레인이 될 수 있습니다. 4567 포트의 네트워크를 고치거나 보이지 않는 멤버에 접속 가능하게 한 뒤 다시 실행하십시오.',
  },
  GaleraMemberDeaf: {
    en: '{host} gets no answer from the database of {peer}: the component would fall apart again. Mend the network between them, then run this again.',
    ko: '{host}이(가) {peer}의 데이터베이스에서 응답을 받지 못합니다. 컴포넌트가 다시 깨집니다. 두 노드 사이 네트워크를 고친 뒤 다시 실행하십시오.',
  },
  GaleraLeaderDamaged: {
    en: '{host} came furthest ({own}), but Galera has marked its data as unsafe: it died within a change of tables or a transfer, or was voted out. With --override GaleraLeaderDamaged:{host} it leads and the data of the others are kept aside. To let another lead, move its data directory away.',
    ko: '{host}이(가) 가장 앞서 있지만({own}) Galera가 그 데이터를 안전하지 않다고 표시했습니다. 테이블 변경이나 상태 전송 중에 죽었거나 불일치로 제외된 경우입니다. --override GaleraLeaderDamaged:{host}을(를) 주면 이 노드로 시작하고 다른 노드의 데이터는 따로 보관합니다. 다른 노드로 시작하려면 이 노드의 데이터 디렉터리를 옮기십시오.',
  },
  GaleraDatadirElsewhere: {
    en: '{host} keeps its databases in {path}; this program reads positions only from /var/lib/mysql and decides nothing. Compare the output of galera_recovery on all nodes by hand.',
    ko: '{host}의 데이터베이스는 {path}에 있습니다. 이 프로그램은 /var/lib/mysql에서만 위치를 읽으므로 판단하지 않습니다. 모든 노드의 galera_recovery 출력을 직접 비교하십시오.',
  },
});

// Messages about copies of the databases and the way back, by code.

export const backupMessages = defineMessages({
  BackupNowhere: {
    en: 'No controller has a database that is Synced in the Primary component: a copy of another one could be old. Bring Galera back first: bootstrap-galera or start.',
    ko: 'Primary 컴포넌트에서 Synced인 데이터베이스가 없습니다. 다른 상태의 백업은 오래된 내용일 수 있습니다. 먼저 bootstrap-galera 또는 start로 Galera를 복구하십시오.',
  },
  BackupLeftOut: {
    en: 'The databases on {hosts} are not Synced, or were not seen: no copy is made there.',
    ko: '{hosts}의 데이터베이스는 Synced가 아니거나 확인되지 않아 백업하지 않습니다.',
  },
  RestoreNowhere: {
    en: 'No database on {hosts} is Synced in the Primary component. Copies are brought back into a cluster that serves: run start or bootstrap-galera first.',
    ko: '{hosts}에 Primary 컴포넌트에서 Synced인 데이터베이스가 없습니다. 복원은 서비스 중인 클러스터에서 합니다. 먼저 start 또는 bootstrap-galera를 실행하십시오.',
  },
  RestoreNoCopy: {
    en: 'There is no copy {name} on {hosts}. The table lists those there are. One that you put there by hand is found with --host as well.',
    ko: '{hosts}에 백업 {name}이(가) 없습니다. 표에 있는 백업을 고르십시오. 직접 복사해 둔 백업은 --host도 함께 지정하면 찾습니다.',
  },
});
