// Korean for the titles of operations and their steps, for copies of databases, and for what a plan may lose.

import {definePhrases} from '../../core/message.ts';

const galera = definePhrases(() => ({
  'recover the positions of {hosts}': '{hosts}의 위치 복구',
  'stop the databases of {hosts}, which serve nobody': '아무에게도 서비스하지 않는 {hosts}의 데이터베이스 중지',
  'stop the databases that serve nobody': '아무에게도 서비스하지 않는 데이터베이스 중지',
  'end mariadb, which waits in vain': '헛되이 기다리는 mariadb 끝내기',
  'wait whether Galera becomes Primary by itself': 'Galera가 스스로 Primary가 되는지 기다리기',
  'start {hosts} into the running cluster': '실행 중인 클러스터에 {hosts} 시작',
  'start {hosts} together, so that their component re-forms': '컴포넌트가 다시 구성되도록 {hosts} 함께 시작',
  'make the component of {hosts} Primary again': '{hosts}의 컴포넌트를 다시 Primary로 만들기',
  'bootstrap {cluster} from {host} at {seqno} ({row}: {because})':
    '{host}(seqno {seqno})에서 {cluster} 부트스트랩 ({row}: {because})',
  'it left last, by its own record, and nobody is ahead of it': '자체 기록상 마지막에 나갔고 더 앞선 노드가 없음',
  'it is the furthest of all that were seen': '확인된 노드 중 가장 앞섬',
  '{hosts} have come equally far, so their data are the same, and it comes first':
    '{hosts}의 위치가 같아 데이터도 같으며, 그중 첫 번째',
  'hold the other database nodes down': '다른 데이터베이스 노드를 멈춘 채로 두기',
  'remove what could make another start a bootstrap': '다른 노드가 부트스트랩하게 만들 수 있는 것 제거',
  'keep a copy of every node’s state': '모든 노드의 상태 사본 보관',
  'mark the candidate': '후보 표시',
  'start the candidate as the first': '후보를 첫 노드로 시작',
  'join the others one by one': '나머지를 하나씩 합류',
  'write on one node and read on all': '한 노드에 쓰고 모든 노드에서 읽기',
  'let systemd start mariadb here': 'systemd가 여기서 mariadb를 시작할 수 있게 하기',
  'bootstrap the cluster from here': '여기서 클러스터 부트스트랩',
  'stop mariadb and mask it': 'mariadb 중지 후 mask',
  'remove what an aborted bootstrap left': '중단된 부트스트랩의 남은 항목 제거',
  'name all members in the settings': '설정에 모든 멤버 기록',
  'copy grastate.dat and gvwstate.dat aside': 'grastate.dat와 gvwstate.dat 사본 보관',
  'set safe_to_bootstrap in grastate.dat': 'grastate.dat에 safe_to_bootstrap 설정',
  'forget the old history in grastate.dat': 'grastate.dat에서 옛 이력 지우기',
  'let mariadb start and join': 'mariadb를 시작해 합류',
  'write a row and read it on every node': '행을 쓰고 모든 노드에서 읽기',
  'drop the row again': '시험 행 삭제',
  'make the component Primary': '컴포넌트를 Primary로 만들기',
  'join the stopped nodes one by one': '멈춘 노드를 하나씩 합류',
  'set pc.bootstrap': 'pc.bootstrap 설정',
  'note that this view is tried': '이 구성을 시도한다고 기록',
  'start all database nodes together': '모든 데이터베이스 노드 함께 시작',
  'see the component re-formed': '컴포넌트가 다시 구성됐는지 확인',
  'stop the attempt again': '시도 중지',
  'note the saved view': '저장된 구성 기록',
  'start mariadb with the others': '다른 노드와 함께 mariadb 시작',
  'see all nodes synced in one component': '모든 노드가 한 컴포넌트에서 Synced인지 확인',
  'stop mariadb again if it did not become Primary': 'Primary가 되지 않았으면 mariadb 다시 중지',
  'ask the data of stopped database nodes how far they came': '멈춘 데이터베이스 노드의 데이터에서 위치 알아내기',
  'give Galera the time in which it re-forms by itself': 'Galera가 스스로 다시 구성될 시간 주기',
  'recover the position': '위치 복구',
  'restart the database nodes one by one': '데이터베이스 노드를 하나씩 재시작',
  'restart Galera node by node: {hosts}': 'Galera 노드별 재시작: {hosts}',
  'stop mariadb': 'mariadb 중지',
  'start mariadb again': 'mariadb 다시 시작',
  'stop the databases of the other sides': '다른 쪽의 데이터베이스 중지',
  'put their data aside': '그 데이터를 따로 보관',
  'join them one by one, with a full copy': '전체 사본을 받아 하나씩 합류',
  'put the data directory aside': '데이터 디렉터리를 따로 보관',
  'keep the data of {hosts} and put aside those of {others}': '{hosts}의 데이터를 남기고 {others}의 데이터는 따로 보관',
  '{hosts} may be ahead, so the others begin a new history, which takes a start':
    '{hosts}이(가) 앞서 있을 수 있어 나머지 노드는 새 이력으로 시작해야 하며, 그러려면 재시작이 필요합니다',
  'delete the file {path}': '파일 {path} 삭제',
}));

