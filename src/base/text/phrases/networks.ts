// The Korean translations of the phrases about clusters with several networks.

import {definePhrases} from '../../core/message-catalogue.ts';

export const networksPhrases = definePhrases(() => ({
  'management network': '관리 네트워크',
  'storage network': '스토리지 네트워크',
  'public network': '공용 네트워크',
  '{host} has a storage_address, but the controllers have none':
    '{host}에는 storage_address가 있지만 컨트롤러에는 없습니다',
  'set storage_address on every controller, or list this address under aliases':
    '모든 컨트롤러에 storage_address를 지정하거나 이 주소를 aliases에 적으십시오',
  '{host} has no storage_address, but {other} has one': '{other}에는 storage_address가 있지만 {host}에는 없습니다',
  'set storage_address on every controller and on the witness, or on none':
    '모든 컨트롤러와 감시 노드에 storage_address를 지정하거나 모두 지우십시오',
  'the name {name} is reserved for the storage address of {host}':
    '{name}은(는) {host}의 스토리지 주소에 쓰이는 이름입니다',
  '{host} is also a controller, whose entry sets the storage_address':
    '{host}은(는) 컨트롤러이기도 하므로 storage_address는 컨트롤러 항목에서 지정합니다',
  'remove storage_address from this entry': '이 항목에서 storage_address를 지우십시오',
  'check that no other host uses {vip}': '다른 호스트가 {vip}을(를) 사용하지 않는지 확인',
  'wait until one controller holds {vip}': '컨트롤러 한 대가 {vip}을(를) 보유할 때까지 대기',
  'close the internal ports to ordinary users': '내부 포트에 대한 일반 사용자의 접근 차단',
  'install the port guard': '포트 가드 설치',
  'start the port guard': '포트 가드 시작',
  'load the stamping rules if they changed': '스탬프 규칙이 바뀌었으면 적용',
  'write the rules of the port guard': '포트 가드 규칙 파일 생성',
  'load the rules of the port guard if they changed': '포트 가드 규칙이 바뀌었으면 적용',
  'check that the port guard admits this host': '포트 가드가 이 호스트를 허용하는지 확인',
  'make the bricks require a privileged source port': '브릭이 특권 출발지 포트만 허용하도록 설정',
  "issue Gluster's certificate": 'Gluster 인증서 발급',
  "turn Gluster's TLS on": 'Gluster TLS 켜기',
  "turn Gluster's TLS off": 'Gluster TLS 끄기',
}));
