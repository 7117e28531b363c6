// Korean translations of the phrases in src/actions/upgrade, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsUpgradePhrases = definePhrases(() => ({
  program: '프로그램',
  now: '현재',
  'after the upgrade': '업그레이드 후',
  'prevent new jobs from starting': '새 작업 시작 차단',
  'export the Slurm accounts and job history': 'Slurm 계정과 작업 이력 내보내기',
  'start {cluster} on {to}': '{to}에서 {cluster} 시작',
  'The services convert their data to the new formats. Afterwards, run upgrade --reboot to load the new kernel. GPU jobs fail until a new driver is loaded.':
    '서비스가 데이터를 새 형식으로 변환합니다. 끝나면 upgrade --reboot를 실행하여 새 커널을 적용하십시오. 새 드라이버를 적재하기 전에는 GPU 작업이 실패합니다.',
  'archive the old Slurm state and accounting database': '이전 Slurm 상태와 어카운팅 DB 보관',
  'keep the databases in /var/lib/mysql': '데이터베이스 위치를 /var/lib/mysql로 고정',
  'allow backup verification in AppArmor': 'AppArmor에서 백업 검증 허용',
  'hold an NVIDIA driver that is in use': '사용 중인 NVIDIA 드라이버 고정(hold)',
  'release the held packages': '고정한 패키지 해제',
  'create the QOS': 'QOS 생성',
  'compare the QOS with the export': '내보낸 QOS와 비교',
  'import the Slurm accounts and QOS': 'Slurm 계정과 QOS 가져오기',
  'allow the services to start again': '서비스 시작 차단 해제',
  'upgrade the MariaDB system tables': 'MariaDB 시스템 테이블 업그레이드',
  'upgrade {cluster} to {to}': '{cluster}을(를) {to}(으)로 업그레이드',
  'download the packages': '패키지 다운로드',
  'All services are down for 10 to 30 minutes per controller, and longer if Slurm has a large database to convert. After the packages are installed, the only rollback is a restore from the backup.':
    '모든 서비스가 컨트롤러 한 대당 10~30분 중단되며, Slurm DB가 크면 변환하는 동안 더 걸립니다. 패키지를 설치한 뒤에는 백업 복원으로만 롤백할 수 있습니다.',
  'stop slurmd and unmount the volume on the compute nodes': '계산 노드의 slurmd 중지 및 볼륨 마운트 해제',
  'block all services from starting (before this stage, roll back with start)':
    '모든 서비스 시작 차단(이전까지는 start로 롤백)',
  'record the progress': '진행 상황 기록',
  'block the services from starting, even after a reboot': '재부팅 후에도 서비스 시작 차단',
  'upgrade the packages (to roll back, restore the backup on the old release)':
    '패키지 업그레이드(롤백하려면 이전 릴리스에 백업 복원)',
  'switch the APT sources to {to}': 'APT 소스를 {to}(으)로 변경',
  'restart services that still run the old version': '이전 버전으로 실행 중인 서비스 재시작',
  'wait until etcd has rejoined': 'etcd가 다시 합류할 때까지 대기',
  'order of runs': '순서',
  'upgraded hosts': '호스트',
  'planned work': '작업',
  'this run': '이번 실행',
  'later run': '이후 실행',
  'enter maintenance and upgrade': '유지보수 전환 후 업그레이드',
  'return to service': '서비스 복귀',
  'enter maintenance, upgrade and return to service': '유지보수 전환, 업그레이드, 서비스 복귀',
  'upgrade while jobs keep running': '작업을 유지한 채 업그레이드',
  'upgrade the compute nodes': '계산 노드 업그레이드',
  'Nothing. Jobs keep running. To load a new kernel, run upgrade --reboot.':
    '없음. 작업은 계속 실행됩니다. 새 커널을 적용하려면 upgrade --reboot를 실행하십시오.',
  'upgrade the packages': '패키지 업그레이드',
  'upgrade {hosts}, one at a time': '{hosts} 한 대씩 업그레이드',
  'Nothing. Fault tolerance is reduced by one controller during the upgrade. To roll back, reinstall the old packages and run maintenance off {host}.':
    '없음. 업그레이드 중에는 장애 허용이 한 대 줄어듭니다. 롤백하려면 이전 패키지를 다시 설치하고 maintenance off {host}을(를) 실행하십시오.',
  'try the new packages on one node': '노드 한 대에 새 패키지 먼저 적용',
  'reopen the partitions that an upgrade has closed': '업그레이드가 닫은 파티션 다시 열기',
  'upgrade the packages of the other compute nodes': '나머지 계산 노드의 패키지 업그레이드',
  '--reboot and --if-needed cannot be combined with --to': '--reboot와 --if-needed는 --to와 함께 사용할 수 없습니다',
  'run hpcha-tui upgrade --reboot after the release upgrade':
    '릴리스 업그레이드가 끝난 뒤 hpcha-tui upgrade --reboot를 실행하십시오',
  'skip the controllers that are up to date': '최신 상태인 컨트롤러 건너뛰기',
  'upgrade the hosts that need it, one at a time': '업그레이드가 필요한 호스트를 한 대씩 업그레이드',
  'Nothing. Fault tolerance is reduced by one controller during the upgrade.':
    '없음. 업그레이드 중에는 장애 허용이 한 대 줄어듭니다.',
  'enter maintenance, upgrade, reboot and return to service': '유지보수 전환, 업그레이드, 재부팅, 서비스 복귀',
  'reboot and return to service': '재부팅 후 서비스 복귀',
  'upgrade; reboot compute nodes after their jobs, and login nodes immediately':
    '업그레이드 후 계산 노드는 작업이 끝나면, 로그인 노드는 즉시 재부팅',
  'reboot after this command has finished': '이 명령이 끝난 뒤 재부팅',
  'record whether a reboot is due': '재부팅 필요 여부 기록',
  'reboot the host': '호스트 재부팅',
  'reboot {host}': '{host} 재부팅',
  'reboot the login nodes': '로그인 노드 재부팅',
  'reboot {hosts} after this run': '이번 실행 후 {hosts} 재부팅',
  'reboot this host {seconds} s after this run': '이번 실행이 끝나고 {seconds}초 뒤 이 호스트 재부팅',
  'let the node take jobs after its reboot': '재부팅 후 노드가 작업을 받도록 설정',
  'start to reboot {nodes}, {count} at a time': '{nodes}을(를) {count}대씩 재부팅하기 시작',
  'stop the node reboots of an earlier upgrade': '이전 업그레이드의 노드 재부팅 중지',
  'Nothing. Each compute node reboots when its jobs have finished. hpcha-tui updates shows the progress.':
    '없음. 각 계산 노드는 작업이 끝나면 재부팅됩니다. 진행 상황은 hpcha-tui updates로 확인하십시오.',
  'The sessions on a login node end when it reboots. Jobs keep running.':
    '로그인 노드가 재부팅되면 그 노드의 세션은 종료됩니다. 작업은 계속 실행됩니다.',
  'Slurm is about to reboot it, which could interrupt the installation':
    'Slurm이 곧 재부팅할 예정이어서 설치가 중단될 수 있음',
  'install the report of pending updates': '미적용 업데이트 보고 서비스 설치',
  'the list of security updates is {days} days old': '보안 업데이트 목록이 {days}일 지남',
  'no recent report': '최근 보고 없음',
  'There is no recent report from {hosts}. A running host reports within minutes after setup.':
    '{hosts}의 최근 보고가 없습니다. 실행 중인 호스트는 setup 후 몇 분 안에 보고합니다.',
  'no security suite in the APT sources': 'APT 소스에 보안 저장소 없음',
  security: '보안',
  'all updates': '전체',
  'pending since': '대기 시작',
  'reboot for': '재부팅 사유',
  'security packages': '보안 업데이트 대상',
  note: '비고',
}));
