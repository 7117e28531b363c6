// Korean translations of the phrases of `uninstall`, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsUninstallPhrases = definePhrases(() => ({
  'check that no job is running': '실행 중인 작업이 없는지 확인',
  'check that {host} is no longer a member': '{host}이(가) 더 이상 구성원이 아닌지 확인',
  'record whether setup has configured {service}': 'setup이 {service}을(를) 설정했는지 기록',
  'find the services that setup has configured': 'setup이 설정한 서비스 찾기',
  'stop the units of hpcha-tui': 'hpcha-tui의 유닛 중지',
  'stop and disable {service}': '{service} 중지 및 비활성화',
  'delete the units, programs and system settings of hpcha-tui': 'hpcha-tui의 유닛, 프로그램, 시스템 설정 삭제',
  'revert /etc/hosts, /etc/fstab and the firewall': '/etc/hosts, /etc/fstab, 방화벽 원상 복구',
  'remove the installation': '설치 내용 제거',
  'delete the account {account}': '{account} 계정 삭제',
  'delete the secrets and the state of hpcha-tui': 'hpcha-tui의 비밀 값과 상태 삭제',
  'delete the secrets of hpcha-tui': 'hpcha-tui의 비밀 값 삭제',
  "delete the cluster's secrets on the removed hosts": '제거한 호스트에서 클러스터의 비밀 값 삭제',
  'delete the packages and the data': '패키지와 데이터 삭제',
  'purge the packages of {service}': '{service} 패키지 완전 삭제',
  'delete {paths}': '{paths} 삭제',
  'uninstall {target}': '{target} 설치 제거',
  "All data on {hosts}: users' files on the volume, the databases, the job queue and the secrets.":
    '{hosts}의 모든 데이터(볼륨의 사용자 파일, 데이터베이스, 작업 큐, 비밀 값)를 잃습니다.',
  'No stored data. The services stay down until setup is run again.':
    '저장된 데이터는 잃지 않습니다. setup을 다시 실행할 때까지 서비스가 중단됩니다.',
  removed: '제거',
  kept: '유지',
  'what setup has added': 'setup이 추가한 것',
  'the units, programs, firewall tables and system settings of hpcha-tui':
    'hpcha-tui의 유닛, 프로그램, 방화벽 테이블, 시스템 설정',
  'the mount, and the entries in /etc/fstab and /etc/hosts': '마운트, /etc/fstab과 /etc/hosts의 항목',
  'the packages and settings of Gluster, MariaDB, Redis, Slurm, nginx, keepalived':
    'Gluster, MariaDB, Redis, Slurm, nginx, keepalived의 패키지와 설정',
  'the brick {path}': '브릭 {path}',
  'the databases, the job queue, the secrets and the certificates': '데이터베이스, 작업 큐, 비밀 값, 인증서',
  'the backups in {path}, the audit log and all other logs': '{path}의 백업, 감사 로그와 그 밖의 로그',
  'all other packages, such as chrony, etcd, Prometheus and libraries':
    'chrony, etcd, Prometheus, 라이브러리 등 그 밖의 패키지',
  'accounts, ssh keys, the time zone, copied files, ufw and firewalld rules':
    '계정, ssh 키, 시간대, 복사한 파일, ufw와 firewalld 규칙',
  '--address needs the name of the host': '--address에는 호스트 이름이 필요합니다',
  '{host} is still a member of the cluster': '{host}은(는) 아직 클러스터의 구성원입니다',
  'take it out first: hpcha-tui node remove {host}': '먼저 클러스터에서 제거하십시오: hpcha-tui node remove {host}',
  'a host that has left the cluster needs its name and its IPv4 address':
    '클러스터에서 제거된 서버는 이름과 IPv4 주소를 지정해야 합니다',
}));
