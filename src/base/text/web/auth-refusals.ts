// Refusals of the Auth service: sign-in, passwords and users.

import type {RefusalTable} from './refusal-table.ts';

export const authRefusals = {
  'sign-in-failed': {
    status: 401,
    what: {en: 'incorrect user name or password', ko: '이름 또는 비밀번호가 올바르지 않습니다'},
  },
  'locked-out': {
    status: 429,
    what: {
      en: 'too many failed attempts; try again in {seconds} s',
      ko: '로그인 실패가 너무 많습니다. {seconds}초 뒤에 다시 시도하십시오',
    },
    hint: {en: 'an administrator can unlock the account', ko: '관리자가 계정 잠금을 해제할 수 있습니다'},
  },
  'sign-in-busy': {
    status: 503,
    what: {en: 'too many sign-ins are in progress', ko: '동시에 로그인하는 사용자가 너무 많습니다'},
    hint: {en: 'try again in a few seconds', ko: '몇 초 뒤에 다시 시도하십시오'},
  },
  'session-store-down': {
    status: 503,
    what: {en: 'the session store (Redis) is not responding', ko: '세션을 보관하는 Redis가 응답하지 않습니다'},
    hint: {en: 'try again in a few seconds', ko: '몇 초 뒤에 다시 시도하십시오'},
  },
  'user-store-down': {
    status: 503,
    what: {en: 'the user database is not responding', ko: '사용자 정보를 보관하는 데이터베이스가 응답하지 않습니다'},
    hint: {en: 'try again in a few seconds', ko: '몇 초 뒤에 다시 시도하십시오'},
  },
  'user-store-busy': {
    status: 503,
    what: {en: 'the user database is overloaded', ko: '사용자 정보를 보관하는 데이터베이스에 요청이 너무 많습니다'},
    hint: {en: 'try again in a few seconds', ko: '몇 초 뒤에 다시 시도하십시오'},
  },
  'refresh-invalid': {
    status: 401,
    what: {en: 'the session cannot be renewed', ko: '세션을 갱신할 수 없습니다'},
    hint: {en: 'sign in again', ko: '다시 로그인하십시오'},
  },
  'refresh-reused': {
    status: 401,
    what: {
      en: 'this session was used from two places and has been revoked',
      ko: '이 세션이 두 곳에서 사용되어 종료되었습니다',
    },
    hint: {
      en: 'sign in again; if that was not you, change the password',
      ko: '다시 로그인하십시오. 본인이 아니라면 비밀번호를 변경하십시오',
    },
  },
  'password-wrong': {
    status: 403,
    what: {en: 'the current password is incorrect', ko: '현재 비밀번호가 올바르지 않습니다'},
  },
  'password-weak': {
    status: 422,
    what: {en: 'the new password was rejected: {why}', ko: '새 비밀번호를 사용할 수 없습니다: {why}'},
    hint: {
      en: 'use at least {length} characters; do not use your user name or your current password',
      ko: '{length}자 이상, 이름이나 이전 비밀번호와 달라야 합니다',
    },
  },
  'password-not-allowed': {
    status: 409,
    what: {
      en: 'this user signs in through the identity provider and cannot be given a password',
      ko: '이 사용자는 외부 인증 제공자로 로그인하므로 비밀번호를 발급할 수 없습니다',
    },
    hint: {en: 'reset the password at the identity provider', ko: '외부 인증 제공자에서 비밀번호를 재설정하십시오'},
  },
  'user-unknown': {
    status: 404,
    what: {en: 'user not found', ko: '해당 사용자가 없습니다'},
  },
  'user-changed': {
    status: 409,
    what: {
      en: 'someone else has changed this user, so nothing was saved',
      ko: '다른 사람이 이 사용자를 변경하여 저장하지 않았습니다',
    },
    hint: {en: 'open the user again', ko: '사용자를 다시 여십시오'},
  },
  'user-exists': {
    status: 409,
    what: {en: 'the user name or the Unix account is already in use', ko: '이름 또는 Unix 계정이 이미 사용 중입니다'},
  },
  'last-admin': {
    status: 409,
    what: {
      en: 'the last administrator cannot be deleted, disabled or demoted',
      ko: '마지막 관리자는 삭제, 사용 중지하거나 역할을 낮출 수 없습니다',
    },
    hint: {en: 'give another user the administrator role first', ko: '먼저 다른 관리자를 지정하십시오'},
  },
  'unix-account-unfit': {
    status: 422,
    what: {
      en: 'the Unix account {account} cannot be used: {why}',
      ko: 'Unix 계정 {account}을(를) 사용할 수 없습니다: {why}',
    },
    hint: {
      en: 'the account must exist on the controllers, with a uid of 1000 or more and a login shell',
      ko: '컨트롤러에 있는 uid 1000 이상의, 셸이 있는 계정이어야 합니다',
    },
  },
  'oidc-failed': {
    status: 502,
    what: {en: 'sign-in through the identity provider failed', ko: '외부 인증 제공자로 로그인하지 못했습니다'},
    hint: {
      en: 'try again, or sign in with your user name and password',
      ko: '다시 시도하거나 이름과 비밀번호로 로그인하십시오',
    },
  },
} as const satisfies RefusalTable;
