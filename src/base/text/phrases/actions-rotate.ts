// Korean translations of the phrases of `rotate`, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsRotatePhrases = definePhrases(() => ({
  'change the password of the restic repository': 'restic 저장소의 비밀번호 변경',
  'Nothing. Afterwards, only the new password opens the repository, including its older snapshots.':
    '없음. 이후에는 이전 스냅샷을 포함해 새 비밀번호로만 저장소를 열 수 있습니다.',
  'encrypt the second factors with the newest key': '2단계 인증 키를 최신 키로 암호화',
  'Portal requests can fail during the run. After a restore of auth_db from an older backup, users need their recovery codes.':
    '실행 중에는 포털 요청이 실패할 수 있습니다. 이전 백업에서 auth_db를 복원하면 사용자는 복구 코드를 사용해야 합니다.',
  'write the new values': '새 값 기록',
  'send the new value': '새 값 전송',
  'replace the value in {path}': '{path}의 값 교체',
  'Every portal user must sign in again, and requests can fail until the last controller has been restarted. Jobs and app sessions keep running.':
    '모든 포털 사용자가 다시 로그인해야 하며, 마지막 컨트롤러가 재시작될 때까지 요청이 실패할 수 있습니다. 작업과 앱 세션은 계속 실행됩니다.',
  'Nothing. The volume stays stopped until you run hpcha-tui start.':
    '없음. hpcha-tui start를 실행할 때까지 볼륨은 중지된 상태입니다.',
  'check that the volume is stopped': '볼륨이 중지되었는지 확인',
  'stop the processes that have the old certificate': '이전 인증서를 사용하는 프로세스 중지',
  'restart the web services with the new values': '새 값으로 웹 서비스 재시작',
  'MariaDB: accept the old and the new password': 'MariaDB: 이전 비밀번호와 새 비밀번호 모두 허용',
  'MariaDB: remove the old password': 'MariaDB: 이전 비밀번호 제거',
  'change the account {account}': '{account} 계정 변경',
  'give slurmdbd the new password': 'slurmdbd에 새 비밀번호 적용',
  'restart slurmdbd': 'slurmdbd 재시작',
  "Nothing. slurmdbd and the web services restart on one controller at a time, so sacct can fail for a few seconds. The site's own programs that use these accounts are disconnected, and need the new passwords.":
    '없음. slurmdbd와 웹 서비스가 컨트롤러 한 대씩 재시작되므로 sacct가 몇 초 동안 실패할 수 있습니다. 이 계정을 사용하는 사이트 자체 프로그램은 연결이 끊기며 새 비밀번호가 필요합니다.',
  'replace the key of the automatic Galera recovery': 'Galera 자동 복구의 키 교체',
  'Redis: accept the old and the new password': 'Redis: 이전 비밀번호와 새 비밀번호 모두 허용',
  'Redis: replicate with the new password': 'Redis: 새 비밀번호로 복제',
  'close the connections that may have used the old password': '이전 비밀번호를 사용했을 수 있는 연결 종료',
  'close the connections to port {port}': '포트 {port}의 연결 종료',
  'Redis: remove the old password': 'Redis: 이전 비밀번호 제거',
  'change the server on port {port}': '{port} 포트의 서버 변경',
  'restart the sentinel with the new password': '새 비밀번호로 Sentinel 재시작',
  'wait until the sentinels have a quorum': 'Sentinel이 쿼럼을 이룰 때까지 대기',
  "Nothing. The sentinels and the web services restart on one controller at a time. If the Redis master fails meanwhile, its failover can wait for the end of this run. The site's own Redis clients are disconnected, and need the new password.":
    '없음. Sentinel과 웹 서비스가 컨트롤러 한 대씩 재시작됩니다. 그동안 Redis 마스터에 장애가 나면 페일오버가 이 실행이 끝날 때까지 늦어질 수 있습니다. 사이트 자체 Redis 클라이언트는 연결이 끊기며 새 비밀번호가 필요합니다.',
  'Redis: give the sentinels and the clients the new password': 'Redis: Sentinel과 클라이언트에 새 비밀번호 적용',
  "Nothing. The site's own monitoring needs the new password if it uses hpcha_monitor.":
    '없음. 사이트 자체 모니터링이 hpcha_monitor를 사용한다면 새 비밀번호가 필요합니다.',
  'store the new values': '새 값 저장',
  'check that no job runs on the unreachable nodes': '접속할 수 없는 노드에 실행 중인 작업이 없는지 확인',
  'restart munge with the new key': '새 키로 munge 재시작',
  'No job starts during this run. While the hosts switch, Slurm commands can fail, including srun inside a running job. If a node fails to switch, run the command again before SlurmdTimeout, or its jobs are killed.':
    '이 실행 중에는 작업이 시작되지 않습니다. 서버들이 키를 바꾸는 동안에는 실행 중인 작업 안의 srun을 포함해 Slurm 명령이 실패할 수 있습니다. 키를 바꾸지 못한 노드가 있으면 SlurmdTimeout이 지나기 전에 명령을 다시 실행하십시오. 그러지 않으면 그 노드의 작업이 강제 종료됩니다.',
  'send the new munge key': '새 munge 키 전송',
  'record which partitions are up': 'UP 상태인 파티션 기록',
  'stop starting jobs': '작업 시작 중단',
  'wait until Slurm responds': 'Slurm이 응답할 때까지 대기',
  'start jobs again': '작업 시작 재개',
  'Nothing. slurmctld is handed over several times, and Slurm commands wait a few seconds each time. Jobs keep running.':
    '없음. slurmctld가 여러 번 전환되며 그때마다 Slurm 명령이 몇 초 동안 대기합니다. 작업은 계속 실행됩니다.',
  'trust the old and the new CA': '이전 CA와 새 CA 모두 신뢰',
  'issue a certificate from the new CA': '새 CA로 인증서 발급',
  'stop trusting the old CA': '이전 CA 신뢰 해제',
  "If the portal's certificate comes from the cluster's CA, browsers warn until they trust the new CA.":
    '포털 인증서를 클러스터의 CA가 발급하는 경우, 새 CA를 신뢰하도록 설정할 때까지 브라우저가 경고를 표시합니다.',
  'ssh clients refuse the VIP until their known_hosts has the new key. Open sessions continue.':
    'known_hosts에 새 키를 등록할 때까지 ssh 클라이언트가 VIP 접속을 거부합니다. 열려 있는 세션은 유지됩니다.',
  'replace the SSH host key of the VIP': 'VIP의 SSH 호스트 키 교체',
  'keepalived is deployed without a VRRP password, so there is none to rotate':
    'keepalived는 VRRP 비밀번호 없이 배포되므로 교체할 것이 없습니다',
  'unknown secret "{name}"': '알 수 없는 비밀 값 "{name}"',
  'this cluster has no secret "{name}"': '이 클러스터에는 비밀 값 "{name}"이(가) 없습니다',
  'record that the rotation has begun': '교체 시작 기록',
  'finish rotating {secret}': '{secret} 교체 마무리',
  'rotate {secret}': '{secret} 교체',
  'delete the temporary copies of the new values': '새 값의 임시 사본 삭제',
  'the configuration has no value for "{name}"; omit --from-config':
    '설정에 "{name}"의 값이 없습니다. --from-config 없이 실행하십시오',
  'cannot replace {keys}, because the value comes from the environment or from an expression':
    '{keys}의 값은 환경 변수나 식에서 가져오므로 교체할 수 없습니다',
  'set new values yourself, and run the command again with --from-config':
    '새 값을 직접 지정한 뒤 --from-config를 붙여 명령을 다시 실행하십시오',
  'the new value would also change {keys}, which uses the same variable or anchor':
    '같은 변수나 앵커를 사용하는 {keys}도 새 값으로 바뀌게 됩니다',
  'give each of these keys a variable of its own': '각 키에 별도의 변수를 지정하십시오',
  'New values of {keys} are in {path}. The old ones are in {before}.':
    '{keys}의 새 값은 {path}에, 이전 값은 {before}에 있습니다.',
}));
