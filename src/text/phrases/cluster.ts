// The Korean for the phrases of src/cluster, incidents and discovery.

import {definePhrases} from '../../core/message.ts';

export const clusterPhrases = definePhrases(() => ({
  'it was not looked at': '확인하지 않음',
  'state transfer': '상태 전송 중',
  'it does not answer': '응답하지 않음',
  'at an unknown position': '위치 모름',
  empty: '비어 있음',
  'at {seqno}': '위치 {seqno}',
  'Galera not Primary': 'Galera가 Primary 아님',
  'Gluster not mounted': 'Gluster가 마운트되지 않음',
  'Gluster mount hangs': 'Gluster 마운트 응답 없음',
  'Gluster write check fails': 'Gluster 쓰기 점검 실패',
  "{fstype} mounted in Gluster's place": 'Gluster 자리에 {fstype}이(가) 마운트됨',
  'nginx does not answer': 'nginx 응답 없음',
  'none of {hosts} could be asked': '어느 서버도 조회할 수 없습니다: {hosts}',
  'its services name more than {count} machines': '서비스 설정에 나오는 서버가 {count}대를 넘습니다',
  'MariaDB on {hosts} has just started and may still find a Primary component':
    '{hosts}의 MariaDB가 방금 시작되어 아직 Primary 컴포넌트를 찾을 수 있음',
  'the recovery state of {host} could not be read': '{host}의 복구 상태를 읽을 수 없음',
  'an upgrade or a restore is not finished on {host}': '{host}에서 업그레이드 또는 복원이 끝나지 않음',
  '{hosts} wait for members of their last component that do not come':
    '{hosts}이(가) 마지막 컴포넌트의 멤버를 기다리지만 오지 않습니다',
  '{ahead} came further than {hosts}': '{ahead}이(가) {hosts}보다 더 앞서 있습니다',
  'it left last, by its own record, and nobody is ahead of it': '자체 기록상 마지막에 나갔고 더 앞선 노드가 없음',
  'it is the furthest of all that were seen': '확인된 노드 중 가장 앞섬',
  '{hosts} have come equally far, so their data are the same, and it comes first':
    '{hosts}의 위치가 같아 데이터도 같으며, 그중 첫 번째',
  '{hosts} may be ahead, so the others begin a new history, which takes a start':
    '{hosts}이(가) 앞서 있을 수 있어 나머지 노드는 새 이력으로 시작해야 하며, 그러려면 재시작이 필요합니다',
}));
