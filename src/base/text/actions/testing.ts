// The actions that test the cluster.

import {defineActions} from '../../core/action-definition.ts';
import {drillIds} from '../../core/drill/drill.ts';
import {managedServices} from '../../core/service.ts';
import {unixNamePattern} from '../../core/unix-name.ts';

export const testNames = [...managedServices, 'backup'] as const;

export const unixAccountField = {
  kind: 'text',
  accepts: unixNamePattern,
  problem: {en: 'not a valid Unix account name', ko: '올바른 Unix 계정 이름이 아닙니다'},
} as const;

export const testingActions = defineActions({
  test: {
    title: {en: 'test end to end', ko: '전체 동작 테스트'},
    explain: {
      en: 'Test the cluster end to end: write on each controller, read on all, and move the VIP and back. Test data is removed afterwards.',
      ko: '각 컨트롤러에서 기록한 데이터를 모든 컨트롤러에서 조회하고 VIP를 옮겼다 되돌려 전체 동작을 테스트합니다. 테스트 데이터는 삭제합니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: {
      test: {
        kind: 'choice',
        choices: ['all', ...testNames],
        title: {en: 'test to run', ko: '테스트 종류'},
        required: true,
      },
      skip: {kind: 'choice', choices: testNames, isList: true},
      // The name is used in commands and as a directory name.
      webUser: unixAccountField,
    },
    command: 'own',
    help: {
      summary: {en: 'test the cluster end to end', ko: '클러스터 전체 동작 테스트'},
      inputs: {
        '--all': {en: 'run every test (the default)', ko: '모든 테스트 실행(기본)'},
        '--test': {
          en: 'run only this test: glusterfs, mariadb, redis, slurm, keepalived, web or backup',
          ko: '이 테스트만 실행: glusterfs, mariadb, redis, slurm, keepalived, web, backup',
        },
        '--skip-test': {en: 'skip this test', ko: '이 테스트 제외'},
        '--report': {
          en: 'also write the results to this file, as JSON if its name ends in .json',
          ko: '결과를 파일에도 저장. 이름이 .json으로 끝나면 JSON 형식',
        },
        '--web-user': {
          en: 'Unix account for the web test (default: a temporary account)',
          ko: '웹 테스트에 쓸 Unix 계정(기본: 임시 계정)',
        },
      },
      examples: ['test --test slurm', 'test --skip-test keepalived --report results.json --yes'],
    },
  },
  drill: {
    title: {en: 'run a drill', ko: '장애 훈련'},
    explain: {
      en: 'Inject one fault, measure the downtime and data loss of each service, recover automatically and write a report.',
      ko: '장애 하나를 주입해 서비스별 중단 시간과 유실을 측정한 뒤, 자동으로 원상 복구하고 보고서를 작성합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: {
      drill: {
        kind: 'choice',
        choices: drillIds,
        title: {en: 'drill ID (see drill list)', ko: '훈련 ID(drill list 참고)'},
        required: true,
      },
      target: {kind: 'controller', title: {en: 'target controller', ko: '대상 컨트롤러'}},
    },
    command: 'own',
  },
});
