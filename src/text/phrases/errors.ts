// Korean for errors: wrong input, machines that let nobody in, answers that cannot be read, steps that fail.

import {definePhrases} from '../../core/message.ts';

export const errorTexts = definePhrases(() => ({
  "error: unknown option '{flag}'": '오류: 알 수 없는 옵션입니다: {flag}',
  "error: unknown command '{name}'": '오류: 알 수 없는 명령입니다: {name}',
  "error: option '{flag}' argument missing": '오류: {flag} 옵션에 값이 필요합니다',
  "error: missing required argument '{name}'": '오류: {name} 인수가 필요합니다',
  "error: option '{flag}' argument '{value}' is invalid. {why}":
    '오류: {flag} 옵션에 쓸 수 없는 값입니다({value}). {why}',
  "error: option '{flag}' cannot be used with option '{other}'":
    '오류: {flag} 옵션과 {other} 옵션은 함께 쓸 수 없습니다',
  'Allowed choices are {names}.': '선택 가능: {names}',
  '(Did you mean {names}?)': '(비슷한 이름: {names})',
  'expected seconds, more than 0 and at most 3600': '0보다 크고 3600 이하인 초를 입력하십시오',
  'expected a number from 0.25 to 64': '0.25~64의 숫자를 입력하십시오',
  '--{flag} is needed': '--{flag} 옵션이 필요합니다',
  'one of {names}: hpcha-tui drill list': '선택 가능: {names}(hpcha-tui drill list)',
  'one of {names}, or 0 to 7': '선택 가능: {names} 또는 0~7',
  '--{flag} {value}: such as {example}': '--{flag} {value}: 올바른 예: {example}',
  'it is there already; nothing was changed': '파일이 이미 있어 아무것도 바꾸지 않았습니다',
  'hpcha-tui config check, or config init OTHER.yaml': 'hpcha-tui config check 또는 config init OTHER.yaml',
  'choose a directory that you may write to': '쓰기 권한이 있는 디렉터리를 지정하십시오',
  'hpcha-tui config schema lists the keys': '키 목록: hpcha-tui config schema',
  'there is no key {key}': '{key} 키가 없습니다',
  'this is a secret; it is printed only when asked for': '비밀 값이므로 따로 요청해야 출력됩니다',
  'use it as it is: hpcha-tui config check --config {file}':
    '그대로 사용하십시오: hpcha-tui config check --config {file}',
  "it is in today's format already": '이미 현재 형식입니다',
  'this is the old file itself': '원본 파일과 같은 경로입니다',
  'name another': '다른 파일을 지정하십시오',
  '--output OTHER.yaml, or --force to replace it': '--output OTHER.yaml, 덮어쓰려면 --force',
  '{name} is no name of an account': '계정 이름으로 쓸 수 없습니다: {name}',
  'a {quote} is not closed': '따옴표({quote})가 닫히지 않았습니다',
  'nothing was typed': '입력한 내용이 없습니다',
  'run {run} belongs to the cluster {cluster}': '실행 {run}은(는) {cluster} 클러스터의 실행입니다',
  'open the console with the configuration of {cluster}': '{cluster}의 설정으로 콘솔을 여십시오',
  'its Runner is gone and left no end: how the last step ended is not known':
    '실행 프로세스가 결과를 남기지 않고 종료되어 마지막 스텝의 결과를 알 수 없습니다',
  'hpcha-tui runs release lets go of its lock; running the same phases again converges':
    'hpcha-tui runs release로 잠금을 풀고 같은 단계를 다시 실행하십시오',
  'give each configuration a cluster.name of its own': '설정 파일마다 cluster.name을 다르게 지정하십시오',
  'two configurations name their cluster {name}': '두 설정 파일의 클러스터 이름이 {name}(으)로 같습니다',
  'a password is wanted ({question})': '비밀번호가 필요합니다({question})',
  'leave the console and start it again: it asks before it opens': '콘솔을 다시 시작하면 비밀번호를 입력할 수 있습니다',
  '--watch and --operate exclude each other': '--watch와 --operate는 함께 쓸 수 없습니다',
  '--watch can never change anything; without either it starts in watch and o enters operate mode':
    '--watch는 보기 전용입니다. 둘 다 빼고 시작한 뒤 o를 누르면 운영 모드가 됩니다',
  'no drill was run from this machine yet': '이 서버에서 실행한 훈련이 없습니다',
  'no drill {run} left a report here': '이 서버에 {run} 훈련의 보고서가 없습니다',
  'no password was given': '비밀번호를 입력하지 않았습니다',
  'is no host of this cluster': '이 클러스터의 서버가 아닙니다',
  'there is no web service {name}': '{name} 웹 서비스는 없습니다',
  '{host} is no controller of this cluster': '{host}은(는) 이 클러스터의 컨트롤러가 아닙니다',
  'there is no controller {host}': '{host} 컨트롤러는 없습니다',
  '{given} is no severity': '알 수 없는 심각도입니다: {given}',
  '{given} is no time to look back': '조회 기간으로 쓸 수 없습니다: {given}',
  'for example 90s, 10min, 2h, at most 1d': '예: 90s, 10min, 2h, 최대 1d',
  'expected: maintenance on HOST, or maintenance off HOST':
    'maintenance on HOST 또는 maintenance off HOST로 입력하십시오',
  'cannot be read: {why}': '읽을 수 없습니다: {why}',
  'cannot be unpacked: {why}': '압축을 풀 수 없습니다: {why}',
  'copy it again from where it was recorded': '녹화한 서버에서 다시 복사하십시오',
  'a recording can only be looked at': '녹화는 보기만 할 수 있습니다',
  'its journal is damaged': '실행 기록이 손상되었습니다',
  'nobody can be asked: {question}': '실행 중에는 입력을 받을 수 없습니다: {question}',
  'allow it without a question (sudo NOPASSWD, ssh-agent), or run it again and answer while the plan is made':
    'sudo NOPASSWD나 ssh-agent를 설정하거나, 다시 실행해 계획을 만드는 동안 입력하십시오',
  '--skip-base and --skip-multihead together leave nothing to do':
    '--skip-base와 --skip-multihead를 함께 쓰면 실행할 단계가 없습니다',
  'give either --phase or --start-phase and --end-phase': '--phase는 --start-phase, --end-phase와 함께 쓸 수 없습니다',
  'phase {from} comes after phase {to}': '시작({from}단계)이 끝({to}단계)보다 뒤입니다',
  '--all, or --test with one of {names}': '--all, 또는 --test에 다음 중 하나: {names}',
  '{given}: a phase is a number from 0 to 7': '{given}: 단계는 0~7의 숫자입니다',
  '--hours {given}: more than 0 and at most 720': '--hours {given}: 0보다 크고 720 이하여야 합니다',
  '--user {given}: lower-case letters, digits and . _ @ -, at most 64':
    '--user {given}: 소문자, 숫자, . _ @ -로 64자까지 쓸 수 있습니다',
  '--from {given}: no name of a copy': '--from {given}: 백업 이름이 아닙니다',
  '--path {given}: a path from the root of the volume, beginning with /':
    '--path {given}: 볼륨 루트 기준으로 /로 시작하는 경로를 입력하십시오',
  '--nodes {given}: node001, or node[001-064]': '--nodes {given}: node001 또는 node[001-064] 형식으로 입력하십시오',
  '--job {given}: an id as squeue prints it: 123, 123_4, 123_[5-9], 123+1':
    '--job {given}: squeue에 나오는 ID를 입력하십시오(123, 123_4, 123_[5-9], 123+1)',
  '--job {given}: a step can only be cancelled': '--job {given}: 작업 스텝은 취소만 할 수 있습니다',
  'the answer to a look was unreadable (does a login script print something?)':
    '조회 응답을 읽을 수 없습니다(로그인 스크립트가 무언가 출력하는지 확인하십시오)',
  'the program that answers looks ended (exit {how})': '조회 에이전트가 종료되었습니다(종료 코드 {how})',
  'there is no program {name}': '프로그램이 없습니다: {name}',
  '{what}: no answer within {time}': '{what}: {time} 안에 응답이 없습니다',
  'date and id did not answer as expected': 'date와 id의 출력이 예상과 다릅니다',
  '{command} was ended after {seconds} s': '{seconds}초가 지나 종료했습니다: {command}',
  'the answer of the mariadb client was longer than the limit': 'mariadb 클라이언트의 응답이 크기 제한을 넘었습니다',
  'the answer of the mariadb client is cut off': 'mariadb 클라이언트의 응답이 잘렸습니다',
  '{what} cannot be opened: {why}': '{what}을(를) 열 수 없습니다: {why}',
  '{program} cannot be started: {why}': '{program}을(를) 시작할 수 없습니다: {why}',
  'the new key cannot be written to {path}: {why}': '새 키를 {path}에 저장할 수 없습니다: {why}',
  'set ssh.identity_file': 'ssh.identity_file을 지정하십시오',
  'its helper said {what}': '헬퍼 응답: {what}',
  '{name} has been hanging for {seconds} s; it is not asked again until it ends':
    '{name}이(가) {seconds}초째 응답이 없어, 끝날 때까지 다시 조회하지 않습니다',
  'a command that cannot even be killed usually waits for a dead mount or disk: look for state D in ps':
    '강제 종료도 안 되는 명령은 대개 마운트나 디스크를 기다립니다. ps에서 D 상태를 찾으십시오',
  'is redis.password the one that the server was set up with?':
    'redis.password가 서버에 설정된 값과 같은지 확인하십시오',
  '{path}: the answer is cut off': '{path}: 응답이 잘렸습니다',
  '{path} cannot be read: {why}': '{path}을(를) 읽을 수 없습니다: {why}',
  '{path} not written: {why}': '{path}을(를) 저장하지 못했습니다: {why}',
  'the disk is full: df -h and df -i on that host': '디스크가 가득 찼습니다. 그 서버에서 df -h와 df -i를 확인하십시오',
  'sudo did not ask for the password it wanted before: {command} was not run':
    'sudo가 이전과 달리 비밀번호를 요구하지 않아 실행하지 않았습니다: {command}',
  'the SQL server does not let us in: {why}': 'SQL 서버가 로그인을 거부했습니다: {why}',
  'the SQL server answered {code} ({name}): {what}': 'SQL 서버 오류 {code}({name}): {what}',
  '{count} commands are running on this host already; none ended within {time}':
    '이 서버에서 명령 {count}개가 실행 중이고 {time} 안에 하나도 끝나지 않았습니다',
  'sshd does not forward to {where}': 'sshd가 {where}(으)로 포워딩하지 않습니다',
  'allow it: AllowTcpForwarding local and AllowStreamLocalForwarding local in sshd_config':
    'sshd_config에 AllowTcpForwarding local과 AllowStreamLocalForwarding local을 설정하십시오',
  'more than {count} jump hosts in a row: does one go through itself?':
    '점프 호스트가 {count}개를 넘습니다. 순환하는지 확인하십시오',
  'the jump host {jump} cannot reach {address}: {why}': '점프 호스트 {jump}에서 {address}에 접속할 수 없습니다: {why}',
  'try it there: {command}': '그 서버에서 확인하십시오: {command}',
  '"{given}" is no [user@]host[:port]': '[user@]host[:port] 형식이 아닙니다: {given}',
  'cannot be understood: {why}': '해석할 수 없습니다: {why}',
  'more than {count} levels of Include': 'Include 중첩이 {count}겹을 넘습니다',
  'this report cannot be read': '보고서를 읽을 수 없습니다',
  'the controllers keep different values of {name}; which one is in use cannot be told from here':
    '컨트롤러마다 {name} 값이 달라 어느 것이 쓰이는지 알 수 없습니다',
  'keep {path} on the controller whose service works, remove it on the others, then run the same again':
    '서비스가 동작하는 컨트롤러의 {path}만 남기고 나머지에서 지운 뒤 다시 실행하십시오',
  'the Redis instance on port {port} knows no cluster node at {address}':
    '{port} 포트의 Redis에 {address} 클러스터 노드가 등록되어 있지 않습니다',
  '{path} is there but no directory': '{path}이(가) 있지만 디렉터리가 아닙니다',
  'cannot look at {path}: {why}': '{path}을(를) 확인할 수 없습니다: {why}',
  '{path} holds {files}, which a mount there would hide': '{path}에 마운트하면 그 안의 파일({files})이 가려집니다',
  'move it away on {host}, or choose another mount point': '{host}에서 파일을 옮기거나 다른 마운트 지점을 지정하십시오',
  '{path} leads to {real} by a symbolic link, and nothing can be mounted through one at boot':
    '{path}은(는) {real}의 심볼릭 링크여서 부팅할 때 마운트할 수 없습니다',
  'set storage.gluster.mount_point: {path}': 'storage.gluster.mount_point를 {path}(으)로 지정하십시오',
  '{found} is mounted on {path}, where {wanted} belongs': '{path}에 {wanted} 대신 {found}이(가) 마운트되어 있습니다',
  'unmount it on {host} if it may go: umount {path}': '필요 없으면 {host}에서 해제하십시오: umount {path}',
  'there is no {name}': '{name}이(가) 없습니다',
  'no line of {path} matches {pattern}': '{path}에 일치하는 줄이 없습니다: {pattern}',
  'the job on {host} was stopped from outside (a reboot, or systemctl stop): {what}':
    '{host}의 명령이 재부팅이나 systemctl stop으로 중단되었습니다: {what}',
  'still running after {seconds} s as unit {unit}: {what}':
    '{seconds}초가 지났지만 {unit} 유닛으로 아직 실행 중입니다: {what}',
  'wait for it to end, then run the same again': '끝난 뒤 같은 명령을 다시 실행하십시오',
  '"{name}" is not a package name': '패키지 이름이 아닙니다: {name}',
  'npm run package, then the same again': 'npm run package 뒤에 다시 실행하십시오',
  'systemctl cannot tell the state of {unit}: {why}': 'systemctl로 {unit}의 상태를 확인할 수 없습니다: {why}',
  '{user} has uid {uid} and its group gid {gid}; uid {wantedUid} and gid {wantedGid} are wanted':
    '{user}의 uid/gid가 {uid}/{gid}입니다. 필요한 값은 {wantedUid}/{wantedGid}입니다',
  'give {user} the same numbers on all machines (usermod -u, groupmod -g, then chown its files)':
    '모든 서버에서 {user}의 번호를 맞추십시오(usermod -u, groupmod -g, 파일은 chown)',
  'there is no place for journals: neither XDG_STATE_HOME nor HOME is set':
    'XDG_STATE_HOME과 HOME이 모두 없어 기록을 저장할 수 없습니다',
  '{given} could be {runs}': '{given}(으)로 시작하는 실행이 여러 개입니다: {runs}',
  'runs are kept on the machine that started them': '실행 기록은 실행을 시작한 서버에 있습니다',
  'the Runner did not start: {why}': '실행 프로세스를 시작하지 못했습니다: {why}',
  'none of {hosts} could be asked': '어느 서버도 조회할 수 없습니다: {hosts}',
  'its settings could not be read whole': '설정을 모두 읽지 못했습니다',
  'log in as root, or as an account with full sudo': 'root 또는 sudo 권한이 모두 있는 계정으로 로그인하십시오',
  'a slow login may need --timeout': '로그인이 느리면 --timeout을 늘리십시오',
  'the answer of {name} is too long and was cut': '{name}의 응답이 너무 길어 잘렸습니다',
  'Redis answered {what}': 'Redis 응답: {what}',
  'Redis on port {port} did not answer within {seconds} s':
    '{port} 포트의 Redis가 {seconds}초 안에 응답하지 않았습니다',
  'its services name more than {count} machines': '서비스 설정에 나오는 서버가 {count}대를 넘습니다',
  '{program} is not installed': '{program}이(가) 설치되어 있지 않습니다',
  '{path} is damaged, or of a later format': '{path}이(가) 손상되었거나 더 새로운 형식입니다',
  'hpcha-tui start --phase 6 writes it anew': 'hpcha-tui start --phase 6을 실행하면 다시 생성됩니다',
  'it cannot be written': '파일을 쓸 수 없습니다',
  'this line {what}': '이 줄은 {what}',
  'is no event of a recording': '녹화 이벤트가 아닙니다',
  'is older than the line before it': '앞 줄보다 시각이 이릅니다',
  'is not the head of a recording of schema {schema}': '스키마 {schema} 녹화의 머리말이 아닙니다',
  'is no JSON': 'JSON이 아닙니다',
  'does not fit to what was recorded before it': '앞서 녹화된 내용과 맞지 않습니다',
  '--web-user is for the web test alone': '--web-user는 웹 테스트에만 쓸 수 있습니다',
  '--hours {hours}: 0 to 720': '--hours {hours}: 0~720을 입력하십시오',
  '--database {name}: letters, digits, _ and -': '--database {name}: 영문자, 숫자, _, -만 쓸 수 있습니다',
  'no host of this cluster': '이 클러스터의 서버가 아닙니다',
  'there is no single executable to send to a controller: {how} makes it':
    '컨트롤러에 보낼 단일 실행 파일이 없습니다. 만드는 명령: {how}',
  'the single executable could not be made: {why}': '단일 실행 파일을 만들지 못했습니다: {why}',
  'this needs the role operator; {user} has {role}': 'operator 역할이 필요합니다. {user}의 역할은 {role}입니다',
  'ask an administrator for the role': '관리자에게 역할을 요청하세요',
  'run it with hpcha-tui at a terminal': '터미널에서 hpcha-tui로 실행하세요',
  'ask for the plan again': '계획을 다시 요청하세요',
  'look at the new plan': '새 계획을 확인하세요',
  'wait until it has ended': '끝날 때까지 기다리세요',
  '{who} is at work: {title}': '{who}이(가) 작업 중입니다: {title}',
  'run {run} does not run any more': '실행 {run}은(는) 이미 끝났습니다',
  'unknown command {name}': '알 수 없는 명령입니다: {name}',
  '{host} is not heard: {why}': '{host}의 로그를 받지 못하고 있습니다: {why}',
  'systemctl show answered for {count} of {total} units': 'systemctl show가 유닛 {total}개 중 {count}개만 응답했습니다',
  'systemctl show said no state of {unit}': 'systemctl show에 {unit}의 상태가 없습니다',
  'sinfo wrote a line that is no group of nodes: {line}': 'sinfo 출력에 노드 그룹이 아닌 줄이 있습니다: {line}',
  'sdiag counted no jobs: {said}': 'sdiag 출력에 작업 수가 없습니다: {said}',
  'scontrol ping named no controller: {said}': 'scontrol ping 출력에 컨트롤러가 없습니다: {said}',
  'the heartbeat file has {count} of 16 bytes': 'heartbeat 파일이 16바이트가 아니라 {count}바이트입니다',
  'date told no time': 'date가 시각을 출력하지 않았습니다',
  'systemctl show left out a unit of Slurm': 'systemctl show 출력에 Slurm 유닛이 빠져 있습니다',
  '{command}: not XML': '{command}: XML이 아닙니다',
  'gluster pool list: localhost is missing': 'gluster pool list에 localhost가 없습니다',
  'systemctl left out {unit}': 'systemctl 출력에 {unit}이(가) 없습니다',
  '{command} wrote no such JSON: {said}': '{command}의 출력이 예상한 JSON이 아닙니다: {said}',
  'ip addr: not a list': 'ip addr: 목록이 아닙니다',
  'ip addr: not JSON': 'ip addr: JSON이 아닙니다',
  'df listed no filesystem': 'df 출력에 파일 시스템이 없습니다',
  '{file} was not in the answer': '응답에 {file}이(가) 없습니다',
  '{name} has no number: {said}': '{name}이(가) 숫자가 아닙니다: {said}',
  'ask it to stop where it runs: {command}': '실행 중인 곳에서 중단을 요청하십시오: {command}',
  'no controller is left to ask': '조회할 수 있는 컨트롤러가 남아 있지 않습니다',
  'its sentinel names {address} as the master': '센티널이 {address}을(를) 마스터로 알고 있습니다',
  '{name} ended (exit {how})': '{name}이(가) 종료되었습니다(종료 코드 {how})',
  '{jump} opening {target}': '{jump}에서 {target}(으)로 연결',
  'its helper: {why}': '헬퍼: {why}',
  'its helper hung up': '헬퍼가 연결을 끊었습니다',
  'its helper': '헬퍼',
  'the answer to the question for the password of sudo': 'sudo 비밀번호 입력',
  'sudo password of {user}: ': '{user}의 sudo 비밀번호: ',
  'Not accepted, again: sudo password of {user}: ': '맞지 않습니다. {user}의 sudo 비밀번호: ',
}));

