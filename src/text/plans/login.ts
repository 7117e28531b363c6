// Korean for getting into a machine: why it cannot be reached, why it lets nobody in, what sudo says, and the first login of all.

import type {PlanTexts} from '../../core/message.ts';

const firstContact: PlanTexts = {
  'bring the ssh key {key} to {*hosts}': 'ssh 키 {key} 등록: {hosts}',
  'let the key log in': 'ssh 키 등록',
  'add the key to authorized_keys': 'authorized_keys에 키 추가',
  'Nothing: a line is added, and keys that stand there stay.': '없음(한 줄만 추가하며 기존 키는 그대로 둡니다)',
  'no public key, or no hosts': '공개 키 또는 대상 서버가 없습니다',
  'the host keys were not believed; nothing was changed': '호스트 키를 신뢰하지 않아 아무것도 변경하지 않았습니다',
  'the key was added, but sshd still does not take it': '키를 등록했지만 sshd가 여전히 키 로그인을 거부합니다',
  'look there at AuthorizedKeysFile and PubkeyAuthentication (sshd -T), and at journalctl -u ssh':
    '해당 서버에서 AuthorizedKeysFile과 PubkeyAuthentication(sshd -T), journalctl -u ssh를 확인하십시오',
  '{address} does not accept the password of {user}': '{address}이(가) {user}의 비밀번호를 거부했습니다',
  'is {user} the right account (ssh.user), and may it log in there? Try: {*command}':
    '{user}이(가) 맞는 계정(ssh.user)인지, 로그인이 허용된 계정인지 확인하십시오: {command}',
  '{address} lets nobody in by password (PasswordAuthentication no)':
    '{address}은(는) 비밀번호 로그인을 허용하지 않습니다(PasswordAuthentication no)',
  'bring the key there from a machine that can log in: {*command}, or on its console into ~/.ssh/authorized_keys':
    '로그인할 수 있는 서버에서 키를 등록하거나({command}) 해당 서버 콘솔에서 ~/.ssh/authorized_keys에 추가하십시오',
  'load it into an agent (ssh-add), or name another one: ssh.identity_file':
    'ssh-add로 에이전트에 등록하거나 ssh.identity_file에 다른 키를 지정하십시오',
};

const unreachable: PlanTexts = {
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
  '{place} ended the connection ({*why})': '{place}이(가) 연결을 종료했습니다({why})',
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
  'the connection was lost: {*why}': '연결이 끊겼습니다: {why}',
  'it is made again by itself; what was under way may or may not have happened':
    '자동으로 다시 연결합니다. 진행 중이던 작업은 완료되었는지 알 수 없습니다',
  '{*hint} (tried again in {seconds} s)': '{hint} ({seconds}초 뒤에 다시 시도)',
  'tried again in {seconds} s': '{seconds}초 뒤에 다시 시도합니다',
};

const refusedLogin: PlanTexts = {
  '{address} does not let {user} in: {*tried}': '{address}이(가) {user}의 로그인을 거부했습니다: {tried}',
  'nothing to try': '사용할 키 없음',
  'tried {*keys}': '시도한 키: {keys}',
  '{path} does not exist': '{path} 파일 없음',
  'give it the key: {*command}, or set ssh.identity_file; in a terminal, hpcha-tui setup does it for all machines':
    '키를 등록하거나({command}) ssh.identity_file을 지정하십시오. 터미널에서 hpcha-tui setup을 실행하면 모든 서버에 등록됩니다',
  'its host key is not known yet; it offers {*key}': '아직 등록되지 않은 호스트 키입니다: {key}',
  'log in once and compare the fingerprint: {*command}; or: {*scan}; or set host_key: accept-new':
    '한 번 로그인해 지문을 비교하거나({command}), {scan} 명령으로 등록하거나, host_key: accept-new를 지정하십시오',
};

const sudo: PlanTexts = {
  'sudo does not let {user} run {*command}: {*said}': 'sudo가 {user}의 명령 실행을 거부했습니다: {command}: {said}',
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
  'no sudo password of {user} was given: {*why}': '{user}의 sudo 비밀번호가 입력되지 않았습니다: {why}',
  'start this in a terminal, or allow it without one: {*rule} in /etc/sudoers.d/hpcha':
    '터미널에서 실행하거나, 비밀번호 없는 sudo를 허용하십시오: /etc/sudoers.d/hpcha에 {rule}',
  'cancelled; nothing was changed': '취소했습니다. 아무것도 변경하지 않았습니다',
};

export const loginTexts: PlanTexts = {...firstContact, ...unreachable, ...refusedLogin, ...sudo};
