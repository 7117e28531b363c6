// Korean translations of the phrases in src/actions/members, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsMembersPhrases = definePhrases(() => ({
  'No data. The cluster cannot tolerate another controller failure until the run finishes. Slurm accepts no new jobs for several seconds; running jobs continue.':
    '데이터는 잃지 않습니다. 실행이 끝날 때까지 다른 컨트롤러의 장애는 허용되지 않습니다. Slurm은 몇 초간 새 작업을 받지 않으며 실행 중인 작업은 계속됩니다.',
  'add {hosts} to the cluster': '{hosts}을(를) 클러스터에 추가',
  'remove {hosts} from the cluster': '클러스터에서 {hosts} 제거',
  'replace {old} with {host}': '{old}을(를) {host}(으)로 교체',
  'drain the nodes and wait for their jobs': '노드를 drain하고 작업 종료 대기',
  'set the Galera membership timeouts': 'Galera 멤버십 타임아웃 설정',
  'prevent the removed hosts from rejoining': '제거할 호스트의 재합류 방지',
  'stop and disable the cluster services': '클러스터 서비스 중지 및 비활성화',
  'Redis: remove departed members from the sentinels': 'Redis: 센티널에서 제거된 멤버 삭제',
  'reset the sentinel if it lists a sentinel that is down': '다운된 센티널이 목록에 있으면 센티널 초기화',
  'reset the sentinel if it lists a replica that is down': '다운된 복제본이 목록에 있으면 센티널 초기화',
  'stop and disable slurmdbd': 'slurmdbd 중지 및 비활성화',
  used: '사용 중',
  'restore the previous UUID of glusterd': 'glusterd의 이전 UUID 복원',
  'probe the peer {host}': '{host} 피어 추가',
  'restart glusterd so that it detects the brick': 'glusterd가 브릭 경로를 다시 읽도록 재시작',
  'reduce the volume to the remaining bricks': '볼륨을 남은 브릭만으로 축소',
  'promote a remaining Redis replica': '남은 Redis 복제본 승격',
  'the Redis master was on a reinstalled controller': 'Redis 마스터가 재설치된 컨트롤러에 있었습니다',
  'move aside the etcd data that has lost its majority': '과반수를 잃은 etcd 데이터를 따로 보관',
  'Files, jobs and Redis keys that had reached only {hosts}.': '{hosts}에만 기록되어 있던 파일, 작업, Redis 키.',
  'update the bricks of the volume': '볼륨의 브릭 구성 변경',
  'gluster {verb} {any}': 'gluster {verb} {any} 실행',
  'gluster peer detach {host}': '풀에서 {host} 제외',
  'wait until no heal entries are pending': '복구 대기 항목이 없어질 때까지 대기',
}));
