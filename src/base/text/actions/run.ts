// The actions on earlier runs.

import {defineActions} from '../../core/action-definition.ts';

export const runActions = defineActions({
  undo: {
    title: {en: 'undo a run', ko: '실행 되돌리기'},
    explain: {
      en: 'Roll back the steps of a run in reverse order. Steps that have no rollback are left as they are.',
      ko: '실행의 스텝을 역순으로 되돌립니다. 되돌릴 수 없는 스텝은 그대로 둡니다.',
    },
    danger: 'destructive',
    services: [],
    fields: {run: {kind: 'text', title: {en: 'run ID', ko: '실행 ID'}, required: true}},
    help: {examples: ['undo --run 3f2a1c --dry-run']},
  },
  acknowledge: {
    title: {en: 'acknowledge a failed run', ko: '실패한 실행 확인 처리'},
    explain: {
      en: 'Acknowledge a run that failed or whose outcome is unknown, so that the operation can be retried. Nothing else changes.',
      ko: '실패했거나 결과를 알 수 없는 실행을 확인 처리해 같은 운영 작업을 다시 실행할 수 있게 합니다. 그 밖의 변경은 없습니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: {run: {kind: 'text', title: {en: 'run ID', ko: '실행 ID'}, required: true}},
    help: {examples: ["acknowledge --run 3f2a1c --reason 'disk replaced'"]},
  },
});
