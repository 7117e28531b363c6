// The help of the commands for planned work on hosts.

import type {HelpTable} from './command-help.ts';

const otherAddressOptions = {
  '--storage-address': {en: 'Its address in the storage network', ko: '스토리지 네트워크의 주소'},
  '--public-address': {en: "A controller's address in the users' network", ko: '사용자 네트워크에서 컨트롤러의 주소'},
};

export const maintenanceHelp: HelpTable = {
  'can-stop': {
    summary: {en: 'check whether a controller can be stopped safely', ko: '컨트롤러를 안전하게 중지할 수 있는지 확인'},
    description: {
      en: 'Show what would fail over or stop if this controller went down now. Nothing is changed.',
      ko: '이 컨트롤러가 지금 멈추면 무엇이 페일오버되거나 중단되는지 표시합니다. 아무것도 바꾸지 않습니다.',
    },
    inputs: {host: {en: 'controller name', ko: '컨트롤러 이름'}},
    exitCodes: {
      en: '0 safe, 1 no fault tolerance would remain, 2 a service would stop or its state is unknown',
      ko: '0 안전, 1 추가 장애를 견딜 수 없게 됨, 2 서비스가 중단되거나 상태 확인 불가',
    },
    examples: ['can-stop server2'],
  },
  node: {
    summary: {en: 'add, replace or remove controllers and compute nodes', ko: '컨트롤러와 계산 노드 추가, 교체, 제거'},
    description: {
      en: 'Add, replace or remove hosts while the cluster is running. These commands also update the configuration file, and save its previous version as FILE.before.',
      ko: '운영 중에 서버를 추가, 교체, 제거합니다. 설정 파일도 함께 수정하며 이전 내용은 FILE.before에 저장합니다.',
    },
  },
  'node add': {
    summary: {en: 'add freshly installed hosts to the cluster', ko: '새로 설치한 서버를 클러스터에 추가'},
    description: {
      en: 'Add one controller, or any number of compute nodes. --address and --like are required unless the hosts are already in the configuration file.',
      ko: '컨트롤러 한 대 또는 여러 계산 노드를 추가합니다. 설정 파일에 아직 없는 서버라면 --address와 --like가 필요합니다.',
    },
    inputs: {
      hosts: {en: 'host name, or a range of compute nodes', ko: '호스트 이름 또는 계산 노드 범위'},
      '--address': {
        en: 'IP address of the first host; the others get consecutive addresses',
        ko: '첫 서버의 IP 주소. 나머지는 연속된 주소를 사용',
      },
      ...otherAddressOptions,
      '--like': {en: 'existing host whose role and settings are copied', ko: '역할과 설정을 복사할 기존 서버'},
    },
    examples: [
      'node add server4 --address 192.168.1.104 --like server3',
      "node add 'node[002-016]' --address 192.168.1.202 --like node001",
    ],
  },
  'node replace': {
    summary: {en: 'replace a failed host with a freshly installed one', ko: '고장 난 서버를 새로 설치한 서버로 교체'},
    inputs: {
      host: {
        en: 'name of the failed host, or several with commas if they keep their names',
        ko: '고장 난 서버의 이름. 이름을 그대로 쓰면 쉼표로 여러 대 지정 가능',
      },
      '--with': {en: 'name of the replacement, if it differs', ko: '새 서버의 이름(다를 때)'},
      '--address': {
        en: 'IP address of the replacement, if it differs; needs --with',
        ko: '새 서버의 IP 주소(다를 때). --with 필요',
      },
      ...otherAddressOptions,
    },
    examples: ['node replace server2', 'node replace server2 --with server6 --address 192.168.1.106'],
  },
  'node remove': {
    summary: {en: 'remove hosts from the cluster', ko: '서버를 클러스터에서 제거'},
    description: {
      en: "Remove hosts from every service and from the configuration file. The cluster's secrets are deleted from those that are reachable. Their data stays.",
      ko: '서버를 모든 서비스와 설정 파일에서 제거합니다. 접속 가능한 서버에서는 클러스터의 비밀 값을 삭제합니다. 데이터는 남습니다.',
    },
    inputs: {hosts: {en: 'host name, or a range of compute nodes', ko: '호스트 이름 또는 계산 노드 범위'}},
    examples: ['node remove server4 --dry-run'],
  },
  updates: {
    summary: {en: 'list pending updates and reboots', ko: '미적용 업데이트와 필요한 재부팅 표시'},
    description: {
      en: 'List the pending updates of all hosts, the security updates among them, and why a host needs a reboot. Hosts with the same result share a line.',
      ko: '모든 호스트의 미적용 업데이트와 그중 보안 업데이트, 재부팅이 필요한 이유를 표시합니다. 결과가 같은 호스트는 한 줄로 묶습니다.',
    },
    examples: ['updates', 'updates --json'],
  },
  upgrade: {
    summary: {en: 'upgrade packages or the operating system release', ko: '패키지 또는 운영체제 릴리스 업그레이드'},
    description: {
      en: 'Upgrade the packages on one controller at a time, then on the compute nodes. With --to, upgrade to the next operating system release, which stops all services.',
      ko: '컨트롤러를 한 대씩, 이어서 계산 노드의 패키지를 업그레이드합니다. --to를 지정하면 운영체제를 다음 릴리스로 올리며, 그동안 모든 서비스가 중지됩니다.',
    },
    inputs: {
      '--reboot': {
        en: 'also reboot every host in turn; a compute node reboots when its jobs have finished',
        ko: '모든 호스트를 차례로 재부팅(계산 노드는 작업이 끝난 뒤 재부팅)',
      },
      '--if-needed': {
        en: 'skip the controllers that are up to date, and reboot only the hosts that need it',
        ko: '최신 상태인 컨트롤러는 건너뛰고, 필요한 호스트만 재부팅',
      },
      '--to': {en: 'next release of the distribution', ko: '배포판의 다음 릴리스'},
      '--empty-queue': {
        en: 'if the new Slurm cannot read the old state: keep the accounts, export the job history and start with an empty queue',
        ko: '새 Slurm이 이전 상태를 읽지 못할 때: 어카운트는 유지하고 작업 이력은 내보낸 뒤 빈 큐로 시작',
      },
    },
    examples: ['upgrade --dry-run', 'upgrade --reboot --if-needed', 'upgrade --to 13'],
  },
  rotate: {
    summary: {en: 'replace passwords and keys while the cluster runs', ko: '운영 중에 비밀번호와 키를 교체'},
    description: {
      en: 'Generate new values for one group of secrets, give them to every service that uses them, and remove the old ones. New passwords are written to the configuration file. If a run is interrupted, the same command finishes it.',
      ko: '한 그룹의 비밀 값을 새로 생성하여 이를 사용하는 모든 서비스에 적용하고 이전 값을 제거합니다. 새 비밀번호는 설정 파일에 기록합니다. 실행이 중단되면 같은 명령으로 마칠 수 있습니다.',
    },
    inputs: {
      secret: {
        en: 'database, redis, monitor, munge, web, second-factor, web-ca, slurm-ca, galera-ca, gluster-ca, vip-ssh, catch-up or backup',
        ko: 'database, redis, monitor, munge, web, second-factor, web-ca, slurm-ca, galera-ca, gluster-ca, vip-ssh, catch-up, backup 중 하나',
      },
      '--from-config': {
        en: 'apply the passwords that you have set in the configuration, instead of generating them',
        ko: '비밀번호를 생성하지 않고 설정에 직접 지정한 값을 적용',
      },
    },
    examples: ['rotate munge --dry-run', 'rotate database', 'rotate redis --from-config'],
  },
  uninstall: {
    summary: {en: 'remove what setup added to the hosts', ko: 'setup이 서버에 추가한 것을 제거'},
    description: {
      en: 'Stop the cluster and remove its units, programs and system settings from every host. Packages and data are kept unless --purge is given. With a host name, clean only that host, which must have left the cluster.',
      ko: '클러스터를 중지하고 모든 서버에서 유닛, 프로그램, 시스템 설정을 제거합니다. --purge를 지정하지 않으면 패키지와 데이터는 남깁니다. 호스트 이름을 지정하면 이미 클러스터에서 제거된 그 서버만 정리합니다.',
    },
    inputs: {
      host: {en: 'a host that node remove or node replace took out', ko: 'node remove 또는 node replace로 제거한 서버'},
      '--address': {en: 'IP address of that host', ko: '해당 서버의 IP 주소'},
      '--purge': {
        en: "also delete the services' packages, users' files on the volume, the databases, the job queue and the secrets",
        ko: '서비스 패키지, 볼륨의 사용자 파일, 데이터베이스, 작업 큐, 비밀 값도 삭제',
      },
    },
    examples: ['uninstall --dry-run', 'uninstall server4 --address 192.168.1.104 --purge'],
  },
};
