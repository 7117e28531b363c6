// Korean for takeovers, adding and removing machines, upgrades and snapshots.

import {definePhrases} from '../../core/message.ts';

export const lifecycleTexts = definePhrases(() => ({
  'note that it is finished': '완료 기록',
  'note how far it has come': '진행 상황 기록',
  'move the bricks': '브릭 이동',

  'give glusterd its old identity': 'glusterd에 이전 식별자 부여',
  'take {hosts} into the cluster': '{hosts}을(를) 클러스터에 추가',
  'take {hosts} out for good': '{hosts} 영구 제외',
  'put {host} in the place of {old}': '{old}을(를) {host}(으)로 교체',
  'No data. Until the end no other controller may fail; Slurm takes no new jobs for some seconds, and running ones go on.':
    '데이터는 잃지 않습니다. 끝날 때까지 다른 컨트롤러가 멈추면 안 됩니다. Slurm은 몇 초간 새 작업을 받지 않으며 실행 중인 작업은 계속됩니다.',
  'keep it from coming back': '다시 합류하지 않게 설정',
  'switch its services off for good': '서비스 영구 중지',
  'let the sentinels forget who is gone': '센티널에서 빠진 서버 삭제',
  'keep accounting off here': '이 서버의 어카운팅 데몬 끄기',
  '{hosts} has no plain entry of its own in the file': '파일에 {hosts}만의 항목이 없습니다',
  'change {path} by hand': '{path}을(를) 직접 고치십시오',
  'one controller at a time': '컨트롤러는 한 번에 한 대씩만 됩니다',
  'another address needs another name': '주소를 바꾸려면 이름도 바꿔야 합니다',
  '{host} is no controller': '{host}은(는) 컨트롤러가 아닙니다',
  'the file has no machine "{host}"': '파일에 "{host}" 서버가 없습니다',
  'a range that ascends, of at most 50,000 names': '오름차순 범위, 최대 50,000개',
  '--to {to}: no release to which a way is known': '--to {to}: 업그레이드 경로를 모르는 릴리스입니다',
  'restart what still runs the old version': '이전 버전으로 실행 중인 서비스 재시작',
  'upgrade the compute nodes': '계산 노드 업그레이드',
  'Nothing: jobs go on. A new kernel needs slurm-node --mode reboot.':
    '없음: 작업은 계속됩니다. 새 커널에는 slurm-node --mode reboot가 필요합니다.',
  'upgrade the packages': '패키지 업그레이드',
  'fetch the packages': '패키지 내려받기',
  'upgrade {hosts}, one after the other': '{hosts} 차례로 업그레이드',
  'Nothing; meanwhile one controller less may fail. The way back: install the old package again, then maintenance off {host}.':
    '없음. 그동안 견딜 수 있는 장애가 한 대 줄어듭니다. 되돌리려면 이전 패키지를 다시 설치하고 maintenance off {host}을(를) 실행하십시오.',
  'upgrade {cluster} to {to}': '{cluster}을(를) {to}(으)로 업그레이드',
  'take the compute nodes off the volume': '계산 노드에서 볼륨 분리',
  'hold all services; until here the way back is start': '모든 서비스 시작 차단(이 전까지는 start로 되돌림)',
  'hold its services, also over a boot': '재부팅해도 서비스가 시작되지 않게 설정',
  'upgrade the packages; the way back is the backup on the old release':
    '패키지 업그레이드(되돌리려면 이전 릴리스에 백업 복원)',
  'let the package sources name {to}': '패키지 소스를 {to}(으)로 변경',
  'All services are away for 10 to 30 minutes, and while Slurm converts a large database. Once packages are installed, only the backup leads back.':
    '모든 서비스가 10~30분 멈추며, Slurm DB가 크면 변환하는 동안 더 멈춥니다. 패키지를 설치한 뒤에는 백업으로만 되돌릴 수 있습니다.',
  'let no more jobs begin': '새 작업 시작 차단',
  'export accounts and history': '계정과 이력 내보내기',
  'upgrade the system tables': '시스템 테이블 업그레이드',
  'put the old state and accounting aside': '이전 상태와 어카운팅 DB 따로 보관',
  'bring accounts and QOS back': '계정과 QOS 복원',
  'let the services start again': '서비스 다시 시작',
  'start {cluster} on {to}': '{to}에서 {cluster} 시작',
  'The services convert their data. Afterwards reboot one controller after the other, each in maintenance, for the new kernel.':
    '서비스가 데이터를 변환합니다. 끝나면 새 커널을 위해 컨트롤러를 한 대씩 유지보수 상태에서 재부팅하십시오.',
  program: '프로그램',
  now: '현재',
  afterwards: '이후',
  'install restic': 'restic 설치',
  'write the program that takes snapshots': '스냅샷 프로그램 작성',
  'open the repository': '저장소 열기',
  'set the timer of snapshots': '스냅샷 타이머 설정',
  'take a snapshot of everything': '전체 스냅샷 생성',
  'list the newest snapshots': '최근 스냅샷 목록',
  'prove the newest snapshot': '최신 스냅샷 검증',
  'fetch the snapshot': '스냅샷 가져오기',
  'bring the data back': '데이터 복원',
  '--from {id}: no id of a snapshot': '--from {id}: 스냅샷 ID가 아닙니다',
  'only one of --path, --service and --database': '--path, --service, --database 중 하나만 지정하십시오',
  '--path {path}: a file or folder below {mount}': '--path {path}: {mount} 아래의 파일이나 폴더여야 합니다',
  '--path {path}: Slurm keeps its state there': '--path {path}: Slurm 상태가 있는 곳입니다',
  'Jobs that came after the snapshot are ended, and those that waited then run again. The present state stays beside it.':
    '스냅샷 이후의 작업은 종료되고 당시 대기하던 작업은 다시 실행됩니다. 현재 상태는 옆에 보관합니다.',
  'Newer values of the keys that the snapshot has. Other keys stay.':
    '스냅샷에 있는 키의 최신 값. 다른 키는 유지됩니다.',
  'Nothing: what is there stays beside it under another name.': '없음: 지금 있는 것은 다른 이름으로 옆에 남습니다.',
  'Nothing on these bare machines. Jobs that waited at the time of the snapshot will run.':
    '빈 서버이므로 없음. 스냅샷 당시 대기하던 작업은 실행됩니다.',
  'looked at {done} of {total} nodes': '노드 {total}대 중 {done}대 확인',

  'nothing was changed, because the file would have this afterwards:':
    '파일에 다음 문제가 생기므로 아무것도 바꾸지 않았습니다:',
  'write AccountingStorageEnforce: limits,qos under slurm.options':
    'slurm.options에 AccountingStorageEnforce: limits,qos를 적으십시오',
  'these alone again: hpcha-tui setup --nodes {nodes}': '이 노드만 다시 실행: hpcha-tui setup --nodes {nodes}',
  'gluster peer detach {host}': '풀에서 {host} 제외',
  'gluster {verb} {any}': 'gluster {verb} {any} 실행',
  'give the databases time to agree': '데이터베이스 멤버 합의 대기 시간 늘리기',
  'let its sentinel forget sentinels that are gone': '센티널 목록에서 없어진 센티널 삭제',
  'let its sentinel forget replicas that are gone': '센티널 목록에서 없어진 복제본 삭제',
  'let glusterd find its brick': 'glusterd가 브릭 경로를 다시 읽도록 재시작',
}));

