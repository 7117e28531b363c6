// Korean translations of the phrases in src/actions/host, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsHostPhrases = definePhrases(() => ({
  'create /run/hpcha at every boot': '부팅할 때마다 /run/hpcha 생성',
  'configure log rotation': '로그 순환 설정',
  'list all hosts in {path}': '{path}에 모든 호스트 등록',
  'disable the 127.0.1.1 entry in {path}': '{path}의 127.0.1.1 항목 비활성화',
  'raise the resource limits of login sessions': '로그인 세션의 자원 한도 상향',
  "limit the memory, CPU time and tasks of users' sessions": '사용자 세션의 메모리, CPU 시간, 태스크 수 제한',
  'write the sysctl settings': 'sysctl 설정 파일 생성',
  'shorten the TCP timeout for unreachable hosts': '접속할 수 없는 호스트에 대한 TCP 제한 시간 단축',
  'apply the sysctl settings': 'sysctl 설정 적용',
  'write the nftables rules': 'nftables 규칙 파일 생성',
  'write the firewall unit': '방화벽 유닛 파일 생성',
  'load the nftables rules': 'nftables 규칙 적용',
  'reload the nftables rules if they changed': 'nftables 규칙이 바뀌었으면 다시 적용',
  'reload the nftables rules if they were flushed': 'nftables 규칙이 삭제되었으면 다시 적용',
  'unload the nftables rules': 'nftables 규칙 해제',
  'allow cluster traffic in {tool}': '{tool}에서 클러스터 통신 허용',
  'create the users': '사용자 생성',
  'remove users from groups that the configuration no longer gives them': '설정에서 빠진 그룹에서 사용자 제거',
  '{path} is damaged, or was written by a newer version':
    '{path}이(가) 손상되었거나 더 새로운 버전이 기록한 파일입니다',
  'delete it, and run hpcha-tui setup': '파일을 삭제하고 hpcha-tui setup을 실행하십시오',
  'remove {user} from the Slurm account {name}': 'Slurm 어카운트 {name}에서 {user} 제거',
  'copy files to {path}': '{path}에 파일 복사',
  'create the home directories': '사용자 홈 디렉터리 생성',
  'configure the NTP servers': 'NTP 서버 설정',
  'allow the cluster to use this host for NTP': '클러스터에 NTP 제공',
  'start chrony': 'chrony 시작',
  'restart chrony if its files changed': '파일이 바뀌었으면 chrony 재시작',
  'stop chronyd from setting the clock in this container': '컨테이너에서 chronyd의 시계 조정 비활성화',
  'set the time zone': '시간대 설정',
  'prepare all hosts': '모든 호스트 준비',
  'authorize the SSH key': 'SSH 키 등록',
  'install the SSH key {key} on {hosts}': 'SSH 키 {key} 등록: {hosts}',
  'add the key to authorized_keys': 'authorized_keys에 키 추가',
  'Nothing. One line is added to authorized_keys, and existing keys are kept.':
    '없음. authorized_keys에 한 줄만 추가하며 기존 키는 유지합니다.',
  memory: '메모리',
  disk: '디스크',
}));