const address = definePhrases(() => ({
  'move {vip} from {from} to {to}': '{vip}을(를) {from}에서 {to}(으)로 이동',
  'watch the address from the neighbours, 50 times a second': '이웃에서 초당 50회 주소 관찰',
  'hold back who would win it instead': '대신 가져갈 컨트롤러를 물러서게 하기',
  'let the owner give it away': '소유자가 주소를 넘기게 하기',
  'take the flags away again': '플래그 제거',
  'see it from every controller': '모든 컨트롤러에서 확인',
  'measure the gap': '끊긴 시간 측정',
  'see that somebody holds it': '주소를 가진 곳이 있는지 확인',
  'give the address away': '주소 넘기기',
  'start keepalived where it does not run': '멈춘 keepalived 시작',
  'ping the address 50 times a second': '주소에 초당 50회 ping',
  'read the watch': '관찰 결과 읽기',
  'see the address on {host} alone, three times': '주소가 {host}에만 있는지 세 번 확인',
  'put keepalived into maintenance': 'keepalived를 유지보수로 전환',
  'take keepalived out of maintenance': 'keepalived 유지보수 해제',
  'repair {vip}: {keeps}': '{vip} 복구: {keeps}',
  'the election decides': '선출에 맡김',
  '{host} keeps it': '{host}이(가) 유지',
  'the address moves to {host}': '주소가 {host}(으)로 이동',
  'two controllers held the address': '두 컨트롤러가 주소를 갖고 있었음',
  'let the surplus owner go': '남는 소유자가 주소를 놓게 하기',
  'take the address off where no daemon holds it': '데몬 없이 남은 주소 떼어 내기',
  'tell the neighbours who holds it': '이웃에 소유자 알리기',
  'see one owner, three times, from every controller': '소유자가 하나인지 모든 컨트롤러에서 세 번 확인',
  'take {vip} off {interface}': '{vip}을(를) {interface}에서 떼어 내기',
  'start keepalived': 'keepalived 시작',
  'announce the address': '주소 알리기',
  'see one owner': '소유자가 하나인지 확인',
  'bring the virtual address and the control of Slurm to {host}': 'VIP와 Slurm 제어를 {host}(으)로 모으기',
  'its interface': '인터페이스',
  nobody: '(보유한 서버 없음)',
}));

const redis = definePhrases(() => ({
  'move the Redis master from {from} to {to}': 'Redis 마스터를 {from}에서 {to}(으)로 이동',
  'move slots {slots} from {from} to {to}': '슬롯 {slots}을(를) {from}에서 {to}(으)로 이동',
  'promote replicas, one after another': '복제본을 차례로 승격',
  'promote the replica of {master} on port {port}': '포트 {port}에 있는 {master}의 복제본 승격',
  'prefer the target in the sentinels’ choice': '센티널이 대상을 먼저 고르게 하기',
  'let writes wait until the target has them all': '대상이 모두 받을 때까지 쓰기 대기',
  'let the sentinels move the master': '센티널로 마스터 이동',
  'let the old master follow the new one': '옛 마스터가 새 마스터를 따르게 하기',
  'let writes go on': '쓰기 재개',
  'take the preference back': '우선순위 되돌리기',
  'see every sentinel and every replica agree': '모든 센티널과 복제본이 일치하는지 확인',
  'prefer this replica': '이 복제본의 우선순위 높이기',
  'let writes wait': '쓰기 대기',
  'ask the sentinel to move the master here': '마스터를 여기로 옮기도록 센티널에 요청',
  'follow the new master': '새 마스터 따르기',
  'be a replica like the others again': '다른 복제본과 같은 우선순위로 되돌리기',
  'see all replicas and sentinels settled': '모든 복제본과 센티널이 안정됐는지 확인',
}));

