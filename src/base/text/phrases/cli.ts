// The Korean translations of the phrases in src/terminal/cli and src/engine/bundle.

import {definePhrases} from '../../core/message-catalogue.ts';

export const cliPhrases = definePhrases(() => ({
  'line {line}, {key}: {what}': '{line}행 {key}: {what}',
  'warning: {what}': '경고: {what}',
  '{path}: valid. {cluster}: {controllers}, {nodes}, VIP {vip}':
    '{path}: 설정 검증 통과. {cluster}: {controllers}, {nodes}, VIP {vip}',
  '1 controller': '컨트롤러 1대',
  '{count} controllers': '컨트롤러 {count}대',
  '1 compute node': '계산 노드 1대',
  '{count} compute nodes': '계산 노드 {count}대',
  'Allowed choices are {names}.': '선택 가능: {names}',
  'expected seconds, more than 0 and at most 3600': '0보다 크고 3600 이하인 초를 입력하십시오',
  'expected a number from 0.25 to 64': '0.25~64의 숫자를 입력하십시오',
  'valid drills: {names} (see hpcha-tui drill list)': '선택 가능: {names}(hpcha-tui drill list 참고)',
  'valid values: {names}, or 0 to 7': '선택 가능: {names} 또는 0~7',
  'the file already exists; nothing was changed': '파일이 이미 있어 아무것도 바꾸지 않았습니다',
  'check it with hpcha-tui config check, or choose another name: hpcha-tui config init OTHER.yaml':
    'hpcha-tui config check로 검증하거나 다른 이름을 지정하십시오: hpcha-tui config init OTHER.yaml',
  'choose a directory for which you have write permission': '쓰기 권한이 있는 디렉터리를 지정하십시오',
  'unknown configuration key {key}': '알 수 없는 설정 키입니다: {key}',
  'this value is a secret and is printed only with --reveal': '비밀 값이므로 --reveal을 지정해야 출력됩니다',
  'no import is needed; check it with: hpcha-tui config check --config {file}':
    '변환할 필요가 없습니다. 검증: hpcha-tui config check --config {file}',
  'the file is already in the current format': '이미 현재 형식입니다',
  'the output file is the same as the input file': '원본 파일과 같은 경로입니다',
  'choose another file with --output': '--output으로 다른 파일을 지정하십시오',
  'use --output OTHER.yaml, or --force to overwrite the file':
    '--output OTHER.yaml을 지정하거나 --force로 덮어쓰십시오',
  '{name} is not a valid account name': '계정 이름으로 쓸 수 없습니다: {name}',
  'the quotation mark {quote} is not closed': '따옴표({quote})가 닫히지 않았습니다',
  'no command was entered': '입력한 내용이 없습니다',
  'run {run} belongs to the cluster {cluster}': '실행 {run}은(는) {cluster} 클러스터의 실행입니다',
  'open the console with the configuration of {cluster}': '{cluster}의 설정으로 콘솔을 여십시오',
  'the Runner exited without recording a result, so the outcome of the last step is unknown':
    '실행 프로세스가 결과를 남기지 않고 종료되어 마지막 스텝의 결과를 알 수 없습니다',
  'release the lock with hpcha-tui runs release, then repeat the operation':
    'hpcha-tui runs release로 잠금을 해제한 뒤 같은 운영 작업을 다시 실행하십시오',
  'give each configuration file a unique cluster.name': '설정 파일마다 cluster.name을 다르게 지정하십시오',
  'two configuration files use the cluster name {name}': '두 설정 파일의 클러스터 이름이 {name}(으)로 같습니다',
  'a password is required ({question})': '비밀번호가 필요합니다({question})',
  'restart the console; it prompts for passwords at startup': '콘솔을 다시 시작하면 비밀번호를 입력할 수 있습니다',
  '--watch and --operate cannot be used together': '--watch와 --operate는 함께 쓸 수 없습니다',
  '--watch is permanently read-only; omit both options, then press o to enter operate mode':
    '--watch는 보기 전용입니다. 둘 다 빼고 시작한 뒤 o를 누르면 운영 모드가 됩니다',
  'no drill has been run from this host yet': '이 서버에서 실행한 장애 훈련이 아직 없습니다',
  'this host has no drill report for run {run}': '이 서버에 실행 {run}의 훈련 보고서가 없습니다',
  'no password was entered': '비밀번호를 입력하지 않았습니다',
  'unknown web service {name}': '알 수 없는 웹 서비스입니다: {name}',
  '{host} is not a controller of this cluster': '{host}은(는) 이 클러스터의 컨트롤러가 아닙니다',
  'unknown priority {given}': '알 수 없는 심각도입니다: {given}',
  'invalid value for --since: {given}': '--since에 쓸 수 없는 값입니다: {given}',
  'use a duration such as 90s, 10min or 2h; the maximum is 1d': '90s, 10min, 2h와 같이 입력하십시오. 최대 1d입니다',
  'expected: maintenance on HOST, or maintenance off HOST':
    'maintenance on HOST 또는 maintenance off HOST로 입력하십시오',
  'cannot read the file: {why}': '파일을 읽을 수 없습니다: {why}',
  'cannot decompress the file: {why}': '압축을 풀 수 없습니다: {why}',
  'copy the file again from the host that recorded it': '녹화한 서버에서 다시 복사하십시오',
  'operations are not available while a recording is replayed': '녹화 재생 중에는 운영 작업을 실행할 수 없습니다',
  'the run log is corrupt': '실행 기록이 손상되었습니다',
  'cannot prompt for input during a run: {question}': '실행 중에는 입력을 받을 수 없습니다: {question}',
  'set up passwordless access (sudo NOPASSWD, ssh-agent), or run the command again and answer the prompt during planning':
    'sudo NOPASSWD나 ssh-agent를 설정하거나, 다시 실행해 계획을 만드는 동안 입력하십시오',
  '--skip-base and --skip-multihead together skip every phase':
    '--skip-base와 --skip-multihead를 함께 쓰면 실행할 단계가 없습니다',
  '--degraded needs a majority of the controllers, and the others must be down':
    '--degraded는 컨트롤러 과반수에 접속되고 나머지가 다운된 경우에만 사용할 수 있습니다',
  'if a controller stays down, run hpcha-tui start --degraded':
    '컨트롤러가 복구되지 않으면 hpcha-tui start --degraded를 실행하십시오',
  '--phase cannot be combined with --start-phase or --end-phase':
    '--phase는 --start-phase, --end-phase와 함께 쓸 수 없습니다',
  '--start-phase {from} is greater than --end-phase {to}': '시작({from}단계)이 끝({to}단계)보다 뒤입니다',
  'use --all, or --test with one of: {names}': '--all 또는 --test NAME을 지정하십시오. 선택 가능: {names}',
  '{program} is not installed': '{program}이(가) 설치되어 있지 않습니다',
  '{path} is corrupt or was written by a newer version': '{path}이(가) 손상되었거나 더 새로운 형식입니다',
  'cannot write the file': '파일을 쓸 수 없습니다',
  'this line is not a valid recording event': '이 줄은 올바른 녹화 이벤트가 아닙니다',
  'this line has an earlier timestamp than the previous line': '이 줄의 시각이 앞 줄보다 이릅니다',
  'not a recording file (expected a header with schema version {schema})':
    '녹화 파일이 아닙니다(스키마 버전 {schema}의 헤더가 필요합니다)',
  'this line is not valid JSON': '이 줄은 올바른 JSON이 아닙니다',
  'this line is inconsistent with the earlier lines of the recording': '이 줄이 앞서 녹화된 내용과 맞지 않습니다',
  '--web-user applies only to the web test': '--web-user는 웹 테스트에만 쓸 수 있습니다',
  'not a host of this cluster': '이 클러스터의 서버가 아닙니다',
  'the single executable for the controllers has not been built; build it with {how}':
    '컨트롤러에 보낼 단일 실행 파일이 없습니다. 만드는 명령: {how}',
  'building the single executable failed: {why}': '단일 실행 파일을 만들지 못했습니다: {why}',
  'unknown command {name}': '알 수 없는 명령입니다: {name}',
  'not receiving logs from {host}: {why}': '{host}의 로그를 받지 못하고 있습니다: {why}',
  'the host keys were not accepted; nothing was changed': '호스트 키를 신뢰하지 않아 아무것도 변경하지 않았습니다',
  'the SSH key was installed, but sshd still rejects it': '키를 등록했지만 sshd가 여전히 키 로그인을 거부합니다',
  'on that host, check AuthorizedKeysFile and PubkeyAuthentication (sshd -T) and journalctl -u ssh':
    '해당 서버에서 AuthorizedKeysFile과 PubkeyAuthentication(sshd -T), journalctl -u ssh를 확인하십시오',
  '--skip-test excludes every test': '--skip-test로 모든 테스트가 제외되어 실행할 것이 없습니다',
  '--test and --skip-test cannot be used together': '--test와 --skip-test는 함께 쓸 수 없습니다',
  '--all and --test cannot be used together': '--all과 --test는 함께 쓸 수 없습니다',
  'cannot write to {path}': '{path}에 쓸 수 없습니다',
  'cannot edit the entry of {hosts} automatically: the configuration file has no separate, literal entry for it':
    '설정 파일에 {hosts}의 항목이 따로 적혀 있지 않아 자동으로 수정할 수 없습니다',
  'the file is too large to be a recording; the limit is {limit}':
    '녹화 파일로 보기에는 너무 큽니다. 한도는 {limit}입니다',
  '{count} lines': '{count}줄',
  'no problems found': '발견된 문제 없음',
  'edit {path} manually': '{path} 파일을 직접 수정하십시오',
  'controllers can only be added or removed one at a time':
    '컨트롤러는 한 번에 한 대씩만 추가하거나 제거할 수 있습니다',
  '{host} was not replaced, because it is still running and could claim the VIP afterwards':
    '{host}이(가) 아직 실행 중이어서 교체 후에 VIP를 차지할 수 있으므로 교체하지 않았습니다',
  'power it off first, or use hpcha-tui node add and then hpcha-tui node remove {host}':
    '먼저 전원을 끄거나, hpcha-tui node add를 실행한 뒤 hpcha-tui node remove {host}을(를) 실행하십시오',
  '{host} was not removed, because the cluster needs three controllers to tolerate a failure':
    '장애를 견디려면 컨트롤러가 3대 필요하므로 {host}을(를) 제거하지 않았습니다',
  'use hpcha-tui node replace {host} for a failed controller, or add a controller first with hpcha-tui node add':
    '고장 난 컨트롤러는 hpcha-tui node replace {host} 명령으로 교체하거나, 먼저 hpcha-tui node add로 컨트롤러를 추가하십시오',
  'a replacement with a new IP address also needs a new host name': 'IP 주소를 바꾸려면 호스트 이름도 바꿔야 합니다',
  '{host} is not a controller': '{host}은(는) 컨트롤러가 아닙니다',
  'checked {done} of {total} nodes': '노드 {total}대 중 {done}대 확인',
  'nothing was changed, because the edited configuration would be invalid:':
    '수정한 설정에 다음 오류가 생기므로 아무것도 바꾸지 않았습니다:',
  'cannot read the audit log on {name}': '{name}의 감사 로그를 읽을 수 없습니다',
  'run {run} did not finish successfully and has not been acknowledged: {command}':
    '실행 {run}이(가) 정상적으로 끝나지 않았으며 아직 확인 처리되지 않았습니다: {command}',
  '✖ {copy}, line {line}: {what}': '✖ {copy}, {line}번째 줄: {what}',
  '? {copy}: cannot read the audit log': '? {copy}: 감사 로그를 읽을 수 없음',
  '✔ all {count} replicas of the audit log are intact and consistent':
    '✔ 감사 로그 복제본 {count}개가 모두 온전하고 서로 일치함',
  'no runs yet (run logs are stored on the host that started the run)':
    '실행 기록이 아직 없습니다(실행 기록은 실행을 시작한 서버에 저장됩니다)',
  'unknown (the Runner exited unexpectedly)': '결과 확인 불가(실행 프로세스 비정상 종료)',
  'run {run} will stop after its current steps; follow it with: {command}':
    '실행 {run}은(는) 진행 중인 스텝을 마친 뒤 중단됩니다. 진행 상황: {command}',
  'run {run} has already finished ({result})': '실행 {run}은(는) 이미 끝났습니다({result})',
  'the Runner of run {run} is no longer running': '실행 {run}의 실행 프로세스가 이미 종료되었습니다',
  'run {run} is still running on this host (pid {pid})': '실행 {run}이(가) 이 서버에서 아직 진행 중입니다(pid {pid})',
  'the lock is held by {who}': '잠금 보유자: {who}',
  'not confirmed; the lock was not released': '확인하지 않아 잠금을 해제하지 않았습니다',
  'skipped a run whose meta.json is corrupt: {path}': 'meta.json이 손상되어 목록에서 뺐습니다: {path}',
  'no incident matches {id}': '{id}에 해당하는 장애 기록이 없습니다',
  'more than one incident matches {id}': '{id}에 해당하는 장애 기록이 여러 건입니다',
  'the recording contains no readings to evaluate': '판정할 조회 결과가 들어 있지 않습니다',
  'restore SSH access to these hosts, then run the command again; nothing was changed':
    '해당 서버의 SSH 접속을 복구한 뒤 다시 실행하십시오. 바뀐 것은 없습니다',
  'cannot be reached': '접속할 수 없음',
  'nothing was changed': '바뀐 것은 없습니다',
  'a reason is required; nothing was changed': '이유가 필요합니다. 바뀐 것은 없습니다',
  'the name does not match {target}; nothing was changed': '입력한 이름이 {target}와(과) 다릅니다. 바뀐 것은 없습니다',
  '--confirm {given} does not match the target, {target}': '--confirm 값({given})이 대상 이름({target})과 다릅니다',
  'confirmation is required, but no terminal is attached; nothing was changed':
    '확인을 입력할 터미널이 없습니다. 바뀐 것은 없습니다',
  'add {flags}, or use --dry-run to preview the changes':
    '{flags} 옵션을 추가하거나 --dry-run으로 변경 내용을 미리 확인하십시오',
  'unknown drill {drill}': '알 수 없는 훈련입니다: {drill}',
  'the package repositories do not provide {names}': '패키지 저장소에 {names}이(가) 없습니다',
  'correct the package names, or select a complete mirror with --mirror':
    '이름을 고치거나 --mirror로 완전한 저장소를 지정하십시오',
  'create the bundle on a Debian or Ubuntu host (any release)': 'Debian이나 Ubuntu(릴리스 무관)에서 번들을 만드십시오',
  'free disk space (df -h /, apt-get clean), then run the command again':
    '공간을 확보한 뒤(df -h /, apt-get clean) 다시 실행하십시오',
  'another package manager is running; wait for it to finish, then run the command again':
    '다른 패키지 관리자가 실행 중입니다. 끝난 뒤 다시 실행하십시오',
  'correct the clock of the host, then run the command again': '서버의 시계를 맞춘 뒤 다시 실행하십시오',
  "install the current signing key of that repository, such as the distribution's archive keyring":
    '그 저장소의 최신 키(배포판의 archive keyring 등)를 설치하십시오',
  'check the package repositories (/etc/apt/sources.list.d) and the network; for offline hosts, use hpcha-tui bundle':
    '패키지 저장소(/etc/apt/sources.list.d)와 네트워크를 확인하십시오. 인터넷이 없다면: hpcha-tui bundle',
  'add a repository that provides the package (on Ubuntu: add-apt-repository universe); for offline hosts, use hpcha-tui bundle':
    '그 패키지가 있는 저장소를 추가하십시오(Ubuntu: add-apt-repository universe). 인터넷이 없다면: hpcha-tui bundle',
  'installed packages conflict with the repository: check apt-mark showhold, or create the bundle again':
    '설치된 패키지와 저장소가 맞지 않습니다. apt-mark showhold를 확인하거나 번들을 새로 만드십시오',
  'see /var/log/apt/term.log on that host': '그 서버의 /var/log/apt/term.log를 확인하십시오',
  'cached result: every controller responded just now; the oldest reading is {age} old':
    '캐시된 결과: 모든 컨트롤러가 방금 응답했습니다. 가장 오래된 측정값은 {age} 전입니다',
  'missing required option: {flags}': '필수 옵션이 없습니다: {flags}',
  'for example: {command}': '예: {command}',
  '{path} was created with mode 0600. Edit it, then run: hpcha-tui config check':
    '{path} 파일을 모드 0600으로 생성했습니다. 내용을 수정한 뒤 hpcha-tui config check를 실행하십시오',
  '{path} was created with mode 0600; {old} is unchanged. Next: hpcha-tui config check --config {path}':
    '{path} 파일을 모드 0600으로 생성했습니다. {old} 파일은 그대로입니다. 다음: hpcha-tui config check --config {path}',
  '{key} is not set': '{key} 값이 설정되어 있지 않습니다',
  'no incidents have been recorded': '기록된 장애가 없습니다',
  'no recordings found in {path}': '{path}에 녹화 파일이 없습니다',
  '{host}: the log exceeds 1 MiB, so its oldest lines are missing; use a shorter --since':
    '{host}: 로그가 1 MiB를 넘어 오래된 줄이 빠졌습니다. --since를 더 짧게 지정하십시오',
  'cannot request cancellation: {why}': '중단을 요청하지 못했습니다: {why}',
  'this operation is disruptive, so --yes alone is not enough':
    '일시 중단이 생기는 운영 작업이므로 --yes만으로는 실행할 수 없습니다',
  'this operation is destructive, so --yes alone is not enough':
    '고위험 운영 작업이므로 --yes만으로는 실행할 수 없습니다',
  'this operation is disruptive, so a reason is required': '일시 중단이 생기는 운영 작업이므로 이유가 필요합니다',
  'this operation is destructive, so a reason is required': '고위험 운영 작업이므로 이유가 필요합니다',
  "unknown option '{flag}'": '알 수 없는 옵션입니다: {flag}',
  "option '{flag}' argument missing": '{flag} 옵션에 값이 필요합니다',
  "missing required argument '{name}'": '{name} 인수가 필요합니다',
  "option '{flag}' argument '{value}' is invalid. {why}": '{flag} 옵션에 쓸 수 없는 값입니다({value}). {why}',
  "command-argument value '{value}' is invalid for argument '{name}'. {why}":
    '{name} 인수에 쓸 수 없는 값입니다({value}). {why}',
  "option '{flag}' cannot be used with option '{other}'": '{flag} 옵션과 {other} 옵션은 함께 쓸 수 없습니다',
  'usage: {usage} (see {command} --help)': '사용법: {usage} ({command} --help 참고)',
  'valid commands: {names} (see {command} --help)': '사용 가능한 명령: {names} ({command} --help 참고)',
  'valid options: {names} (see {command} --help)': '사용 가능한 옵션: {names} ({command} --help 참고)',
}));
