// Refusals of the Metrics and Realtime services: live data, history and logs.

import type {RefusalTable} from './refusal-table.ts';

export const liveRefusals = {
  'live-away': {
    status: 502,
    what: {
      en: 'the cluster status is unknown, because the realtime service on {node} is not responding: {why}',
      ko: '{node}의 실시간 서비스가 응답하지 않아 현재 상태를 알 수 없습니다: {why}',
    },
    hint: {
      en: 'check systemctl status hpcha-web@realtime on {node}',
      ko: '{node}에서 systemctl status hpcha-web@realtime을 확인하십시오',
    },
  },
  'acknowledgements-away': {
    status: 503,
    what: {
      en: 'alert acknowledgements cannot be read or saved, because Redis is not responding',
      ko: 'Redis가 응답하지 않아 지금은 알림 확인 내용을 읽거나 저장할 수 없습니다',
    },
  },
  'history-off': {
    status: 404,
    what: {
      en: 'metric history is not enabled on this cluster',
      ko: '이 클러스터에는 지표 이력이 설정되어 있지 않습니다',
    },
    hint: {
      en: 'set web.metrics.prometheus: true, then run hpcha-tui start --phase 6',
      ko: 'web.metrics.prometheus: true로 설정한 뒤 hpcha-tui start --phase 6을 실행하십시오',
    },
  },
  'history-away': {
    status: 502,
    what: {en: 'Prometheus on {node} is not responding: {why}', ko: '{node}의 Prometheus가 응답하지 않습니다: {why}'},
  },
  'metric-unknown': {
    status: 422,
    what: {en: 'unknown metric: {name}', ko: '{name} 지표는 없습니다'},
  },
  'run-unknown': {
    status: 404,
    what: {
      en: 'run {run} was not found on any controller',
      ko: '어느 컨트롤러에서도 실행 {run}을(를) 찾을 수 없습니다',
    },
  },
  'run-not-heard': {
    status: 503,
    what: {
      en: 'run {run} was started on another controller, and {hosts} could not be reached',
      ko: '실행 {run}은(는) 다른 컨트롤러에서 시작되었으며, {hosts}에 접속할 수 없습니다',
    },
    hint: {
      en: 'the run does not depend on this page; its result will be in the audit log',
      ko: '실행은 이 페이지와 무관하게 진행됩니다. 결과는 감사 로그에 남습니다',
    },
  },
  'log-elsewhere': {
    status: 404,
    what: {
      en: '{host} is not a controller that runs the web services (reported by {node})',
      ko: '{host}은(는) 웹 서비스를 실행하는 컨트롤러가 아닙니다({node}의 응답)',
    },
    hint: {
      en: 'run hpcha-tui logs in a terminal to read the logs of all controllers',
      ko: '터미널의 hpcha-tui logs로 모든 로그를 볼 수 있습니다',
    },
  },
} as const satisfies RefusalTable;
