// The refusals and notices about setting up and starting Galera (phase 2).

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const galeraSetupRecords = defineFindings({
  GaleraStartSplitBrain: refusal({
    en: [
      'Galera split-brain: two separate clusters accept writes ({sides}).',
      'Stop the clients that write, then choose the side to keep with hpcha-tui resolve-split-brain.',
    ],
    ko: [
      'Galera 스플릿 브레인: 분리된 두 클러스터가 쓰기를 받고 있습니다({sides}).',
      '쓰기 클라이언트를 중지한 뒤 hpcha-tui resolve-split-brain으로 남길 쪽을 선택하십시오.',
    ],
  }),
  GaleraTooOldForTls: refusal({
    en: [
      'Galera {version} on {host} cannot turn TLS on while the cluster runs. That needs 26.4.8 or later.',
      'Upgrade the package galera-4 and restart MariaDB, on one server at a time. Or run hpcha-tui stop, and then repeat this command.',
    ],
    ko: [
      '{host}의 Galera {version}은(는) 클러스터 실행 중에 TLS를 켤 수 없습니다. 26.4.8 이상이 필요합니다.',
      '서버마다 차례로 galera-4 패키지를 업그레이드하고 MariaDB를 재시작하십시오. 또는 hpcha-tui stop을 실행한 뒤 이 명령을 다시 실행하십시오.',
    ],
  }),
  GaleraOtherCluster: refusal({
    en: [
      'The database on {host} belongs to the cluster "{found}", but the configuration specifies "{wanted}". It is left unchanged.',
      'Check that you are using the right configuration file and host.',
    ],
    ko: [
      '{host}의 데이터베이스는 "{found}" 클러스터 소속이지만 설정은 "{wanted}"입니다. 이 데이터베이스는 변경하지 않습니다.',
      '설정 파일과 호스트가 올바른지 확인하십시오.',
    ],
  }),
  GaleraForeignData: refusal({
    en: [
      '{host} has standalone databases ({databases}) that joining the cluster would overwrite.',
      'Dump and remove them first, or disable mariadb for this controller.',
    ],
    ko: [
      '{host}에 클러스터에 속한 적 없는 데이터베이스({databases})가 있으며 합류하면 덮어쓰게 됩니다.',
      '먼저 백업 후 제거하거나 이 컨트롤러에서 mariadb를 끄십시오.',
    ],
  }),
  GaleraStartUnseen: refusal({
    en: [
      'The database on {host} could not be checked ({why}). It may be running, or have newer commits than the others.',
      'Restore the connection. If the host is powered off and must stay off, run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '{host}의 데이터베이스를 확인할 수 없습니다({why}). 실행 중이거나 더 최신 커밋이 있을 수 있습니다.',
      '연결을 복구하십시오. 호스트가 꺼져 있고 켤 수 없다면 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraBootstrapLeftover: refusal({
    en: ['A setting on {host} would bootstrap a new cluster at every start: {leftover}.', 'Remove it first.'],
    ko: ['{host}의 설정 때문에 시작할 때마다 새 클러스터가 부트스트랩됩니다: {leftover}.', '먼저 제거하십시오.'],
  }),
  GaleraStartBusy: refusal({
    en: [
      'MariaDB on {host} is still starting ({state}).',
      'Wait and try again. If no database is serving and it is waiting for a powered-off member, run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '{host}의 MariaDB가 아직 시작 중입니다({state}).',
      '기다린 뒤 다시 실행하십시오. 서비스 중인 데이터베이스가 없고 꺼진 멤버를 기다리는 중이면 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraStartNonPrimary: refusal({
    en: [
      'MariaDB on {host} is running outside a Primary component ({state}). A restart would lose the cluster state that it holds in memory.',
      'Run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '{host}의 MariaDB가 Primary 컴포넌트 밖에서 실행 중입니다({state}). 재시작하면 메모리에만 있는 클러스터 상태를 잃게 됩니다.',
      'hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraGrastateMalformed: refusal({
    en: [
      'grastate.dat on {host} is malformed.',
      'Inspect the file, then run hpcha-tui bootstrap-galera, which recovers the seqno from the data.',
    ],
    ko: [
      '{host}의 grastate.dat 형식이 잘못되었습니다.',
      '파일을 확인한 뒤, 데이터에서 seqno를 복구하는 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraOtherHistory: refusal({
    en: [
      'The database on {host} has state UUID {own}, but the running cluster has {cluster}. Joining would discard its data.',
      'To keep the running cluster, run hpcha-tui resolve-split-brain --keep {cluster}; the data directory of {host} is saved.',
    ],
    ko: [
      '{host}의 state UUID는 {own}이고 실행 중인 클러스터는 {cluster}입니다. 합류하면 이 노드의 데이터는 폐기됩니다.',
      '실행 중인 클러스터를 남기려면 hpcha-tui resolve-split-brain --keep {cluster} 명령을 실행하십시오. {host}의 데이터 디렉터리는 따로 보관합니다.',
    ],
  }),
  GaleraAheadOfCluster: refusal({
    en: [
      'The stopped database on {host} is at seqno {own}, but the running cluster is only at {cluster}. Starting it would fail or discard its extra commits.',
      'Choose the side to keep with hpcha-tui resolve-split-brain. The data of the other side is saved, not deleted.',
    ],
    ko: [
      '{host}의 중지된 데이터베이스는 seqno가 {own}이고 실행 중인 클러스터는 {cluster}입니다. 시작하면 실패하거나 이 노드에만 있는 커밋이 폐기됩니다.',
      'hpcha-tui resolve-split-brain으로 남길 쪽을 선택하십시오. 다른 쪽의 데이터는 삭제하지 않고 따로 보관합니다.',
    ],
  }),
  GaleraTwoHistories: refusal({
    en: [
      'The stopped databases have different state UUIDs ({sides}), so you must choose the side to keep.',
      'Run hpcha-tui bootstrap-galera to compare them.',
    ],
    ko: [
      '중지된 데이터베이스의 state UUID가 서로 달라({sides}) 남길 쪽을 선택해야 합니다.',
      'hpcha-tui bootstrap-galera를 실행해 비교하십시오.',
    ],
  }),
  GaleraSeveralSafeFlags: refusal({
    en: [
      'More than one node has safe_to_bootstrap: 1 ({hosts}).',
      'Run hpcha-tui bootstrap-galera, which compares the seqnos.',
    ],
    ko: [
      'safe_to_bootstrap: 1인 노드가 둘 이상입니다({hosts}).',
      'seqno를 비교하는 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraNoSafeNode: refusal({
    en: [
      'No database node has safe_to_bootstrap: 1 ({positions}), so the cluster did not shut down cleanly.',
      'Run hpcha-tui bootstrap-galera, which recovers the seqnos and chooses a node.',
    ],
    ko: [
      'safe_to_bootstrap: 1인 데이터베이스 노드가 없습니다({positions}). 클러스터가 비정상 종료되었습니다.',
      'seqno를 복구해 노드를 선택하는 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraPositionUnknown: refusal({
    en: [
      'The seqno of {host} is unknown, so it cannot be verified that {candidate} has every commit.',
      'Run hpcha-tui bootstrap-galera, which recovers the seqno.',
    ],
    ko: [
      '{host}의 seqno를 알 수 없어 {candidate}에 모든 커밋이 있는지 검증할 수 없습니다.',
      'seqno를 복구하는 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraStaleSafeFlag: refusal({
    en: [
      '{host} (seqno {own}) is ahead of {candidate} (seqno {candidateAt}), whose safe_to_bootstrap flag is stale. Starting from {candidate} would lose commits.',
      'Run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '{host}의 seqno({own})가 safe_to_bootstrap: 1인 {candidate}의 seqno({candidateAt})보다 높습니다. {candidate}에서 시작하면 커밋이 유실됩니다.',
      'hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraEvenWithoutArbitrator: notice({
    en: [
      'Galera has {servers} nodes and no arbitrator. Half of the nodes are not a majority, so losing half stops the database.',
      'Add a controller. With two controllers, a witness (nodes.witness) is enough.',
    ],
    ko: [
      'Galera 노드가 {servers}대이고 중재 노드가 없습니다. 절반은 과반수가 아니므로 절반을 잃으면 데이터베이스가 중지됩니다.',
      '컨트롤러를 추가하십시오. 2대 구성이면 witness(nodes.witness)로 충분합니다.',
    ],
  }),
  GaleraFlushNotDurable: notice({
    en: [
      'innodb_flush_log_at_trx_commit is {value}, so a power outage of all controllers loses the last second of acknowledged commits.',
      'Unless this is intended, set database.flush_at_commit: 1.',
    ],
    ko: [
      'innodb_flush_log_at_trx_commit 값이 {value}입니다. 모든 컨트롤러가 동시에 정전되면 마지막 1초의 커밋을 잃습니다.',
      '의도한 것이 아니면 database.flush_at_commit: 1로 하십시오.',
    ],
  }),
  DatabaseUserReserved: refusal({
    en: ['database.user is "{user}", which is a reserved account.', 'Choose another name, for example admin.'],
    ko: ['database.user의 "{user}"은(는) 예약된 계정입니다.', 'admin 등 다른 이름을 사용하십시오.'],
  }),
});