// Korean for getting into a machine: why it cannot be reached, why it lets nobody in, what sudo says, and the first login of all.

const firstContact = definePhrases(() => ({
  'bring the ssh key {key} to {hosts}': 'ssh 키 {key} 등록: {hosts}',
  'let the key log in': 'ssh 키 등록',
  'add the key to authorized_keys': 'authorized_keys에 키 추가',
  'Nothing: a line is added, and keys that stand there stay.': '없음(한 줄만 추가하며 기존 키는 그대로 둡니다)',
  'no public key, or no hosts': '공개 키 또는 대상 서버가 없습니다',
  'the host keys were not believed; nothing was changed': '호스트 키를 신뢰하지 않아 아무것도 변경하지 않았습니다',
  'the key was added, but sshd still does not take it': '키를 등록했지만 sshd가 여전히 키 로그인을 거부합니다',
  'look there at AuthorizedKeysFile and PubkeyAuthentication (sshd -T), and at journalctl -u ssh':
    '해당 서버에서 AuthorizedKeysFile과 PubkeyAuthentication(sshd -T), journalctl -u ssh를 확인하십시오',
  '{address} does not accept the password of {user}': '{address}이(가) {user}의 비밀번호를 거부했습니다',
  'is {user} the right account (ssh.user), and may it log in there? Try: {command}':
    '{user}이(가) 맞는 계정(ssh.user)인지, 로그인이 허용된 계정인지 확인하십시오: {command}',
  '{address} lets nobody in by password (PasswordAuthentication no)':
    '{address}은(는) 비밀번호 로그인을 허용하지 않습니다(PasswordAuthentication no)',
  'bring the key there from a machine that can log in: {command}, or on its console into ~/.ssh/authorized_keys':
    '로그인할 수 있는 서버에서 키를 등록하거나({command}) 해당 서버 콘솔에서 ~/.ssh/authorized_keys에 추가하십시오',
  'load it into an agent (ssh-add), or name another one: ssh.identity_file':
    'ssh-add로 에이전트에 등록하거나 ssh.identity_file에 다른 키를 지정하십시오',
}));

