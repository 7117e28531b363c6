// The Korean translations of the phrases in src/engine/config.

import {definePhrases} from '../../core/message-catalogue.ts';

export const configPhrases = definePhrases(() => ({
  'the value contains a character that has a special meaning in YAML': '값에 YAML 특수 문자가 있습니다',
  "enclose the value in single quotes, and write '' for each ' inside it":
    "값을 작은따옴표로 묶고, 값 안의 '는 ''로 쓰십시오",
  'expected a key followed by a colon and a space': '키 뒤에 콜론과 공백이 필요합니다',
  'the shell variable {name} overrides this value': '셸 변수 {name}이(가) 이 값보다 우선 적용됩니다',
  'to use the value in the file, run: unset {name}': '파일의 값을 사용하려면 다음을 실행하십시오: unset {name}',
  'write it as key: value': 'key: value 형식으로 쓰십시오',
  'YAML does not allow tabs for indentation': 'YAML 들여쓰기에는 탭을 쓸 수 없습니다',
  'replace the tab with spaces': '탭을 공백으로 바꾸십시오',
  'the indentation does not match any enclosing section': '들여쓰기가 상위 항목과 맞지 않습니다',
  'indent all keys of a section equally': '같은 항목의 키는 들여쓰기를 똑같이 맞추십시오',
  'slurm.pam_adopt requires the flag Contain': 'slurm.pam_adopt에는 Contain 플래그가 필요합니다',
  'add Contain to PrologFlags': 'PrologFlags에 Contain을 추가하십시오',
  "these subnets need {count} entries in Gluster's auth.allow, and the limit is {limit}":
    '이 서브넷에는 Gluster auth.allow 항목이 {count}개 필요하지만 한도는 {limit}개입니다',
  'use subnets of /8, /16 or /24, which need one entry each':
    '항목이 하나씩만 필요한 /8, /16, /24 서브넷을 사용하십시오',
  'duplicate key in this section': '같은 항목에 키가 중복되었습니다',
  'remove one of the two': '둘 중 하나를 지우십시오',
  'a second YAML document begins here': '여기서 두 번째 YAML 문서가 시작됩니다',
  'remove the line with ---': '--- 줄을 지우십시오',
  'a quotation mark is not closed': '따옴표가 닫히지 않았습니다',
  'a bracket is not closed': '괄호가 닫히지 않았습니다',
  'a value that begins with {sign} has a special meaning in YAML':
    '{sign}(으)로 시작하는 값은 YAML에서 특수한 의미를 가집니다',
  'the value is enclosed in typographic (curly) quotes': '값이 둥근 따옴표로 묶여 있습니다',
  "use {double} or ' instead": "{double} 또는 '로 바꾸십시오",
  'this section has more than {count} keys': '이 항목의 키가 {count}개를 넘습니다',
  'remove the keys that you do not need': '필요 없는 키를 삭제하십시오',
  'a file may expand to {count} values, and an alias (*NAME) must not be inside its own anchor':
    '파일은 값 {count}개까지 확장될 수 있으며, 별칭(*NAME)을 자기 앵커 안에 쓸 수 없습니다',
  'this list names {count} nodes, but the limit is {most}': '이 목록의 노드는 {count}대인데 한도는 {most}대입니다',
  'check the ranges for a typing error': '범위에 오타가 없는지 확인하십시오',
  'between braces, a comma ends the value': '중괄호 안에서는 쉼표에서 값이 끝납니다',
  'write the size in MB, at most the RealMemory that slurmd -C prints on that node':
    '크기를 MB 단위로 쓰십시오. 해당 노드에서 slurmd -C가 출력하는 RealMemory 이하여야 합니다',
  'up to 64 letters, digits and _ . @ + -, beginning with a letter or a digit':
    '영문자나 숫자로 시작하고 영문자, 숫자, _ . @ + -로 된 64자 이하의 이름',
  'check that {device} is in the subnet of the VIP': '{device} 인터페이스가 VIP의 서브넷에 있는지 확인하십시오',
  'this key is required': '필수 키입니다',
  'add the key and its value': '키와 값을 추가하십시오',
  'this file describes a single head node without a VIP, but hpcha-tui manages redundant controllers':
    '이 파일은 VIP가 없는 단일 헤드 노드 구성이지만 hpcha-tui는 이중화된 컨트롤러를 관리합니다',
  'list three controllers and their services under nodes.controllers, and set network.vip.address':
    'nodes.controllers에 컨트롤러 3대와 각 서비스를 적고 network.vip.address를 설정하십시오',
  'this value has no effect; hpcha-tui uses {value}': '이 값은 적용되지 않습니다. hpcha-tui는 {value}을(를) 사용합니다',
  'the file expands too many YAML aliases': 'YAML 별칭(alias)이 너무 많이 확장됩니다',
  'this key has no value': '값이 없습니다',
  'set a value or remove the key; a value that begins with # must be quoted':
    '값을 쓰거나 키를 지우십시오. #로 시작하는 값은 따옴표로 묶어야 합니다',
  'this file is a template: its {holes} placeholders have not been filled in':
    '템플릿 파일입니다. {holes} 자리가 채워지지 않았습니다',
  'replace each placeholder with a value': '각 자리에 값을 쓰십시오',
  'this line is not valid UTF-8': '이 줄은 올바른 UTF-8이 아닙니다',
  'this line has a no-break or invisible space, which YAML does not read as a space':
    '이 줄에 YAML이 공백으로 읽지 않는 특수 공백(NBSP 등)이 있습니다',
  'type the spaces of the line again': '이 줄의 공백을 다시 입력하세요',
  'save the file with the encoding UTF-8': '파일을 UTF-8 인코딩으로 저장하세요',
  '{what} (and {count} more like it: lines {lines})': '{what} (같은 내용 {count}건 더 있음: {lines}행)',
  'the variable {name} is empty': '변수 {name}의 값이 비어 있습니다',
  'set a value for {name} here, or export it in the shell': '{name}의 값을 적거나 셸에서 export하십시오',
  'the VIP has the prefix {prefix}, but vip_prefix is {other}':
    'VIP의 프리픽스({prefix})와 vip_prefix({other})가 다릅니다',
  'specify the prefix in only one place': '프리픽스는 한 곳에만 쓰십시오',
  'this file is in the legacy format and was translated; keys that need a decision: {count}':
    '이전 형식의 설정 파일을 변환해 사용합니다. 결정이 필요한 키: {count}개',
  'the environment variable {name} has a different value, which overrides this one':
    '환경 변수 {name}의 값이 달라 환경 변수의 값이 우선 적용됩니다',
  'unset {name}, or use the same value here': 'unset {name}을(를) 실행하거나 여기에 같은 값을 쓰십시오',
  'list them with: {command}': '확인: {command}',
  'this key is unknown to both the legacy scripts and hpcha-tui': '이전 스크립트와 hpcha-tui 어디에도 없는 키입니다',
  'remove it, or correct its name': '키를 지우거나 이름을 고치십시오',
  '{key} has a different value and takes precedence': '{key} 값이 달라 그 값이 우선 적용됩니다',
  'only one controller can be the initial VIP owner; {host} is used because it has the highest priority':
    'VIP의 첫 보유 서버는 한 대여야 하므로 priority가 가장 높은 {host}을(를) 사용합니다',
  'set vip_owner: false here, or change the priorities': '여기에 vip_owner: false를 쓰거나 priority를 바꾸십시오',
  'sockets, cores and threads multiply to {product} CPUs, but cpus is {cpus}':
    '소켓, 코어, 스레드를 곱한 CPU 수({product})와 cpus({cpus})가 다릅니다',
  'use the values that slurmd -C prints on that node': '그 노드에서 slurmd -C가 출력하는 값을 쓰십시오',
  'cpus is not set, so Slurm uses only 1 CPU of {host}': 'cpus가 없어 Slurm이 {host}의 CPU를 1개만 사용합니다',
  'only {word} is supported here': '여기에는 {word}만 쓸 수 있습니다',
  'use {word}, or remove the key': '{word}(으)로 쓰거나 키를 지우십시오',
  'file access blocks for {seconds} s when a controller fails':
    '컨트롤러 장애 시 파일 접근이 {seconds}초 동안 멈춥니다',
  'use the current default, 3': '현재 기본값인 3으로 쓰십시오',
  'this schedule is not supported; backups run once every night':
    '지원하지 않는 일정입니다. 백업은 매일 밤 한 번 실행됩니다',
  'set backup.at: "02:30", or false to disable nightly backups':
    'backup.at: "02:30"으로 쓰십시오(백업하지 않으려면 false)',
  'hpcha-tui does not create the database {name}': '데이터베이스 {name}은(는) 생성하지 않습니다',
  'create it manually if one of your applications needs it': '필요한 프로그램이 있으면 직접 만드십시오',
  "the distribution's Slurm packages are used, as with the legacy scripts":
    '이전 스크립트와 마찬가지로 배포판의 Slurm 패키지를 사용합니다',
  'set slurm.prefix: {path} only if slurmctld runs from that directory (ps -C slurmctld -o cmd)':
    'slurmctld가 실제로 그 경로에서 실행 중일 때만 slurm.prefix: {path}을(를) 추가하십시오(ps -C slurmctld -o cmd)',
  'the Slurm state directory must be {path}, on the shared volume':
    'Slurm 상태 디렉터리는 공유 볼륨의 {path}(이)어야 합니다',
  'move the state files to {path} first, then set this key to that path':
    '먼저 상태 파일을 {path}(으)로 옮긴 뒤 이 키를 그 경로로 바꾸십시오',
  'TLS cannot be disabled; the portal always uses HTTPS': 'TLS는 끌 수 없습니다. 포털은 항상 HTTPS를 사용합니다',
  'use self_signed, or letsencrypt with a domain': 'self_signed 또는 도메인과 함께 letsencrypt로 쓰십시오',
  '{nodes} matches no compute node, so this partition is ignored':
    '{nodes}에 해당하는 계산 노드가 없어 이 파티션을 제외합니다',
  'list the nodes of the partition here': '여기에 파티션의 노드를 쓰십시오',
  '{nodes} matches no compute node; using {names} instead':
    '{nodes}에 해당하는 계산 노드가 없어 다음 노드를 사용합니다: {names}',
  '{nodes} includes nodes that are not in the file; using only {names}':
    '{nodes} 중 일부가 파일에 없어 다음 노드만 사용합니다: {names}',
  'list the nodes here, or use ALL': '여기에 노드를 쓰거나 ALL로 쓰십시오',
  'a whole number': '정수',
  'a number': '숫자',
  text: '문자열',
  'true or false': 'true 또는 false',
  'a list': '목록',
  'a section (key: value pairs)': '항목(key: value 묶음)',
  'an IPv4 address such as 192.168.1.101': '192.168.1.101 같은 IPv4 주소',
  'a host name of up to 64 letters, digits, dots and hyphens':
    '영문자, 숫자, 점, 하이픈으로 된 64자 이하의 호스트 이름',
  'an absolute path other than /': '/가 아닌 절대 경로',
  'letters, digits, _ and -, beginning with a letter': '영문자로 시작하고 영문자, 숫자, _, -로 된 이름',
  'up to 40 letters, digits, _ and -': '영문자, 숫자, _, -로 된 40자 이하의 이름',
  'an absolute path other than / that contains only letters, digits and . _ - + @ = , : ~':
    '/가 아닌 절대 경로(글자, 숫자와 . _ - + @ = , : ~만 사용)',
  'an absolute path of letters, digits, _ . - and /': '영문자, 숫자, _ . - /로 된 절대 경로',
  'a directory relative to the mount point, such as home/{user}, with no leading / and no ..':
    'home/{user}와 같은 마운트 지점 기준 상대 경로(맨 앞의 /와 ..는 사용 불가)',
  'a time such as 7-00:00:00, 24h, 7 days or INFINITE': '7-00:00:00, 24h, 7 days, INFINITE 같은 시간',
  'name:count or name:type:count, such as gpu:a100:4': 'gpu:a100:4처럼 이름:개수 또는 이름:종류:개수',
  'time servers such as time.example.org or pool ntp.example.org':
    'time.example.org 또는 pool ntp.example.org 같은 시간 서버',
  'a time zone such as Asia/Seoul or UTC': 'Asia/Seoul, UTC 같은 시간대',
  'a UID or GID other than 65534 and 65535, which are reserved': '예약된 65534, 65535가 아닌 UID 또는 GID',
  'a name other than DEFAULT, which is reserved by Slurm': 'DEFAULT(Slurm 예약어)가 아닌 이름',
  'a name other than all, which is reserved by Gluster': 'all(Gluster 예약어)이 아닌 이름',
  'a domain name such as hpc.example.org': 'hpc.example.org 같은 도메인 이름',
  'an https:// URL': 'https:// URL',
  'a host name or an IP address': '호스트 이름 또는 IP 주소',
  'letters, digits, spaces and . _ -': '영문자, 숫자, 공백과 . _ -',
  'a systemd unit name': 'systemd 유닛 이름',
  'one line without " and \\': '"와 \\ 없는 한 줄',
  'a time such as 02:30': '02:30 같은 시각',
  'this key is required; expected {kind}': '필수 키가 없습니다. 필요한 값: {kind}',
  'expected {kind}': '필요한 값: {kind}',
  '{expected}, got {given}': '{expected}, 입력된 값: {given}',
  'expected one of {values}': '선택 가능: {values}',
  'expected at least {least}': '최솟값: {least}',
  'expected at most {most}': '최댓값: {most}',
  'expected key: value pairs, but the file is empty or contains a list':
    'key: value 형식이 필요한데 파일이 비었거나 목록입니다',
  'unknown key {key}': '알 수 없는 키 {key}',
  '{name} is not a valid name here': '{name}은(는) 여기에 쓸 수 없는 이름입니다',
  'valid keys here: {keys}': '여기서 쓸 수 있는 키: {keys}',
  'compute nodes: {names}': '계산 노드: {names}',
  'the file is not valid JSON': '올바른 JSON 파일이 아닙니다',
  'the variable {name} is not defined': '변수 {name}이(가) 정의되지 않았습니다',
  'the variable {name} is not defined; it is not needed while {service} is disabled':
    '변수 {name}이(가) 정의되지 않았습니다. {service}을(를) 사용하지 않는 동안에는 필요 없습니다',
  'define {name} under environment:': 'environment: 아래에 {name}을(를) 정의하십시오',
  'define {name} under environment: (the file has no environment: section)':
    'environment: 아래에 {name}을(를) 정의하십시오(파일에 environment: 항목이 없음)',
  'define {name} under environment: (currently defined: {names})':
    'environment: 아래에 {name}을(를) 정의하십시오(정의된 변수: {names})',
  'define {name} under environment:, or use {near}, which is defined':
    'environment: 아래에 {name}을(를) 정의하거나, 정의되어 있는 {near}을(를) 쓰십시오',
  'the environment section can refer only to shell variables: export {name}, or use {default}':
    'environment 항목에서는 셸 환경 변수만 참조할 수 있습니다. {name}을(를) export하거나 {default}(으)로 쓰십시오',
  'invalid variable reference': '변수 참조 형식이 잘못되었습니다',
  'use {plain} or {withDefault}; write $$ for a literal dollar sign':
    '{plain} 또는 {withDefault}(으)로 쓰십시오. 달러 기호 자체는 $$로 씁니다',
  'set {key}: {variable} and define {name} under environment:':
    '{key}: {variable}(으)로 쓰고 environment: 아래에 {name}을(를) 정의하십시오',
  'duplicate host name {name}': '호스트 이름 {name}이(가) 중복되었습니다',
  'give every host a unique name': '호스트마다 다른 이름을 쓰십시오',
  '{name} and {other} are the same host name: they differ only in case or domain':
    '{name}와(과) {other}은(는) 대소문자나 도메인만 달라 같은 호스트 이름으로 취급됩니다',
  '{address} is also the IP address of {host}': '{address}은(는) {host}의 IP 주소와 중복됩니다',
  'give every host a unique IP address': '호스트마다 다른 주소를 쓰십시오',
  '{address} is the IP address of {host}': '{address}은(는) {host}의 IP 주소입니다',
  'choose an unused IP address for the VIP': '어느 서버도 쓰지 않는 IP 주소를 VIP로 지정하십시오',
  'vip_owner is set on more than one controller: {hosts}': 'vip_owner가 여러 컨트롤러에 지정되었습니다: {hosts}',
  'set vip_owner: true on only one controller': 'vip_owner: true는 컨트롤러 하나에만 두십시오',
  '{host} is vip_owner but has keepalived: false': '{host}은(는) vip_owner인데 keepalived: false입니다',
  'enable keepalived on that controller, or choose another vip_owner':
    '해당 컨트롤러에서 keepalived를 켜거나 다른 컨트롤러를 vip_owner로 지정하십시오',
  '{vip} is not in the subnet of any controller ({networks})':
    '{vip}은(는) 어느 컨트롤러의 서브넷({networks})에도 속하지 않습니다',
  'choose an unused address in that subnet, or correct network.vip_prefix':
    '그 서브넷의 빈 주소를 고르거나 network.vip_prefix를 수정하십시오',
  '{hosts} both have priority {priority}': '{hosts}의 priority가 {priority}(으)로 같습니다',
  'use different priorities, for example {priorities}': '서로 다른 값을 주십시오. 예: {priorities}',
  'with fewer than 3 controllers ({count} configured), any controller failure breaks quorum':
    '컨트롤러가 3대 미만({count}대)이면 한 대만 고장 나도 쿼럼을 잃습니다',
  'use three or five controllers, or two controllers and nodes.witness':
    '컨트롤러를 3대 또는 5대로 구성하거나, 2대와 nodes.witness로 구성하십시오',
  'MariaDB requires an administrator password': 'MariaDB 관리자 비밀번호가 필요합니다',
  'slurmdbd requires a database password': 'slurmdbd의 데이터베이스 비밀번호가 필요합니다',
  'Redis requires a password': 'Redis 비밀번호가 필요합니다',
  'the password contains a double quote or a backslash, which cannot be used in redis.conf':
    '비밀번호에 redis.conf에서 쓸 수 없는 큰따옴표나 역슬래시가 있습니다',
  'the password contains a single quote or a space, which prevents Redis Sentinel from restarting':
    '비밀번호에 작은따옴표나 공백이 있으면 Redis Sentinel이 재시작되지 않습니다',
  'the password contains a space, a quote, # or a backslash, which cannot be used in slurmdbd.conf':
    '비밀번호에 slurmdbd.conf에서 쓸 수 없는 공백, 따옴표, # 또는 역슬래시가 있습니다',
  'choose another password; all other characters are allowed':
    '다른 비밀번호를 쓰십시오. 그 밖의 문자는 모두 쓸 수 있습니다',
  '{name} is a reserved database account': '{name}은(는) 예약된 데이터베이스 계정입니다',
  'choose another name, such as admin': 'admin처럼 다른 이름을 쓰십시오',
  'these secrets still have the publicly known example value: {names}':
    '다음 비밀 값이 공개된 예제 값 그대로입니다: {names}',
  'replace them; anyone who knows these values can gain administrator access':
    '다른 값으로 바꾸십시오. 이 값을 알면 누구나 관리자 권한을 얻을 수 있습니다',
  '{bricks} bricks require {bricks} controllers with glusterfs, but the configuration has {members}':
    '브릭 {bricks}개에는 glusterfs 컨트롤러 {bricks}대가 필요한데 {members}대뿐입니다',
  'add a controller, or set replica_count to {count}': '컨트롤러를 추가하거나 replica_count를 {count}(으)로 쓰십시오',
  'an arbiter requires replica_count 2, not {count}': 'arbiter는 replica_count가 2일 때만 쓸 수 있습니다(현재 {count})',
  'remove arbiter, or set replica_count: 2': 'arbiter를 지우거나 replica_count: 2로 쓰십시오',
  'replica 2 without an arbiter risks either split-brain or downtime (allowed by accept_replica_2)':
    'arbiter 없는 replica 2는 스플릿 브레인이나 서비스 중단 위험이 있습니다(accept_replica_2로 허용됨)',
  'replica {count} without an arbiter risks either split-brain or downtime':
    'arbiter 없는 replica {count}은(는) 스플릿 브레인이나 서비스 중단 위험이 있습니다',
  'use replica_count: 3, or replica_count: 2 with arbiter: true or nodes.witness; to accept the risk, set accept_replica_2: true':
    'replica_count: 3을 쓰거나, replica_count: 2에 arbiter: true 또는 nodes.witness를 추가하십시오. 위험을 감수하려면 accept_replica_2: true를 지정하십시오',
  'the mount point {mount} and the brick path {brick} overlap':
    '마운트 지점 {mount}와(과) 브릭 경로 {brick}이(가) 겹칩니다',
  'choose a mount_point outside brick_path, such as /mnt/glusterfs':
    'mount_point를 brick_path와 겹치지 않게 쓰십시오(예: /mnt/glusterfs)',
  'replica 1 has no redundancy: the files are lost if that controller fails':
    'replica 1은 이중화되지 않아 해당 컨트롤러가 고장 나면 파일이 유실됩니다',
  '{count} Galera nodes without an arbitrator: an even network partition stops both sides':
    '중재 노드(garbd) 없이 Galera 노드가 {count}대이면 네트워크가 반으로 단절될 때 양쪽 모두 멈춥니다',
  'use three or five Galera nodes, or set mariadb: false on one controller so that it runs the arbitrator':
    'Galera 노드를 3대나 5대로 하거나, 컨트롤러 한 대를 mariadb: false로 두어 중재 노드를 실행하게 하십시오',
  'Redis cluster mode requires three controllers with redis, but the configuration has {count}':
    'Redis cluster 모드에는 redis 컨트롤러 3대가 필요한데 {count}대뿐입니다',
  'use mode: sentinel, or add controllers': 'mode: sentinel로 쓰거나 컨트롤러를 추가하십시오',
  'a quorum of {quorum} exceeds the number of sentinels, {count}':
    '센티널 {count}개로는 쿼럼 {quorum}을(를) 채울 수 없습니다',
  'set it to {count}': '{count}(으)로 쓰십시오',
  'with fewer than 3 sentinels ({count} configured), Redis cannot fail over when a controller fails':
    '센티널이 3개 미만({count}개)이면 컨트롤러 장애 시 Redis가 페일오버할 수 없습니다',
  'enable redis on at least three controllers, or add nodes.witness':
    '컨트롤러 3대 이상에서 redis를 켜거나 nodes.witness를 추가하십시오',
  '{host} has slurm enabled but not glusterfs, which stores the slurmctld state':
    '{host}에 slurm은 켜져 있지만 slurmctld 상태를 저장할 glusterfs가 꺼져 있습니다',
  'enable glusterfs on {host}, set slurm: false there, or set storage.slurm_state':
    '{host}에서 glusterfs를 켜거나, slurm: false로 바꾸거나, storage.slurm_state를 지정하십시오',
  'slurmdbd requires a controller with both slurm and mariadb enabled':
    'slurmdbd에는 slurm과 mariadb가 모두 켜진 컨트롤러가 필요합니다',
  'enable mariadb on one of them, or set accounting: false':
    '그중 하나에서 mariadb를 켜거나 accounting: false로 쓰십시오',
  'slurmctld cannot start without a compute node, so phase 4 will be refused':
    '계산 노드가 없으면 slurmctld를 시작할 수 없어 4단계가 거부됩니다',
  'add at least one node under nodes.compute_nodes, or set slurm: false on every controller':
    'nodes.compute_nodes에 하나 이상 적거나 모든 컨트롤러에서 slurm: false로 쓰십시오',
  'unknown compute node {name}': '알 수 없는 계산 노드입니다: {name}',
  '{name} is a reserved word in Slurm': '{name}은(는) Slurm 예약어입니다',
  'the slurm and munge accounts have the same {key}, {number}':
    'slurm과 munge 계정의 {key}이(가) {number}(으)로 같습니다',
  'give each account a unique ID': '계정마다 다른 번호를 쓰십시오',
  'give the node another name': '노드에 다른 이름을 쓰십시오',
  'duplicate partition name {name}': '파티션 이름 {name}이(가) 중복되었습니다',
  'give every partition a unique name': '파티션마다 다른 이름을 쓰십시오',
  'more than one partition is the default': '기본 파티션이 둘 이상입니다',
  'set default: true on only one partition': 'default: true는 하나에만 두십시오',
  '{host} can hold the VIP but runs no web services, so the portal is unreachable while it holds the VIP':
    '{host}은(는) VIP를 보유할 수 있지만 웹 서비스가 없어, VIP를 보유하는 동안 포털에 접속할 수 없습니다',
  'set web: true or keepalived: false for {host}, or accept the risk and give it the lowest priority':
    '{host}에 web: true 또는 keepalived: false를 지정하십시오. 위험을 감수하려면 priority를 가장 낮게 두십시오',
  'the web services store users and sessions in MariaDB and Redis, but no controller has {service} enabled':
    '웹 서비스는 사용자와 세션을 MariaDB와 Redis에 저장하는데 {service}이(가) 켜진 컨트롤러가 없습니다',
  'enable {service} on a controller, or set web: false on every controller':
    '컨트롤러 하나에서 {service}을(를) 켜거나 모든 컨트롤러에서 web: false로 쓰십시오',
  'TLS mode files requires {key}': 'TLS 모드 files에는 {key}이(가) 필요합니다',
  'set {key} to the path of the file, which must exist on every controller with web enabled':
    '{key}에 파일 경로를 적으십시오. web이 켜진 모든 컨트롤러에 그 파일이 있어야 합니다',
  'web.apps.session_ports must contain {min} to {max} ports':
    'web.apps.session_ports의 포트는 {min}개 이상 {max}개 이하여야 합니다',
  'change first or last': 'first 또는 last를 바꾸십시오',
  'web.apps.domain requires web.domain': 'web.apps.domain에는 web.domain이 필요합니다',
  'set web.domain to the DNS name of the portal': 'web.domain에 포털의 DNS 이름을 적으십시오',
  'web.apps.domain requires a wildcard certificate, which TLS mode acme cannot request':
    'web.apps.domain에는 와일드카드 인증서가 필요하지만 TLS 모드 acme로는 발급받을 수 없습니다',
  'use TLS mode files or self-signed, or remove web.apps.domain':
    'TLS 모드 files 또는 self-signed를 쓰거나 web.apps.domain을 지우십시오',
  'TLS mode acme requires web.domain, a name that the CA can resolve':
    'TLS 모드 acme에는 CA가 조회할 수 있는 web.domain이 필요합니다',
  'set web.domain, or use mode self-signed or files': 'web.domain을 적거나 mode self-signed 또는 files를 쓰십시오',
  '1 error in the configuration': '설정 오류 1건',
  '{count} errors in the configuration': '설정 오류 {count}건',
  'correct the file, then run: {command}': '파일을 고친 뒤 실행하십시오: {command}',
  'create an example with hpcha-tui config init, or select another file with --config FILE':
    'hpcha-tui config init으로 예제를 만들거나 --config FILE로 다른 파일을 지정하십시오',
  'not a regular file': '일반 파일이 아닙니다',
  'the file contains passwords but is accessible to other users (mode {mode})':
    '비밀번호가 든 파일에 다른 사용자가 접근할 수 있습니다(모드 {mode})',
  'the file is larger than 8 MiB': '파일이 8 MiB보다 큽니다',
  'no permission to read the file': '파일을 읽을 권한이 없습니다',
  'run hpcha-tui start --phase 6 to regenerate it': 'hpcha-tui start --phase 6을 실행하면 다시 생성됩니다',
  'an ascending range of at most 50,000 names': '오름차순 범위, 최대 50,000개',
  'set AccountingStorageEnforce: limits,qos under slurm.options. Slurm then rejects the jobs of every user without a Slurm account, including users who come through bind_unix':
    'slurm.options에 AccountingStorageEnforce: limits,qos를 적으십시오. 그러면 Slurm 계정이 없는 모든 사용자의 작업이 거부되며, bind_unix로 들어온 사용자도 마찬가지입니다',
  '{hint}. These users have no account: {users}': '{hint}. 계정이 없는 사용자: {users}',
  '{setting} does not change the priority of jobs, because {weight} is 0':
    '{weight} 값이 0이므로 {setting} 설정은 작업 우선순위에 영향을 주지 않습니다',
  'set PriorityType: priority/multifactor and {weight}: 1000 under slurm.options':
    'slurm.options에 PriorityType: priority/multifactor와 {weight}: 1000을 적으십시오',
  'use a shared mount outside the volume, or a repository that starts with sftp: or s3:':
    '볼륨 밖의 공유 마운트를 쓰거나 sftp: 또는 s3:으로 시작하는 저장소를 쓰십시오',
  '{key} is required because {cause} is set': '{cause} 설정에는 {key}이(가) 필요합니다',
  'add {key} to {section}': '{section}에 {key}을(를) 추가하십시오',
  'a witness requires exactly two controllers and database.arbitrator: true':
    'witness를 쓰려면 컨트롤러가 정확히 2대이고 database.arbitrator: true여야 합니다',
  'with three or more controllers, remove nodes.witness': '컨트롤러가 3대 이상이면 nodes.witness를 지우십시오',
  'web.ca_file is not a readable PEM certificate: {why}': 'web.ca_file을 PEM 인증서로 읽을 수 없습니다: {why}',
  '{key} can only be used with type: {type}': '{key}은(는) type: {type}에서만 쓸 수 있습니다',
  'unknown placeholder {name}': '알 수 없는 자리 표시자 {name}',
  'expected an http:// or https:// URL': 'http:// 또는 https:// URL이어야 합니다',
  'alerts are sent by the web services, but no controller has web enabled':
    '알림은 웹 서비스가 보내는데 web이 켜진 컨트롤러가 없습니다',
  'only one identity provider can be configured: oidc or saml': '로그인 제공자는 oidc와 saml 중 하나만 쓸 수 있습니다',
  'with the claim email, a new user can sign in only if the provider marks the address as verified':
    'email 클레임을 쓰면 제공자가 주소를 확인된 것으로 표시한 경우에만 새 사용자가 로그인할 수 있습니다',
  'no Unix group has a role, so no user can sign in through PAM':
    '역할이 지정된 Unix 그룹이 없어 아무도 PAM으로 로그인할 수 없습니다',
  'add a group with its role, such as researchers: user': 'researchers: user와 같이 그룹과 역할을 추가하십시오',
  'prefer a claim that users cannot change at the provider': '사용자가 제공자에서 바꿀 수 없는 클레임을 사용하십시오',
  'the repository must not be on the Gluster volume that it backs up':
    '백업 저장소를 백업 대상인 Gluster 볼륨 안에 둘 수 없습니다',
  'two of these files have the same name': '이름이 같은 파일이 둘 있습니다',
  'two users have the same name or UID: {value}': '두 사용자의 이름 또는 UID가 같습니다: {value}',
  'the parents of the account {name} form a loop': '{name} 계정의 상위 계정이 순환합니다',
  'slurm.accounts and slurm.qos require accounting: true':
    'slurm.accounts와 slurm.qos를 쓰려면 accounting: true여야 합니다',
  'Slurm will record accounts and QOS but will not enforce their limits':
    'Slurm이 어카운트와 QOS를 기록만 하고 제한은 적용하지 않습니다',
  'a Unix user or group name': 'Unix 사용자 또는 그룹 이름',
  'one line': '한 줄',
  'one word': '한 단어',
  'a mode such as 0644': '0644 같은 권한',
  'a time range such as 22:00-07:00': '22:00-07:00 같은 시간 범위',
  'device files such as /dev/nvidia[0-3], or nvidia, nvml or rsmi':
    '/dev/nvidia[0-3] 같은 장치 파일, nvidia, nvml 또는 rsmi',
  'a header name of letters, digits, _ and -': '영문자, 숫자, _, -로 된 헤더 이름',
  'one line of ASCII characters': 'ASCII 문자로 된 한 줄',
  'a host name, a domain such as .example.org, an IP address or *':
    '호스트 이름, .example.org 같은 도메인, IP 주소 또는 *',
  'a package name': '패키지 이름',
  'a path, sftp:USER@HOST:/PATH or s3:HOST/BUCKET': '경로, sftp:USER@HOST:/PATH 또는 s3:HOST/BUCKET',
  'the legacy scripts ignored this key, but it now takes effect: a node with a smaller /tmp receives no jobs':
    '이전 스크립트는 이 키를 무시했지만 이제 적용됩니다. /tmp가 이보다 작은 노드는 작업을 받지 못합니다',
  'compare with df -m /tmp, or remove the key': 'df -m /tmp와 비교하거나 이 키를 지우십시오',
  'the legacy scripts ignored this key, but it now takes effect: jobs in this partition are limited to one node':
    '이전 스크립트는 이 키를 무시했지만 이제 적용됩니다. 이 파티션의 작업은 노드를 하나만 쓸 수 있습니다',
  'remove the key unless this is intended': '의도한 것이 아니면 이 키를 지우십시오',
  'this channel has no address or only the example address, so it is ignored':
    '주소가 없거나 예제 주소 그대로여서 이 채널은 제외합니다',
  'set the address, then run: hpcha-tui test-alerts': '주소를 적은 뒤 hpcha-tui test-alerts를 실행하십시오',
  'close the bracket; if it is part of the value, enclose the value in single quotes':
    '괄호를 닫으십시오. 괄호가 값의 일부라면 값을 작은따옴표로 묶으십시오',
  '{name} is managed by hpcha-tui and cannot be set here':
    '{name}은(는) hpcha-tui가 관리하므로 여기서 설정할 수 없습니다',
  '{name} is not a valid setting name': '{name}은(는) 올바른 설정 이름이 아닙니다',
  'no_backup_scheduling would keep a standby slurmctld from starting jobs after a failover':
    'no_backup_scheduling을 쓰면 페일오버 후 대기 slurmctld가 작업을 시작하지 못합니다',
  'set {key} instead': '대신 {key} 키를 사용하십시오',
  'remove this setting': '이 설정을 지우십시오',
  'add a third controller, or add a small host as nodes.witness':
    '세 번째 컨트롤러를 추가하거나 소형 서버를 nodes.witness로 추가하십시오',
  '{key} is required unless {other} is set': '{other}이(가) 없으면 {key}이(가) 필요합니다',
  'the controller {host} cannot also be a login node': '컨트롤러 {host}은(는) 로그인 노드를 겸할 수 없습니다',
  'remove this entry; every controller already has the Slurm commands, the volume and the users':
    '이 항목을 삭제하십시오. 모든 컨트롤러에는 이미 Slurm 명령, 볼륨, 사용자가 있습니다',
  'a login node runs no jobs, so it cannot have {keys}':
    '로그인 노드는 작업을 실행하지 않으므로 {keys}을(를) 지정할 수 없습니다',
  'remove these keys, or remove node_type: login': '이 키들을 삭제하거나 node_type: login을 삭제하십시오',
  'cannot read the inventory: {why}': '인벤토리를 읽을 수 없습니다: {why}',
  'the inventory is larger than {size} MiB': '인벤토리가 {size} MiB보다 큽니다',
  'the output of ansible-inventory is not an inventory': 'ansible-inventory의 출력이 인벤토리 형식이 아닙니다',
  'ansible-inventory is not installed': 'ansible-inventory가 설치되어 있지 않습니다',
  'install ansible-core, or pass the saved output of: ansible-inventory -i INVENTORY --list':
    'ansible-core를 설치하거나 다음 명령의 출력을 저장하여 지정하십시오: ansible-inventory -i INVENTORY --list',
  'a cluster can have only one witness': '감시 노드는 클러스터에 하나만 둘 수 있습니다',
  'the inventory has no hosts in the group {group}': '인벤토리의 {group} 그룹에 서버가 없습니다',
  'choose the group with --{role}; the inventory has these: {groups}':
    '--{role} 옵션으로 그룹을 지정하십시오. 인벤토리의 그룹: {groups}',
  '{host} is not a host name': '{host}은(는) 호스트 이름이 아닙니다',
  'list the host by its name, and set its IP address as ansible_host':
    '서버를 이름으로 등록하고 IP 주소는 ansible_host에 지정하십시오',
  '{host} has no IPv4 address that other hosts can reach': '{host}에는 다른 서버가 접속할 수 있는 IPv4 주소가 없습니다',
  '{variable} of {host} is a template or is encrypted': '{host}의 {variable} 값이 템플릿이거나 암호화되어 있습니다',
  'give it a plain value in a copy of the inventory': '인벤토리의 사본에서 일반 값으로 바꾸십시오',
  'these hosts are in none of the imported groups: {hosts}': '다음 서버는 가져온 그룹에 속하지 않습니다: {hosts}',
  '{variables} cannot be imported; check the ssh section':
    '{variables}은(는) 가져올 수 없습니다. ssh 섹션을 확인하십시오',
  '{variable} of {host} must be a single value': '{host}의 {variable}에는 값을 하나만 지정해야 합니다',
  'an account name without spaces or #': '공백이나 #이 없는 계정 이름',
  'Slurm would use {product} CPUs instead of {cpus}: sockets x cores x threads is {sockets} x {cores} x {threads}':
    'Slurm은 CPU {cpus}개가 아니라 {product}개를 사용합니다: 소켓 {sockets} x 코어 {cores} x 스레드 {threads}',
  'copy the numbers that slurmd -C prints on the node': '노드에서 slurmd -C가 출력하는 값을 그대로 적으십시오',
  '{host} would get {address}, the network or broadcast address of {subnet}':
    '{host}의 주소 {address}은(는) {subnet}의 네트워크 주소 또는 브로드캐스트 주소입니다',
  'change the address or split the range; if the subnet is larger, correct the prefix of its VIP':
    '주소를 바꾸거나 범위를 나누십시오. 서브넷이 더 크면 그 VIP의 프리픽스를 고치십시오',
  'Slurm cannot read {value}; write it like {example}': 'Slurm이 읽을 수 없는 값입니다: {value}. 예: {example}',
  'select/linear allocates whole nodes, so slurmctld rejects {value}':
    'select/linear는 노드 단위로 할당하므로 slurmctld가 {value}을(를) 거부합니다',
  'use CR_Memory, or remove this setting': 'CR_Memory를 쓰거나 이 설정을 삭제하십시오',
  'add it to slurm.qos, unless it already exists in the accounting': '어카운팅에 아직 없다면 slurm.qos에 추가하십시오',
  'the QOS {name} is not defined in slurm.qos': 'QOS {name}이(가) slurm.qos에 정의되어 있지 않습니다',
  'cannot read {path}: {why}': '{path}을(를) 읽을 수 없습니다: {why}',
  'a relative path starts in the directory of the configuration file':
    '상대 경로는 설정 파일이 있는 디렉터리가 기준입니다',
  'the fields can be passed only to a script for bash or sh': '필드 값은 bash 또는 sh 스크립트에만 전달할 수 있습니다',
  'unknown job option {name}': '알 수 없는 작업 옵션입니다: {name}',
  '{value} is not a valid value of this job option': '이 작업 옵션에 쓸 수 없는 값입니다: {value}',
  'this app has no field {name}': '이 앱에는 {name} 필드가 없습니다',
  'set ANSIBLE_VAULT_PASSWORD_FILE to a file with the password of the vault':
    '볼트 비밀번호가 든 파일을 ANSIBLE_VAULT_PASSWORD_FILE에 지정하십시오',
  'use the name that hostname -s prints on that host': '해당 호스트에서 hostname -s가 출력하는 이름을 쓰십시오',
  '{variable} of {host} ends in a comment, which Ansible reads as part of the value':
    '{host}의 {variable} 끝에 주석이 있습니다. Ansible은 이를 값의 일부로 읽습니다',
  'move the comment to a line of its own': '주석을 별도의 줄로 옮기십시오',
  'one controller gives no failover; the file keeps a single replica of the volume':
    '컨트롤러가 한 대이면 페일오버할 수 없습니다. 볼륨 복제본은 하나로 설정됩니다',
  'two controllers need a third host for quorum; name its group with --witness, or add it as nodes.witness':
    '컨트롤러가 두 대이면 쿼럼을 위한 세 번째 호스트가 필요합니다. --witness로 그 그룹을 지정하거나 nodes.witness에 추가하십시오',
  '{variable} was not imported': '{variable}은(는) 가져오지 않았습니다',
}));
