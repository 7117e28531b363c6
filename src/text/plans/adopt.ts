// The plan of a takeover in Korean.

import type {PlanTexts} from '../../core/message.ts';

export const adoptTexts: PlanTexts = {
  'take over {*cluster}': '{cluster} 인수',
  'keep the settings as they are': '현재 설정 보관',
  'archive the settings': '설정 파일 보관',
  'switch off package lists whose folder is gone': '폴더가 사라진 패키지 목록 비활성화',
  'end the takeover': '인수 완료',
  'MariaDB: make a restart safe': 'MariaDB: 안전한 재시작 준비',
  'name all members of the cluster': '클러스터 멤버 전체 지정',
  'let root log in by socket too': 'root의 소켓 로그인 허용',
  'MariaDB: remove accounts that are replaced': 'MariaDB: 대체된 계정 삭제',
  'remove the account {user}@{host}': '계정 {user}@{host} 삭제',
  'GlusterFS: add the missing copies': 'GlusterFS: 부족한 사본 추가',
  'add the bricks {bricks}': '브릭 {bricks} 추가',
  'Keepalived: stop the standbys': 'Keepalived: 대기 노드 중지',
  'Keepalived: change the owner while it keeps the address': 'Keepalived: 주소를 유지한 채 소유 노드 설정 변경',
  'restart keepalived with the address held': '주소를 유지한 채 keepalived 재시작',
  'go on with {path}': '{path} 계속 사용',
  'let Redis log in to a master': 'Redis의 마스터 로그인 설정',
  'Redis: keep data and roles': 'Redis: 데이터와 역할 유지',
  'Slurm: stop the old controllers; jobs run on': 'Slurm: 기존 컨트롤러 중지(작업은 계속 실행)',
  'copy {from} to {to}': '{from} → {to} 복사',
  'Slurm: the units of the packages': 'Slurm: 패키지의 유닛 사용',
  'Slurm: stop the old accounting': 'Slurm: 기존 어카운팅 중지',
  'Web: put the old site aside': 'Web: 기존 사이트 중지',
  'No data and no job. Connections to each database node end once, and Slurm takes no commands for some seconds.':
    '데이터와 작업은 잃지 않습니다. 각 데이터베이스 노드의 연결이 한 번 끊기고, Slurm은 몇 초 동안 명령을 받지 않습니다.',
};
