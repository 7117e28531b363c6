// Korean translations of the plan titles, loss statements and errors of the files directly in src/actions. Each
// subdirectory has a table of its own.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsPhrases = definePhrases(() => ({
  'acknowledge run {run}: {title} ({result})': '실행 {run} 확인 처리: {title} ({result})',
  'Nothing. {action} is allowed again, and will start from the state that this run left behind.':
    '없음. {action}을(를) 다시 실행할 수 있게 되며, 이 실행이 남긴 상태에서 시작합니다.',
  'move the VIP and the active slurmctld to {host}': 'VIP와 활성 slurmctld를 {host}(으)로 이동',
  'start the stopped services on {hosts}': '{hosts}에서 중지된 서비스 시작',
  'Redis loses any writes that only a missing controller has. No configuration is changed.':
    '다운된 컨트롤러에만 있는 Redis 쓰기는 유실됩니다. 설정은 변경하지 않습니다.',
  'Apart from that: {rest}': '그 밖의 손실: {rest}',
  'The hosts {hosts}, with their jobs.': '호스트 {hosts} 및 그 호스트의 작업.',
  'The file lacks or disables {settings}.': '파일에 없거나 꺼져 있는 설정: {settings}.',
  'Memberships of the groups {groups}.': '그룹 {groups}의 구성원 자격.',
  'The file replaces {settings}.': '파일이 값을 바꾸는 설정: {settings}.',
  'run the checks that precede any change': '변경 전 사전 점검',
  'check for foreign Redis data and foreign owners of the VIP':
    '다른 Redis 데이터나 VIP를 쓰는 다른 호스트가 없는지 확인',
  'delete the fetched snapshot': '가져온 스냅샷 삭제',
  "A dump has no users' files, so the volume starts empty. Jobs that were pending at the time of the dump will run.":
    '덤프에는 사용자 파일이 없으므로 볼륨은 비어 있는 상태로 시작합니다. 덤프 시점에 대기 중이던 작업은 실행됩니다.',
  'the host was not probed': '호스트를 조회하지 않음',
  'drill {drill} on {host}: {title}': '훈련 {drill}, 대상 {host}: {title}',
  'it is not a controller of this cluster': '이 클러스터의 컨트롤러가 아님',
  'it holds the VIP': 'VIP를 보유 중임',
  'there is no other controller': '다른 컨트롤러가 없음',
  'this drill must run on {host}, which has the role under test': '이 훈련은 해당 역할을 맡은 {host}에서 실행해야 함',
  'No stored data. A service may respond slowly for a few seconds.':
    '저장된 데이터는 잃지 않습니다. 서비스 응답이 몇 초간 느려질 수 있습니다.',
  'No write that Galera or GlusterFS has acknowledged. Redis and Slurm may lose the last second or two of writes. Expect a brief outage.':
    'Galera와 GlusterFS가 완료 응답한 쓰기는 잃지 않습니다. Redis와 Slurm은 마지막 1~2초의 쓰기를 잃을 수 있습니다. 짧은 중단이 예상됩니다.',
  'Possibly all data in this lab. Faults of this class can destroy data if a service is less safe than expected.':
    '이 시험 환경(lab)의 데이터를 모두 잃을 수 있습니다. 서비스가 예상만큼 안전하지 않으면 이 등급의 장애로 데이터가 손상될 수 있습니다.',
  '--{flag} is required': '--{flag} 옵션이 필요합니다',
  'the configuration has no host "{host}"': '설정에 "{host}" 호스트가 없습니다',
  'allow the controller to take the VIP again': '컨트롤러의 VIP 보유 다시 허용',
  'wait for the volume to heal': '볼륨 자가 복구 대기',
  'prevent the controller from taking the VIP': '컨트롤러의 VIP 보유 차단',
  'put {host} into maintenance for {hours} h': '{host}을(를) {hours}시간 동안 유지보수 상태로 전환',
  'Nothing. {host} leaves each service cleanly. Fault tolerance is reduced by one controller until it returns.':
    '없음. {host}이(가) 각 서비스에서 정상적으로 빠집니다. 복귀할 때까지 장애 허용이 한 대 줄어듭니다.',
  'return {host} to service': '{host} 서비스 복귀',
  'Nothing. Each service catches up with the other controllers before it serves clients again.':
    '없음. 각 서비스는 다른 컨트롤러와 동기화한 뒤에 다시 요청을 처리합니다.',
  'install packages': '패키지 설치',
  'it runs {os} {version}': '{os} {version} 실행 중',
  'MariaDB {version}; 10.5 or later with Galera 4 is required for separate monitoring privileges and safe bootstrap':
    'MariaDB {version}만 제공, Galera 4가 있는 10.5 이상 필요(모니터링 권한 분리, 안전한 부트스트랩)',
  'Redis {version}; 6.0 or later is required for ACLs': 'Redis {version}만 제공, ACL을 위해 6.0 이상 필요',
  'Slurm {version}; 20.11 or later is required, or your own installation under slurm.prefix':
    'Slurm {version}만 제공, 20.11 이상 또는 slurm.prefix에 직접 설치한 Slurm 필요',
  'install the hpcha-tui executable': 'hpcha-tui 실행 파일 설치',
  'remove the progress markers': '진행 상황 마커 삭제',
  'phases {from} to {to}: expected two numbers from 0 to 7 in ascending order':
    '단계 {from}~{to}: 0~7의 두 숫자를 오름차순으로 입력하십시오',
  '{given}: must be one of {names}': '{given}: 다음 중 하나여야 합니다: {names}',
  'save a reference copy of {path}': '{path} 사본 보관',
  'unknown action {action}': '{action} 운영 작업은 없습니다',
  'No stored data. The databases are down until the next start, and slurmctld queues accounting records until then.':
    '저장된 데이터는 잃지 않습니다. 다음 시작까지 데이터베이스가 중지되며, 그동안 slurmctld가 어카운팅 기록을 보관합니다.',
  'No stored data. Running jobs continue, but no job can be submitted until the next start.':
    '저장된 데이터는 잃지 않습니다. 실행 중인 작업은 계속되지만 다음 시작까지 새 작업을 제출할 수 없습니다.',
  'No stored data. No controller holds the VIP until the next start.':
    '저장된 데이터는 잃지 않습니다. 다음 시작까지 VIP를 보유한 컨트롤러가 없습니다.',
  'No stored data. The portal is unavailable until the next start. Jobs and files are not affected.':
    '저장된 데이터는 잃지 않습니다. 다음 시작까지 포털을 사용할 수 없습니다. 작업과 파일에는 영향이 없습니다.',
  'set up {cluster}': '{cluster} 구성',
  'apply {range} to {cluster}': '{cluster}: {range} 설정 적용',
  'Nothing. Existing data is kept, and services that need a restart are restarted on one controller at a time.':
    '없음. 기존 데이터는 유지하며, 재시작이 필요한 서비스는 컨트롤러 한 대씩 재시작합니다.',
  'phase {phase}': '{phase} 단계',
  'phases {phases}': '{phases} 단계',
  'stop all services of {cluster}': '{cluster}의 모든 서비스 중지',
  'stop {service} of {cluster}': '{cluster}의 {service} 중지',
  'No stored data. All services are down until the next start. Running jobs continue, but no controller records them.':
    '저장된 데이터는 잃지 않습니다. 다음 시작까지 모든 서비스가 중지됩니다. 실행 중인 작업은 계속되지만 이를 기록할 컨트롤러가 없습니다.',
  'No stored data. {service} is down until the next start.':
    '저장된 데이터는 잃지 않습니다. 다음 시작까지 {service}이(가) 중지됩니다.',
  'test {cluster}: {test}': '{cluster} 테스트: {test}',
  'Nothing. The test creates its own files, rows, keys, jobs and users, and removes them afterwards.':
    '없음. 테스트용 파일, 행, 키, 작업, 사용자를 만들고 끝나면 삭제합니다.',
  'Connections to the VIP. It moves to another controller and back, with less than a second of downtime each time.':
    'VIP 연결. VIP가 다른 컨트롤러로 이동했다가 돌아오며, 매번 1초 미만 중단됩니다.',
  'undo run {run}: {title}': '실행 {run} 되돌리기: {title}',
  'The changes of that run. Steps to be undone: {count}. Its other steps cannot be undone.':
    '해당 실행의 변경 사항. 스텝 {count}개를 되돌리며, 나머지 스텝은 되돌릴 수 없습니다.',
  'undo: {title}': '되돌리기: {title}',
  'stop and mask {unit}': '{unit} 중지 후 mask',
  'unmask and start {unit}': '{unit} mask 해제 후 시작',
  'Verify: test the volume, MariaDB, Redis, Slurm and the VIP': '검증: 볼륨, MariaDB, Redis, Slurm, VIP 테스트',
  'Verify: read the test data back': '검증: 기록한 데이터 조회',
  'Verify: remove the test data': '검증: 테스트 데이터 삭제',
  'check that the mounts hide no files': '마운트로 가려지는 파일이 없는지 확인',
  'check that {program} accepts its new configuration': '{program}의 새 설정이 유효한지 확인',
}));
