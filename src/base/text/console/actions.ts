// Texts of the action menu and of the prompts for an action's options.

import type {Message} from '../../core/message.ts';

export const actionTexts = {
  'actions.title': {en: 'actions', ko: '운영 작업'},
  'actions.for-service': {en: 'For {service}', ko: '{service} 관련'},
  'actions.explain': {
    en: 'Every action shows its plan first. Nothing changes until you confirm it.',
    ko: '먼저 계획을 보여주며, 확인하기 전에는 아무것도 바뀌지 않습니다.',
  },
  'choose.decide': {en: 'choose automatically', ko: '자동 선택'},
  'choose.yes': {en: 'yes', ko: '예'},
  'choose.no': {en: 'no', ko: '아니요'},
  'choose.explain': {
    en: 'Next you will see the plan. Nothing changes until you confirm it.',
    ko: '다음 화면에 계획이 표시됩니다. 확인하기 전에는 아무것도 바뀌지 않습니다.',
  },
  'field.needed': {en: 'a value is required', ko: '값을 입력하십시오'},
  'field.number': {en: 'enter a number', ko: '숫자를 입력하십시오'},
  'field.optional': {en: 'optional', ko: '선택 사항'},
  'remedy.key': {en: 'x: {title}', ko: 'x: {title}'},
  'refusal.override': {
    en: 'Press O to override {code} on {where}. The plan then becomes destructive and runs at your own risk.',
    ko: 'O: {where}의 {code} 조건을 넘어 강제로 진행합니다. 계획은 고위험이 되고 책임은 운영자에게 있습니다.',
  },
  'plan.no-preview': {
    en: '--watch does not preview the changes of each step. To see them, run the command with --dry-run.',
    ko: '--watch에서는 각 스텝이 바꿀 내용을 확인하지 않습니다. 명령에 --dry-run을 붙이면 볼 수 있습니다.',
  },
  'plan.table-more': {
    en: '… more rows: enlarge the window, or run the command with --dry-run',
    ko: '… 더 있음: 창을 키우거나 명령에 --dry-run을 붙여 확인',
  },
  'plan.overridden': {en: 'overridden', ko: '강제 진행'},
  'plan.evidence-next': {
    en: 'After this run, the action is planned again automatically.',
    ko: '이 실행이 끝나면 자동으로 다시 계획합니다.',
  },
  'notice.no-action': {en: 'unknown action: {action}', ko: '알 수 없는 운영 작업: {action}'},
  'notice.select-finding': {en: 'select a finding first', ko: '먼저 진단 결과를 선택하십시오'},
  'notice.no-remedy': {en: 'this finding has no automatic fix', ko: '이 진단 결과에는 자동 조치가 없음'},
  'notice.run-on-host': {en: 'run on {host}: {command}', ko: '{host}에서 실행하십시오: {command}'},
  'notice.close-plan-first': {en: 'close this dialog first (esc)', ko: '먼저 이 대화상자를 닫으십시오 (esc)'},
  'notice.not-overridable': {en: 'this refusal cannot be overridden', ko: '이 거부는 강제 진행할 수 없음'},
  'notice.evidence-failed': {
    en: 'could not collect the evidence, so {action} was not planned again',
    ko: '상태 정보를 수집하지 못해 {action} 계획을 다시 만들지 않음',
  },
  'notice.evidence-rounds': {
    en: '{action} still lacks evidence after several attempts; check the findings',
    ko: '여러 번 수집했지만 {action}에 필요한 정보가 부족함: 진단 결과 확인',
  },
  'notice.evidence-ready': {
    en: 'evidence collected: press a to plan {action} again',
    ko: '상태 정보 수집 완료: a를 눌러 {action} 다시 계획',
  },
  'notice.evidence-asked': {
    en: 'evidence collected: planning {action} again',
    ko: '상태 정보 수집 완료: {action} 다시 계획하는 중',
  },
} as const satisfies Readonly<Record<string, Message>>;