const slurm = definePhrases(() => ({
  'give control of Slurm from {from} to {to}': 'Slurm 제어를 {from}에서 {to}(으)로 넘기기',
  'count the jobs': '작업 수 세기',
  'end what hangs': '멈춰 있는 것 끝내기',
  'keep the first controller from taking control back': '첫 컨트롤러가 제어를 되찾지 않게 하기',
  'hand control over': '제어 넘기기',
  'see the old one stand by': '이전 컨트롤러가 대기하는지 확인',
  'see that it kept the jobs and takes new ones': '작업이 유지되고 새 작업을 받는지 확인',
  'see slurmctld stay away': 'slurmctld가 멈춰 있는지 확인',
  'keep slurmctld running as a standby': 'slurmctld를 대기로 유지',
  'submit a held job and cancel it': '보류 작업을 제출하고 취소',
  'end slurmctld, which answers nobody': '응답 없는 slurmctld 끝내기',
  'mask slurmctld until it is called back': '다시 부를 때까지 slurmctld mask',
  'end slurmctld if it does not end by itself': '스스로 끝나지 않으면 slurmctld 끝내기',
  'end slurmctld if it hangs in giving control away': '제어를 넘기다 멈추면 slurmctld 끝내기',
  'take control': '제어 넘겨받기',
  'start slurmctld, which takes control back': 'slurmctld를 시작해 제어 되찾기',
  'drain {nodes}: {why}': '{nodes} drain: {why}',
  'let {nodes} take jobs again': '{nodes}이(가) 다시 작업을 받게 하기',
  'hold job {job}': '작업 {job} 보류',
  'release job {job}': '작업 {job} 보류 해제',
  'cancel job {job}': '작업 {job} 취소',
  '{hosts}, which answers nobody': '응답 없는 {hosts}',
  'end the slurmctld of {ended}, and keep control of Slurm on {to}':
    '{ended}의 slurmctld를 종료하고 Slurm 제어권은 {to}에 유지',
  'give control of Slurm from {from}, to {to}': 'Slurm 제어권을 {from}에서 {to}(으)로 넘기기',
  'end the slurmctld of {ended}, and {given}': '{ended}의 slurmctld를 종료하고 {given}',
}));

const storage = definePhrases(() => ({
  'heal {volume}': '{volume} 복구',
  heal: '복구',
  'start bricks that lack a process': '프로세스가 없는 브릭 시작',
  'start the bricks of {hosts}': '{hosts}의 브릭 시작',
  'heal what is pending': '대기 항목 복구',
  'fill the replaced disk of {host} from the other copies': '교체한 {host}의 디스크를 다른 사본으로 채우기',
  'take the brick out': '브릭 빼기',
  'make its place': '자리 만들기',
  'take it in again': '다시 넣기',
  'fill it': '채우기',
  'reset {brick}': '{brick} 재설정',
  'take {brick} in again': '{brick} 다시 넣기',
  'heal everything onto it': '모든 데이터 복구',
  'settle the entry': '항목 정리',
  'keep the copy of {path} on {host}': '{host}의 {path} 사본 남기기',
  'take {source} as the source of {path}': '{path}의 원본으로 {source} 선택',
}));

const maintenance = definePhrases(() => ({
  'take {host} out of service for {hours} h': '{host}을(를) {hours}시간 동안 서비스에서 빼기',
  'bring {host} back into service': '{host}을(를) 서비스로 되돌리기',
  'let it hold Redis slots again': '다시 Redis 슬롯을 갖게 하기',
  'keep the address away from it': '주소가 오지 않게 하기',
  'let its jobs end': '그 서버의 작업이 끝나기를 기다림',
  'let it take no new jobs': '새 작업을 받지 않게 하기',
  'wait until its jobs have ended': '작업이 끝날 때까지 기다리기',
  'let it take jobs again': '다시 작업을 받게 하기',
  'take it out of Slurm': 'Slurm에서 빼기',
  'take it out of Redis': 'Redis에서 빼기',
  'take it out of Galera': 'Galera에서 빼기',
  'take it out of GlusterFS': 'GlusterFS에서 빼기',
  'bring it back into GlusterFS': 'GlusterFS로 되돌리기',
  'bring it back into Galera': 'Galera로 되돌리기',
  'bring it back into Redis': 'Redis로 되돌리기',
  'bring its accounting back': '어카운팅 데몬 되돌리기',
  'bring it back into Slurm': 'Slurm으로 되돌리기',
  'see the volume healed': '볼륨이 모두 복구됐는지 확인',
  'unmask mariadb': 'mariadb mask 해제',
  'keep it from being promoted with old data': '오래된 데이터로 승격되지 않게 하기',
  'see Redis in step again': 'Redis가 다시 따라잡았는지 확인',
  'let it take the address again': '다시 주소를 받게 하기',
  'stop {unit} and mask it': '{unit} 중지 후 mask',
  'unmask {unit} and start it': '{unit} mask 해제 후 시작',
  'end the brick and the self-heal daemon': '브릭과 자가 복구 데몬 끝내기',
  'wait until everything is healed': '모두 복구될 때까지 기다리기',
  'undo of run {run}: {title}': '실행 {run} 되돌리기: {title}',
  'undo: {title}': '되돌리기: {title}',
  'say that run {run} was looked at: {title} ({result})': '실행 {run} 확인 처리: {title} ({result})',
}));

