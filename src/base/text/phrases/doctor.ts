// The names of the checks of `doctor`, and its reasons for skipping one.

import {definePhrases} from '../../core/message-catalogue.ts';

export const doctorPhrases = definePhrases(() => ({
  'reachable hosts with a supported system': '호스트 접속과 운영체제 지원 여부',
  'CPUs, memory and disk size': 'CPU, 메모리, 디스크 크기',
  'addresses, host names and firewalls': '주소, 호스트 이름, 방화벽',
  'tested platform': '테스트된 플랫폼',
  'file system of the brick': '브릭의 파일 시스템',
  'same kernel, driver and packages on nodes of one kind': '같은 종류의 노드에서 커널, 드라이버, 패키지 일치',
  'fsync latency': 'fsync 지연 시간',
  'name resolution and /etc/hosts': '이름 해석과 /etc/hosts',
  'time synchronization': '시간 동기화',
  'latency and path MTU between controllers': '컨트롤러 간 지연 시간과 경로 MTU',
  'no other host uses the VIP': '다른 호스트의 VIP 사용 여부',
  'ports of the services': '서비스 포트',
  'automatic updates': '자동 업데이트',
  'munge has the fix for CVE-2026-25506': 'munge의 CVE-2026-25506 수정 여부',
  "MariaDB's AppArmor profile": 'MariaDB의 AppArmor 프로파일',
  '{check}: not checked on every controller': '{check}: 일부 컨트롤러에서 점검하지 못함',
  'no address': '주소 없음',
  'ping is missing': 'ping이 설치되어 있지 않음',
  'ping is missing, or {peer} does not answer it': 'ping이 없거나 {peer}이(가) ping에 응답하지 않음',
  'an unreachable controller may hold the VIP': '접속할 수 없는 컨트롤러가 VIP를 보유하고 있을 수 있음',
  'ss did not list the sockets': 'ss가 소켓 목록을 출력하지 못함',
  'findmnt failed for {path}': '{path}에 대한 findmnt 실패',
  'no temporary file could be synced under /var/lib': '/var/lib 아래에서 임시 파일을 동기화하지 못함',
  'munge {version} has no changelog that would show the fix': 'munge {version}에 수정 여부를 확인할 changelog가 없음',
}));