const unreachable = definePhrases(() => ({
  'the machine answers but no sshd listens there: systemctl status ssh on its console':
    '서버는 응답하지만 sshd가 실행 중이 아닙니다. 서버 콘솔에서 systemctl status ssh를 확인하십시오',
  'is it powered on and on this network? ping it from its neighbour':
    '전원과 네트워크 연결을 확인하고, 같은 네트워크의 다른 서버에서 ping을 보내 보십시오',
  'check the routes of this machine: ip route get': '이 서버의 라우팅을 확인하십시오: ip route get',
  'it is powered off, cut off, or a firewall drops the packets':
    '전원이 꺼졌거나, 네트워크가 단절되었거나, 방화벽이 패킷을 차단하고 있습니다',
  'sshd is overloaded (MaxStartups), or a firewall cuts in':
    'sshd가 과부하 상태이거나(MaxStartups) 방화벽이 연결을 끊고 있습니다',
  'write its address, or give it a HostName in ~/.ssh/config':
    'IP 주소를 적거나 ~/.ssh/config에 HostName을 지정하십시오',
  'write its address, or check the name servers': 'IP 주소를 적거나 DNS 서버를 확인하십시오',
  '{place} ended the connection ({why})': '{place}이(가) 연결을 종료했습니다({why})',
  'look at its sshd: journalctl -u ssh (MaxStartups, DenyUsers, algorithms)':
    '해당 서버의 sshd 로그를 확인하십시오: journalctl -u ssh(MaxStartups, DenyUsers, 알고리즘)',
  '{place} did not answer within {seconds} s': '{place}이(가) {seconds}초 안에 응답하지 않았습니다',
  '{place} accepts connections but sshd says nothing (no banner within {seconds} s)':
    '{place}: 연결은 되지만 sshd가 {seconds}초 동안 응답하지 않습니다(배너 없음)',
  'sshd is stopped or the machine is overloaded: look at its console; sessions that are open may still work':
    'sshd가 멈췄거나 서버가 과부하 상태입니다. 서버 콘솔을 확인하십시오. 이미 열린 세션은 동작할 수 있습니다',
  '{place} did not finish the key exchange within {seconds} s':
    '{place}이(가) {seconds}초 안에 키 교환을 마치지 못했습니다',
  'the machine or the network is overloaded': '서버 또는 네트워크가 과부하 상태입니다',
  '{place} did not finish the login of {user} within {seconds} s':
    '{place}이(가) {seconds}초 안에 {user}의 로그인을 마치지 못했습니다',
  'sshd may wait for PAM, DNS (UseDNS) or a full disk':
    'sshd가 PAM이나 DNS(UseDNS)를 기다리고 있거나 디스크가 가득 찼을 수 있습니다',
  'the connection was lost: {why}': '연결이 끊겼습니다: {why}',
  'it is made again by itself; what was under way may or may not have happened':
    '자동으로 다시 연결합니다. 진행 중이던 작업은 완료되었는지 알 수 없습니다',
  '{hint} (tried again in {seconds} s)': '{hint} ({seconds}초 뒤에 다시 시도)',
  'tried again in {seconds} s': '{seconds}초 뒤에 다시 시도합니다',
}));

