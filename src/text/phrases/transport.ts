// The Korean for the phrases of src/transport: ssh, sudo, SQL and Redis connections.

import {definePhrases} from '../../core/message.ts';

export const transportPhrases = definePhrases(() => ({
  '{command} exited {code}': '{command} 종료 코드 {code}',
  '{command} was not sent': '{command} 전송 안 됨',
  'waiting for a free channel': '빈 채널 대기',
  'another question hung': '다른 조회가 응답 없음',
  'closed by this program': '이 프로그램이 닫음',
  'connecting to {name}': '{name} 연결',
  'the server closed it': '서버가 닫음',
  'the other side closed it': '상대편이 닫음',
  'logging in to the SQL server': 'SQL 서버 로그인',
  'logging in to {name}': '{name} 로그인',
  'opening {name}': '{name} 열기',
  '{name} answered: {said}': '{name}의 응답: {said}',
  'the jump host: {why}': '점프 호스트: {why}',
  '{name} ended without an exit code': '{name}이(가) 종료 코드 없이 끝남',
  'no answer in the time that was given': '주어진 시간 안에 응답 없음',
  'cancelled before it was answered': '응답 전에 취소됨',
  'the connection was lost: {why}': '연결이 끊겼습니다: {why}',
  'the connection was closed by this program': '이 프로그램이 연결을 닫음',
  '{name} refused the connection': '{name}이(가) 연결을 거부함',
  '{name} cannot be reached (no route to host)': '{name}에 접속할 수 없음(호스트 경로 없음)',
  '{name} cannot be reached (no route to that network)': '{name}에 접속할 수 없음(네트워크 경로 없음)',
  '{name} did not answer': '{name}이(가) 응답하지 않음',
  '{name} reset the connection before login': '{name}이(가) 로그인 전에 연결을 재설정함',
  '{name} closed the connection before login': '{name}이(가) 로그인 전에 연결을 닫음',
  '{name} is a name that nothing resolves': '{name} 이름을 해석할 수 없음',
  '{name} is a name that cannot be resolved now': '지금은 {name} 이름을 해석할 수 없음',
  'nothing listens on {name}': '{name}에서 듣는 프로그램이 없음',
  'the SQL server did not answer in time': 'SQL 서버가 제때 응답하지 않음',
  'the SQL server does not listen: {said}': 'SQL 서버가 듣고 있지 않음: {said}',
  'the SQL server answered: {said}': 'SQL 서버의 응답: {said}',
  'is no host of this cluster': '이 클러스터의 서버가 아닙니다',
  'cannot be read: {why}': '읽을 수 없습니다: {why}',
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
  '{name} ended (exit {how})': '{name}이(가) 종료되었습니다(종료 코드 {how})',
  '{jump} opening {target}': '{jump}에서 {target}(으)로 연결',
  'its helper: {why}': '헬퍼: {why}',
  'its helper hung up': '헬퍼가 연결을 끊었습니다',
  'its helper': '헬퍼',
  'the answer to the question for the password of sudo': 'sudo 비밀번호 입력',
  'sudo password of {user}: ': '{user}의 sudo 비밀번호: ',
  'Not accepted, again: sudo password of {user}: ': '맞지 않습니다. {user}의 sudo 비밀번호: ',
  '{address} does not accept the password of {user}': '{address}이(가) {user}의 비밀번호를 거부했습니다',
  'is {user} the right account (ssh.user), and may it log in there? Try: {command}':
    '{user}이(가) 맞는 계정(ssh.user)인지, 로그인이 허용된 계정인지 확인하십시오: {command}',
  '{address} lets nobody in by password (PasswordAuthentication no)':
    '{address}은(는) 비밀번호 로그인을 허용하지 않습니다(PasswordAuthentication no)',
  'bring the key there from a machine that can log in: {command}, or on its console into ~/.ssh/authorized_keys':
    '로그인할 수 있는 서버에서 키를 등록하거나({command}) 해당 서버 콘솔에서 ~/.ssh/authorized_keys에 추가하십시오',
  'load it into an agent (ssh-add), or name another one: ssh.identity_file':
    'ssh-add로 에이전트에 등록하거나 ssh.identity_file에 다른 키를 지정하십시오',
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
  'it is made again by itself; what was under way may or may not have happened':
    '자동으로 다시 연결합니다. 진행 중이던 작업은 완료되었는지 알 수 없습니다',
  '{hint} (tried again in {seconds} s)': '{hint} ({seconds}초 뒤에 다시 시도)',
  'tried again in {seconds} s': '{seconds}초 뒤에 다시 시도합니다',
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
  'the host stopped answering': '호스트가 응답을 멈춤',
}));
