// Korean translations of the phrases of power control, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const powerPhrases = definePhrases(() => ({
  'the protocol {protocol} requires {key}': '{protocol} 프로토콜에는 {key}이(가) 필요합니다',
  'this key requires protocol: {protocol}': '이 키에는 protocol: {protocol} 설정이 필요합니다',
  'the password must be one line of text': '비밀번호는 한 줄의 텍스트여야 합니다',
  'give each host its own address, system or plug; {placeholder} stands for the host name':
    '호스트마다 다른 address, system 또는 plug를 지정하십시오. {placeholder}은(는) 호스트 이름으로 바뀝니다',
  '{other} and {host} have the same BMC': '{other}과(와) {host}의 BMC가 같습니다',
  'BMC: {why}': 'BMC: {why}',
  'not configured': '설정되지 않음',
  '{program} is not installed on this host': '이 호스트에 {program}이(가) 설치되어 있지 않습니다',
  'no output': '출력 없음',
  'the response has no valid {field}': '응답에 올바른 {field}이(가) 없습니다',
  'it manages {count} systems': '관리하는 시스템이 {count}개입니다',
  'set system in the power section to the ID of the system, as listed in {path}':
    'power 섹션의 system에 {path}에 나오는 시스템 ID를 지정하십시오',
  'the user name or the password was rejected': '사용자 이름 또는 비밀번호가 거부되었습니다',
  'the link to {url} was not followed': '{url} 링크를 따라가지 않았습니다',
  'the response exceeds 1 MiB': '응답이 1 MiB를 넘습니다',
  'the response is not JSON': '응답이 JSON이 아닙니다',
  'set ca_file in the power section, or verify_certificate: false':
    'power 섹션에 ca_file 또는 verify_certificate: false를 지정하십시오',
  '{host} still responds': '{host}이(가) 아직 응답합니다',
  'powered off, according to its BMC': 'BMC에 따르면 전원이 꺼져 있음',
  'its BMC reports off, but the host responds': 'BMC는 꺼짐으로 보고하지만 호스트가 응답함',
  'its BMC reports off, but the host responds; check the address of the BMC':
    'BMC는 꺼짐으로 보고하지만 호스트가 응답합니다. BMC 주소를 확인하십시오',
  'give either host names or --all': '호스트 이름과 --all 중 하나만 지정하십시오',
  '--force needs host names, because it would cut the power of running controllers':
    '실행 중인 컨트롤러의 전원까지 차단하게 되므로 --force에는 호스트 이름이 필요합니다',
  'The work of any running jobs.': '실행 중인 작업의 진행 내용.',
  'requeue or cancel the jobs on {nodes}': '{nodes}의 작업을 다시 큐에 넣거나 취소',
  'drain the nodes': '노드 드레인',
  'resume {nodes} if power off has drained them': 'power off가 드레인한 {nodes} 재개',
  'power on': '전원 켜기',
  'cut the power': '전원 차단',
  'wait for the boot': '부팅 대기',
  'wait for the shutdown': '종료 대기',
  'shut down': '종료',
  'shut down this host': '이 호스트 종료',
  'shut down in {seconds} s': '{seconds}초 뒤 종료',
  'power on {hosts}': '{hosts} 전원 켜기',
  'Running jobs are requeued, or cancelled if they cannot be requeued. Pending jobs stay queued.':
    '실행 중인 작업은 다시 큐에 넣고, 그럴 수 없는 작업은 취소합니다. 대기 중인 작업은 큐에 남습니다.',
  'cut the power of {hosts}': '{hosts} 전원 차단',
  'Data that these hosts have not yet written to disk, and the work of their jobs.':
    '이 호스트들이 아직 디스크에 쓰지 않은 데이터와 실행 중인 작업의 진행 내용.',
  'Nothing. No job is running, and pending jobs stay queued.':
    '없음. 실행 중인 작업이 없으며 대기 중인 작업은 큐에 남습니다.',
  'shut down the nodes, the services and the controllers of {cluster}': '{cluster}의 노드, 서비스, 컨트롤러 종료',
  'shut down {hosts}': '{hosts} 종료',
  'cannot cut the power of {host}, because this command runs there':
    '이 명령이 {host}에서 실행 중이므로 그 전원을 차단할 수 없습니다',
  'waiting for the services that start at boot': '부팅 시 시작하는 서비스를 기다리는 중',
  'no BMC is configured': '설정된 BMC가 없습니다',
  'add a power section to the configuration file; see hpcha-tui power --help':
    '설정 파일에 power 섹션을 추가하십시오. hpcha-tui power --help를 참고하십시오',
  'ssh works': 'ssh 정상',
  'ssh fails': 'ssh 실패',
  'powered off': '전원 꺼짐',
  'powered on': '전원 켜짐',
  'its BMC reports the UUID and serial number of another machine. Correct its address, or set verify_identity: false in the power section':
    'BMC가 다른 장비의 UUID와 일련번호를 보고합니다. 주소를 고치거나 power 섹션에 verify_identity: false를 지정하십시오',
  'The BMC of {hosts} could not be identified, so a wrong address would hit another machine.':
    '{hosts}의 BMC를 식별하지 못했습니다. 주소가 틀리면 다른 장비의 전원이 차단됩니다.',
}));
