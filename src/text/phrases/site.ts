// Korean for what differs between sites: their own settings, their packages and platforms.

import {definePhrases} from '../../core/message.ts';

export const siteTexts = definePhrases(() => ({
  'keep a copy of {path}': '{path} 사본 보관',
  'Slurm: try the settings': 'Slurm: 설정 사전 검사',
  'let Slurm read the new slurm.conf': '새 slurm.conf를 Slurm으로 검사',
  'let MariaDB read the own settings': '추가 설정을 MariaDB로 검사',
  'set the QOS {name}': 'QOS {name} 설정',
  'set the Slurm account {name}': 'Slurm 어카운트 {name} 설정',
  'let {user} use the Slurm account {name}': '{user}을(를) Slurm 어카운트 {name}에 추가',
  'resume nodes that have their GPUs now': 'GPU가 확인된 노드 resume',
  'make the users': '사용자 생성',
  'make the homes of the users': '사용자 홈 생성',
  'copy files to {path}': '{path}에 파일 복사',
  'correct the source under files: in the configuration': '설정의 files: 아래 source를 고치십시오',
  'it holds too many files to compare': '비교하기에는 파일이 너무 많습니다',
  'put them on the shared volume': '공유 볼륨에 두십시오',
  '{key} is needed here': '여기에 {key}이(가) 필요합니다',
  'write it, or remove the section': '값을 적거나 이 항목을 지우십시오',
  'a witness belongs to exactly two controllers, and runs their arbitrator':
    'witness는 컨트롤러가 정확히 두 대일 때 쓰며 중재 노드를 실행합니다',
  'three controllers need none': '컨트롤러가 세 대이면 필요 없습니다',
  'this is no http:// or https:// address': 'http:// 또는 https:// 주소가 아닙니다',
  'alerts are sent by the web services, and no controller has them':
    '알림은 웹 서비스가 보내는데 웹 서비스가 있는 컨트롤러가 없습니다',
  'there is one provider of sign-ins: oidc or saml': '로그인 제공자는 oidc와 saml 중 하나만 쓸 수 있습니다',
  'it lies on the volume that it is to save': '백업 대상 볼륨 안에 있습니다',
  'two of these files have the same name': '이름이 같은 파일이 둘 있습니다',
  '{value} belongs to two users': '{value}을(를) 두 사용자가 쓰고 있습니다',
  'write {parent} above {name}': '{parent}을(를) {name}보다 위에 적으십시오',
  'accounts and QOS are kept by slurmdbd': '어카운트와 QOS에는 slurmdbd가 필요합니다',
  'Slurm records accounts and QOS, and enforces none of their limits':
    'Slurm이 어카운트와 QOS를 기록만 하고 제한은 적용하지 않습니다',
  'the name of a Unix account or group': '유닉스 계정 또는 그룹 이름',
  'a setting that neither follows from other keys nor carries the redundancy':
    '다른 키로 정해지지 않고 이중화와도 무관한 설정',
  'one line': '한 줄',
  'one word': '한 단어',
  'a mode such as 0644': '0644 같은 권한',
  'hours such as 22:00-07:00': '22:00-07:00 같은 시간대',
  'files such as /dev/nvidia[0-3], or nvml': '/dev/nvidia[0-3] 같은 파일 또는 nvml',
  'the name of a package': '패키지 이름',
  'a path, sftp:USER@HOST:/PATH or s3:HOST/BUCKET': '경로, sftp:USER@HOST:/PATH 또는 s3:HOST/BUCKET',
  'requeue job {job}': '작업 {job} 재대기',
  'give job {job} the limits {limits}': '작업 {job}의 제한 변경: {limits}',
  'A job that has run for longer than its new limit is ended.': '새 제한보다 오래 실행된 작업은 종료됩니다.',
  'reboot {nodes} when their jobs have ended': '작업이 끝나는 대로 {nodes} 재부팅',
  'reserve {name}: {settings}': '예약 {name}: {settings}',
  'end the reservation {name}': '예약 {name} 종료',
  'send a test alert': '테스트 알림 보내기',
  'no alerts about {about} for {hours} h': '{hours}시간 동안 {about} 알림 중지',
  'which limit?': '어떤 제한을 바꿉니까?',
  'this now takes effect: a node whose /tmp is smaller gets no jobs':
    '이제 실제로 적용됩니다. /tmp가 이보다 작은 노드는 작업을 받지 못합니다',
  'compare with df -m /tmp, or remove the key': 'df -m /tmp와 비교하거나 이 키를 지우십시오',
  'this now takes effect: no job here gets a second node':
    '이제 실제로 적용됩니다. 이 파티션의 작업은 노드를 하나만 씁니다',
  'remove the key, unless that is meant': '의도한 것이 아니면 이 키를 지우십시오',
  'this channel has no address of yours, and is left out': '실제 주소가 없어 이 채널은 제외합니다',
  'write one, then: hpcha-tui test-alerts': '주소를 적은 뒤: hpcha-tui test-alerts',
  'Web: folders of apps and templates': '웹: 앱과 템플릿 폴더',
  'Web: apps on the nodes': '웹: 계산 노드의 앱',
  'write the units of the inventory': '프로그램 목록 유닛 작성',
  'list programs and images': '프로그램과 이미지 목록 작성',
  'keep that list current': '목록 자동 갱신 설정',
  'kept: every controller answered just now; the oldest reading is {age} old':
    '유지 중인 연결: 모든 컨트롤러가 방금 응답했습니다. 가장 오래된 측정값은 {age} 전입니다',
}));

// Korean for installations, bundles and what differs between platforms.

export const packageTexts = definePhrases(() => ({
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
}));
