// Refusals about interactive apps, their sessions, and job templates.

import type {RefusalTable} from './refusal-table.ts';

export const appRefusals = {
  'apps-off': {
    status: 404,
    what: {en: 'apps are not enabled', ko: '앱 기능이 꺼져 있습니다'},
    hint: {
      en: 'ask an administrator to set web.apps and run hpcha-tui setup',
      ko: '관리자가 web.apps를 설정하고 hpcha-tui setup을 실행해야 합니다',
    },
  },
  'app-unknown': {
    status: 404,
    what: {
      en: 'the app or template {id} does not exist or is not available to you',
      ko: '사용할 수 있는 앱 또는 템플릿이 아닙니다: {id}',
    },
  },
  'app-changed': {
    status: 409,
    what: {
      en: 'the app or template was changed after this page was loaded',
      ko: '이 페이지를 연 뒤에 내용이 바뀌었습니다',
    },
    hint: {en: 'reload the page and review the script', ko: '페이지를 새로 고친 뒤 스크립트를 확인하십시오'},
  },
  'app-lacks': {
    status: 422,
    what: {en: 'no node in the partition has {lacks}', ko: '노드에 없는 항목: {lacks}'},
    hint: {
      en: 'choose another partition, or ask an administrator to install it',
      ko: '다른 파티션을 고르거나 관리자에게 설치를 요청하십시오',
    },
  },
  'template-foreign': {
    status: 403,
    what: {en: 'this template belongs to another user', ko: '다른 사용자의 템플릿입니다'},
    hint: {en: 'save it as a copy', ko: '사본으로 저장하십시오'},
  },
  'template-not-shell': {
    status: 422,
    what: {
      en: 'a script with input fields must be an sh or bash script',
      ko: '입력 항목이 있는 스크립트는 sh 또는 bash 스크립트여야 합니다',
    },
  },
  'script-syntax': {
    status: 422,
    what: {en: 'the script has a syntax error: {why}', ko: '스크립트에 문법 오류가 있습니다: {why}'},
  },
  'script-gone': {
    status: 404,
    what: {
      en: 'Slurm did not return the script of job {id}',
      ko: 'Slurm에서 {id} 작업의 스크립트를 가져오지 못했습니다',
    },
    hint: {
      en: 'for a finished job, AccountingStoreFlags must include job_script, and you must belong to a Slurm account',
      ko: '종료된 작업은 AccountingStoreFlags에 job_script가 있고 사용자가 Slurm 어카운트에 속해 있어야 합니다',
    },
  },
  'session-unknown': {
    status: 404,
    what: {en: 'you have no running session with this ID', ko: '실행 중인 내 세션이 아닙니다'},
  },
  'session-away': {
    status: 409,
    what: {en: 'the session on {host} is not responding', ko: '{host}의 세션이 응답하지 않습니다'},
    hint: {en: 'check on the Apps page whether it is still running', ko: '앱 페이지에서 세션이 끝났는지 확인하십시오'},
  },
  'sessions-too-many': {
    status: 409,
    what: {
      en: 'you have reached the limit of {limit} concurrent sessions',
      ko: '세션은 동시에 {limit}개까지 쓸 수 있습니다',
    },
    hint: {en: 'stop a session first', ko: '먼저 세션 하나를 종료하십시오'},
  },
  'sessions-exposed': {
    status: 409,
    what: {en: 'other users have access to {path}', ko: '다른 사용자가 접근할 수 있는 디렉터리입니다: {path}'},
    hint: {en: 'the directory must be owned by you and have mode 0700', ko: '본인 소유이고 권한이 0700이어야 합니다'},
  },
  'service-worker-refused': {
    status: 403,
    what: {
      en: 'an app can use a service worker only if its session has its own host name',
      ko: '앱은 세션에 전용 호스트 이름이 있을 때만 서비스 워커를 사용할 수 있습니다',
    },
    hint: {en: 'ask an administrator to set web.apps.domain', ko: '관리자에게 web.apps.domain 설정을 요청하십시오'},
  },
  'extension-refused': {
    status: 403,
    what: {
      en: 'only a Slurm operator can extend the time limit of a job',
      ko: 'Slurm 운영자만 작업 시간을 늘릴 수 있습니다',
    },
    hint: {
      en: 'ask an operator to extend job {id}, or save your work and start again',
      ko: '운영자에게 {id} 작업의 연장을 요청하거나, 저장한 뒤 다시 시작하십시오',
    },
  },
} as const satisfies RefusalTable;
