// The refusals and notices about restart-galera, compare-galera and resolve-split-brain.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const galeraOperationRecords = defineFindings({
  GaleraRestartGate: refusal({
    en: [
      'MariaDB on {host} is not ready for a rolling restart ({state}).',
      'Try again when all nodes are Synced in one Primary component.',
    ],
    ko: [
      '{host}의 MariaDB가 순차 재시작할 수 있는 상태가 아닙니다({state}).',
      '모든 노드가 하나의 Primary 컴포넌트에서 Synced가 된 뒤 다시 실행하십시오.',
    ],
  }),
  GaleraRestartTooFew: refusal({
    en: [
      'With {count} database nodes there is no fault tolerance during a restart: one failure would stop the database.',
      'To accept that, use --override GaleraRestartTooFew.',
    ],
    ko: [
      '데이터베이스 노드가 {count}대뿐이어서 재시작 중 장애가 나면 데이터베이스가 중지됩니다.',
      '감수하려면 --override GaleraRestartTooFew를 사용하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'A failure during the restart stops the database.',
        ko: '재시작 중 장애가 나면 데이터베이스가 중지됩니다.',
      },
    },
  }),
  GaleraSplitUnseen: refusal({
    en: [
      '{host} could not be checked ({why}). It may be another side of the split-brain.',
      'Restore the connection before you choose a side. Only if you have confirmed that it is powered off, use --override GaleraSplitUnseen:{host}.',
    ],
    ko: [
      '{host}을(를) 확인할 수 없습니다({why}). 스플릿 브레인의 또 다른 쪽일 수 있습니다.',
      '남길 쪽을 선택하기 전에 연결을 복구하십시오. 전원이 꺼진 것을 확인한 경우에만 --override GaleraSplitUnseen:{host}을(를) 사용하십시오.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'Commits that exist only on that host are not compared. If it is still running, the split-brain continues.',
        ko: '해당 호스트에만 있는 커밋은 비교되지 않습니다. 호스트가 아직 실행 중이면 스플릿 브레인이 계속됩니다.',
      },
    },
  }),
  GaleraNotSplit: refusal({
    en: [
      'The databases that were read show no split-brain (sides: {count}).',
      'If no server is Primary, run hpcha-tui bootstrap-galera.',
    ],
    ko: [
      '확인된 데이터베이스에는 스플릿 브레인이 없습니다(그룹 수: {count}).',
      'Primary인 서버가 없으면 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  GaleraChooseHistory: refusal({
    en: [
      'Choose the side to keep. The sides are: {histories}. The table shows which nodes are serving, and their seqnos.',
      'Stop the clients that write. Then pass --keep with a controller of that side, or with a unique prefix (at least 4 characters) of its state UUID.',
    ],
    ko: [
      '남길 쪽을 선택해야 합니다: {histories}. 서비스 중인 노드와 seqno는 표에 있습니다.',
      '쓰기 클라이언트를 중지한 뒤 --keep에 남길 쪽의 컨트롤러나, 다른 쪽과 구별되는 state UUID의 앞 4자 이상을 지정하십시오.',
    ],
  }),
  GaleraThenBootstrap: notice({
    en: [
      'No node on the side to keep is serving.',
      'After this run, run hpcha-tui bootstrap-galera. It starts that side and rebuilds the other nodes by SST.',
    ],
    ko: [
      '남길 쪽에 서비스 중인 노드가 없습니다.',
      '이 실행이 끝나면 hpcha-tui bootstrap-galera를 실행하십시오. 남길 쪽을 시작하고 나머지 노드는 SST로 재구성합니다.',
    ],
  }),
  GaleraCannotCompare: refusal({
    en: [
      'The comparison needs at least two database servers, and the connection that database.auto_recovery opens between them.',
      'Set database.auto_recovery to true and run hpcha-tui setup, or compare CHECKSUM TABLE on the servers while nothing writes.',
    ],
    ko: [
      '비교하려면 데이터베이스 서버가 두 대 이상이어야 하고, database.auto_recovery가 여는 서버 간 연결이 필요합니다.',
      'database.auto_recovery를 true로 설정하고 hpcha-tui setup을 실행하거나, 쓰기가 없을 때 각 서버의 CHECKSUM TABLE 결과를 비교하십시오.',
    ],
  }),
  GaleraMustBeSynced: refusal({
    en: [
      'MariaDB on {host} is unreachable or not Synced.',
      'Bring it back first; hpcha-tui status shows the cause. If it has left the cluster, run hpcha-tui compare-galera.',
    ],
    ko: [
      '{host}의 MariaDB에 연결할 수 없거나 Synced 상태가 아닙니다.',
      '이 서버부터 복구하십시오. 원인은 hpcha-tui status에서 확인할 수 있습니다. 클러스터에서 제거한 서버라면 hpcha-tui compare-galera를 실행하십시오.',
    ],
  }),
  GaleraChooseData: refusal({
    en: [
      'Choose the side whose data to keep: {sides}. The larger side is not always the correct one.',
      'Query the listed tables on each side. Then pass --keep with a controller that has the correct data.',
    ],
    ko: [
      '데이터를 남길 쪽을 선택해야 합니다: {sides}. 서버가 많은 쪽이 항상 옳은 것은 아닙니다.',
      '표에 나온 테이블을 양쪽에서 조회한 뒤, 데이터가 올바른 컨트롤러를 --keep에 지정하십시오.',
    ],
  }),
});
