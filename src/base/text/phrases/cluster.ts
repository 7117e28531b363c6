// Korean translations of the phrases in src/engine/cluster, src/engine/incidents, src/engine/monitor and src/terminal/discover.

import {definePhrases} from '../../core/message-catalogue.ts';

export const clusterPhrases = definePhrases(() => ({
  'it was not queried': '조회하지 않음',
  'with an unknown seqno': 'seqno 확인 불가',
  empty: '비어 있음',
  'seqno {seqno}': 'seqno {seqno}',
  'Galera not Primary': 'Galera가 Primary 아님',
  'Gluster not mounted': 'Gluster가 마운트되지 않음',
  'Gluster mount hangs': 'Gluster 마운트 응답 없음',
  'Gluster write check fails': 'Gluster 쓰기 점검 실패',
  '{fstype} mounted instead of Gluster': 'Gluster 대신 {fstype}이(가) 마운트됨',
  'nginx does not respond': 'nginx 응답 없음',
  'none of {hosts} could be queried': '어느 호스트도 조회할 수 없습니다: {hosts}',
  'the configuration of its services lists more than {count} hosts':
    '서비스 설정에 나오는 호스트가 {count}대를 넘습니다',
  'the recovery state of {host} could not be read': '{host}의 복구 상태를 읽을 수 없음',
  'an upgrade or a restore is not finished on {host}': '{host}에서 업그레이드 또는 복원이 끝나지 않음',
  'MariaDB on {hosts} is waiting for missing members of its last Primary component':
    '{hosts}이(가) 마지막 Primary 컴포넌트의 빠진 멤버를 기다리고 있습니다',
  '{ahead} has a higher seqno than {hosts}': '{ahead}의 seqno가 {hosts}보다 높습니다',
  'it has safe_to_bootstrap: 1 and no node has a higher seqno': 'safe_to_bootstrap: 1이고 seqno가 더 높은 노드가 없음',
  'it has the highest seqno of the nodes that were read': '조회한 노드 중 seqno가 가장 높음',
  '{hosts} have the same seqno and therefore the same data, and it ranks first':
    '{hosts}의 seqno가 같아 데이터도 같으며, 그중 우선순위가 가장 높음',
  '{hosts} may have newer commits, so the other nodes must restart with a new state UUID':
    '{hosts}에 더 최신 커밋이 있을 수 있어 나머지 노드는 새 state UUID로 재시작해야 합니다',
}));
