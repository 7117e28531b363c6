// The actions for planned work on controllers.

import {defineActions} from '../../core/action-definition.ts';

export const maintenanceActions = defineActions({
  maintenance: {
    title: {en: 'controller maintenance', ko: '컨트롤러 유지보수'},
    explain: {
      en: 'Take a controller out of service in a safe order, or return it to service. Refused if a service would lose quorum.',
      ko: '컨트롤러를 안전한 순서로 서비스에서 제외하거나 복귀시킵니다. 쿼럼을 잃게 되면 거부합니다.',
    },
    danger: 'disruptive',
    services: ['host'],
    fields: {
      host: {kind: 'controller', title: {en: 'the controller', ko: '컨트롤러'}, required: true},
      mode: {
        kind: 'choice',
        choices: ['on', 'off'],
        title: {en: 'on: take out of service; off: return', ko: 'on: 서비스에서 제외, off: 복귀'},
        required: true,
      },
      hours: {
        kind: 'number',
        title: {en: 'expected duration in hours (default 2)', ko: '예상 시간(기본 2시간)'},
        default: 2,
        accepts: (hours) => hours > 0 && hours <= 720,
        problem: {en: 'must be greater than 0 and at most 720', ko: '0보다 크고 720 이하여야 합니다'},
      },
    },
    command: 'own',
    help: {
      summary: {en: 'take a controller out of service, or return it', ko: '컨트롤러를 서비스에서 제외하거나 복귀'},
      inputs: {
        'on|off': {en: 'on begins maintenance; off ends it', ko: 'on은 유지보수 시작, off는 종료'},
        host: {en: 'controller name', ko: '컨트롤러 이름'},
        '--hours': {
          en: 'expected duration, for information only: maintenance lasts until you run maintenance off (default: 2)',
          ko: '예상 시간(참고용). 유지보수는 maintenance off를 실행해야 끝남(기본: 2)',
        },
      },
      examples: ["maintenance on server2 --hours 4 --reason 'BIOS update'", 'maintenance off server2'],
    },
  },
  'restart-galera': {
    title: {en: 'restart Galera, rolling', ko: 'Galera 순차 재시작'},
    explain: {
      en: 'Restart the Galera nodes one at a time, with a health check after each. The VIP owner is restarted last.',
      ko: 'Galera 노드를 한 대씩 상태를 확인하며 재시작합니다. VIP 보유 서버는 마지막에 재시작합니다.',
    },
    danger: 'disruptive',
    services: ['mariadb'],
    fields: {},
    help: {
      summary: {en: 'restart the Galera nodes one at a time', ko: 'Galera 노드를 한 대씩 재시작'},
      examples: ['restart-galera'],
    },
  },
});