// The plan of a takeover in Korean.

export const adoptTexts = definePhrases(() => ({
  'take over {cluster}': '{cluster} 인수',
  'keep the settings as they are': '현재 설정 보관',
  'archive the settings': '설정 파일 보관',
  'switch off package lists whose folder is gone': '폴더가 사라진 패키지 목록 비활성화',
  'end the takeover': '인수 완료',
  'MariaDB: make a restart safe': 'MariaDB: 안전한 재시작 준비',
  'name all members of the cluster': '클러스터 멤버 전체 지정',
  'let root log in by socket too': 'root의 소켓 로그인 허용',
  'MariaDB: remove accounts that are replaced': 'MariaDB: 대체된 계정 삭제',
  'remove the account {user}@{host}': '계정 {user}@{host} 삭제',
  'GlusterFS: add the missing copies': 'GlusterFS: 부족한 사본 추가',
  'add the bricks {bricks}': '브릭 {bricks} 추가',
  'Keepalived: stop the standbys': 'Keepalived: 대기 노드 중지',
  'Keepalived: change the owner while it keeps the address': 'Keepalived: 주소를 유지한 채 소유 노드 설정 변경',
  'restart keepalived with the address held': '주소를 유지한 채 keepalived 재시작',
  'go on with {path}': '{path} 계속 사용',
  'let Redis log in to a master': 'Redis의 마스터 로그인 설정',
  'Redis: keep data and roles': 'Redis: 데이터와 역할 유지',
  'Slurm: stop the old controllers; jobs run on': 'Slurm: 기존 컨트롤러 중지(작업은 계속 실행)',
  'copy {from} to {to}': '{from} → {to} 복사',
  'Slurm: the units of the packages': 'Slurm: 패키지의 유닛 사용',
  'Slurm: stop the old accounting': 'Slurm: 기존 어카운팅 중지',
  'Web: put the old site aside': 'Web: 기존 사이트 중지',
  'No data and no job. Connections to each database node end once, and Slurm takes no commands for some seconds.':
    '데이터와 작업은 잃지 않습니다. 각 데이터베이스 노드의 연결이 한 번 끊기고, Slurm은 몇 초 동안 명령을 받지 않습니다.',
}));
