// The texts of signing in, changing the password and the profile.

import type {Messages} from '../../../src/base/core/message.ts';

export const sessionTexts = {
  'login.title': {en: 'Sign in', ko: '로그인'},
  'login.name': {en: 'User name', ko: '사용자 이름'},
  'login.password': {en: 'Password', ko: '비밀번호'},
  'login.button': {en: 'Sign in', ko: '로그인'},
  'login.oidc': {en: 'Sign in with your organisation', ko: '소속 기관 계정으로 로그인'},
  'login.or': {en: 'or', ko: '또는'},
  'login.oidc-not-ready': {
    en: 'Sign-in with your organisation is currently unavailable. Contact an administrator.',
    ko: '지금은 소속 기관 계정으로 로그인할 수 없습니다. 관리자의 확인이 필요합니다.',
  },
  'login.oidc-failed': {
    en: 'Sign-in with your organisation failed. Try again, or sign in with your user name and password.',
    ko: '소속 기관 계정으로 로그인하지 못했습니다. 다시 시도하거나 이름과 비밀번호로 로그인하세요.',
  },
  'login.oidc-no-user': {
    en: 'Your organisation authenticated you, but the portal has no user with that name. Ask an administrator to create it.',
    ko: '소속 기관 계정과 같은 이름의 사용자가 여기에 없습니다. 관리자에게 생성을 요청하세요.',
  },
  'login.oidc-no-group': {
    en: 'You are not in a group that may use this portal. Ask an administrator for access.',
    ko: '이 포털을 사용할 수 있는 그룹에 속해 있지 않습니다. 관리자에게 권한을 요청하세요.',
  },
  'login.oidc-too-many-groups': {
    en: 'Your organisation did not send your groups, because you are in too many. Contact an administrator.',
    ko: '속한 그룹이 너무 많아 소속 기관이 그룹 목록을 보내지 않았습니다. 관리자에게 문의하세요.',
  },
  'login.oidc-unverified': {
    en: 'Your organisation has not verified your email address. Verify it there, or contact an administrator.',
    ko: '소속 기관에서 이메일 주소가 확인되지 않았습니다. 소속 기관에서 주소를 확인하거나 관리자에게 문의하세요.',
  },
  'login.oidc-last-admin': {
    en: 'Your organisation removed your administrator role, but the portal has no other administrator. You can sign in again after a new administrator has signed in.',
    ko: '소속 기관에서 관리자 역할이 해제되었지만 포털에 다른 관리자가 없습니다. 새 관리자가 로그인한 뒤에 다시 로그인할 수 있습니다.',
  },
  'login.oidc-unavailable': {
    en: 'The portal cannot reach its database or session store. Try again in a moment.',
    ko: '포털이 데이터베이스 또는 세션 저장소에 연결할 수 없습니다. 잠시 후 다시 시도하세요.',
  },
  'login.wrong': {en: 'Incorrect user name or password.', ko: '사용자 이름 또는 비밀번호가 맞지 않습니다.'},
  'login.locked': {
    en: 'Too many failed attempts. This account is locked for {wait}. An administrator can unlock it.',
    ko: '비밀번호를 너무 많이 틀려 계정이 {wait} 동안 잠겼습니다. 관리자가 해제할 수 있습니다.',
  },
  'login.locked-some': {
    en: 'Too many failed attempts. This account is temporarily locked. An administrator can unlock it.',
    ko: '비밀번호를 너무 많이 틀려 계정이 잠시 잠겼습니다. 관리자가 해제할 수 있습니다.',
  },
  'login.ended': {
    en: 'Your session has ended, because it expired or your account was changed. Sign in again.',
    ko: '세션이 만료되었거나 계정이 변경되어 로그아웃되었습니다. 다시 로그인하세요.',
  },
  'session.stopping': {en: 'stopping', ko: '중지하는 중'},
  'login.needed': {en: 'Enter your user name and password.', ko: '사용자 이름과 비밀번호를 입력하세요.'},
  'login.lead': {en: 'Head node cluster', ko: '헤드 노드 클러스터'},
  'login.checking': {en: 'Checking your session …', ko: '로그인 상태를 확인하는 중 …'},
  'leave.under-way': {en: 'Signing out …', ko: '로그아웃하는 중 …'},
  'leave.failed': {
    en: 'You are not signed out yet: {what}.',
    ko: '아직 로그아웃되지 않았습니다: {what}.',
  },
  'leave.stay': {
    en: 'Your session is still open in this browser. You will be signed out automatically as soon as the service responds.',
    ko: '이 브라우저의 세션이 아직 열려 있습니다. 서비스가 응답하면 자동으로 로그아웃됩니다.',
  },
  'other.title': {en: 'Another user is signed in', ko: '다른 사용자로 로그인됨'},
  'other.what': {
    en: 'This page was opened by {owner}, but {other} has since signed in with this browser. The page can no longer send requests.',
    ko: '{owner} 사용자의 페이지입니다. 이 브라우저에 {other} 사용자가 로그인하여 여기서는 더 이상 아무것도 실행하지 않습니다.',
  },
  'other.go-on': {en: 'Continue as {other}', ko: '{other} 사용자로 계속'},
  'other.sign-in': {en: 'Sign in as {owner} again', ko: '{owner} 사용자로 다시 로그인'},
  'other.rule': {
    en: 'Text entered on this page is kept only for {owner}. Signing in again signs {other} out.',
    ko: '여기에 입력한 내용은 {owner} 사용자에게만 남습니다. 다시 로그인하면 {other} 사용자는 로그아웃됩니다.',
  },
  'first.title': {en: 'Choose a password', ko: '비밀번호 설정'},
  'first.lead': {
    en: 'You signed in with a one-time password. Choose your own password to continue.',
    ko: '받은 비밀번호는 한 번만 쓸 수 있습니다. 계속하려면 새 비밀번호를 정하세요.',
  },
  'password.old': {en: 'Current password', ko: '현재 비밀번호'},
  'password.new': {en: 'New password', ko: '새 비밀번호'},
  'password.again': {en: 'Confirm new password', ko: '새 비밀번호 확인'},
  'password.rule': {
    en: 'At least {count} characters. A phrase of several words works well.',
    ko: '{count}자 이상이어야 합니다. 여러 단어로 된 문구를 권장합니다.',
  },
  'password.short': {en: 'The password must have at least {count} characters.', ko: '{count}자 이상이어야 합니다.'},
  'password.differ': {en: 'The passwords do not match.', ko: '비밀번호가 일치하지 않습니다.'},
  'password.same': {en: 'The new password must differ from the current one.', ko: '현재 비밀번호와 달라야 합니다.'},
  'password.button': {en: 'Change the password', ko: '비밀번호 변경'},
  'password.done': {
    en: 'Your password was changed. Your other sessions were signed out.',
    ko: '비밀번호를 바꿨습니다. 다른 세션은 종료되었습니다.',
  },
  'role.user': {en: 'user', ko: '사용자'},
  'role.operator': {en: 'operator', ko: '운영자'},
  'role.admin': {en: 'administrator', ko: '관리자'},
  'role.needs': {
    en: 'This page requires the {role} role. Your role is {own}.',
    ko: '이 페이지는 {role} 역할이 필요합니다. 현재 역할: {own}.',
  },
  'profile.title': {en: 'Profile', ko: '프로필'},
  'profile.role': {en: 'Role', ko: '역할'},
  'profile.unix': {en: 'Unix account', ko: 'Unix 계정'},
  'profile.no-unix': {
    en: 'None, so you cannot use jobs or files. An administrator can link an account.',
    ko: '없음: 작업과 파일을 쓸 수 없습니다. 관리자가 지정할 수 있습니다.',
  },
  'profile.look': {en: 'Appearance', ko: '화면'},
  'profile.colours': {en: 'Theme', ko: '테마'},
  'profile.colours-auto': {en: 'system default', ko: '시스템 설정'},
  'profile.colours-dark': {en: 'dark', ko: '어둡게'},
  'profile.colours-light': {en: 'light', ko: '밝게'},
  'profile.language': {en: 'Language', ko: '언어'},
} as const satisfies Messages;
