// The forms of the actions on the portal.

import type {ActionForm} from '../../core/action-form.ts';

export const webForms = [
  {
    id: 'reset-web-password',
    title: {en: 'reset a portal password', ko: '포털 비밀번호 재발급'},
    explain: {
      en: 'Issue a one-time password for a portal user, remove the second factor and sign the user out everywhere. The password is shown once and is not stored.',
      ko: '포털 사용자에게 일회용 비밀번호를 발급하고, 2단계 인증을 해제하고, 모든 세션을 종료합니다. 비밀번호는 한 번만 표시되며 저장되지 않습니다.',
    },
    danger: 'disruptive',
    services: ['web'],
    fields: [
      {
        name: 'user',
        kind: 'text',
        title: {
          en: 'portal user name (the first administrator is admin)',
          ko: '포털 사용자 이름(첫 관리자는 admin)',
        },
        required: true,
      },
    ],
  },
] as const satisfies readonly ActionForm[];
