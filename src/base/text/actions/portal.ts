// The actions on alerts and portal users.

import {defineActions} from '../../core/action-definition.ts';

export const portalActions = defineActions({
  silence: {
    title: {en: 'silence alerts', ko: '알림 일시 중지'},
    explain: {
      en: 'Mute alerts for one controller or the whole cluster. Alerts that are still active afterwards are sent.',
      ko: '한 컨트롤러 또는 클러스터 전체의 알림을 일시 중지합니다. 기간이 끝난 뒤에도 남아 있는 알림은 전송됩니다.',
    },
    danger: 'safe',
    services: ['web'],
    fields: {
      hours: {
        kind: 'number',
        title: {en: 'duration in hours (0 ends the silence)', ko: '시간(0이면 해제)'},
        required: true,
        accepts: (hours) => hours >= 0 && hours <= 720,
        problem: {en: 'must be from 0 to 720', ko: '0부터 720까지여야 합니다'},
      },
      host: {kind: 'controller', title: {en: 'only alerts about this controller', ko: '이 컨트롤러의 알림만'}},
    },
    help: {examples: ['silence --hours 2 --host server2', 'silence --hours 0']},
    phrases: () => ({'silence alerts about {about} for {hours} h': '{hours}시간 동안 {about} 알림 중지'}) as const,
  },
  'test-alerts': {
    title: {en: 'send a test alert', ko: '테스트 알림 보내기'},
    explain: {
      en: 'Send a test message from every controller through every alert channel.',
      ko: '모든 컨트롤러가 모든 알림 채널로 메시지를 하나씩 보냅니다.',
    },
    danger: 'safe',
    services: ['web'],
    fields: {},
    help: {examples: ['test-alerts']},
  },
  'reset-web-password': {
    title: {en: 'reset a portal password', ko: '포털 비밀번호 재발급'},
    explain: {
      en: 'Issue a one-time password for a local portal user, remove the second factor and sign the user out everywhere. The password is shown once and is not stored.',
      ko: '로컬 포털 사용자에게 일회용 비밀번호를 발급하고, 2단계 인증을 해제하고, 모든 세션을 종료합니다. 비밀번호는 한 번만 표시되며 저장되지 않습니다.',
    },
    danger: 'disruptive',
    services: ['web'],
    fields: {
      user: {
        kind: 'text',
        title: {en: 'portal user name (the first administrator is admin)', ko: '포털 사용자 이름(첫 관리자는 admin)'},
        required: true,
        normalize: (name) => name.toLowerCase(),
        // The names that the portal accepts. None starts with a dash, so none can be mistaken for a flag.
        accepts: /^[a-z0-9][a-z0-9._@-]{0,63}$/,
        problem: {
          en: 'use at most 64 lower-case letters, digits and . _ @ -',
          ko: '소문자, 숫자, . _ @ -만 64자까지 쓸 수 있습니다',
        },
      },
    },
    help: {examples: ['reset-web-password --user admin']},
  },
});
