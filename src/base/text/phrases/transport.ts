// The Korean translations of the phrases in src/engine/transport: SSH, sudo, MariaDB and Redis connections.

import {definePhrases} from '../../core/message-catalogue.ts';

export const transportPhrases = definePhrases(() => ({
  '{command} exited with code {code}': '{command} 종료 코드 {code}',
  '{command} was not sent': '{command} 전송 안 됨',
  'waiting for a free SSH channel': '빈 SSH 채널 대기',
  'another query timed out': '다른 조회가 시간 초과됨',
  'closed by hpcha-tui': 'hpcha-tui가 닫음',
  'connecting to {name}': '{name} 연결',
  'closed by the server': '서버가 닫음',
  'closed by the remote host': '원격 서버가 닫음',
  'logging in to MariaDB': 'MariaDB 로그인',
  'logging in to {name}': '{name} 로그인',
  '{name} rejected the login: {why}': '{name}이(가) 로그인을 거부했습니다: {why}',
  '{path} is not a private key': '{path}은(는) 개인 키가 아닙니다',
  '{path} is encrypted: load it into ssh-agent (ssh-add {path})':
    '{path}이(가) 암호화되어 있습니다. ssh-agent에 등록하십시오(ssh-add {path})',
  '{path} cannot be read as a private key: {why}': '{path}을(를) 개인 키로 읽을 수 없습니다: {why}',
  '{name} returned an error: {said}': '{name} 오류: {said}',
  'jump host: {why}': '점프 호스트: {why}',
  '{name} terminated without an exit code': '{name}이(가) 종료 코드 없이 종료됨',
  'timed out without a response': '응답 없이 시간 초과됨',
  'cancelled before a response arrived': '응답 전에 취소됨',
  'the connection was lost: {why}': '연결이 끊겼습니다: {why}',
  'the connection was closed by hpcha-tui': 'hpcha-tui가 연결을 닫음',
  '{name} refused the connection': '{name}이(가) 연결을 거부함',
  '{name} is unreachable (no route to host)': '{name}에 접속할 수 없음(호스트 경로 없음)',
  '{name} is unreachable (network is unreachable)': '{name}에 접속할 수 없음(네트워크 경로 없음)',
  '{name} did not respond (connection timed out)': '{name}이(가) 응답하지 않음(연결 시간 초과)',
  '{name} reset the connection before login': '{name}이(가) 로그인 전에 연결을 재설정함',
  '{name} closed the connection before login': '{name}이(가) 로그인 전에 연결을 닫음',
  'could not resolve the host name of {name}': '{name}의 호스트 이름을 찾을 수 없음',
  'temporary failure in name resolution for {name}': '{name}의 이름 조회가 일시적으로 실패함',
  'nothing is listening on {name}': '{name}에서 수신 중인 프로그램이 없음',
  'MariaDB did not respond in time': 'MariaDB가 제한 시간 안에 응답하지 않음',
  'MariaDB is not accepting connections: {said}': 'MariaDB에 연결할 수 없음: {said}',
  'MariaDB returned an error: {said}': 'MariaDB 오류: {said}',
  'is not a host of this cluster': '이 클러스터의 서버가 아닙니다',
  'the probe agent sent unreadable output; check that no login script prints to stdout':
    '조회 에이전트의 출력을 읽을 수 없습니다. 로그인 스크립트가 표준 출력에 무언가 쓰는지 확인하십시오',
  'the probe agent exited (code {how})': '조회 에이전트가 종료되었습니다(종료 코드 {how})',
  'command not found: {name}': '명령을 찾을 수 없습니다: {name}',
  '{value} cannot be passed to ProxyCommand as {token}': '{value} 값은 ProxyCommand의 {token}에 넣을 수 없습니다',
  'ProxyCommand failed: {why}': 'ProxyCommand 실패: {why}',
  'the ProxyCommand in your ssh configuration must work without a prompt; ssh.jump replaces it':
    'ssh 설정의 ProxyCommand는 입력을 요구하지 않고 동작해야 합니다. ssh.jump를 설정하면 그것을 대신 사용합니다',
  '{what}: no response within {time}': '{what}: {time} 안에 응답이 없습니다',
  'unexpected output from date or id': 'date 또는 id의 출력이 예상과 다릅니다',
  '{command} timed out after {seconds} s and was killed': '제한 시간 {seconds}초가 지나 강제 종료했습니다: {command}',
  'the output of the mariadb client exceeds the size limit': 'mariadb 클라이언트의 출력이 크기 제한을 넘었습니다',
  'the output of the mariadb client is truncated': 'mariadb 클라이언트의 출력이 잘렸습니다',
  '{what} cannot be opened: {why}': '{what}을(를) 열 수 없습니다: {why}',
  '{program} cannot be started: {why}': '{program}을(를) 시작할 수 없습니다: {why}',
  'the new key cannot be written to {path}: {why}': '새 키를 {path}에 저장할 수 없습니다: {why}',
  'set ssh.identity_file': 'ssh.identity_file을 지정하십시오',
  'unexpected response from the peer helper: {what}': '예상하지 못한 피어 헬퍼 응답: {what}',
  '{name} has been hanging for {seconds} s and will not be run again until it exits':
    '{name}이(가) {seconds}초째 응답이 없어, 끝날 때까지 다시 조회하지 않습니다',
  'a command that cannot be killed is usually blocked on a hung mount or disk; check ps for processes in state D':
    '강제 종료도 안 되는 명령은 대개 마운트나 디스크를 기다립니다. ps에서 D 상태를 찾으십시오',
  'check that redis.password matches the server; to apply a new value, run hpcha-tui rotate redis --from-config':
    'redis.password가 서버의 값과 같은지 확인하십시오. 새 값을 적용하려면 hpcha-tui rotate redis --from-config를 실행하십시오',
  '{path}: the content was truncated in transfer': '{path}: 전송 중에 내용이 잘렸습니다',
  '{path} cannot be read: {why}': '{path}을(를) 읽을 수 없습니다: {why}',
  '{path} could not be written: {why}': '{path}을(를) 저장하지 못했습니다: {why}',
  'the disk is full; check df -h and df -i on that host':
    '디스크가 가득 찼습니다. 그 서버에서 df -h와 df -i를 확인하십시오',
  'sudo no longer prompts for the password that it required earlier, so {command} was not run':
    'sudo가 이전과 달리 비밀번호를 요구하지 않아 실행하지 않았습니다: {command}',
  'MariaDB rejected the login: {why}': 'MariaDB가 로그인을 거부했습니다: {why}',
  'MariaDB error {code} ({name}): {what}': 'MariaDB 오류 {code}({name}): {what}',
  '{count} commands are already running on this host, and none finished within {time}':
    '이 서버에서 명령 {count}개가 실행 중이고 {time} 안에 하나도 끝나지 않았습니다',
  'sshd refuses to forward to {where}': 'sshd가 {where}(으)로의 포워딩을 거부했습니다',
  'set AllowTcpForwarding local and AllowStreamLocalForwarding local in sshd_config':
    'sshd_config에 AllowTcpForwarding local과 AllowStreamLocalForwarding local을 설정하십시오',
  'the chain of jump hosts is longer than {count}; check ssh.jump and ProxyJump for a loop':
    '점프 호스트가 {count}개를 넘습니다. ssh.jump와 ProxyJump가 순환하는지 확인하십시오',
  'the jump host {jump} cannot reach {address}: {why}': '점프 호스트 {jump}에서 {address}에 접속할 수 없습니다: {why}',
  'test the connection from the jump host: {command}': '점프 호스트에서 연결을 확인하십시오: {command}',
  '"{given}" is not in the form [user@]host[:port]': '[user@]host[:port] 형식이 아닙니다: {given}',
  'Include is nested more than {count} levels deep': 'Include 중첩이 {count}겹을 넘습니다',
  '{name} exited (code {how})': '{name}이(가) 종료되었습니다(종료 코드 {how})',
  'connecting from {jump} to {target}': '{jump}에서 {target}(으)로 연결',
  'peer helper: {why}': '피어 헬퍼: {why}',

  'connecting to the peer helper': '피어 헬퍼 연결',
  'waiting for the sudo password': 'sudo 비밀번호 입력 대기',
  'sudo password for {user}: ': '{user}의 sudo 비밀번호: ',
  'Incorrect password. sudo password for {user}: ': '맞지 않습니다. {user}의 sudo 비밀번호: ',
  '{address} rejected the password for {user}': '{address}이(가) {user}의 비밀번호를 거부했습니다',
  'check that {user} is the right account (ssh.user) and is allowed to log in: {command}':
    '{user}이(가) 맞는 계정(ssh.user)인지, 로그인이 허용된 계정인지 확인하십시오: {command}',
  '{address} does not allow password login (PasswordAuthentication no)':
    '{address}은(는) 비밀번호 로그인을 허용하지 않습니다(PasswordAuthentication no)',
  'install the key from a host that can log in ({command}), or add it to ~/.ssh/authorized_keys on the server console':
    '로그인할 수 있는 서버에서 키를 등록하거나({command}) 해당 서버 콘솔에서 ~/.ssh/authorized_keys에 추가하십시오',
  'load the key into ssh-agent (ssh-add), or set ssh.identity_file to another key':
    'ssh-add로 에이전트에 등록하거나 ssh.identity_file에 다른 키를 지정하십시오',
  'the host is up but sshd is not listening; run systemctl status ssh on the server console':
    '서버는 응답하지만 sshd가 실행 중이 아닙니다. 서버 콘솔에서 systemctl status ssh를 확인하십시오',
  'check power and network, and ping the host from another host on its subnet':
    '전원과 네트워크 연결을 확인하고, 같은 네트워크의 다른 서버에서 ping을 보내 보십시오',
  'check the routing on the local host with ip route get': '이 서버의 라우팅을 확인하십시오: ip route get',
  'check whether the host is powered off, disconnected or blocked by a firewall':
    '전원이 꺼졌는지, 네트워크가 단절되었는지, 방화벽이 차단하는지 확인하십시오',
  'check whether sshd is overloaded (MaxStartups) or a firewall resets the connection':
    'sshd가 과부하 상태인지(MaxStartups), 방화벽이 연결을 끊는지 확인하십시오',
  'use the IP address, or add a HostName entry to ~/.ssh/config':
    'IP 주소를 적거나 ~/.ssh/config에 HostName을 지정하십시오',
  'use the IP address, or check the DNS servers': 'IP 주소를 적거나 DNS 서버를 확인하십시오',
  '{place} closed the connection ({why})': '{place}이(가) 연결을 종료했습니다({why})',
  'check the sshd log on that host: journalctl -u ssh (MaxStartups, DenyUsers, algorithms)':
    '해당 서버의 sshd 로그를 확인하십시오: journalctl -u ssh(MaxStartups, DenyUsers, 알고리즘)',
  '{place} did not respond within {seconds} s': '{place}이(가) {seconds}초 안에 응답하지 않았습니다',
  '{place} accepts connections, but sshd sent no banner within {seconds} s':
    '{place}: 연결은 되지만 sshd가 {seconds}초 동안 응답하지 않습니다(배너 없음)',
  'sshd may be hung or the host overloaded; check the server console. Open SSH sessions may still work':
    'sshd가 응답하지 않거나 서버가 과부하 상태일 수 있습니다. 서버 콘솔을 확인하십시오. 이미 열린 세션은 동작할 수 있습니다',
  '{place} did not finish the key exchange within {seconds} s':
    '{place}이(가) {seconds}초 안에 키 교환을 마치지 못했습니다',
  'check the load on the host and on the network': '서버와 네트워크의 부하를 확인하십시오',
  '{place} did not finish the login of {user} within {seconds} s':
    '{place}이(가) {seconds}초 안에 {user}의 로그인을 마치지 못했습니다',
  'check whether sshd is waiting for PAM or DNS (UseDNS), or the disk is full':
    'sshd가 PAM이나 DNS(UseDNS)를 기다리는지, 디스크가 가득 찼는지 확인하십시오',
  'hpcha-tui reconnects automatically; the outcome of any command in progress is unknown':
    '자동으로 다시 연결합니다. 실행 중이던 명령의 결과는 알 수 없습니다',
  'an open console retries in {seconds} s': '열려 있는 콘솔은 {seconds}초 뒤에 다시 시도합니다',
  'permission denied for {user}@{address}: {tried}': '{address}이(가) {user}의 로그인을 거부했습니다: {tried}',
  'no SSH key is available': '사용할 SSH 키 없음',
  'tried {keys}': '시도한 키: {keys}',
  'install your key ({command}) or set ssh.identity_file. In a terminal, hpcha-tui setup installs the key on all hosts':
    '키를 등록하거나({command}) ssh.identity_file을 지정하십시오. 터미널에서 hpcha-tui setup을 실행하면 모든 서버에 등록됩니다',
  'the host key is not in known_hosts: {key}': 'known_hosts에 없는 호스트 키입니다: {key}',
  'log in once and verify the fingerprint ({command}), or run {scan}, or set host_key: accept-new':
    '한 번 로그인해 지문을 비교하거나({command}), {scan} 명령으로 등록하거나, host_key: accept-new를 지정하십시오',
  'HOST KEY CHANGED: the host presents {offered}, but {file} contains {known}':
    '호스트 키가 바뀌었습니다. 서버가 보낸 키는 {offered}, {file}에 기록된 키는 {known}입니다',
  'this may be a man-in-the-middle attack. If the host was reinstalled, remove the old key and connect again: {command}':
    '중간자 공격일 수 있습니다. 서버를 다시 설치한 경우라면 이전 키를 삭제한 뒤 다시 접속하십시오: {command}',
  'the host presents {offered}, but known_hosts contains only {known}':
    '서버가 보낸 키는 {offered}인데 기록된 키는 {known}뿐입니다',
  'verify the fingerprint on the server console (ssh-keygen -lf /etc/ssh/ssh_host_*.pub), then run: {command}':
    '서버 콘솔에서 지문을 비교(ssh-keygen -lf /etc/ssh/ssh_host_*.pub)한 뒤 실행하십시오: {command}',
  'the host key {key} is marked @revoked in {file}': '호스트 키 {key}이(가) {file}에 @revoked로 표시되어 있습니다',
  'generate new host keys (remove /etc/ssh/ssh_host_*, then run ssh-keygen -A); do not remove the @revoked line':
    '호스트 키를 새로 만드십시오(/etc/ssh/ssh_host_* 삭제 후 ssh-keygen -A). @revoked 줄은 지우지 마십시오',
  'the new host key cannot be written to {path}: {why}': '새 호스트 키를 {path}에 기록할 수 없습니다: {why}',
  'make that file writable, or set ssh.known_hosts': '파일에 쓰기 권한을 주거나 ssh.known_hosts를 설정하십시오',
  'sudo does not allow {user} to run {command}: {said}': 'sudo가 {user}의 명령 실행을 거부했습니다: {command}: {said}',
  'add the command to the sudoers rules for this account': '해당 계정의 sudoers 파일에 이 명령을 추가하십시오',
  'sudo rejected the password for {user}, although another host accepted it':
    '다른 서버에서는 맞는 {user}의 비밀번호를 이 서버의 sudo가 거부했습니다',
  'set the same password for this account on all hosts, or allow passwordless sudo':
    '모든 서버에서 계정의 비밀번호를 같게 하거나, 비밀번호 없는 sudo를 허용하십시오',
  '{user} cannot become root: the account is not in the sudoers file':
    '{user} 계정은 root 권한을 얻을 수 없습니다(sudo 규칙 없음)',
  'as root on that host, run usermod -aG sudo {user} (RHEL: wheel), or set ssh.user to an account with sudo privileges':
    '해당 서버에서 root로 usermod -aG sudo {user}을(를) 실행하거나(RHEL은 wheel), ssh.user에 sudo가 가능한 계정을 지정하십시오',
  'sudo rejected the password for {user} {count} times': 'sudo가 {user}의 비밀번호를 {count}번 거부했습니다',
  'run the command again and re-enter the password': '다시 실행해 비밀번호를 새로 입력하십시오',
  'sudo requires the password for {user}, but there is no terminal to prompt on':
    'sudo에 {user}의 비밀번호가 필요하지만 입력받을 수 없습니다',
  'no sudo password was entered for {user}: {why}': '{user}의 sudo 비밀번호가 입력되지 않았습니다: {why}',
  'run this in a terminal, or allow passwordless sudo: add {rule} to /etc/sudoers.d/hpcha':
    '터미널에서 실행하거나, 비밀번호 없는 sudo를 허용하십시오: /etc/sudoers.d/hpcha에 {rule}',
  'the host stopped responding': '서버가 더 이상 응답하지 않음',
  'these settings of your ssh configuration are not supported and were skipped: {names}':
    'ssh 설정 중 다음 항목은 지원하지 않아 건너뛰었습니다: {names}',
  '@cert-authority in known_hosts is not supported, so the key itself must be listed':
    'known_hosts의 @cert-authority는 지원하지 않으므로 키 자체를 등록해야 합니다',
}));
