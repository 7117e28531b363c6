// The forms of the actions on the whole cluster and on its runs.

import type {ActionForm} from '../../core/action-form.ts';
import {drillIds} from '../../core/drill/drill.ts';
import {managedServices} from '../../core/service.ts';

export const clusterForms = [
  {
    id: 'phases',
    title: {en: 'apply setup phases', ko: '단계 설정 적용'},
    explain: {
      en: 'Apply the configuration for a range of phases. Anything that already matches is left unchanged.',
      ko: '선택한 단계에 설정을 적용합니다. 이미 설정과 같은 부분은 그대로 둡니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [
      {name: 'from', kind: 'number', title: {en: 'first phase', ko: '첫 단계'}, required: true},
      {name: 'to', kind: 'number', title: {en: 'last phase', ko: '마지막 단계'}, required: true},
    ],
    command: 'own',
  },
  {
    id: 'stop',
    title: {en: 'stop services', ko: '서비스 중지'},
    explain: {
      en: 'Stop all services, or one service, in an order that preserves their data. Use start to start them again.',
      ko: '전체 또는 한 서비스를 안전한 순서로 중지합니다. start로 다시 시작합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [
      {
        name: 'service',
        kind: 'choice',
        choices: managedServices,
        title: {en: 'only this service', ko: '이 서비스만'},
        required: false,
      },
    ],
    command: 'own',
  },
  {
    id: 'test',
    title: {en: 'test end to end', ko: '전체 동작 테스트'},
    explain: {
      en: 'Test the cluster end to end: write on each controller, read on all, and move the VIP and back. Test data is removed afterwards.',
      ko: '각 컨트롤러에서 기록한 데이터를 모든 컨트롤러에서 조회하고 VIP를 옮겼다 되돌려 전체 동작을 테스트합니다. 테스트 데이터는 삭제합니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [
      {
        name: 'test',
        kind: 'choice',
        choices: ['all', ...managedServices, 'backup'],
        title: {en: 'test to run', ko: '테스트 종류'},
        required: true,
      },
    ],
    command: 'own',
  },
  {
    id: 'drill',
    title: {en: 'run a drill', ko: '장애 훈련'},
    explain: {
      en: 'Inject one fault, measure the downtime and data loss of each service, recover automatically and write a report.',
      ko: '장애 하나를 주입해 서비스별 중단 시간과 유실을 측정한 뒤, 자동으로 원상 복구하고 보고서를 작성합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [
      {
        name: 'drill',
        kind: 'choice',
        choices: drillIds,
        title: {en: 'drill ID (see drill list)', ko: '훈련 ID(drill list 참고)'},
        required: true,
      },
      {name: 'target', kind: 'controller', title: {en: 'target controller', ko: '대상 컨트롤러'}, required: false},
    ],
    command: 'own',
  },
  {
    id: 'undo',
    title: {en: 'undo a run', ko: '실행 되돌리기'},
    explain: {
      en: 'Roll back the steps of a run in reverse order. Steps that have no rollback are left as they are.',
      ko: '실행의 스텝을 역순으로 되돌립니다. 되돌릴 수 없는 스텝은 그대로 둡니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [{name: 'run', kind: 'text', title: {en: 'run ID', ko: '실행 ID'}, required: true}],
  },
  {
    id: 'acknowledge',
    title: {en: 'acknowledge a failed run', ko: '실패한 실행 확인 처리'},
    explain: {
      en: 'Acknowledge a run that failed or whose outcome is unknown, so that the operation can be retried. Nothing else changes.',
      ko: '실패했거나 결과를 알 수 없는 실행을 확인 처리해 같은 운영 작업을 다시 실행할 수 있게 합니다. 그 밖의 변경은 없습니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [{name: 'run', kind: 'text', title: {en: 'run ID', ko: '실행 ID'}, required: true}],
  },
  {
    id: 'adopt',
    title: {en: 'adopt the cluster', ko: '클러스터 인수'},
    explain: {
      en: 'Bring a running cluster that was built by other means under management, service by service. The plan lists what would be lost.',
      ko: '다른 방법으로 구축해 운영 중인 클러스터를 서비스별로 인수합니다. 손실되는 항목은 계획에 표시됩니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [],
  },
] as const satisfies readonly ActionForm[];