const web = definePhrases(() => ({
  'give {user} of the web services a new password for one use': '웹 서비스 사용자 {user}에게 일회용 비밀번호 재발급',
  'a password for one use for {user}': '{user}의 일회용 비밀번호',
  'write the one-time password of {user}': '{user}의 일회용 비밀번호 기록',
}));

export const operationTexts = () => ({
  ...galera(),
  ...address(),
  ...redis(),
  ...slurm(),
  ...storage(),
  ...maintenance(),
  ...web(),
});

// Korean for the titles and losses of copying databases and of bringing them back.

export const backupTexts = definePhrases(() => ({
  'write the program that copies the databases': '데이터베이스 백업 프로그램 쓰기',
  'copy them every night': '매일 밤 백업',
  'copy them only when asked to': '요청할 때만 백업',

  'copy the databases to {path}': '데이터베이스를 {path}에 백업',
  'the program that copies': '백업 프로그램',
  'copy databases and settings': '데이터베이스와 설정 백업',
  'Nothing: each controller keeps its newest {keep} copies.': '없음: 컨트롤러마다 최신 백업 {keep}개를 보관합니다.',

  'bring back {database} as of {name}': '{database}을(를) {name} 시점으로 복원',
  'bring back every database as of {name}': '모든 데이터베이스를 {name} 시점으로 복원',
  'the copy is complete and undamaged': '백업이 온전한지 확인',
  'copy what is there now': '현재 내용 백업',
  'accounting pauses': '어카운팅 일시 중지',
  'bring the databases back': '데이터베이스 복원',
  'accounting goes on': '어카운팅 재개',
  'look at the copy {name}': '백업 {name} 확인',
  'bring back every database': '모든 데이터베이스 복원',
  'bring back {database}': '{database} 복원',
  'stop slurmdbd': 'slurmdbd 중지',
  'start slurmdbd again': 'slurmdbd 다시 시작',
  'What was written to {what} after {name}. What is there now is copied first and can be brought back the same way.':
    '{name} 이후 {what}에 쓴 내용. 현재 내용은 먼저 백업하며 같은 방법으로 되돌릴 수 있습니다.',
  'What was written to every database after {name}. What is there now is copied first and can be brought back the same way.':
    '{name} 이후 모든 데이터베이스에 쓴 내용. 현재 내용은 먼저 백업하며 같은 방법으로 되돌릴 수 있습니다.',
  'every database': '모든 데이터베이스',
  'such as 20261218T023000Z; restore --dry-run lists them':
    '예: 20261218T023000Z. restore --dry-run으로 목록을 볼 수 있습니다',
  'copies, the newest first': '백업 (최신순)',

  'backup: {what}': '백업: {what}',
  'copied, and brought back beside the cluster': '백업하고 클러스터 밖에서 복원',
  'the row of the proof is taken away': '확인용 행 제거',
  'copy every database and bring it back in a server of its own': '모든 데이터베이스를 백업하고 별도 서버에서 복원',
  'drop the database of the proof': '확인용 데이터베이스 삭제',
}));

// Korean for what a plan may lose and for why evidence is collected first: the sentences that somebody confirms.

