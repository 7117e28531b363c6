// The help of the commands that deploy, start, stop or adopt a cluster.

import {type HelpTable, overwrite} from './command-help.ts';

const skipPhase = {'--skip-phase': {en: 'skip this phase', ko: '이 단계 제외'}};

export const deploymentHelp: HelpTable = {
  setup: {
    summary: {en: 'deploy the cluster, or apply configuration changes', ko: '클러스터 배포 또는 설정 변경 적용'},
    description: {
      en: 'Install and configure all services on all hosts (phases 0 to 7). After an edit of the configuration, it applies only that change, even while a minority of the controllers is down. Without an edit, it checks all settings and repairs what differs.',
      ko: '모든 서버에 모든 서비스를 설치하고 설정합니다(0~7단계). 설정을 고친 뒤에는 그 변경만 적용하며, 과반수의 컨트롤러만 동작해도 됩니다. 고친 것이 없으면 모든 설정을 확인하고 다른 부분을 복구합니다.',
    },
    inputs: {
      '--all': {
        en: 'check and repair all settings, also after an edit',
        ko: '설정을 고친 뒤에도 모든 설정을 확인하고 복구',
      },
      '--nodes': {en: 'limit the compute nodes to this list', ko: '계산 노드를 이 목록으로 한정'},
      '--skip-base': {en: 'skip phase 0, which prepares the hosts', ko: '서버를 준비하는 0단계 제외'},
      '--skip-multihead': {
        en: 'run only phase 0, and deploy no service',
        ko: '0단계만 실행하고 서비스는 배포하지 않음',
      },
      ...skipPhase,
    },
    examples: ['setup --dry-run', 'setup --yes', "setup --nodes 'node[001-064]'"],
  },
  start: {
    summary: {
      en: 'start stopped services, or run selected setup phases',
      ko: '중지된 서비스 시작 또는 일부 단계만 적용',
    },
    description: {
      en: 'Start stopped services. This runs the same phases as setup, so it also installs and reconfigures anything that differs from the configuration. The phases are 0 prepare, 1 glusterfs, 2 mariadb, 3 redis, 4 slurm, 5 keepalived, 6 web and 7 verify.',
      ko: '중지된 서비스를 시작합니다. setup과 같은 단계를 실행하므로 설정과 다른 부분은 설치하거나 다시 설정합니다. 단계는 0 준비, 1 glusterfs, 2 mariadb, 3 redis, 4 slurm, 5 keepalived, 6 web, 7 검증입니다.',
    },
    inputs: {
      '--degraded': {
        en: 'while a controller is down: start the services on the others, except MariaDB, and change no configuration',
        ko: '컨트롤러가 다운된 동안 나머지 컨트롤러에서 MariaDB를 제외한 서비스를 시작(설정은 적용하지 않음)',
      },
      '--phase': {en: 'run only this phase', ko: '이 단계만 실행'},
      '--start-phase': {en: 'first phase (default: 0)', ko: '첫 단계(기본: 0)'},
      '--end-phase': {en: 'last phase (default: 7)', ko: '마지막 단계(기본: 7)'},
      ...skipPhase,
    },
    examples: ['start', 'start --degraded', 'start --phase 4', 'start --start-phase 2 --end-phase 5 --dry-run'],
  },
  discover: {
    summary: {en: 'generate a configuration from an existing cluster', ko: '기존 클러스터에서 설정 파일 생성'},
    description: {
      en: 'Inspect an existing cluster through one of its head nodes and write a configuration file for it. Nothing on the cluster is changed.',
      ko: '헤드 노드 한 대를 통해 기존 클러스터를 조회하고 설정 파일을 생성합니다. 클러스터는 바꾸지 않습니다.',
    },
    inputs: {
      host: {en: 'a head node, as [USER@]HOST[:PORT]', ko: '헤드 노드, [USER@]HOST[:PORT] 형식'},
      '--output': {
        en: 'file to create (default: my_multihead_cluster.yaml)',
        ko: '생성할 파일(기본: my_multihead_cluster.yaml)',
      },
      ...overwrite,
      '--identity': {
        en: 'SSH private key (default: ssh-agent and the standard keys in ~/.ssh)',
        ko: 'SSH 개인 키(기본: ssh-agent와 ~/.ssh의 기본 키)',
      },
      '--known-hosts': {en: 'file to use instead of ~/.ssh/known_hosts', ko: '~/.ssh/known_hosts 대신 쓸 파일'},
      '--accept-new': {en: 'trust and save unknown host keys', ko: '처음 보는 호스트 키를 신뢰하고 저장'},
      '--vip': {en: 'the VIP, if keepalived has none or several', ko: 'VIP(keepalived에 없거나 여러 개일 때)'},
      '--volume': {en: 'the Gluster volume, if there are several', ko: 'Gluster 볼륨(여러 개일 때)'},
    },
    exitCodes: {en: '0 success, 1 the file is incomplete and needs review', ko: '0 성공, 1 파일이 불완전해 검토 필요'},
    examples: ['discover root@server1', 'discover admin@192.168.1.101:2222 --output site.yaml'],
  },
  bundle: {
    summary: {en: 'download packages for an offline installation', ko: '폐쇄망 설치용 패키지 다운로드'},
    description: {
      en: 'Download all required packages and hpcha-tui itself into one directory, for hosts without Internet access. Set packages.offline to that directory.',
      ko: '인터넷에 접속할 수 없는 서버를 위해 필요한 패키지와 hpcha-tui를 한 디렉터리에 내려받습니다. 그 디렉터리를 packages.offline에 지정하십시오.',
    },
    inputs: {
      '--release': {
        en: 'operating system of the hosts, such as debian-12, 22.04 or jammy',
        ko: '서버의 운영체제. 예: debian-12, 22.04, jammy',
      },
      '--output': {
        en: 'output directory; packages already in it are reused (default: hpcha-bundle-SYSTEM)',
        ko: '저장할 디렉터리. 이미 받은 패키지는 재사용(기본: hpcha-bundle-SYSTEM)',
      },
      '--mirror': {en: 'package mirror to use instead of the default', ko: '기본 저장소 대신 쓸 패키지 미러'},
      '--add': {en: 'additional packages, separated by commas', ko: '추가 패키지(쉼표로 구분)'},
      '--apps': {en: 'include the desktop and Jupyter packages', ko: '데스크톱과 Jupyter 패키지 포함'},
    },
    required: ['--release'],
    examples: ['bundle --release debian-12', 'bundle --release 22.04 --output offline --add htop,tmux'],
  },
};