const refusedLogin = definePhrases(() => ({
  '{address} does not let {user} in: {tried}': '{address}이(가) {user}의 로그인을 거부했습니다: {tried}',
  'nothing to try': '사용할 키 없음',
  'tried {keys}': '시도한 키: {keys}',
  '{path} does not exist': '{path} 파일 없음',
  'give it the key: {command}, or set ssh.identity_file; in a terminal, hpcha-tui setup does it for all machines':
    '키를 등록하거나({command}) ssh.identity_file을 지정하십시오. 터미널에서 hpcha-tui setup을 실행하면 모든 서버에 등록됩니다',
  'its host key is not known yet; it offers {key}': '아직 등록되지 않은 호스트 키입니다: {key}',
  'log in once and compare the fingerprint: {command}; or: {scan}; or set host_key: accept-new':
    '한 번 로그인해 지문을 비교하거나({command}), {scan} 명령으로 등록하거나, host_key: accept-new를 지정하십시오',
  'HOST KEY CHANGED: it offers {offered}, but {file} holds {known}':
    '호스트 키가 바뀌었습니다. 서버가 보낸 키는 {offered}, {file}에 기록된 키는 {known}입니다',
  'someone may be listening in between. If the machine was reinstalled: {command}':
    '중간자 공격일 수 있습니다. 서버를 다시 설치한 경우라면: {command}',
  'it offers {offered}, but only {known} is known': '서버가 보낸 키는 {offered}인데 기록된 키는 {known}뿐입니다',
  'compare the fingerprint on its console (ssh-keygen -lf /etc/ssh/ssh_host_*.pub), then: {command}':
    '서버 콘솔에서 지문을 비교(ssh-keygen -lf /etc/ssh/ssh_host_*.pub)한 뒤 실행하십시오: {command}',
  'its host key {key} is marked @revoked in {file}': '호스트 키 {key}이(가) {file}에 @revoked로 표시되어 있습니다',
  'give the host a new key (ssh-keygen -A after removing /etc/ssh/ssh_host_*); never remove the mark':
    '호스트 키를 새로 만드십시오(/etc/ssh/ssh_host_* 삭제 후 ssh-keygen -A). 표시는 지우지 마십시오',
  'its new host key cannot be written to {path}: {why}': '새 호스트 키를 {path}에 기록할 수 없습니다: {why}',
  'make that file writable, or set ssh.known_hosts': '파일에 쓰기 권한을 주거나 ssh.known_hosts를 설정하십시오',
}));

