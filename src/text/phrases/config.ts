// The Korean for the phrases of the configuration file and its checks.

import {definePhrases} from '../../core/message.ts';

export const configPhrases = definePhrases(() => ({
  'the value has a character that means something else to YAML': '값에 YAML이 다른 뜻으로 읽는 문자가 있음',
  "put the value in single quotation marks, with '' for each ' in it":
    "값을 작은따옴표로 묶고, 값 안의 '는 ''로 쓰십시오",
  'this line is no key with a colon and a blank behind it': '키 뒤에 콜론과 공백이 있는 줄이 아님',
  'write it as key: value': 'key: value 형식으로 쓰십시오',
  'a tab stands where only blanks may indent': '들여쓰기에 탭이 있음(공백만 쓸 수 있음)',
  'replace the tab by blanks': '탭을 공백으로 바꾸십시오',
  'the line is indented like no section above it': '들여쓰기가 위의 어느 항목과도 맞지 않음',
  'begin all keys of a section in the same column': '한 항목의 키는 모두 같은 칸에서 시작하십시오',
  'this key stands twice in its section': '같은 항목에 키가 두 번 있음',
  'remove one of the two': '둘 중 하나를 지우십시오',
  'a second document begins here': '여기서 두 번째 문서가 시작됨',
  'remove the line with ---': '--- 줄을 지우십시오',
  'a quotation mark is opened and never closed': '열린 따옴표가 닫히지 않음',
  'a bracket is opened and never closed': '열린 괄호가 닫히지 않음',
  'a value that begins with {sign} means something else to YAML': 'YAML은 {sign}(으)로 시작하는 값을 다른 뜻으로 읽음',
  'the quotation marks are those of a word processor': '워드프로세서의 둥근 따옴표가 있음',
  "write {double} or ' instead": "{double} 또는 '로 바꾸십시오",
  'the file repeats parts of itself too often': '파일이 자기 내용을 너무 많이 반복함',
  'write out what stands behind the * signs': '* 뒤의 내용을 직접 풀어 쓰십시오',
  'nothing is written here': '값이 없음',
  'write a value, or remove the key; a value that begins with # has to stand in quotation marks':
    '값을 쓰거나 키를 지우십시오. #로 시작하는 값은 따옴표로 묶어야 합니다',
  'this is a template: its {holes} were never filled in': '템플릿 파일임: {holes} 자리가 채워지지 않았음',
  'write a value for each of them': '각 자리에 값을 쓰십시오',
  'its letters are neither UTF-8 nor Korean Windows text (CP949)': '문자 인코딩이 UTF-8도 CP949도 아님',
  'the file is not in UTF-8; its values were read as Korean Windows text (CP949)':
    'UTF-8 파일이 아니어서 값을 CP949로 읽음',
  'save it as UTF-8': 'UTF-8로 저장하십시오',
  '{what} (and {count} more like it: lines {lines})': '{what} (같은 내용 {count}건 더 있음: {lines}행)',
  'the variable {name} is empty': '변수 {name}의 값이 비어 있음',
  'write a value for {name}, or set it in the real environment': '{name}의 값을 쓰거나 실제 환경 변수로 지정하십시오',
  'the address has the prefix {prefix}, and vip_prefix says {other}':
    '주소의 프리픽스는 {prefix}인데 vip_prefix는 {other}임',
  'write the prefix once': '프리픽스는 한 곳에만 쓰십시오',
  'the file of the old scripts is translated; keys that need a decision: {count}':
    '이전 스크립트의 설정 파일을 변환해 사용함. 결정이 필요한 키: {count}개',
  'the real environment has another value for {name}, which holds':
    '실제 환경 변수 {name}의 값이 다르며, 그 값을 사용함',
  'unset {name}, or write the same value here': 'unset {name}을(를) 실행하거나 여기에 같은 값을 쓰십시오',
  'see them: {command}': '확인: {command}',
  'neither the old scripts nor this program know this key': '이전 스크립트와 이 프로그램 모두 모르는 키임',
  'remove it, or correct its name': '키를 지우거나 이름을 고치십시오',
  '{key} says something else, and holds': '{key}의 값이 다르며, 그 값을 사용함',
  'there is one owner of the VIP at first: {host}, which has the highest priority':
    'VIP의 첫 보유 서버는 하나뿐임: priority가 가장 높은 {host}',
  'write vip_owner: false here, or change the priorities': '여기에 vip_owner: false를 쓰거나 priority를 바꾸십시오',
  'sockets, cores and threads make {product} CPUs, but cpus says {cpus}':
    '소켓, 코어, 스레드를 곱하면 CPU {product}개인데 cpus는 {cpus}임',
  'write what slurmd -C prints on that node': '그 노드에서 slurmd -C가 출력하는 값을 쓰십시오',
  'Slurm uses 1 CPU of {host}, because the file names no cpus':
    '파일에 cpus가 없어 Slurm이 {host}의 CPU를 1개만 사용함',
  'only {word} is possible here': '여기에는 {word}만 쓸 수 있음',
  'write {word}, or remove the key': '{word}(으)로 쓰거나 키를 지우십시오',
  'files stand still for {seconds} s when a controller dies': '컨트롤러가 죽으면 파일 접근이 {seconds}초 동안 멈춤',
  'write 3, which is the default of today': '현재 기본값인 3으로 쓰십시오',
  'copies are made once every night, not by this schedule': '백업은 이 일정이 아니라 매일 밤 한 번 실행됨',
  'write backup.at: "02:30", or false for none': 'backup.at: "02:30"으로 쓰십시오(백업하지 않으려면 false)',
  'the database {name} is not made': '데이터베이스 {name}은(는) 만들지 않음',
  'create it by hand where a program of yours needs it': '필요한 프로그램이 있으면 직접 만드십시오',
  "the distribution's Slurm runs, as it did with the old scripts":
    '이전 스크립트와 마찬가지로 배포판 패키지의 Slurm을 사용함',
  'add slurm.prefix: {path} only where slurmctld runs from there (ps -C slurmctld -o cmd)':
    'slurmctld가 실제로 그 경로에서 실행 중일 때만 slurm.prefix: {path}을(를) 추가하십시오(ps -C slurmctld -o cmd)',
  'Slurm keeps its state in {path}, below the shared volume': 'Slurm 상태는 공유 볼륨 아래 {path}에 저장됨',
  'write {path}, and move the state there before': '{path}(으)로 쓰고, 먼저 상태 파일을 그곳으로 옮기십시오',
  'browsers always get https': '브라우저에는 항상 https로 응답함',
  'write self_signed, or letsencrypt with a domain': 'self_signed 또는 도메인과 함께 letsencrypt로 쓰십시오',
  '{nodes} names no compute node, so this partition is left out':
    '{nodes}에 해당하는 계산 노드가 없어 이 파티션을 제외함',
  'name its nodes here': '여기에 파티션의 노드를 쓰십시오',
  '{nodes} names no compute node; taken: {names}': '{nodes}에 해당하는 계산 노드가 없음. 대신 사용: {names}',
  '{nodes} has nodes that are not in the file; taken: {names}': '{nodes} 중 일부는 파일에 없음. 사용: {names}',
  'name the nodes here, or write ALL': '여기에 노드를 쓰거나 ALL로 쓰십시오',
  'a whole number': '정수',
  'a number': '숫자',
  text: '문자열',
  'true or false': 'true 또는 false',
  'a list': '목록',
  'a section of keys': '키 묶음',
  'an IPv4 address such as 192.168.1.101': '192.168.1.101 같은 IPv4 주소',
  'a host name: letters, digits, dots and dashes, at most 64': '영문자, 숫자, 점, 붙임표로 된 64자 이하의 호스트 이름',
  'an absolute path below /': '/ 아래의 절대 경로',
  'letters, digits, _ and -, beginning with a letter': '영문자로 시작하고 영문자, 숫자, _, -로 된 이름',
  'letters, digits, _ and -, at most 40': '영문자, 숫자, _, -로 된 40자 이하의 이름',
  'an absolute path below / of letters, digits and . _ - + @ = , : ~':
    '/ 아래의 절대 경로(글자, 숫자와 . _ - + @ = , : ~만 사용)',
  'an absolute path of letters, digits, _ . - and /': '영문자, 숫자, _ . - /로 된 절대 경로',
  'folders below the mount such as home/{user}, without / in front and without ..':
    'home/{user}처럼 마운트 아래의 폴더(앞에 /를 쓰지 않고 ..도 쓰지 않음)',
  'a time such as 7-00:00:00, 24h, 7 days or INFINITE': '7-00:00:00, 24h, 7 days, INFINITE 같은 시간',
  'name:count or name:type:count, such as gpu:a100:4': 'gpu:a100:4처럼 이름:개수 또는 이름:종류:개수',
  'time servers such as time.example.org or pool ntp.example.org':
    'time.example.org 또는 pool ntp.example.org 같은 시간 서버',
  'a time zone such as Asia/Seoul or UTC': 'Asia/Seoul, UTC 같은 시간대',
  'the number of an account, not that of nobody': 'nobody의 번호가 아닌 계정 번호',
  'a name other than DEFAULT, which Slurm uses itself': 'DEFAULT가 아닌 이름(Slurm이 직접 쓰는 말)',
  'a name other than all, which Gluster uses itself': 'all이 아닌 이름(Gluster가 직접 쓰는 말)',
  'a domain name such as hpc.example.org': 'hpc.example.org 같은 도메인 이름',
  'an https:// address': 'https:// 주소',
  'a host name or an address': '호스트 이름 또는 주소',
  'letters, digits, blanks and . _ -': '영문자, 숫자, 공백과 . _ -',
  'the name of a unit': '유닛 이름',
  'a setting of slurm.conf that does not follow from other keys': '다른 키로 정해지지 않는 slurm.conf 설정',
  'one line without " and \\': '"와 \\ 없는 한 줄',
  'a time such as 02:30': '02:30 같은 시각',
  'missing; expected {kind}': '빠졌음. 필요한 값: {kind}',
  'expected {kind}': '필요한 값: {kind}',
  '{expected}, got {given}': '{expected}, 적힌 값: {given}',
  'expected one of {values}': '다음 중 하나여야 함: {values}',
  'expected at least {least}': '{least} 이상이어야 함',
  'expected at most {most}': '{most} 이하여야 함',
  'expected a section of keys; the file is empty or a list': '키 묶음이 필요합니다. 파일이 비었거나 목록입니다',
  'unknown key {key}': '알 수 없는 키 {key}',
  '{name} is not a variable name': '{name}은(는) 변수 이름이 아님',
  'known here: {keys}': '여기서 쓸 수 있는 키: {keys}',
  'known: {names}': '있는 이름: {names}',
  'this is not JSON': 'JSON이 아닙니다',
  'nothing defines the variable {name}': '변수 {name}이(가) 정의되지 않음',
  'nothing defines the variable {name}; {service} is not enabled, so it is not needed now':
    '변수 {name}이(가) 정의되지 않음. {service}을(를) 사용하지 않으므로 지금은 필요하지 않음',
  'define {name} under environment:': 'environment: 아래에 {name}을(를) 정의하십시오',
  'define {name} under environment: (the file has no environment: section)':
    'environment: 아래에 {name}을(를) 정의하십시오(파일에 environment: 항목이 없음)',
  'define {name} under environment: (defined are: {names})':
    'environment: 아래에 {name}을(를) 정의하십시오(정의된 변수: {names})',
  'define {name} under environment:, or write {near}, which is defined':
    'environment: 아래에 {name}을(를) 정의하거나, 정의되어 있는 {near}을(를) 쓰십시오',
  'only variables of the real environment count here: export {name}, or write {default}':
    '여기서는 실제 환경 변수만 쓸 수 있습니다. {name}을(를) export하거나 {default}(으)로 쓰십시오',
  'this is neither a variable nor plain text': '변수도 아니고 일반 문자열도 아님',
  'write {plain} or {withDefault}; a dollar sign that is meant as such is $$':
    '{plain} 또는 {withDefault}(으)로 쓰십시오. 달러 기호 자체는 $$로 씁니다',
  'set {key}: {variable} and define {name} under environment:':
    '{key}: {variable}(으)로 쓰고 environment: 아래에 {name}을(를) 정의하십시오',
  '{name} is the name of two hosts': '{name}은(는) 두 호스트의 이름임',
  'give every host a name of its own': '호스트마다 다른 이름을 쓰십시오',
  '{name} and {other} are one name to the machines: only capitals or the domain differ':
    '{name}와(과) {other}은(는) 대소문자나 도메인만 달라 서버에는 같은 이름임',
  '{address} is also the address of {host}': '{address}은(는) {host}의 주소이기도 함',
  'give every host an address of its own': '호스트마다 다른 주소를 쓰십시오',
  '{address} is the address of {host}': '{address}은(는) {host}의 주소임',
  'the VIP must be an address that no machine has': 'VIP는 어느 서버에도 없는 주소여야 합니다',
  '{hosts} are all vip_owner': '{hosts}이(가) 모두 vip_owner임',
  'leave vip_owner: true on one controller': 'vip_owner: true는 컨트롤러 하나에만 두십시오',
  '{host} is vip_owner but has keepalived: false': '{host}은(는) vip_owner인데 keepalived: false임',
  'enable keepalived there or name another owner': '그곳에서 keepalived를 켜거나 다른 소유자를 지정하십시오',
  "{vip} is in no controller's network ({networks})": '{vip}은(는) 어느 컨트롤러의 네트워크({networks})에도 없음',
  'choose a free address of that network, or set network.vip_prefix':
    '그 네트워크의 빈 주소를 고르거나 network.vip_prefix를 설정하십시오',
  '{hosts} both have priority {priority}': '{hosts}의 priority가 {priority}(으)로 같음',
  'give them different ones, for example {priorities}': '서로 다른 값을 주십시오. 예: {priorities}',
  '{count} controllers cannot lose one and keep a quorum': '컨트롤러 {count}대로는 하나를 잃으면 쿼럼을 지킬 수 없음',
  'three or five controllers tolerate one or two failures': '컨트롤러 3대는 장애 1대, 5대는 장애 2대를 견딥니다',
  'the database needs an administrator password': '데이터베이스 관리자 비밀번호가 필요함',
  'slurmdbd needs a database password': 'slurmdbd의 데이터베이스 비밀번호가 필요함',
  'redis needs a password': 'redis 비밀번호가 필요함',
  'it holds a double quote or a backslash, which redis.conf cannot carry':
    'redis.conf에 쓸 수 없는 큰따옴표나 역슬래시가 있음',
  'it holds an apostrophe or a blank, with which no sentinel starts a second time':
    '작은따옴표나 공백이 있으면 센티널이 다음부터 시작하지 못함',
  'it holds a blank, a quote, # or a backslash, which slurmdbd.conf cannot carry':
    'slurmdbd.conf에 쓸 수 없는 공백, 따옴표, # 또는 역슬래시가 있음',
  'choose another password; every other character may be in it':
    '다른 비밀번호를 쓰십시오. 그 밖의 문자는 모두 쓸 수 있습니다',
  '{name} is an account that the system makes for itself': '{name}은(는) 시스템이 직접 만드는 계정임',
  'choose another name, such as admin': 'admin처럼 다른 이름을 쓰십시오',
  'still as in the example, which everybody can read: {names}': '누구나 읽을 수 있는 예제의 값 그대로임: {names}',
  'write secrets of your own: whoever knows these can be an administrator':
    '직접 정한 값으로 바꾸십시오. 이 값을 아는 사람은 관리자가 될 수 있습니다',
  '{bricks} bricks need {bricks2} controllers with glusterfs, but there are {members}':
    '브릭 {bricks}개에는 glusterfs 컨트롤러 {bricks2}대가 필요한데 {members}대뿐임',
  'add a controller, or set replica_count to {count}': '컨트롤러를 추가하거나 replica_count를 {count}(으)로 쓰십시오',
  'an arbiter belongs to replica_count 2, not {count}': 'arbiter는 replica_count 2에만 쓸 수 있음(지금은 {count})',
  'remove arbiter, or set replica_count: 2': 'arbiter를 지우거나 replica_count: 2로 쓰십시오',
  'replica 2 without an arbiter is accepted: it cannot be both available and safe':
    'arbiter 없는 replica 2를 허용함: 가용성과 안전을 함께 지킬 수 없음',
  'replica {count} without an arbiter splits its brain or stops':
    'arbiter 없는 replica {count}은(는) 스플릿 브레인이 되거나 멈춤',
  'use replica_count: 3, or replica_count: 2 with arbiter: true (or accept_replica_2: true if you mean it)':
    'replica_count: 3 또는 arbiter: true와 함께 replica_count: 2로 쓰십시오(정말 원하면 accept_replica_2: true)',
  'the volume mounted on {mount} and its brick {brick} would lie in one another':
    '{mount}에 마운트되는 볼륨과 그 브릭 {brick}의 경로가 겹침',
  'choose a mount_point apart from brick_path, such as /mnt/glusterfs':
    'mount_point를 brick_path와 겹치지 않게 쓰십시오(예: /mnt/glusterfs)',
  'replica 1 keeps one copy: losing that controller loses the files':
    'replica 1은 사본이 하나뿐임: 그 컨트롤러를 잃으면 파일도 잃음',
  '{count} database nodes without an arbitrator: a split in half stops both halves':
    '중재 노드 없는 데이터베이스 노드 {count}대: 반으로 나뉘면 양쪽 모두 멈춤',
  'use three or five, or leave one controller with mariadb: false for the arbitrator':
    '3대나 5대로 하거나, 중재 노드를 위해 컨트롤러 하나를 mariadb: false로 두십시오',
  'cluster mode needs three controllers with redis, but there are {count}':
    'cluster 모드에는 redis 컨트롤러 3대가 필요한데 {count}대뿐임',
  'use mode: sentinel, or add controllers': 'mode: sentinel로 쓰거나 컨트롤러를 추가하십시오',
  'a quorum of {quorum} can never be reached by {count} sentinels': '센티널 {count}개로는 쿼럼 {quorum}에 이를 수 없음',
  'set it to {count}': '{count}(으)로 쓰십시오',
  '{count} sentinels cannot fail over when one of them dies': '센티널 {count}개로는 하나가 죽으면 페일오버를 못 함',
  'three sentinels are the least that can': '최소 3개가 필요합니다',
  '{host} has slurm but not glusterfs, where slurmctld keeps its state':
    '{host}에 slurm은 있고 slurmctld 상태를 두는 glusterfs가 없음',
  'enable glusterfs on {host}, or set slurm: false there': '{host}에서 glusterfs를 켜거나 slurm: false로 쓰십시오',
  'slurmdbd needs a controller with both slurm and mariadb':
    'slurmdbd에는 slurm과 mariadb가 함께 있는 컨트롤러가 필요함',
  'enable mariadb on one of them, or set accounting: false':
    '그중 하나에서 mariadb를 켜거나 accounting: false로 쓰십시오',
  'slurmctld does not start without a compute node; phase 4 refuses':
    '계산 노드가 없으면 slurmctld가 시작하지 않으며 4단계가 거부함',
  'name at least one under nodes.compute_nodes, or set slurm: false on every controller':
    'nodes.compute_nodes에 하나 이상 적거나 모든 컨트롤러에서 slurm: false로 쓰십시오',
  'no compute node is called {name}': '{name}(이)라는 계산 노드가 없음',
  'Slurm takes {name} for a word of its own': 'Slurm이 {name}을(를) 예약된 말로 읽음',
  'slurm and munge both have the {key} {number}': 'slurm과 munge의 {key}이(가) {number}(으)로 같음',
  'give each account a number of its own': '계정마다 다른 번호를 쓰십시오',
  'give the node another name': '노드에 다른 이름을 쓰십시오',
  '{name} is the name of two partitions': '{name}은(는) 두 파티션의 이름임',
  'give every partition a name of its own': '파티션마다 다른 이름을 쓰십시오',
  'more than one partition is the default': '기본 파티션이 둘 이상임',
  'leave default: true on one': 'default: true는 하나에만 두십시오',
  '{host} may hold the virtual address and has no web services: while it does, no browser reaches them there':
    '{host}은(는) VIP를 가질 수 있지만 웹 서비스가 없습니다. 그동안 브라우저는 그 주소로 웹 서비스에 접속할 수 없습니다',
  'set web: true for {host}, or keepalived: false, or give it the lowest priority and know it':
    '{host}에 web: true 또는 keepalived: false를 지정하거나, 알고 있는 상태로 가장 낮은 우선순위를 주십시오',
  'the web services keep users and sessions in MariaDB and Redis, and no controller has {service}':
    '웹 서비스는 사용자와 세션을 MariaDB와 Redis에 두는데 {service}이(가) 있는 컨트롤러가 없음',
  'enable {service} on a controller, or set web: false on every one':
    '컨트롤러 하나에서 {service}을(를) 켜거나 모든 컨트롤러에서 web: false로 쓰십시오',
  'tls mode files needs {key}': 'tls mode files에는 {key}이(가) 필요함',
  'name the file under {key}, as it lies on every controller with web':
    'web이 있는 모든 컨트롤러에 놓인 파일 경로를 {key}에 적으십시오',
  'tls mode acme needs web.domain, a name that the authority can look up':
    'tls mode acme에는 인증 기관이 조회할 수 있는 이름인 web.domain이 필요함',
  'write web.domain, or use mode self-signed or files': 'web.domain을 적거나 mode self-signed 또는 files를 쓰십시오',
  '1 error in the configuration': '설정 오류 1건',
  '{count} errors in the configuration': '설정 오류 {count}건',
  'correct the file, then: {command}': '파일을 고친 뒤 실행하십시오: {command}',
  'hpcha-tui config init writes an example; --config FILE names another':
    'hpcha-tui config init으로 예제를 만들거나 --config FILE로 다른 파일을 지정하십시오',
  'this is not a file': '파일이 아님',
  'others can read it (mode {mode}), and it holds passwords':
    '비밀번호가 든 파일을 다른 사용자가 읽을 수 있음(모드 {mode})',
  'it is larger than 8 MiB': '8 MiB보다 큼',
  'it cannot be read': '읽을 수 없음',
  'hpcha-tui start --phase 6 writes it anew': 'hpcha-tui start --phase 6을 실행하면 다시 생성됩니다',
  'a range that ascends, of at most 50,000 names': '오름차순 범위, 최대 50,000개',
  'write AccountingStorageEnforce: limits,qos under slurm.options':
    'slurm.options에 AccountingStorageEnforce: limits,qos를 적으십시오',
  'do: {hint}': '조치: {hint}',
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
  'this now takes effect: a node whose /tmp is smaller gets no jobs':
    '이제 실제로 적용됩니다. /tmp가 이보다 작은 노드는 작업을 받지 못합니다',
  'compare with df -m /tmp, or remove the key': 'df -m /tmp와 비교하거나 이 키를 지우십시오',
  'this now takes effect: no job here gets a second node':
    '이제 실제로 적용됩니다. 이 파티션의 작업은 노드를 하나만 씁니다',
  'remove the key, unless that is meant': '의도한 것이 아니면 이 키를 지우십시오',
  'this channel has no address of yours, and is left out': '실제 주소가 없어 이 채널은 제외합니다',
  'write one, then: hpcha-tui test-alerts': '주소를 적은 뒤: hpcha-tui test-alerts',
}));
