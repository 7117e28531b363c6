// The Korean translations of the phrases about the user checks and the health checks of compute nodes.

import {definePhrases} from '../../core/message-catalogue.ts';

export const healthPhrases = definePhrases(() => ({
  'Start the user checks': '사용자 점검 시작',
  'install the user checks': '사용자 점검 설치',
  'install the node health checks': '노드 상태 점검 설치',
  'Users cannot log in': '사용자가 로그인할 수 없음',
  'Users cannot open the portal': '사용자가 포털을 열 수 없음',
  'Slurm commands fail': 'Slurm 명령 실패',
  'A new job would not start': '새 작업을 시작할 수 없음',
  'Compute nodes do not respond': '계산 노드 응답 없음',
  'Accounting queries fail': '어카운팅 조회 실패',
  'Users cannot store files': '사용자가 파일을 저장할 수 없음',
  'Database writes fail': '데이터베이스 쓰기 실패',
  'Redis writes fail': 'Redis 쓰기 실패',
  'Jobs do not release their nodes': '작업이 노드를 반환하지 않음',
  'Redis does not replicate': 'Redis 복제 중단',
  'a node does not report the end of a job': '노드가 작업 종료를 보고하지 않음',
  'Read slurmd.log on that node, and check that it can connect to TCP port 6817 of the controllers.':
    '해당 노드의 slurmd.log를 읽고, 컨트롤러의 TCP 6817 포트에 접속할 수 있는지 확인하십시오.',
  'the master rejects the password of the replica': '마스터가 복제본의 비밀번호를 거부함',
  'Set masterauth there to the requirepass of the master.':
    '해당 호스트의 masterauth를 마스터의 requirepass와 같게 설정하십시오.',
  'a PAM module is missing': 'PAM 모듈이 없음',
  'Install it, or remove that line.': '모듈을 설치하거나 해당 줄을 삭제하십시오.',
  'Slurm has failed a request': 'Slurm이 요청 처리에 실패함',
  'slurmdbd cannot read its job tables': 'slurmdbd가 작업 테이블을 읽지 못함',
  'Check the database with mariadb-check slurm_acct_db, and restore missing tables from a backup.':
    'mariadb-check slurm_acct_db로 데이터베이스를 점검하고, 없는 테이블은 백업에서 복원하십시오.',
  'a firewall blocks HTTPS': '방화벽이 HTTPS를 차단함',
  'Allow TCP port 443 on the controllers.': '컨트롤러에서 TCP 443 포트를 허용하십시오.',
  'a host name does not resolve': '호스트 이름을 확인할 수 없음',
  'Check /etc/hosts and /etc/nsswitch.conf there.': '해당 호스트의 /etc/hosts와 /etc/nsswitch.conf를 확인하십시오.',
  'the network drops large packets': '네트워크가 큰 패킷을 버림',
  'Set the same MTU on the interfaces and on the switch ports.': '인터페이스와 스위치 포트의 MTU를 같게 설정하십시오.',
  'slurm.conf is invalid': 'slurm.conf가 올바르지 않음',
  'Correct that line before any Slurm daemon restarts.': 'Slurm 데몬이 재시작되기 전에 해당 줄을 수정하십시오.',
  'munge does not work': 'munge가 동작하지 않음',
  'Run systemctl restart munge there, which creates its socket again.':
    '해당 호스트에서 systemctl restart munge를 실행하면 소켓이 다시 만들어집니다.',
  'munge rejects credentials because the clocks differ': '시계가 달라 munge가 자격 증명을 거부함',
  'Check the time with chronyc tracking on these hosts.': '해당 호스트에서 chronyc tracking으로 시각을 확인하십시오.',
  'a host has another munge key': 'munge 키가 다른 호스트가 있음',
  'Run hpcha-tui start --phase 4, which copies the key and restarts munge.':
    'hpcha-tui start --phase 4를 실행하면 키를 복사하고 munge를 재시작합니다.',
  'slurmd rejects the requests, usually because munge is stopped there, or its key or clock differs':
    'slurmd가 요청을 거부함. 대개 munge가 중지되었거나 키 또는 시계가 다르기 때문',
  'Run hpcha-tui start --phase 4, which starts munge and copies its key. If that does not help, read slurmd.log.':
    'hpcha-tui start --phase 4를 실행하면 munge를 시작하고 키를 복사합니다. 해결되지 않으면 slurmd.log를 확인하십시오.',
  'job_submit.lua fails': 'job_submit.lua가 실패함',
  'Correct the script. Slurm reloads it automatically.': '스크립트를 수정하십시오. Slurm이 자동으로 다시 읽습니다.',
  'the job table is full': '작업 테이블이 가득 참',
  'Cancel unneeded jobs, or raise MaxJobCount.': '불필요한 작업을 취소하거나 MaxJobCount를 늘리십시오.',
  'the default partition has no usable node': '기본 파티션에 사용할 수 있는 노드가 없음',
  'Check sinfo -R, and the Default and Nodes settings of the partitions.':
    'sinfo -R과 파티션의 Default, Nodes 설정을 확인하십시오.',
  'the database refuses the login of slurmdbd': '데이터베이스가 slurmdbd의 로그인을 거부함',
  'Run hpcha-tui start --phase 2, which sets the configured password again.':
    'hpcha-tui start --phase 2를 실행하면 설정된 비밀번호를 다시 적용합니다.',
  'the database has no free connection': '데이터베이스에 남은 연결이 없음',
  'Find the account that holds them with SHOW PROCESSLIST.': 'SHOW PROCESSLIST로 연결을 점유한 계정을 찾으십시오.',
  'a database session holds a lock': '데이터베이스 세션이 잠금을 보유함',
  'Stop that client, or run KILL with the session number on that server.':
    '해당 클라이언트를 중지하거나, 그 서버에서 세션 번호로 KILL을 실행하십시오.',
  'the database server is read-only': '데이터베이스 서버가 읽기 전용임',
  'Run SET GLOBAL read_only = OFF on that server.': '그 서버에서 SET GLOBAL read_only = OFF를 실행하십시오.',
  'Redis has reached maxmemory': 'Redis가 maxmemory에 도달함',
  'Raise maxmemory, or delete keys.': 'maxmemory를 늘리거나 키를 삭제하십시오.',
  'Redis has no free connection': 'Redis에 남은 연결이 없음',
  'Stop the client that holds them, or raise maxclients.':
    '연결을 점유한 클라이언트를 중지하거나 maxclients를 늘리십시오.',
  'nginx has not loaded the renewed certificate': 'nginx가 갱신된 인증서를 읽지 않았음',
  'Run systemctl reload nginx there.': '해당 호스트에서 systemctl reload nginx를 실행하십시오.',
  'logins are disabled': '로그인이 차단되어 있음',
  'Delete that file, unless a shutdown is scheduled.': '종료가 예약된 것이 아니라면 해당 파일을 삭제하십시오.',
  'there is no space left': '남은 공간이 없음',
  'Free space or inodes. If df shows free space on the volume, check its option storage.reserve.':
    '공간이나 inode를 확보하십시오. df에 볼륨의 여유 공간이 보이면 storage.reserve 옵션을 확인하십시오.',
  'a quota is exhausted': '할당량을 모두 사용함',
  'Delete files, or raise the quota.': '파일을 삭제하거나 할당량을 늘리십시오.',
  'the file system is read-only': '파일 시스템이 읽기 전용임',
  'Check the mount options, and the volume option features.read-only.':
    '마운트 옵션과 볼륨 옵션 features.read-only를 확인하십시오.',
  'a daemon has reached its limit of open files': '데몬이 열린 파일 수 한도에 도달함',
  'Raise LimitNOFILE of its unit.': '해당 유닛의 LimitNOFILE을 늘리십시오.',
  'a file or directory has the wrong permissions': '파일이나 디렉터리의 권한이 올바르지 않음',
  'Check the owner and mode of that path and of its parent directories.':
    '해당 경로와 상위 디렉터리의 소유자와 모드를 확인하십시오.',
  'Replication can hang': '복제가 멈출 수 있음',
  'a firewall blocks slurmd': '방화벽이 slurmd를 차단함',
  'Allow TCP port 6818 from the controllers.': '컨트롤러에서 오는 TCP 6818 포트를 허용하십시오.',
  'slurmd does not listen': 'slurmd가 연결을 받지 않음',
  'Check systemctl status slurmd, and the firewall of that node.':
    '해당 노드의 systemctl status slurmd와 방화벽을 확인하십시오.',
  'a SPANK plugin cannot be loaded': 'SPANK 플러그인을 불러올 수 없음',
  'Install it, or remove it from plugstack.conf.': '플러그인을 설치하거나 plugstack.conf에서 삭제하십시오.',
}));
