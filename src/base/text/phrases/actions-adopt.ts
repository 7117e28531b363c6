// Korean translations of the phrases in src/actions/adopt, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsAdoptPhrases = definePhrases(() => ({
  'GlusterFS: add the missing bricks': 'GlusterFS: 부족한 브릭 추가',
  'add the bricks {bricks}': '브릭 {bricks} 추가',
  'back up the existing configuration': '기존 설정 백업',
  'archive the configuration files': '설정 파일 보관',
  'disable APT sources whose directory is missing': '디렉터리가 없는 APT 소스 비활성화',
  'mark the adoption as complete': '인수 완료 기록',
  'keepalived: stop the standbys': 'keepalived: 대기 컨트롤러에서 중지',
  'keepalived: reconfigure the VIP owner without releasing the VIP': 'keepalived: VIP를 유지한 채 보유 서버 설정 변경',
  'restart keepalived and keep the VIP': 'VIP를 유지한 채 keepalived 재시작',
  'MariaDB: prepare for a safe restart': 'MariaDB: 안전한 재시작 준비',
  'enable unix_socket authentication for root': 'root의 unix_socket 인증 활성화',
  'MariaDB: drop obsolete accounts': 'MariaDB: 더 이상 쓰지 않는 계정 삭제',
  'drop the account {user}@{host}': '계정 {user}@{host} 삭제',
  'adopt {cluster}': '{cluster} 인수',
  'No data or jobs. Connections to each database node are dropped once, and Slurm accepts no commands for several seconds.':
    '데이터와 작업은 잃지 않습니다. 각 데이터베이스 노드의 연결이 한 번 끊기고, Slurm은 몇 초 동안 명령을 받지 않습니다.',
  'keep using {path}': '{path} 계속 사용',
  'set masterauth in Redis': 'Redis masterauth 설정',
  'Redis: keep the existing data and roles': 'Redis: 데이터와 역할 유지',
  'Slurm: stop the old slurmctld daemons (jobs keep running)': 'Slurm: 기존 slurmctld 중지(작업은 계속 실행)',
  'Slurm: copy the state to the shared volume': 'Slurm: 상태를 공유 볼륨으로 복사',
  'copy {from} to {to}': '{from} → {to} 복사',
  'move {path} aside': '{path} 이름 변경',
  'Slurm: switch to the packaged systemd units': 'Slurm: 패키지의 systemd 유닛으로 전환',
  'Slurm: stop the old slurmdbd daemons': 'Slurm: 기존 slurmdbd 중지',
  'Web: disable the old portal': '웹: 기존 포털 비활성화',
}));
