// When each finding about drills is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const drillRules = {
  DrillRtoDisagrees: {
    en: 'Warning in the drill report if recovery took longer than 1.5 times the predicted time plus 0.5 s. Info in the status on the host that ran the drill, until a newer drill of the same kind matches the prediction.',
    ko: '경고: 복구 시간이 예측의 1.5배에 0.5초를 더한 값보다 긴 경우(훈련 보고서). 정보: 훈련을 실행한 호스트의 상태 화면. 같은 종류의 새 훈련이 예측과 맞을 때까지 유지됩니다.',
  },
} satisfies MessagesByCode;
