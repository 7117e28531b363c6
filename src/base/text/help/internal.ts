// The help of the hidden commands that systemd and plans run on a controller.

import type {HelpTable} from './command-help.ts';

const webSettings = {
  '--settings': {
    en: 'settings file written by phase 6 (default: /etc/hpcha/web/web.json)',
    ko: '6단계에서 생성된 설정 파일(기본: /etc/hpcha/web/web.json)',
  },
};

export const internalHelp: HelpTable = {
  serve: {
    summary: {en: 'internal: run a web service on a controller', ko: '내부용: 컨트롤러에서 웹 서비스 실행'},
    inputs: {
      name: {en: 'web service name', ko: '웹 서비스 이름'},
      ...webSettings,
      '--credentials': {
        en: 'directory to use instead of $CREDENTIALS_DIRECTORY',
        ko: '$CREDENTIALS_DIRECTORY 대신 쓸 디렉터리',
      },
      '--migrate': {
        en: 'auth: create the missing tables of auth_db and exit',
        ko: 'auth: auth_db에 없는 테이블을 만들고 종료',
      },
      '--first-admin': {
        en: 'auth: create this administrator, with the password from stdin, unless a local one exists',
        ko: 'auth: 로컬 관리자가 없으면 생성(비밀번호는 stdin)',
      },
      '--any-admin': {en: 'auth: print whether an administrator exists', ko: 'auth: 관리자가 있는지 출력'},
    },
  },
  administrator: {
    summary: {
      en: 'internal: manage portal accounts for setup and reset-web-password',
      ko: '내부용: setup과 reset-web-password가 쓰는 포털 계정 관리',
    },
    inputs: {
      what: {en: 'exists, first, reencrypt, reset or pending', ko: 'exists, first, reencrypt, reset 또는 pending'},
      user: {en: 'user name, for reset and pending', ko: '사용자 이름(reset, pending)'},
      ...webSettings,
    },
  },
  'web-round-trip': {
    summary: {en: 'internal: run the web test on a controller', ko: '내부용: 컨트롤러에서 웹 테스트 실행'},
    inputs: {
      what: {en: 'IP address of the portal, prepare or sweep', ko: '포털의 IP 주소, prepare 또는 sweep'},
      '--account': {
        en: 'Unix account to act as; without it, files and jobs are not tested',
        ko: '사용할 Unix 계정. 생략하면 파일과 작업은 테스트하지 않음',
      },
      '--partition': {en: 'partition for the test job', ko: '테스트 작업을 제출할 파티션'},
      ...webSettings,
    },
  },
  'send-test-alert': {
    summary: {
      en: 'internal: send one message per channel for test-alerts',
      ko: '내부용: test-alerts의 채널별 메시지 전송',
    },
  },
  helper: {
    summary: {en: 'internal: run a privileged helper for systemd', ko: '내부용: systemd가 시작하는 권한 헬퍼 실행'},
    inputs: {name: {en: 'helper name', ko: '헬퍼 이름'}},
  },
};
