// The refusals of an outdated copy of the configuration, and of a catch-up.

import {defineFindings, refusal} from '../../base/core/finding-record.ts';

export const revisionRecords = defineFindings({
  ConfigurationOutdated: refusal({
    en: [
      'The file descends from revision {base}, but the cluster has revision {current}. Applying it would undo these changes by {authors}: {changes}.',
      'Run hpcha-tui config pull, which merges them with your own changes, and then this command again. To go back on purpose, run hpcha-tui config pull --revision {base}.',
    ],
    ko: [
      '이 파일은 리비전 {base}에서 나왔지만 클러스터는 리비전 {current}입니다. 적용하면 {authors}의 다음 변경이 취소됩니다: {changes}.',
      'hpcha-tui config pull로 내 변경과 병합한 뒤 이 명령을 다시 실행하십시오. 일부러 되돌리려면 hpcha-tui config pull --revision {base} 명령을 실행하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The listed changes are undone. Their revisions stay on the controllers.',
        ko: '표시된 변경이 취소됩니다. 해당 리비전은 컨트롤러에 그대로 남습니다.',
      },
    },
  }),
  CatchUpOvertaken: refusal({
    en: ['Revision {base} is no longer the current one.', 'A controller that has the current revision applies it.'],
    ko: ['리비전 {base}은(는) 더 이상 현재 리비전이 아닙니다.', '현재 리비전을 가진 컨트롤러가 적용합니다.'],
  }),
  CatchUpLacksFile: refusal({
    en: ['{host} needs {path}, which is too large for a revision.', 'Run hpcha-tui setup where that file is.'],
    ko: [
      '{host}에 필요한 {path}은(는) 너무 커서 리비전에 없습니다.',
      '그 파일이 있는 곳에서 hpcha-tui setup을 실행하십시오.',
    ],
  }),
});
