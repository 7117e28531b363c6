// The texts of the second factor and of sign-in with a Unix account.

import type {Messages} from '../../../src/base/core/message.ts';

export const secondFactorTexts = {
  'factor.title': {en: 'Second factor', ko: '2단계 인증'},
  'factor.code': {en: 'Code', ko: '인증 코드'},
  'factor.code-rule': {
    en: 'Enter the six digits from your authenticator app, or a recovery code.',
    ko: '인증 앱에 표시된 숫자 6자리 또는 복구 코드를 입력하세요.',
  },
  'factor.code-needed': {en: 'Enter the code.', ko: '코드를 입력하세요.'},
  'factor.setup-title': {en: 'Set up a second factor', ko: '2단계 인증 설정'},
  'factor.required': {en: 'Your role requires a second factor.', ko: '사용자의 역할에는 2단계 인증이 필요합니다.'},
  'factor.setup-code-rule': {
    en: 'Ask an administrator for a setup code, and enter it here.',
    ko: '관리자에게 설정 코드를 받아 입력하세요.',
  },
  'factor.copy-codes': {en: 'Copy the recovery codes', ko: '복구 코드 복사'},
  'users.setup-code': {en: 'Issue a setup code', ko: '설정 코드 발급'},
  'users.setup-code-of': {
    en: 'With this code and the password, {name} can set up a required second factor within a week.',
    ko: '{name}은(는) 이 코드와 비밀번호로 일주일 안에 필수 2단계 인증을 설정할 수 있습니다.',
  },
  'factor.scan': {
    en: '1. Scan this QR code with an authenticator app, or enter the key in the app.',
    ko: '1. 인증 앱으로 QR 코드를 스캔하거나 앱에 키를 입력하세요.',
  },
  'factor.qr': {en: 'QR code for the authenticator app', ko: '인증 앱용 QR 코드'},
  'factor.save': {
    en: '2. Store these recovery codes in a safe place. Each replaces the app for one sign-in. They are not shown again.',
    ko: '2. 복구 코드를 안전한 곳에 보관하세요. 각 코드는 앱 대신 한 번만 쓸 수 있으며 다시 표시되지 않습니다.',
  },
  'factor.recovery-codes': {en: 'Recovery codes', ko: '복구 코드'},
  'factor.confirm': {
    en: '3. Enter the six digits that the app shows. Your other sessions are then signed out.',
    ko: '3. 앱에 표시된 숫자 6자리를 입력하세요. 다른 세션은 모두 로그아웃됩니다.',
  },
  'factor.turn-on': {en: 'Turn on', ko: '사용 시작'},
  'factor.off': {
    en: 'The second factor is off. Your password alone is enough to sign in.',
    ko: '2단계 인증을 사용하지 않습니다. 비밀번호만으로 로그인할 수 있습니다.',
  },
  'factor.on': {
    en: 'The second factor is on. Unused recovery codes: {count}.',
    ko: '2단계 인증을 사용 중입니다. 남은 복구 코드: {count}개.',
  },
  'factor.set-up': {en: 'Set up', ko: '설정'},
  'factor.replace': {en: 'Replace the app and the recovery codes', ko: '앱과 복구 코드 교체'},
  'factor.turn-off': {en: 'Turn off', ko: '사용 해제'},
  'factor.continue': {en: 'Continue', ko: '계속'},
  'password.pam': {
    en: 'You sign in with the password of your Unix account. Change it with passwd or in your directory service.',
    ko: 'Unix 계정의 비밀번호로 로그인합니다. 비밀번호는 passwd 명령이나 디렉터리 서비스에서 변경하세요.',
  },
  'users.reset-factor': {en: 'Reset the second factor', ko: '2단계 인증 초기화'},
  'users.reset-factor-ask': {
    en: 'Remove the authenticator app and the recovery codes of {name}, and sign out all sessions? Verify first that the request comes from this person.',
    ko: '{name}의 인증 앱과 복구 코드를 삭제하고 모든 세션을 종료할까요? 본인의 요청인지 먼저 확인하세요.',
  },
} as const satisfies Messages;
