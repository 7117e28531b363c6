// The help of `user` and its subcommands.

import type {HelpTable} from './command-help.ts';

const name = {en: 'Unix user name', ko: 'Unix 사용자 이름'};

export const peopleHelp: HelpTable = {
  user: {
    summary: {en: 'add, disable, remove and list people', ko: '사용자 추가, 비활성화, 제거, 목록 표시'},
    description: {
      en: 'These commands edit the users section of the configuration file, and apply the change to all hosts.',
      ko: '설정 파일의 users 섹션을 수정하고 그 변경을 모든 호스트에 적용합니다.',
    },
  },
  'user list': {
    summary: {en: 'list the people in the configuration file', ko: '설정 파일에 있는 사용자 목록 표시'},
    examples: ['user list', 'user list --json'],
  },
  'user add': {
    summary: {en: 'give a person access to the cluster', ko: '사용자에게 클러스터 접근 권한 부여'},
    description: {
      en: 'Create a Unix account on all hosts, a home directory, a Slurm association and a portal user, whose one-time password is printed.',
      ko: '모든 호스트의 Unix 계정과 홈 디렉터리, Slurm 연결, 포털 사용자를 만들고 포털의 일회용 비밀번호를 출력합니다.',
    },
    inputs: {
      name,
      '--ssh-key': {
        en: 'file with public ssh keys, or one key in quotes',
        ko: 'ssh 공개 키 파일 또는 따옴표로 묶은 공개 키',
      },
      '--group': {en: 'supplementary group, which is created if needed', ko: '보조 그룹. 없으면 생성'},
      '--account': {en: 'default Slurm account, which is created if needed', ko: '기본 Slurm 어카운트. 없으면 생성'},
      '--portal': {en: 'role in the portal; default: user', ko: '포털에서의 역할. 기본값은 user'},
      '--uid': {en: 'UID; default: the next one that was never used', ko: 'UID. 기본값은 사용된 적 없는 다음 번호'},
      '--directory': {
        en: 'the account exists in LDAP or Active Directory',
        ko: 'LDAP 또는 Active Directory에 있는 계정',
      },
    },
    examples: [
      'user add kim --ssh-key kim.pub --group hpc --account physics',
      'user add lee --directory --account physics',
    ],
  },
  'user disable': {
    summary: {en: "end a person's access, sessions and jobs", ko: '사용자의 접근 권한, 세션, 작업 종료'},
    description: {
      en: 'Refuse ssh and the portal on all hosts, kill all processes, and cancel all jobs and scrontab entries. The files and the settings are kept.',
      ko: '모든 호스트에서 ssh와 포털 접근을 거부하고, 모든 프로세스를 종료하며, 모든 작업과 scrontab 항목을 취소합니다. 파일과 설정은 유지됩니다.',
    },
    inputs: {name},
    examples: ['user disable kim --reason "left the team"'],
  },
  'user enable': {
    summary: {en: 'let a disabled or removed person in again', ko: '비활성화되거나 제거된 사용자를 다시 활성화'},
    inputs: {name},
    examples: ['user enable kim'],
  },
  'user remove': {
    summary: {en: 'disable a person and delete all memberships', ko: '사용자를 비활성화하고 모든 소속 삭제'},
    description: {
      en: 'Disable the person, and delete the ssh keys, the password, the groups, the Slurm associations and the portal user. The files are kept, and the name and the UID stay reserved.',
      ko: '사용자를 비활성화하고 ssh 키, 비밀번호, 그룹 소속, Slurm 연결, 포털 사용자를 삭제합니다. 파일은 유지되며 이름과 UID는 예약된 채로 남습니다.',
    },
    inputs: {name},
    examples: ['user remove kim --dry-run'],
  },
};
