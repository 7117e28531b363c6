// Korean translations of the phrases about people and directories, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const peoplePhrases = definePhrases(() => ({
  'with web.pam, a user from a directory gets the portal user at the first sign-in':
    'web.pam을 쓰면 디렉터리 서비스 사용자의 포털 사용자는 첫 로그인 때 만들어집니다',
  'delete this key, and give the role under web.pam.roles': '이 키를 지우고 web.pam.roles에서 역할을 지정하십시오',
  'a portal user needs a UID of at least 1000, and a name that begins with a letter':
    '포털 사용자는 UID가 1000 이상이고 이름이 영문자로 시작해야 합니다',
  'bind_user and bind_password can only be used together': 'bind_user와 bind_password는 함께 지정해야 합니다',
  'SSSD needs a password of one line, without spaces at its ends':
    'SSSD에는 앞뒤에 공백이 없는 한 줄의 비밀번호가 필요합니다',
  'All sessions, processes and jobs of {users}.': '{users}의 모든 세션, 프로세스, 작업.',
  'write the ssh keys of the users, and the list of disabled users': '사용자의 ssh 키와 비활성 사용자 목록 쓰기',
  'lock the accounts of disabled users, and unlock the others': '비활성 계정 잠금과 나머지 계정의 잠금 해제',
  "configure sshd for the users' keys and for disabled users": '사용자의 키와 비활성 사용자에 맞게 sshd 설정',
  'kill the sessions and processes of disabled users': '비활성 사용자의 세션과 프로세스 종료',
  'write the settings of the directory': '디렉터리 서비스 설정 쓰기',
  'connect to the directory with SSSD': 'SSSD로 디렉터리 서비스에 연결',
  'disconnect from the directory': '디렉터리 서비스 연결 해제',
  'Slurm: cancel the jobs of disabled users': 'Slurm: 비활성 사용자의 작업 취소',
  'record the users of the Slurm accounts': 'Slurm 계정의 사용자 기록',
  'delete the record of {user} in {name}': '{name}에서 {user}의 기록 삭제',
  'Slurm: withdraw access': 'Slurm: 접근 권한 회수',
  'Slurm: users without an account': 'Slurm: 어카운트가 없는 사용자',
  'cancel the jobs and scrontab entries of disabled users': '비활성 사용자의 작업과 scrontab 항목 취소',
  'give every user an association, and delete those of removed users': 'Slurm 연결 부여와 제거된 사용자의 연결 삭제',
  'Web: portal users': '웹: 포털 사용자',
  'create, disable and delete portal users': '포털 사용자 생성, 비활성화, 삭제',
  disabled: '비활성',
  user: '사용자',
  groups: '그룹',
  'Slurm accounts': 'Slurm 어카운트',
  'portal role': '포털 역할',
  'ssh keys': 'ssh 키',
  'expected a number of at least 1000': '1000 이상의 숫자여야 합니다',
  'the configuration already has the user {name}': '설정에 사용자 {name}이(가) 이미 있습니다',
  'to change the entry, edit {path} and run hpcha-tui setup':
    '항목을 바꾸려면 {path}을(를) 수정하고 hpcha-tui setup을 실행하십시오',
  'for the same person, run hpcha-tui user enable {name}; for another person, choose another name':
    '같은 사람이면 hpcha-tui user enable {name} 명령을 실행하고, 다른 사람이면 다른 이름을 쓰십시오',
  'the file has no literal entry for this user': '파일에 이 사용자의 이름을 그대로 적은 항목이 없습니다',
  'this is the name of a system account; choose another one': '시스템 계정의 이름입니다. 다른 이름을 쓰십시오',
  'no such user': '그런 사용자가 없습니다',
  'a user name has up to 32 lower-case letters, digits and _ . -, and begins with a letter or _':
    '사용자 이름은 32자 이하의 영문 소문자, 숫자, _ . -로 이루어지며 영문자나 _로 시작해야 합니다',
  'the controllers do not find this user in a directory': '컨트롤러가 디렉터리 서비스에서 이 사용자를 찾지 못했습니다',
  'the controllers already have an account of this name, with the UID {uid}':
    '컨트롤러에 UID가 {uid}인 같은 이름의 계정이 이미 있습니다',
  'if it is the same person, add {flag}': '같은 사람이면 {flag} 옵션을 추가하십시오',
  'no UID below 60000 is left': '60000 미만의 UID가 남아 있지 않습니다',
  'expected complete public ssh keys without options, one per line':
    '옵션이 없는 완전한 ssh 공개 키가 한 줄에 하나씩 있어야 합니다',
}));
