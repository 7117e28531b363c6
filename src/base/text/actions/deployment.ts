// The actions that deploy and stop the cluster.

import {defineActions} from '../../core/action-definition.ts';
import {managedServices} from '../../core/service.ts';

const phase = {
  accepts: (number: number) => Number.isInteger(number) && number >= 0 && number <= 7,
  problem: {en: 'a phase must be a number from 0 to 7', ko: '단계는 0부터 7까지의 숫자여야 합니다'},
};

export const deploymentActions = defineActions({
  phases: {
    title: {en: 'apply setup phases', ko: '단계 설정 적용'},
    explain: {
      en: 'Apply the configuration for a range of phases. Anything that already matches is left unchanged.',
      ko: '선택한 단계에 설정을 적용합니다. 이미 설정과 같은 부분은 그대로 둡니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: {
      from: {kind: 'number', title: {en: 'first phase', ko: '첫 단계'}, required: true, ...phase},
      to: {kind: 'number', title: {en: 'last phase', ko: '마지막 단계'}, required: true, ...phase},
      skip: {kind: 'number', isList: true, ...phase},
      degraded: {kind: 'flag'},
      scope: {kind: 'choice', choices: ['change', 'auto']},
    },
    command: 'own',
  },
  stop: {
    title: {en: 'stop services', ko: '서비스 중지'},
    explain: {
      en: 'Stop all services, or one service, in an order that preserves their data. Use start to start them again.',
      ko: '전체 또는 한 서비스를 안전한 순서로 중지합니다. start로 다시 시작합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: {service: {kind: 'choice', choices: managedServices, title: {en: 'only this service', ko: '이 서비스만'}}},
    command: 'own',
    help: {
      summary: {en: 'stop all services, or one, in a safe order', ko: '전체 또는 서비스 하나를 안전한 순서로 중지'},
      inputs: {
        '--service': {
          en: 'stop only this service: glusterfs, mariadb, redis, slurm, keepalived or web',
          ko: '이 서비스만 중지: glusterfs, mariadb, redis, slurm, keepalived, web',
        },
      },
      examples: ['stop --service web', "stop --yes --confirm my-cluster --reason 'power work'"],
    },
  },
  adopt: {
    title: {en: 'adopt the cluster', ko: '클러스터 인수'},
    explain: {
      en: 'Bring a running cluster that was built by other means under management, service by service. The plan lists what would be lost.',
      ko: '다른 방법으로 구축해 운영 중인 클러스터를 서비스별로 인수합니다. 손실되는 항목은 계획에 표시됩니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: {},
    help: {
      summary: {en: 'manage a cluster that was built by other means', ko: '다른 방법으로 구축한 클러스터 인수'},
      examples: ['adopt --dry-run', 'adopt'],
    },
  },
});
