// Korean translations of the phrases in src/actions/drills, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsDrillsPhrases = definePhrases(() => ({
  'the web services are not enabled on any other controller': '다른 컨트롤러에 웹 서비스가 설정되어 있지 않음',
  'no other controller can take over the VIP': 'VIP를 이어받을 컨트롤러가 없음',
  'the web services were not found on any other controller; phase 6 deploys them':
    '다른 컨트롤러에서 웹 서비스를 찾지 못함. 6단계에서 배포됨',
  'planned switchover of the VIP': 'VIP 계획 전환',
  'switchover of the Redis master and of slurmctld': 'Redis 마스터와 slurmctld 계획 전환',
  'keepalived killed on the VIP owner': 'VIP 보유 서버의 keepalived 강제 종료',
  'mariadbd killed on a node that is not the writer': '쓰기 노드가 아닌 곳의 mariadbd 강제 종료',
  'mariadbd stopped on the VIP owner': 'VIP 보유 서버의 mariadbd 정상 중지',
  'active slurmctld killed': '활성 slurmctld 강제 종료',
  'active slurmdbd stopped': '활성 slurmdbd 중지',
  'Redis master killed': 'Redis 마스터 강제 종료',
  'Redis master frozen': 'Redis 마스터 응답 없음(hang)',
  'one brick process killed': '브릭 프로세스 하나 종료',
  'glusterd stopped on one controller': '컨트롤러 하나의 glusterd 중지',
  'one controller partitioned from the others': '컨트롤러 한 대의 네트워크 단절',
  'one controller powered off': '컨트롤러 전원 차단',
  'disk full on a database node': '데이터베이스 노드의 디스크 가득 참',
  'clean full stop and cold start': '전체 정상 중지와 콜드 스타트',
  'every mariadbd killed within a second': '모든 mariadbd를 1초 안에 강제 종료',
  'stopped node wrongly marked safe_to_bootstrap': 'safe_to_bootstrap이 잘못 설정된 중지 노드',
  'mariadbd frozen on the VIP owner': 'VIP 보유 서버의 mariadbd 응답 없음(hang)',
  'Redis master': 'Redis 마스터',
}));
