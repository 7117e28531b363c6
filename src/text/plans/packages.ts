// Korean for installations, bundles and what differs between platforms.

import type {PlanTexts} from '../../core/message.ts';

export const packageTexts: PlanTexts = {
  'let the cluster pass {tool}': '{tool}에서 클러스터 통신 허용',
  'keep the list of allowed clients': '허용 클라이언트 목록 유지',
  'let the commands of Redis mean Valkey': 'Redis 명령을 Valkey에 연결',
  '{size} received so far': '지금까지 {size} 수신',
  'the package sources lack {names}': '패키지 저장소에 {names}이(가) 없습니다',
  'missing or damaged in the bundle: {names}': '번들에 없거나 손상된 파일: {names}',
  'correct the names, or give a complete archive with --mirror':
    '이름을 고치거나 --mirror로 완전한 저장소를 지정하십시오',
  'make the bundle on a Debian or Ubuntu of any release': 'Debian이나 Ubuntu(릴리스 무관)에서 번들을 만드십시오',
  'make room (df -h /, apt-get clean), then run the same again':
    '공간을 확보한 뒤(df -h /, apt-get clean) 다시 실행하십시오',
  'another package manager is at work; wait for it, then run the same again':
    '다른 패키지 관리자가 실행 중입니다. 끝난 뒤 다시 실행하십시오',
  'set the clock of the machine, then run the same again': '서버의 시계를 맞춘 뒤 다시 실행하십시오',
  "install the current key of that source, such as the distribution's archive keyring":
    '그 저장소의 최신 키(배포판의 archive keyring 등)를 설치하십시오',
  'check the package sources (/etc/apt/sources.list.d) and the network; without the Internet: hpcha-tui bundle':
    '패키지 저장소(/etc/apt/sources.list.d)와 네트워크를 확인하십시오. 인터넷이 없다면: hpcha-tui bundle',
  'add a package source that has it (on Ubuntu: add-apt-repository universe); without the Internet: hpcha-tui bundle':
    '그 패키지가 있는 저장소를 추가하십시오(Ubuntu: add-apt-repository universe). 인터넷이 없다면: hpcha-tui bundle',
  'installed packages and the source do not go together: look at apt-mark showhold, or make the bundle anew':
    '설치된 패키지와 저장소가 맞지 않습니다. apt-mark showhold를 확인하거나 번들을 새로 만드십시오',
  'see /var/log/apt/term.log on the machine': '그 서버의 /var/log/apt/term.log를 확인하십시오',
  'not announced: install iputils-arping': '주소를 알리지 못했습니다. iputils-arping을 설치하십시오',
};