const sudo = definePhrases(() => ({
  'sudo does not let {user} run {command}: {said}': 'sudo가 {user}의 명령 실행을 거부했습니다: {command}: {said}',
  'add it to the sudoers file of the account': '해당 계정의 sudoers 파일에 이 명령을 추가하십시오',
  'sudo did not accept the password of {user} that is right on another host':
    '다른 서버에서는 맞는 {user}의 비밀번호를 이 서버의 sudo가 거부했습니다',
  'give the account the same password everywhere, or allow sudo without one':
    '모든 서버에서 계정의 비밀번호를 같게 하거나, 비밀번호 없는 sudo를 허용하십시오',
  '{user} may not become root: sudo has no rule for that account':
    '{user} 계정은 root 권한을 얻을 수 없습니다(sudo 규칙 없음)',
  'as root there: usermod -aG sudo {user} (RHEL: wheel), or set ssh.user to an account that may':
    '해당 서버에서 root로 usermod -aG sudo {user}을(를) 실행하거나(RHEL은 wheel), ssh.user에 sudo가 가능한 계정을 지정하십시오',
  'sudo did not accept the password of {user} {count} times': 'sudo가 {user}의 비밀번호를 {count}번 거부했습니다',
  'start again and type it anew': '다시 실행해 비밀번호를 새로 입력하십시오',
  'sudo wants the password of {user}, and there is nobody to ask':
    'sudo에 {user}의 비밀번호가 필요하지만 입력받을 수 없습니다',
  'no sudo password of {user} was given: {why}': '{user}의 sudo 비밀번호가 입력되지 않았습니다: {why}',
  'start this in a terminal, or allow it without one: {rule} in /etc/sudoers.d/hpcha':
    '터미널에서 실행하거나, 비밀번호 없는 sudo를 허용하십시오: /etc/sudoers.d/hpcha에 {rule}',
}));

export const loginTexts = () => ({...firstContact(), ...unreachable(), ...refusedLogin(), ...sudo()});

// Korean for the flags of the replaced test script.

export const oldLineTexts = definePhrases(() => ({
  '--skip-test leaves nothing to do': '--skip-test로 모든 테스트가 제외되어 실행할 것이 없습니다',
  '--test and --skip-test exclude each other': '--test와 --skip-test는 함께 쓸 수 없습니다',
  '--all and --test exclude each other': '--all과 --test는 함께 쓸 수 없습니다',
  '{path} cannot be written': '{path}에 쓸 수 없습니다',
}));
