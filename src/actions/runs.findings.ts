// The refusals and notices about runs, their logs, undo and acknowledge.

import {defineFindings, notice, refusal} from '../base/core/finding-record.ts';

export const runRecords = defineFindings({
  UndoRunUnknown: refusal({
    en: [
      'The log of run {run} cannot be read on this host, so its changes are unknown.',
      'Run undo on the host that started it. hpcha-tui runs list shows the local runs.',
    ],
    ko: [
      '이 호스트에서 실행 {run}의 로그를 읽을 수 없어 변경 내용을 알 수 없습니다.',
      '실행을 시작한 호스트에서 undo를 실행하십시오. 이 호스트의 실행은 hpcha-tui runs list로 볼 수 있습니다.',
    ],
  }),
  UndoRunElsewhere: refusal({
    en: ['Run {run} belongs to the cluster {cluster}, not to {here}.', 'Undo it with the configuration of {cluster}.'],
    ko: [
      '실행 {run}은(는) 클러스터 {cluster}의 실행이고 여기는 {here}입니다.',
      '{cluster}의 설정으로 그 클러스터에서 되돌리십시오.',
    ],
  }),
  UndoRunGoesOn: refusal({
    en: ['Run {run} is still in progress.', 'Cancel it and wait until it has stopped, then undo it.'],
    ko: ['실행 {run}이(가) 아직 진행 중입니다.', '실행을 중단하고 끝난 뒤에 되돌리십시오.'],
  }),
  UndoNothing: refusal({
    en: [
      'Run {run} changed nothing that can be rolled back automatically.',
      'Review its steps with hpcha-tui runs show {run}. To change a setting, edit the configuration and run hpcha-tui setup.',
    ],
    ko: [
      '실행 {run}의 변경 중 자동으로 롤백할 수 있는 것이 없습니다.',
      'hpcha-tui runs show {run} 명령으로 스텝을 확인하십시오. 설정을 바꾸려면 설정 파일을 수정하고 hpcha-tui setup을 실행하십시오.',
    ],
  }),
  OperationUnresolved: refusal({
    en: [
      'Run {run} ({title}, by {operator}) has the result "{result}" ({why}) and has not been acknowledged.',
      'Review it with hpcha-tui journal, or with runs show {run} on the host that started it. Then run hpcha-tui acknowledge --run {run}. To skip this, use --override OperationUnresolved.',
    ],
    ko: [
      '실행 {run}({title}, {operator})이(가) {result}(으)로 끝났고({why}) 아직 확인 처리되지 않았습니다.',
      'hpcha-tui journal 또는 실행을 시작한 호스트의 runs show {run} 명령으로 검토한 뒤 hpcha-tui acknowledge --run {run} 명령을 실행하십시오. 확인 없이 진행하려면 --override OperationUnresolved를 사용하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The new run starts from whatever state the failed run left behind.',
        ko: '실패한 실행이 남긴 상태를 확인하지 않은 채 새 실행을 시작합니다.',
      },
    },
  }),
  OperationJustNow: refusal({
    en: [
      '{action} ran {ago} s ago (run {run}, by {operator}), and the cluster may not have stabilised.',
      'Wait {left} s, or use --override OperationJustNow.',
    ],
    ko: [
      '{action}이(가) {ago}초 전에 실행되었습니다(실행 {run}, {operator}). 변경이 아직 안정되지 않았을 수 있습니다.',
      '{left}초 기다리거나, 의도한 것이면 --override OperationJustNow를 쓰십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The services are disrupted again before they have stabilised.',
        ko: '서비스가 안정되기 전에 다시 중단됩니다.',
      },
    },
  }),
  AcknowledgeUnknown: refusal({
    en: [
      '"{run}" does not identify exactly one run of this cluster. Runs that need acknowledgement: {open}.',
      'Pass a full run ID from hpcha-tui journal.',
    ],
    ko: [
      '"{run}"(으)로는 이 클러스터의 실행 하나를 특정할 수 없습니다. 확인 처리가 필요한 실행: {open}.',
      'hpcha-tui journal에 표시되는 전체 실행 ID를 지정하십시오.',
    ],
  }),
  AcknowledgeNothing: refusal({
    en: ['Run {run} did not fail or has already been acknowledged, so it blocks nothing.', 'No action is needed.'],
    ko: [
      '실행 {run}은(는) 실패하지 않았거나 이미 확인 처리되어 다른 운영 작업을 막지 않습니다.',
      '조치가 필요 없습니다.',
    ],
  }),
  AuditNotWritten: notice({
    en: [
      'The audit log could not be written on {copy}. The other replicas have this operation.',
      'Check the disk and the connection there. hpcha-tui journal verify reports the missing entries.',
    ],
    ko: [
      '{copy}에 감사 로그를 기록하지 못했습니다. 다른 복제본에는 기록되었습니다.',
      '해당 호스트의 디스크와 연결을 확인하십시오. 빠진 항목은 hpcha-tui journal verify로 볼 수 있습니다.',
    ],
  }),
  PhaseLogNotCopied: notice({
    en: ['{log} could not be copied to {host}.', 'Use hpcha-tui runs show instead: the run log has the same content.'],
    ko: [
      '{log}을(를) {host}에 복사하지 못했습니다.',
      '실행 로그에 같은 내용이 있으므로 hpcha-tui runs show로 확인하십시오.',
    ],
  }),
  JournalLineDamaged: notice({
    en: [
      'Line {line} of this run log is damaged and was skipped.',
      'Check the free disk space: a full disk causes this.',
    ],
    ko: [
      '이 실행 로그의 {line}번째 줄이 손상되어 건너뛰었습니다.',
      '디스크가 가득 차면 발생하므로 남은 공간을 확인하십시오.',
    ],
  }),
});