export const lossTexts = definePhrases(() => ({
  'Nothing.': '없음.',
  'Nothing: each stopped server recovers its own data, as its next start would do anyway.':
    '없음: 멈춘 서버가 저마다 자기 데이터를 복구합니다. 다음 시작 때 어차피 하는 일입니다.',
  'Nothing: they serve nobody, and their data keep what they have.':
    '없음: 아무에게도 서비스하지 않으며, 데이터는 그대로 남습니다.',
  'Nothing: this only watches.': '없음: 지켜보기만 합니다.',
  'Nothing: {primary} already serve, so nothing is bootstrapped.':
    '없음: {primary}이(가) 이미 서비스 중이므로 부트스트랩하지 않습니다.',
  'Nothing: Galera itself re-forms the component that all of them saved; no file is edited.':
    '없음: 모두가 저장해 둔 컴포넌트를 Galera가 스스로 다시 만듭니다. 파일은 고치지 않습니다.',
  'Nothing: no other node can be ahead of this component, and every node was seen.':
    '없음: 이 컴포넌트보다 앞선 노드가 있을 수 없고, 모든 노드를 확인했습니다.',
  'Nothing: {host} is as far as the furthest of all nodes, and every node was seen.':
    '없음: {host}이(가) 가장 앞선 노드와 같은 위치이고, 모든 노드를 확인했습니다.',
  'Commits after {seqno} that only {hosts} may hold.':
    '{seqno} 이후의 커밋 중 {hosts}에만 있을 수 있는 것을 잃을 수 있습니다.',
  '{hosts} wait for members of their last component that do not come':
    '{hosts}이(가) 마지막 컴포넌트의 멤버를 기다리지만 오지 않습니다',
  '{ahead} came further than {hosts}': '{ahead}이(가) {hosts}보다 더 앞서 있습니다',
  'Commits after {seqno} that only {hosts} may hold. The cluster begins a new history: every other node takes a full copy, and whoever comes back later takes one too or shows up as a split brain.':
    '{seqno} 이후의 커밋 중 {hosts}에만 있을 수 있는 것을 잃을 수 있습니다. 클러스터가 새 이력을 시작합니다. 다른 모든 노드는 전체 사본을 받고, 나중에 돌아오는 노드도 전체 사본을 받거나 스플릿 브레인으로 표시됩니다.',
  'how far {hosts} came is not known, and only the data themselves can tell':
    '{hosts}의 위치를 알 수 없으며, 데이터 자체에서만 알아낼 수 있습니다',
  'Galera may re-form automatically when its members have found each other ({hosts})':
    '멤버({hosts})이 서로를 찾으면 Galera가 스스로 다시 구성될 수 있습니다',

  'Nothing now: {action} may be run again on what that run left behind.':
    '지금은 없음: 그 실행이 남긴 상태 위에서 {action}을(를) 다시 실행할 수 있게 됩니다.',
  'What the run had brought about: {count} of its steps are taken back, the others have no way back.':
    '그 실행이 바꾼 것: 스텝 {count}개를 되돌리며, 나머지는 되돌리는 방법이 없습니다.',
  'Nothing: what exists is kept, and whatever has to be restarted is restarted one controller at a time.':
    '없음: 있는 것은 그대로 두고, 재시작이 필요하면 컨트롤러를 한 대씩 재시작합니다.',
  'Nothing: it writes its own files, rows, keys, jobs and users, and takes them away.':
    '없음: 시험용 파일, 행, 키, 작업, 사용자를 만들고 다시 지웁니다.',
  'Connections to the virtual address: it moves away and back, each time within a fraction of a second.':
    'VIP의 연결: 주소가 옮겨 갔다가 돌아오며, 매번 1초가 안 되는 동안 끊깁니다.',

  'Nothing: writes wait a few seconds until the new master has all of them; clients connect anew.':
    '없음: 새 마스터가 쓰기를 모두 받을 때까지 쓰기가 몇 초 기다리며, 클라이언트는 다시 연결합니다.',
  'Nothing: each master holds its writes back until its replica has all of them, and a majority agrees.':
    '없음: 각 마스터는 복제본이 쓰기를 모두 받고 과반이 동의할 때까지 쓰기를 멈춰 둡니다.',
  'Nothing stored: commands of Slurm wait or fail for a few seconds; jobs run on.':
    '저장된 데이터는 잃지 않음: Slurm 명령이 몇 초 기다리거나 실패하며, 작업은 계속 돕니다.',
  'Nothing stored: connections through {vip} break once, for about {ms} ms.':
    '저장된 데이터는 잃지 않음: {vip}을(를) 통한 연결이 약 {ms} ms 동안 한 번 끊깁니다.',
  'Nothing stored: connections through {vip} to {hosts} break.':
    '저장된 데이터는 잃지 않음: {vip}을(를) 통한 {hosts}의 연결이 끊깁니다.',
  'Nothing stored: connections to the node that restarts break, the others serve on.':
    '저장된 데이터는 잃지 않음: 재시작하는 노드의 연결만 끊기고 나머지는 계속 서비스합니다.',

  'Nothing: {host} leaves every service in order; until it is back, one controller less may fail.':
    '없음: {host}이(가) 모든 서비스에서 순서대로 빠집니다. 돌아올 때까지 견딜 수 있는 고장이 한 대 줄어듭니다.',
  'Nothing: each service receives what it has missed before it serves again.':
    '없음: 각 서비스는 놓친 것을 모두 받은 뒤에 다시 서비스합니다.',
  'Nothing that the other copies have; {path} on {host} must be empty.':
    '다른 사본에 있는 것은 잃지 않음. {host}의 {path}은(는) 비어 있어야 합니다.',
  'Everything that was written on {hosts} alone leaves the cluster; their data stay in /var/lib/hpcha-aside there.':
    '{hosts}에만 쓰인 것이 모두 클러스터에서 사라집니다. 그 데이터는 해당 노드의 /var/lib/hpcha-aside에 남습니다.',

  'Nothing: running jobs end, no new ones begin there.':
    '없음: 실행 중인 작업은 끝까지 돌고, 그 노드에서 새 작업은 시작되지 않습니다.',
  'Nothing: a job that runs already goes on; it is held if it is queued again.':
    '없음: 이미 도는 작업은 계속 돕니다. 다시 대기열에 들어가면 보류됩니다.',
  'What job {job} has computed and not stored.': '작업 {job}이(가) 계산하고 아직 저장하지 않은 것을 잃습니다.',

  'No stored data: every service is away until the next start, and jobs run on without a controller to record them.':
    '저장된 데이터는 잃지 않음: 다음 시작까지 모든 서비스가 멈추고, 작업은 기록할 컨트롤러 없이 계속 돕니다.',
  'No stored data: databases are away until the next start, and accounting waits in slurmctld meanwhile.':
    '저장된 데이터는 잃지 않음: 다음 시작까지 데이터베이스가 멈추고, 그동안 어카운팅 기록은 slurmctld에서 기다립니다.',
  'No stored data: jobs run on, and none can be submitted until the next start.':
    '저장된 데이터는 잃지 않음: 작업은 계속 돌지만, 다음 시작까지 새 작업을 제출할 수 없습니다.',
  'No stored data: nobody can sign in, submit or watch in a browser until the next start; jobs and files stay.':
    '저장된 데이터는 잃지 않음: 다음 시작까지 브라우저로 로그인, 제출, 조회를 할 수 없습니다. 작업과 파일은 그대로입니다.',
  'No stored data: nobody holds the virtual address until the next start.':
    '저장된 데이터는 잃지 않음: 다음 시작까지 VIP를 가진 곳이 없습니다.',
  'No stored data: {service} is away until the next start.':
    '저장된 데이터는 잃지 않음: 다음 시작까지 {service}이(가) 멈춥니다.',

  'Nothing that is stored: a service may answer late for seconds.':
    '저장된 데이터는 잃지 않음: 서비스가 몇 초 동안 늦게 응답할 수 있습니다.',
  'Nothing that Galera or Gluster acknowledged; Redis and Slurm within their windows (a second or two of writes). A brief outage is expected.':
    'Galera와 Gluster가 응답한 것은 잃지 않음. Redis와 Slurm은 예상 범위(쓰기 1~2초 분) 안에서 잃을 수 있습니다. 짧은 중단이 예상됩니다.',
  'Possibly everything of this lab: faults of this class can destroy data where a service is not as safe as believed.':
    '이 시험 환경의 모든 것을 잃을 수 있음: 이 등급의 장애는 서비스가 생각만큼 안전하지 않으면 데이터를 파괴할 수 있습니다.',

  'What {user} is doing in a browser: all sessions of this user end, and the old password opens nothing any more.':
    '{user}의 브라우저 작업: 이 사용자의 세션이 모두 끝나고 이전 비밀번호는 더 이상 쓸 수 없습니다.',
  'Whatever the data of {host} lack. Those of the others are kept in /var/lib/hpcha-aside.':
    '{host}의 데이터에 빠져 있는 내용. 다른 노드의 데이터는 /var/lib/hpcha-aside에 보관합니다.',
}));
