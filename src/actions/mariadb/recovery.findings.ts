// The refusals and notices about bootstrap-galera and the automatic recovery.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const galeraRecoveryRecords = defineFindings({
  GaleraStartsMasked: notice({
    en: [
      'MariaDB on {host} is masked, for example for maintenance, and this plan starts it.',
      'Make sure that no work on its disk or packages is in progress.',
    ],
    ko: [
      '{host}의 MariaDB는 유지보수 등의 이유로 마스크되어 있으며, 이 계획은 이를 시작합니다.',
      '해당 호스트에서 디스크 교체나 패키지 설치가 진행 중이지 않은지 확인하십시오.',
    ],
  }),
  GaleraPrimaryExists: refusal({
    en: [
      'MariaDB on {names} is in a Primary component, so no bootstrap is needed.',
      'To let a stopped node join, run hpcha-tui start --phase 2.',
    ],
    ko: [
      '{names}이(가) Primary 컴포넌트에 있어 부트스트랩이 필요 없습니다.',
      '중지된 노드를 합류시키려면 hpcha-tui start --phase 2를 실행하십시오.',
    ],
  }),
  GaleraUnseenWithPrimary: refusal({
    en: [
      '{host} is unreachable from here ({why}), and MariaDB on {names} is Primary. No bootstrap is needed.',
      'Restore the connection to {host}; unreachable does not mean down.',
    ],
    ko: [
      '여기서 {host}에 접속할 수 없지만({why}) {names}이(가) Primary이므로 부트스트랩은 필요 없습니다.',
      '접속 불가가 다운을 뜻하지는 않습니다. {host} 연결을 복구하십시오.',
    ],
  }),
  GaleraBootstrapSplit: refusal({
    en: [
      'Galera split-brain: two separate clusters accept writes ({sides}). A bootstrap would make it worse.',
      'Stop the clients that write, then run hpcha-tui resolve-split-brain.',
    ],
    ko: [
      'Galera 스플릿 브레인: 분리된 두 클러스터가 쓰기를 받고 있습니다({sides}). 부트스트랩하면 상황이 악화됩니다.',
      '쓰기 클라이언트를 중지한 뒤 hpcha-tui resolve-split-brain을 실행하십시오.',
    ],
  }),
  GaleraBootstrapBusy: refusal({
    en: [
      'MariaDB on {host} is running but is not ready ({state}). Killing it during a state transfer or a crash recovery can damage its data.',
      'Follow its progress there with journalctl -fu mariadb, then try again. If it makes no progress, stop it with systemctl stop mariadb first.',
    ],
    ko: [
      '{host}의 MariaDB가 실행 중이지만 준비되지 않았습니다({state}). 상태 전송이나 크래시 복구 중에 강제 종료하면 데이터가 손상될 수 있습니다.',
      '해당 호스트에서 journalctl -fu mariadb로 진행 상황을 확인한 뒤 다시 실행하십시오. 진행이 없으면 먼저 systemctl stop mariadb로 중지하십시오.',
    ],
  }),
  GaleraUnseen: refusal({
    en: [
      '{host} could not be checked ({why}). It may be running, or have newer commits than the others.',
      'Restore the connection. Only if you have confirmed that it is powered off, use --override GaleraUnseen:{host}; commits that exist only on {host} are then lost.',
    ],
    ko: [
      '{host}을(를) 확인할 수 없습니다({why}). 실행 중이거나 더 최신 커밋이 있을 수 있습니다.',
      '연결을 복구하십시오. 전원이 꺼진 것을 확인한 경우에만 --override GaleraUnseen:{host}을(를) 사용하십시오. {host}에만 있는 커밋은 유실됩니다.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'Commits that exist only on that host are lost. If it is still running, you get two clusters (split-brain).',
        ko: '해당 호스트에만 있는 커밋은 유실됩니다. 호스트가 아직 실행 중이면 클러스터가 둘이 됩니다(스플릿 브레인).',
      },
    },
  }),
  GaleraUnseenAlive: refusal({
    en: [
      '{host} is unreachable from here ({why}), but {names} can reach its database port, so it may be serving.',
      'Restore the connection to {host}. This refusal cannot be overridden.',
    ],
    ko: [
      '여기서 {host}에 접속할 수 없지만({why}) {names}에서는 데이터베이스 포트에 접속되므로 서비스 중일 수 있습니다.',
      '{host} 연결을 복구하십시오. 이 거부는 --override로도 넘어갈 수 없습니다.',
    ],
  }),
  GaleraBelowMajority: refusal({
    en: [
      'Only {count} of {total} database controllers are reachable. Acknowledged commits may exist only on {names}.',
      'Bring one of them back online. If that is impossible, use --override GaleraBelowMajority.',
    ],
    ko: [
      '데이터베이스 컨트롤러 {total}대 중 {count}대에만 접속됩니다. 완료 응답을 받은 커밋이 {names}에만 있을 수 있습니다.',
      '그중 한 대를 복구하십시오. 불가능하면 --override GaleraBelowMajority를 사용하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'Acknowledged commits may be lost. If the unreachable controllers are still running, you get two clusters (split-brain).',
        ko: '완료 응답을 받은 커밋이 유실될 수 있습니다. 접속할 수 없는 컨트롤러가 아직 실행 중이면 클러스터가 둘이 됩니다(스플릿 브레인).',
      },
    },
  }),
  GaleraNothingToLead: refusal({
    en: [
      'Every database node was read, and none has data to bootstrap from.',
      'If the cluster had data, check that /var/lib/mysql is mounted. To create a new cluster, run hpcha-tui start --phase 2.',
    ],
    ko: [
      '모든 데이터베이스 노드를 조회했지만 부트스트랩할 데이터가 없습니다.',
      '데이터가 있던 클러스터이면 /var/lib/mysql이 마운트되어 있는지 확인하십시오. 새 클러스터를 만들려면 hpcha-tui start --phase 2를 실행하십시오.',
    ],
  }),
  GaleraDataNotRead: refusal({
    en: [
      'The database on {host} could not be read ({why}). It may hold the data of the cluster.',
      'Restore the connection to {host}, then try again.',
    ],
    ko: [
      '{host}의 데이터베이스를 읽을 수 없습니다({why}). 클러스터의 데이터가 이 호스트에 있을 수 있습니다.',
      '{host} 연결을 복구한 뒤 다시 실행하십시오.',
    ],
  }),
  GaleraNoPosition: refusal({
    en: [
      'No database node can start the cluster: crash recovery failed on {names}.',
      'Read /run/hpcha/galera/recovery.log there and fix the cause. Then delete /run/hpcha/galera/recovered there and try again.',
    ],
    ko: [
      '클러스터를 시작할 수 있는 데이터베이스 노드가 없습니다. {names}에서 크래시 복구에 실패했습니다.',
      '해당 호스트의 /run/hpcha/galera/recovery.log를 확인해 원인을 해결한 뒤 /run/hpcha/galera/recovered를 삭제하고 다시 실행하십시오.',
    ],
  }),
  GaleraRecoveryDisabled: refusal({
    en: ['The automatic recovery of Galera is turned off (database.auto_recovery).', 'Run hpcha-tui bootstrap-galera.'],
    ko: ['Galera 자동 복구가 꺼져 있습니다(database.auto_recovery).', 'hpcha-tui bootstrap-galera를 실행하십시오.'],
  }),
  GaleraStoppedOnPurpose: refusal({
    en: [
      'MariaDB on {host} is stopped or masked ({state}). The automatic recovery does not undo that.',
      'Run hpcha-tui start, maintenance off or bootstrap-galera.',
    ],
    ko: [
      '{host}의 MariaDB가 중지 또는 mask되어 있습니다({state}). 자동 복구는 이를 되돌리지 않습니다.',
      'hpcha-tui start, maintenance off 또는 bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraRecoveryDeferred: refusal({
    en: ['The automatic recovery of Galera is waiting: {why}.', 'If this persists, run hpcha-tui bootstrap-galera.'],
    ko: ['Galera 자동 복구가 대기 중입니다: {why}.', '지속되면 hpcha-tui bootstrap-galera를 실행하십시오.'],
  }),
  GaleraStillStarting: refusal({
    en: [
      'The automatic recovery of Galera is waiting: MariaDB on {hosts} has just started and may still find a Primary component.',
      'If this persists, run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      'Galera 자동 복구가 대기 중입니다. {hosts}의 MariaDB가 방금 시작되어 아직 Primary 컴포넌트를 찾을 수 있습니다.',
      '지속되면 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraPositionUnproven: refusal({
    en: [
      '{host} has no seqno, so it cannot be verified that {candidate} has every commit.',
      'Check that /var/lib/mysql is mounted on {host}, then run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '{host}에 데이터베이스 seqno가 없어 {candidate}에 모든 커밋이 있는지 증명할 수 없습니다.',
      '{host}에 /var/lib/mysql이 마운트되어 있는지 확인한 뒤 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraSecondCandidate: refusal({
    en: [
      'The automatic bootstrap from {first} did not finish, and {host} would be a second candidate.',
      'Read journalctl -u mariadb on {first}, then run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '{first}에서의 자동 부트스트랩이 끝나지 않았으며 {host}은(는) 두 번째 후보가 됩니다.',
      '{first}에서 journalctl -u mariadb를 확인한 뒤 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraHistoriesApart: refusal({
    en: [
      'The databases have different state UUIDs ({sides}). The side that joins the other loses its data.',
      'Choose the side to keep with hpcha-tui resolve-split-brain --keep UUID.',
    ],
    ko: [
      '데이터베이스의 state UUID가 서로 다릅니다({sides}). 합류하는 쪽의 데이터는 유실됩니다.',
      'hpcha-tui resolve-split-brain --keep UUID로 남길 쪽을 선택하십시오.',
    ],
  }),
  GaleraRecoveryFailed: refusal({
    en: [
      'The seqno of {host} could not be recovered ({why}). It may have newer commits than the others.',
      'Read its MariaDB error log. To continue without its data, use --override GaleraRecoveryFailed:{host}; its data directory is saved and the node is rebuilt by SST.',
    ],
    ko: [
      '{host}의 seqno를 복구할 수 없습니다({why}). 다른 노드보다 최신 커밋이 있을 수 있습니다.',
      'MariaDB 오류 로그를 확인하십시오. 이 노드의 데이터 없이 진행하려면 --override GaleraRecoveryFailed:{host}을(를) 사용하십시오. 데이터 디렉터리는 따로 보관하고 SST로 재구성합니다.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'Commits that exist only on that host are missing from the recovered cluster.',
        ko: '해당 호스트에만 있는 커밋은 복구된 클러스터에서 빠집니다.',
      },
    },
  }),
  GaleraFlagsContradict: notice({
    en: [
      'More than one node has safe_to_bootstrap: 1 ({hosts}), so the flags were edited or data was copied.',
      'Review the plan: it ignores the flags and chooses by seqno.',
    ],
    ko: [
      'safe_to_bootstrap: 1인 노드가 둘 이상입니다({hosts}). 플래그를 수정했거나 데이터를 복사한 경우입니다.',
      '플래그를 무시하고 seqno로 노드를 선택하므로 계획을 검토하십시오.',
    ],
  }),
  GaleraFlagStale: notice({
    en: [
      '{host} (seqno {own}) is ahead of {candidate} (seqno {candidateAt}), whose safe_to_bootstrap flag is stale.',
      'Review the plan: it bootstraps from the highest seqno.',
    ],
    ko: [
      '{host}의 seqno({own})가 {candidate}의 seqno({candidateAt})보다 높습니다. {candidate}의 safe_to_bootstrap 플래그는 유효하지 않습니다.',
      'seqno가 가장 높은 노드에서 부트스트랩하므로 계획을 검토하십시오.',
    ],
  }),
  GaleraGrastateUnreadable: refusal({
    en: [
      '{host} has no readable grastate.dat, and its state UUID could not be recovered.',
      'Move its data directory to another location. It then joins by SST.',
    ],
    ko: [
      '{host}에 읽을 수 있는 grastate.dat이 없고 state UUID도 복구하지 못했습니다.',
      '데이터 디렉터리를 다른 위치로 옮기십시오. 그러면 SST로 합류합니다.',
    ],
  }),
  GaleraComponentsApart: refusal({
    en: [
      'The {count} running servers do not form one component on their own (reported sizes: {sides}). Making one side Primary could cause a split-brain.',
      'Fix the network between them on port 4567, or restore the connection to the unreachable member. Then try again.',
    ],
    ko: [
      '실행 중인 서버 {count}대만으로 이루어진 하나의 컴포넌트가 아닙니다(각 서버가 보고한 크기: {sides}). 한쪽을 Primary로 만들면 스플릿 브레인이 될 수 있습니다.',
      '서버 간 4567 포트 통신이나 접속할 수 없는 멤버의 연결을 복구한 뒤 다시 실행하십시오.',
    ],
  }),
  GaleraMemberDeaf: refusal({
    en: [
      '{host} cannot reach the database on {peer}, so the component would split again.',
      'Fix the network between them, then try again.',
    ],
    ko: [
      '{host}에서 {peer}의 데이터베이스에 접속할 수 없어, 진행하면 컴포넌트가 다시 분리됩니다.',
      '두 노드 사이의 네트워크를 복구한 뒤 다시 실행하십시오.',
    ],
  }),
  GaleraLeaderDamaged: refusal({
    en: [
      '{host} has the highest seqno ({own}), but Galera marked its data as unsafe: it crashed during a schema change or a state transfer, or was voted out.',
      'To bootstrap from it anyway, use --override GaleraLeaderDamaged:{host}; the data of the other nodes is saved. To bootstrap from another node, move the data directory of {host} to another location.',
    ],
    ko: [
      '{host}의 seqno({own})가 가장 높지만 Galera가 그 데이터를 안전하지 않다고 표시했습니다. 스키마 변경이나 상태 전송 중에 비정상 종료되었거나 투표로 제외된 경우입니다.',
      '그래도 이 노드에서 부트스트랩하려면 --override GaleraLeaderDamaged:{host}을(를) 사용하십시오. 다른 노드의 데이터는 따로 보관합니다. 다른 노드에서 부트스트랩하려면 {host}의 데이터 디렉터리를 다른 위치로 옮기십시오.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'The whole cluster is rebuilt from data that may be incomplete or inconsistent.',
        ko: '불완전하거나 일관성이 없을 수 있는 데이터로 클러스터 전체를 재구성합니다.',
      },
    },
  }),
  GaleraDatadirElsewhere: refusal({
    en: [
      'The data directory on {host} is {path}. hpcha-tui reads only /var/lib/mysql, so it cannot tell which data this node has.',
      'Stop MariaDB there, move {path} to /var/lib/mysql, and set datadir = /var/lib/mysql. Then repeat the command.',
    ],
    ko: [
      '{host}의 데이터 디렉터리는 {path}입니다. hpcha-tui는 /var/lib/mysql만 읽으므로 이 노드에 어떤 데이터가 있는지 알 수 없습니다.',
      '그 호스트에서 MariaDB를 중지하고 {path}을(를) /var/lib/mysql로 옮긴 뒤 datadir = /var/lib/mysql을 설정하십시오. 그런 다음 명령을 다시 실행하십시오.',
    ],
  }),
});
