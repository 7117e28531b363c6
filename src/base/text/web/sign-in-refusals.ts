// Refusals of the Auth service that concern PAM and the second factor.

import type {RefusalTable} from './refusal-table.ts';

export const signInRefusals = {
  'pam-unavailable': {
    status: 503,
    what: {en: 'the Unix account could not be checked on {node}', ko: '{node}에서 Unix 계정을 확인하지 못했습니다'},
    hint: {
      en: "try again, or ask an administrator to check journalctl -u 'hpcha-pam*' there",
      ko: "다시 시도하거나, 관리자에게 해당 호스트에서 journalctl -u 'hpcha-pam*' 확인을 요청하십시오",
    },
  },
  'pam-account-taken': {
    status: 409,
    what: {
      en: 'the Unix account {account} is bound to another portal user',
      ko: 'Unix 계정 {account}이(가) 다른 포털 사용자에 연결되어 있습니다',
    },
    hint: {
      en: 'sign in as that user, or ask an administrator to delete it',
      ko: '그 사용자로 로그인하거나 관리자에게 삭제를 요청하십시오',
    },
  },
  'pam-password': {
    status: 409,
    what: {
      en: 'this user signs in with the password of a Unix account, which the portal cannot change',
      ko: '이 사용자는 Unix 계정의 비밀번호로 로그인하며, 포털에서는 이 비밀번호를 변경할 수 없습니다',
    },
    hint: {en: 'change it with passwd or in the directory', ko: 'passwd 명령이나 디렉터리 서비스에서 변경하십시오'},
  },
  'second-factor-needed': {
    status: 403,
    what: {en: 'a code is required in addition to the password', ko: '비밀번호와 함께 인증 코드가 필요합니다'},
    hint: {
      en: 'repeat the request with the field code',
      ko: 'code 필드를 추가하여 다시 요청하십시오',
    },
  },
  'second-factor-wrong': {
    status: 403,
    what: {en: 'the code is incorrect or has already been used', ko: '코드가 올바르지 않거나 이미 사용되었습니다'},
    hint: {
      en: 'wait for the next code, and check the clock of your device',
      ko: '다음 코드를 기다리고, 기기의 시계를 확인하십시오',
    },
  },
  'second-factor-locked': {
    status: 403,
    what: {
      en: 'the authenticator app is blocked after too many incorrect codes',
      ko: '잘못된 코드가 너무 많이 입력되어 인증 앱이 차단되었습니다',
    },
    hint: {
      en: 'use a recovery code or ask an administrator to unlock the account, and change your password',
      ko: '복구 코드를 사용하거나 관리자에게 잠금 해제를 요청하고, 비밀번호를 변경하십시오',
    },
  },
  'second-factor-unreadable': {
    status: 409,
    what: {
      en: 'the stored key of the authenticator app cannot be decrypted',
      ko: '저장된 인증 앱의 키를 복호화할 수 없습니다',
    },
    hint: {
      en: 'use a recovery code, or ask an administrator to reset the second factor',
      ko: '복구 코드를 사용하거나 관리자에게 2단계 인증 초기화를 요청하십시오',
    },
  },
  'second-factor-setup-needed': {
    status: 403,
    what: {
      en: 'the role {role} requires a second factor, and none is set up',
      ko: '{role} 역할에는 2단계 인증이 필요하지만 설정되어 있지 않습니다',
    },
    hint: {en: 'sign in with a browser to set it up', ko: '브라우저로 로그인하여 설정하십시오'},
  },
  'setup-code-needed': {
    status: 403,
    what: {en: 'setting up the second factor needs a setup code', ko: '2단계 인증을 설정하려면 설정 코드가 필요합니다'},
    hint: {en: 'ask an administrator for one', ko: '관리자에게 요청하십시오'},
  },
  'setup-code-wrong': {
    status: 403,
    what: {en: 'the setup code is incorrect or has expired', ko: '설정 코드가 올바르지 않거나 만료되었습니다'},
    hint: {en: 'ask an administrator for a new one', ko: '관리자에게 새 코드를 요청하십시오'},
  },
  'second-factor-setup-expired': {
    status: 409,
    what: {en: 'the setup of the second factor has expired', ko: '2단계 인증 설정이 만료되었습니다'},
    hint: {en: 'cancel and start again', ko: '취소한 뒤 처음부터 다시 시작하십시오'},
  },
  'second-factor-mandatory': {
    status: 409,
    what: {
      en: 'the role {role} requires a second factor, so it cannot be turned off',
      ko: '{role} 역할에는 2단계 인증이 필요하므로 해제할 수 없습니다',
    },
  },
} as const satisfies RefusalTable;
