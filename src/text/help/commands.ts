// The help of every command: `--help`, the man page and docs/reference/commands.md are all made from this table.
// Commands that are generated from an action form take their texts from src/text/action-forms.ts and have only their
// examples here.

import type {Message, Messages} from '../../core/message.ts';
import {exitCodeHelp} from './layout.ts';
import {powerHelp} from './power.ts';
import {workloadHelp} from './workload.ts';

export type CommandHelp = {
  /** A short phrase for lists of commands. */
  readonly summary?: Message;
  /** Full sentences for the command's own page. */
  readonly description?: Message;
  /** Descriptions of arguments by name, and of options by their long flag. */
  readonly inputs?: Messages;
  readonly required?: readonly string[];
  /** Default: the exit codes of a run if the command has `--confirm`, otherwise plain success. */
  readonly exitCodes?: Message;
  /** Shell lines without the program's name. A group of commands shows the first example of each subcommand. */
  readonly examples?: readonly string[];
};

type HelpTable = Readonly<Record<string, CommandHelp>>;

const otherAddressOptions = {
  '--storage-address': {en: 'Its address in the storage network', ko: '스토리지 네트워크의 주소'},
  '--public-address': {en: "A controller's address in the users' network", ko: '사용자 네트워크에서 컨트롤러의 주소'},
};

const runId = {
  id: {en: 'run ID or a prefix of it (default: the latest run)', ko: '실행 ID 또는 그 앞부분(기본: 가장 최근 실행)'},
};
const skipPhase = {'--skip-phase': {en: 'skip this phase', ko: '이 단계 제외'}};
const overwrite = {'--force': {en: 'overwrite the output file if it exists', ko: '저장할 파일이 이미 있으면 덮어씀'}};

const program: CommandHelp = {
  summary: {
    en: 'deploy, monitor and operate an HPC cluster with redundant head nodes',
    ko: '헤드 노드를 다중화한 HPC 클러스터의 배포, 모니터링, 운영',
  },
  description: {
    en: 'Deploy, monitor and operate an HPC cluster with redundant head nodes. Without a command, hpcha-tui opens the interactive console, or prints the status if no terminal is attached.',
    ko: '헤드 노드를 다중화한 HPC 클러스터를 배포, 모니터링, 운영합니다. 명령 없이 실행하면 콘솔을 열고, 터미널이 없으면 상태를 출력합니다.',
  },
  inputs: {
    '--operate': {en: 'start in operate mode, which allows changes', ko: '변경이 가능한 운영 모드로 시작'},
    '--plain': {en: 'line-by-line output for screen readers', ko: '스크린 리더용 줄 단위 출력'},
    '--theme': {en: 'colour theme', ko: '색상 테마'},
    '--no-bell': {
      en: 'do not ring the bell when the status gets worse (same as HPCHA_BELL=off)',
      ko: '상태가 나빠져도 소리를 내지 않음(HPCHA_BELL=off와 같음)',
    },
  },
  exitCodes: {
    en: '0 success, 1 to 3 depending on the command, 130 cancelled',
    ko: '0 성공, 1~3 명령별 의미, 130 중단됨',
  },
  examples: ['config init', 'setup', 'status', '--operate'],
};

const configuration: HelpTable = {
  config: {
    summary: {en: 'create, check and query the configuration file', ko: '설정 파일 생성, 검증, 조회'},
  },
  'config init': {
    summary: {en: 'create a commented example file', ko: '주석이 달린 예제 파일 생성'},
    description: {
      en: 'Create a commented configuration file with random passwords and mode 0600. An existing file is never overwritten. With --lang ko, the comments are in Korean.',
      ko: '무작위 비밀번호와 주석이 든 설정 파일을 모드 0600으로 생성합니다. 기존 파일은 덮어쓰지 않습니다. --lang ko를 지정하면 주석이 한국어로 작성됩니다.',
    },
    inputs: {
      file: {
        en: 'file to create (default: my_multihead_cluster.yaml)',
        ko: '생성할 파일(기본: my_multihead_cluster.yaml)',
      },
      '--inventory': {
        en: 'take the hosts from this Ansible inventory',
        ko: '이 Ansible 인벤토리에서 서버 목록을 가져옴',
      },
      '--controllers': {en: 'group of the controllers (default: controllers)', ko: '컨트롤러 그룹(기본: controllers)'},
      '--witness': {en: 'group of the witness (default: witness)', ko: '감시 노드 그룹(기본: witness)'},
      '--compute': {en: 'group of the compute nodes (default: compute)', ko: '계산 노드 그룹(기본: compute)'},
      '--login': {en: 'group of the login nodes (default: login)', ko: '로그인 노드 그룹(기본: login)'},
    },
    examples: [
      'config init',
      'config init staging.yaml --lang ko',
      'config init --inventory hosts.ini --controllers head',
    ],
  },
  'config inventory': {
    summary: {en: 'print the hosts as an Ansible inventory', ko: '서버 목록을 Ansible 인벤토리로 출력'},
    description: {
      en: 'Print an Ansible inventory in YAML, with the groups controllers, witness, compute and login. It contains no passwords.',
      ko: 'controllers, witness, compute, login 그룹으로 구성된 Ansible 인벤토리를 YAML로 출력합니다. 비밀번호는 포함하지 않습니다.',
    },
    examples: ['config inventory'],
  },
  'config check': {
    summary: {en: 'validate the file without contacting any host', ko: '서버에 접속하지 않고 설정 파일 검증'},
    inputs: {
      '--all': {
        en: 'do not group similar messages, and list every key of a legacy file',
        ko: '비슷한 메시지를 묶지 않고, 이전 형식 파일의 키를 모두 표시',
      },
    },
    examples: ['config check', 'config check --config staging.yaml --all'],
  },
  'config get': {
    summary: {en: 'print one value, for use in scripts', ko: '스크립트에서 쓸 값 하나 출력'},
    inputs: {
      key: {en: 'key path; the keys of legacy files also work', ko: '키 경로. 이전 형식의 키도 사용 가능'},
      '--reveal': {en: 'print secrets instead of hiding them', ko: '비밀 값도 그대로 출력'},
    },
    exitCodes: {en: '0 success, 1 the key is not set', ko: '0 성공, 1 값이 설정되어 있지 않음'},
    examples: ['config get network.vip', "config get 'nodes.controllers[].hostname'"],
  },
  'config import': {
    summary: {en: 'convert a legacy file to the current format', ko: '이전 형식의 파일을 현재 형식으로 변환'},
    description: {
      en: 'Convert a configuration file of the legacy shell scripts to the current format. The original is not changed.',
      ko: '이전 셸 스크립트의 설정 파일을 현재 형식으로 변환합니다. 원본은 바꾸지 않습니다.',
    },
    inputs: {
      old: {en: 'legacy configuration file', ko: '이전 형식의 설정 파일'},
      '--output': {
        en: 'file to create (default: the original name with .new before the extension)',
        ko: '생성할 파일(기본: 원본의 확장자 앞에 .new를 붙인 이름)',
      },
      ...overwrite,
    },
    examples: ['config import old.yaml --output my_multihead_cluster.yaml'],
  },
  'config absorb': {
    summary: {en: 'import settings that were edited on the hosts', ko: '서버에서 직접 수정한 설정을 설정 파일에 반영'},
    description: {
      en: 'Add settings that were edited manually on the hosts to the configuration file. The previous version is saved as FILE.before. No host is changed.',
      ko: '서버에서 직접 수정한 설정을 설정 파일에 추가합니다. 이전 내용은 FILE.before에 저장하며 서버는 바꾸지 않습니다.',
    },
    inputs: {'--dry-run': {en: 'only list the settings', ko: '설정을 표시만 함'}},
    exitCodes: {en: '0 success, 1 some settings could not be imported', ko: '0 성공, 1 일부 설정을 반영하지 못함'},
    examples: ['config absorb --dry-run'],
  },
  'config schema': {
    summary: {en: 'print the JSON Schema of the file', ko: '설정 파일의 JSON 스키마 출력'},
    examples: ['config schema > cluster.schema.json'],
  },
  'config sudoers': {
    summary: {en: 'print a sudoers file for a read-only account', ko: '보기 전용 계정의 sudoers 파일 출력'},
    inputs: {user: {en: 'account name (default: hpcha-watch)', ko: '계정 이름(기본: hpcha-watch)'}},
    examples: ['config sudoers monitor'],
  },
  'config path': {
    summary: {en: 'print the path of the file that would be used', ko: '사용할 설정 파일의 경로 출력'},
    examples: ['config path'],
  },
};

const deployment: HelpTable = {
  setup: {
    summary: {en: 'deploy the cluster, or apply configuration changes', ko: '클러스터 배포 또는 설정 변경 적용'},
    description: {
      en: 'Install and configure all services on all hosts (phases 0 to 7). Run it again after you edit the configuration or fix a failure. It is idempotent: completed work is skipped.',
      ko: '모든 서버에 모든 서비스를 설치하고 설정합니다(0~7단계). 설정을 고쳤거나 실패 원인을 해결했으면 다시 실행하십시오. 이미 완료된 부분은 건너뜁니다.',
    },
    inputs: {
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
      '--phase': {en: 'run only this phase', ko: '이 단계만 실행'},
      '--start-phase': {en: 'first phase (default: 0)', ko: '첫 단계(기본: 0)'},
      '--end-phase': {en: 'last phase (default: 7)', ko: '마지막 단계(기본: 7)'},
      ...skipPhase,
    },
    examples: ['start', 'start --phase 4', 'start --start-phase 2 --end-phase 5 --dry-run'],
  },
  stop: {
    summary: {en: 'stop all services, or one, in a safe order', ko: '전체 또는 서비스 하나를 안전한 순서로 중지'},
    inputs: {
      '--service': {
        en: 'stop only this service: glusterfs, mariadb, redis, slurm, keepalived or web',
        ko: '이 서비스만 중지: glusterfs, mariadb, redis, slurm, keepalived, web',
      },
    },
    examples: ['stop --service web', "stop --yes --confirm my-cluster --reason 'power work'"],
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
  adopt: {
    summary: {en: 'manage a cluster that was built by other means', ko: '다른 방법으로 구축한 클러스터 인수'},
    examples: ['adopt --dry-run', 'adopt'],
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

const monitoring: HelpTable = {
  status: {
    summary: {en: 'check the health of the whole cluster', ko: '클러스터 전체 상태 점검'},
    description: {
      en: 'Check every service on every controller, and print the findings with their remedies. The exit code is the overall status, so the command can serve as a monitoring check.',
      ko: '모든 컨트롤러의 모든 서비스를 점검하고 진단 결과와 조치를 출력합니다. 종료 코드가 전체 상태이므로 모니터링 점검에 쓸 수 있습니다.',
    },
    inputs: {
      '--all': {en: 'also show the details of every controller', ko: '컨트롤러별 세부 항목도 표시'},
      '--format': {
        en: 'nagios prints one line for a monitoring system; the others are the formats of the legacy script',
        ko: 'nagios는 모니터링 시스템용 한 줄을 출력하고, 나머지는 이전 스크립트의 형식입니다',
      },
      '--keep': {
        en: 'keep a background monitor for ten minutes, so that repeated calls return a cached result while the status is ok',
        ko: '10분 동안 백그라운드에서 감시해, 정상인 동안에는 같은 명령에 캐시된 결과를 반환',
      },
      '--service': {
        en: 'check only this service: glusterfs, mariadb, redis, slurm, keepalived, web or host',
        ko: '이 서비스만 점검: glusterfs, mariadb, redis, slurm, keepalived, web, host',
      },
    },
    exitCodes: exitCodeHelp.health,
    examples: ['status', 'status --service mariadb --all', 'status --json --keep', 'status --format nagios'],
  },
  doctor: {
    summary: {en: 'check the hosts for common problems', ko: '호스트의 흔한 문제 점검'},
    description: {
      en: 'Check disks, names, clocks, the network, ports and packages on every host, before or after setup. Nothing is changed. Each problem is printed with its fix.',
      ko: 'setup 전후에 모든 호스트의 디스크, 이름, 시계, 네트워크, 포트, 패키지를 점검합니다. 아무것도 변경하지 않으며, 문제마다 해결 방법을 함께 표시합니다.',
    },
    exitCodes: exitCodeHelp.health,
    examples: ['doctor', 'doctor --json'],
  },
  health: {
    summary: {en: 'check the web services on every controller', ko: '컨트롤러별 웹 서비스 점검'},
    inputs: {
      '--output': {en: 'output format; default: table', ko: '출력 형식. 기본: table'},
      '--service': {
        en: 'check only this web service: auth, jobs, files, metrics, realtime, dashboard, monitoring or admin',
        ko: '이 웹 서비스만 점검: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin',
      },
    },
    exitCodes: exitCodeHelp.health,
    examples: ['health', 'health --service auth --output json'],
  },
  logs: {
    summary: {
      en: 'show the merged systemd journals of all controllers',
      ko: '모든 컨트롤러의 systemd 저널을 합쳐 표시',
    },
    inputs: {
      '--unit': {en: 'only this unit, such as mariadb', ko: '이 유닛만. 예: mariadb'},
      '--host': {en: 'only this controller', ko: '이 컨트롤러만'},
      '--since': {
        en: 'period to show, such as 90s, 10min or 2h, up to 1d (default: the last 500 lines of each controller)',
        ko: '조회 기간. 예: 90s, 10min, 2h, 최대 1d(기본: 컨트롤러별 마지막 500줄)',
      },
      '--priority': {en: 'minimum priority, such as err or warning', ko: '최소 심각도. 예: err, warning'},
      '--grep': {
        en: 'only lines that contain these words; a leading ! excludes them instead',
        ko: '이 단어가 있는 줄만. 앞에 !를 붙이면 제외',
      },
      '--follow': {en: 'keep printing new lines until Ctrl-C', ko: 'Ctrl-C를 누를 때까지 새 로그 표시'},
    },
    examples: ['logs --since 10min --priority warning', 'logs --unit mariadb --host server2 --follow'],
  },
  incidents: {
    summary: {en: 'list past and current incidents', ko: '장애 이력 표시'},
    description: {
      en: 'List the incidents that the controllers recorded, and those that a console on this host recorded.',
      ko: '컨트롤러가 기록한 장애와 이 서버의 콘솔이 기록한 장애를 표시합니다.',
    },
    inputs: {
      '--markdown': {en: 'print Markdown, for a ticket', ko: '티켓에 붙여 넣을 Markdown으로 출력'},
      '--local': {en: 'do not contact the controllers', ko: '컨트롤러에 접속하지 않음'},
    },
    examples: ['incidents'],
  },
  'incidents show': {
    summary: {en: 'show the cause, timeline and downtime of an incident', ko: '장애의 원인, 경과, 중단 시간 표시'},
    inputs: {id: {en: 'incident ID, a part of it, or "last"', ko: '장애 ID, 그 일부 또는 last'}},
    examples: ['incidents show last --markdown'],
  },
  replay: {
    summary: {en: 'replay a console recording', ko: '콘솔 녹화 재생'},
    description: {
      en: 'Replay a console recording. No access to the cluster is needed. Without a terminal, the events are printed as text.',
      ko: '콘솔 녹화를 재생합니다. 클러스터에 접속할 필요가 없습니다. 터미널이 없으면 이벤트를 텍스트로 출력합니다.',
    },
    inputs: {
      file: {
        en: 'recording; omit it to list the recordings on this host',
        ko: '녹화 파일. 생략하면 이 서버의 녹화 목록 표시',
      },
      '--speed': {en: 'playback speed, from 0.25 to 64 (default: 1)', ko: '재생 속도, 0.25~64(기본: 1)'},
      '--judge': {
        en: 'evaluate the recorded readings with the current rules, and show where the status differs',
        ko: '녹화된 측정값을 현재 규칙으로 다시 판정해 달라진 부분 표시',
      },
    },
    examples: ['replay', 'replay failover.hpcha --speed 4'],
  },
};

const maintenance: HelpTable = {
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
  maintenance: {
    summary: {en: 'take a controller out of service, or return it', ko: '컨트롤러를 서비스에서 제외하거나 복귀'},
    inputs: {
      'on|off': {en: 'on begins maintenance; off ends it', ko: 'on은 유지보수 시작, off는 종료'},
      host: {en: 'controller name', ko: '컨트롤러 이름'},
      '--hours': {
        en: 'expected duration, for information only: maintenance lasts until you run maintenance off (default: 2)',
        ko: '예상 시간(참고용). 유지보수는 maintenance off를 실행해야 끝남(기본: 2)',
      },
    },
    examples: ["maintenance on server2 --hours 4 --reason 'BIOS update'", 'maintenance off server2'],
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
      host: {en: 'name of the failed host', ko: '고장 난 서버의 이름'},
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
      en: "Remove hosts from every service and from the configuration file. Their disks keep their data and the cluster's passwords.",
      ko: '서버를 모든 서비스와 설정 파일에서 제거합니다. 해당 서버의 디스크에는 데이터와 클러스터 비밀번호가 남습니다.',
    },
    inputs: {hosts: {en: 'host name, or a range of compute nodes', ko: '호스트 이름 또는 계산 노드 범위'}},
    examples: ['node remove server4 --dry-run'],
  },
  upgrade: {
    summary: {en: 'upgrade packages or the operating system release', ko: '패키지 또는 운영체제 릴리스 업그레이드'},
    description: {
      en: 'Upgrade the packages on one controller at a time, then on the compute nodes. With --to, upgrade to the next operating system release, which stops all services.',
      ko: '컨트롤러를 한 대씩, 이어서 계산 노드의 패키지를 업그레이드합니다. --to를 지정하면 운영체제를 다음 릴리스로 올리며, 그동안 모든 서비스가 중지됩니다.',
    },
    inputs: {
      '--to': {en: 'next release of the distribution', ko: '배포판의 다음 릴리스'},
      '--empty-queue': {
        en: 'if the new Slurm cannot read the old state: keep the accounts, export the job history and start with an empty queue',
        ko: '새 Slurm이 이전 상태를 읽지 못할 때: 어카운트는 유지하고 작업 이력은 내보낸 뒤 빈 큐로 시작',
      },
    },
    examples: ['upgrade --dry-run', 'upgrade --to 13'],
  },
  rotate: {
    summary: {en: 'replace passwords and keys while the cluster runs', ko: '운영 중에 비밀번호와 키를 교체'},
    description: {
      en: 'Generate new values for one group of secrets, give them to every service that uses them, and remove the old ones. New passwords are written to the configuration file. If a run is interrupted, the same command finishes it.',
      ko: '한 그룹의 비밀 값을 새로 생성하여 이를 사용하는 모든 서비스에 적용하고 이전 값을 제거합니다. 새 비밀번호는 설정 파일에 기록합니다. 실행이 중단되면 같은 명령으로 마칠 수 있습니다.',
    },
    inputs: {
      secret: {
        en: 'database, redis, monitor, munge, web, second-factor, web-ca, slurm-ca, vip-ssh or backup',
        ko: 'database, redis, monitor, munge, web, second-factor, web-ca, slurm-ca, vip-ssh, backup 중 하나',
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
  'restart-galera': {
    summary: {en: 'restart the Galera nodes one at a time', ko: 'Galera 노드를 한 대씩 재시작'},
    examples: ['restart-galera'],
  },
};

const operations: HelpTable = {
  'failover-vip': {
    summary: {en: 'move the VIP to another controller', ko: 'VIP를 다른 컨트롤러로 이동'},
    examples: ['failover-vip', 'failover-vip --to server2'],
  },
  'takeover-slurm': {
    summary: {en: 'make a standby slurmctld active', ko: '대기 slurmctld를 활성으로 전환'},
    examples: ['takeover-slurm --to server2'],
  },
  'switch-redis': {examples: ['switch-redis --to server3']},
  'align-primary': {
    summary: {en: 'put the VIP and the active slurmctld on one host', ko: 'VIP와 활성 slurmctld를 한 서버에 배치'},
    examples: ['align-primary', 'align-primary --to server1'],
  },
  'bootstrap-galera': {
    summary: {en: 'recover Galera when it has no Primary component', ko: 'Primary 컴포넌트가 없는 Galera 복구'},
    examples: ['bootstrap-galera --dry-run', 'bootstrap-galera'],
  },
  'resolve-split-brain': {examples: ['resolve-split-brain', 'resolve-split-brain --keep server1']},
  'heal-gluster': {
    summary: {en: 'start stopped bricks and heal the Gluster volume', ko: '중지된 브릭 시작과 Gluster 볼륨 자가 복구'},
    examples: ['heal-gluster'],
  },
  'settle-gluster-entry': {
    summary: {en: 'resolve a Gluster file in split-brain', ko: '스플릿 브레인 상태인 Gluster 파일 해결'},
    examples: ['settle-gluster-entry --path /home/kim/data.csv --keep server1'],
  },
  'replace-brick': {examples: ['replace-brick --host server3']},
  'repair-vip': {
    summary: {en: 'repair a duplicate, missing or orphaned VIP', ko: '중복되거나 없어진 VIP 복구'},
    examples: ['repair-vip --dry-run', 'repair-vip'],
  },
  backup: {
    summary: {en: 'make, list or verify backups', ko: '백업 실행, 목록 표시, 검증'},
    inputs: {
      'verify|list': {
        en: 'verify the newest dumps and snapshot by a test restore, or list the snapshots; omit it to make a backup',
        ko: '최신 덤프와 스냅샷을 시험 복원으로 검증(verify) 또는 스냅샷 목록 표시(list). 생략하면 백업 실행',
      },
    },
    examples: ['backup', 'backup list', 'backup verify'],
  },
  restore: {
    summary: {en: 'restore databases, files or the whole cluster', ko: '데이터베이스, 파일 또는 클러스터 전체 복원'},
    inputs: {
      '--all': {
        en: 'rebuild the whole cluster on freshly installed hosts from backup.repository',
        ko: '새로 설치한 서버에 backup.repository로 클러스터 전체를 복원',
      },
    },
    examples: [
      'restore --dry-run',
      'restore --database slurm_acct_db',
      'restore --path /mnt/glusterfs/home/kim/thesis',
      'restore --all',
    ],
  },
  'move-slurm-state': {
    summary: {en: "move Slurm's state to other storage", ko: 'Slurm 상태를 다른 스토리지로 이동'},
    examples: ['move-slurm-state --dry-run'],
  },
  'restore-slurm-state': {
    summary: {en: 'start Slurm from an older saved state', ko: '이전에 저장된 상태로 Slurm 시작'},
    examples: ['restore-slurm-state --dry-run'],
  },
  'slurm-node': {
    summary: {en: 'drain, resume or reboot compute nodes', ko: '계산 노드 drain, resume, 재부팅'},
    inputs: {
      '--why': {
        en: 'reason that sinfo shows for drain and reboot; --reason goes to the audit log instead',
        ko: 'drain과 reboot에서 sinfo에 표시할 이유. --reason은 감사 로그에 기록됨',
      },
    },
    examples: ["slurm-node --nodes node001 --mode drain --why 'bad DIMM'", 'slurm-node --nodes node001 --mode resume'],
  },
  'slurm-job': {examples: ['slurm-job --job 1234 --mode hold', 'slurm-job --job 1234 --mode limit --time 12h']},
  'slurm-reservation': {
    examples: [
      "slurm-reservation --name class --mode create --nodes 'node[001-004]' --time 2h --users kim",
      'slurm-reservation --name class --mode delete',
    ],
  },
  'acknowledge-lost-jobs': {examples: ['acknowledge-lost-jobs --dry-run', 'acknowledge-lost-jobs']},
  silence: {examples: ['silence --hours 2 --host server2', 'silence --hours 0']},
  'test-alerts': {examples: ['test-alerts']},
  'reset-web-password': {examples: ['reset-web-password --user admin']},
};

const history: HelpTable = {
  runs: {
    summary: {en: 'list, follow or cancel runs started on this host', ko: '이 서버에서 시작한 실행의 조회, 추적, 중단'},
    description: {
      en: 'Every operation that changes the cluster is executed as a run. Its log is stored on the host that started it.',
      ko: '클러스터를 변경하는 운영 작업은 모두 실행(run) 단위로 수행됩니다. 실행 기록은 실행을 시작한 서버에 저장됩니다.',
    },
  },
  'runs list': {summary: {en: 'list runs, newest first', ko: '실행 목록(최근 순)'}, examples: ['runs list']},
  'runs show': {
    summary: {en: 'print the full log of a run, with diffs', ko: '변경 내용을 포함한 실행 기록 전체 출력'},
    inputs: runId,
    examples: ['runs show', 'runs show 3f2a1c'],
  },
  'runs attach': {
    summary: {en: 'follow a run; Ctrl-C detaches without stopping it', ko: '실행 추적. Ctrl-C로 나가도 실행은 계속됨'},
    inputs: runId,
    exitCodes: exitCodeHelp.run,
    examples: ['runs attach'],
  },
  'runs cancel': {
    summary: {en: 'stop a run after its current steps', ko: '진행 중인 스텝까지만 마치고 실행 중단'},
    inputs: runId,
    examples: ['runs cancel 3f2a1c'],
  },
  'runs release': {
    summary: {en: 'release the stale lock of a run that crashed', ko: '비정상 종료된 실행이 남긴 잠금 해제'},
    inputs: {
      id: {en: 'run ID, needed only if several runs hold locks', ko: '실행 ID. 잠금을 가진 실행이 여럿일 때만 필요'},
    },
    examples: ['runs release'],
  },
  journal: {
    summary: {en: 'show the audit log', ko: '감사 로그 표시'},
    description: {
      en: 'Show who changed the cluster, when and why. The audit logs of all controllers and of this host are merged. The table shows the latest 30 entries; --json prints all of them.',
      ko: '누가 언제 왜 클러스터를 변경했는지 표시합니다. 모든 컨트롤러와 이 서버의 감사 로그를 합칩니다. 표에는 최근 30건이, --json에는 전체가 나옵니다.',
    },
    examples: ['journal', 'journal --json'],
  },
  'journal verify': {
    summary: {en: 'check the audit log for tampering', ko: '감사 로그 변조 확인'},
    exitCodes: {
      en: '0 intact, 2 a log was modified, 3 a log could not be read',
      ko: '0 정상, 2 변조됨, 3 읽지 못한 로그 있음',
    },
    examples: ['journal verify'],
  },
  undo: {examples: ['undo --run 3f2a1c --dry-run']},
  acknowledge: {examples: ["acknowledge --run 3f2a1c --reason 'disk replaced'"]},
};

const testing: HelpTable = {
  test: {
    summary: {en: 'test the cluster end to end', ko: '클러스터 전체 동작 테스트'},
    inputs: {
      '--all': {en: 'run every test (the default)', ko: '모든 테스트 실행(기본)'},
      '--test': {
        en: 'run only this test: glusterfs, mariadb, redis, slurm, keepalived, web or backup',
        ko: '이 테스트만 실행: glusterfs, mariadb, redis, slurm, keepalived, web, backup',
      },
      '--skip-test': {en: 'skip this test', ko: '이 테스트 제외'},
      '--report': {
        en: 'also write the results to this file, as JSON if its name ends in .json',
        ko: '결과를 파일에도 저장. 이름이 .json으로 끝나면 JSON 형식',
      },
      '--web-user': {
        en: 'Unix account for the web test (default: a temporary account)',
        ko: '웹 테스트에 쓸 Unix 계정(기본: 임시 계정)',
      },
    },
    examples: ['test --test slurm', 'test --skip-test keepalived --report results.json --yes'],
  },
  drill: {summary: {en: 'rehearse failures and measure the recovery', ko: '장애 훈련과 복구 시간 측정'}},
  'drill list': {
    summary: {en: 'list the drills with their predicted downtime', ko: '훈련 목록과 예상 중단 시간'},
    examples: ['drill list'],
  },
  'drill run': {
    summary: {en: 'run one drill', ko: '훈련 하나 실행'},
    description: {
      en: 'Inject one fault, measure the downtime and data loss, and recover automatically. Confirm a drill of class P or W with the name of its target. Class L runs only in a lab and is confirmed with the cluster name.',
      ko: '장애 하나를 주입해 중단 시간과 유실을 측정하고 자동으로 원상 복구합니다. P, W등급은 대상 이름으로 승인합니다. L등급은 시험 환경(lab) 전용이며 클러스터 이름으로 승인합니다.',
    },
    inputs: {
      id: {en: 'drill ID from drill list', ko: 'drill list에 나오는 훈련 ID'},
      '--target': {en: 'target controller (default: chosen by the drill)', ko: '대상 컨트롤러(기본: 훈련이 선택)'},
    },
    examples: ['drill run D01 --dry-run', 'drill run D01'],
  },
  'drill report': {
    summary: {en: 'show the report and timeline of a drill', ko: '훈련 보고서와 타임라인 표시'},
    inputs: {run: runId.id},
    examples: ['drill report'],
  },
  'drill history': {
    summary: {en: 'list past drills and trends in their downtime', ko: '훈련 이력과 중단 시간 추이'},
    inputs: {id: {en: 'show only this drill', ko: '이 훈련만 표시'}},
    examples: ['drill history', 'drill history D01'],
  },
  lab: {
    summary: {en: 'run a test cluster on this Linux host', ko: '이 Linux 서버에서 시험 환경(lab) 실행'},
    description: {
      en: 'Run controllers with real services in namespaces on this Linux host. Root privileges are required. hpcha-tui lab --help lists the lab commands.',
      ko: '실제 서비스를 실행하는 컨트롤러를 이 Linux 서버의 네임스페이스에 만듭니다. root 권한이 필요합니다. 명령 목록은 hpcha-tui lab --help에 있습니다.',
    },
    inputs: {words: {en: 'lab command and its options', ko: 'lab 명령과 옵션'}},
    examples: ['lab check', 'lab up', 'lab down --wipe'],
  },
};

const other: HelpTable = {
  help: {
    summary: {en: 'show the help of a command', ko: '명령의 도움말 표시'},
    inputs: {command: {en: 'command and subcommand', ko: '명령과 하위 명령'}},
    examples: ['help status', 'help node add'],
  },
  completion: {
    summary: {en: 'print a shell completion script', ko: '셸 자동 완성 스크립트 출력'},
    inputs: {shell: {en: 'your shell', ko: '사용하는 셸'}},
    examples: ['completion bash > /etc/bash_completion.d/hpcha-tui'],
  },
  version: {summary: {en: 'print the version', ko: '버전 출력'}, examples: ['version']},
};

const webSettings = {
  '--settings': {
    en: 'settings file written by phase 6 (default: /etc/hpcha/web/web.json)',
    ko: '6단계에서 생성된 설정 파일(기본: /etc/hpcha/web/web.json)',
  },
};

/** Commands that systemd and plans run on the controllers. They are in no list, but `--help` still explains them. */
const internal: HelpTable = {
  serve: {
    summary: {en: 'internal: run a web service on a controller', ko: '내부용: 컨트롤러에서 웹 서비스 실행'},
    inputs: {
      name: {en: 'web service name', ko: '웹 서비스 이름'},
      ...webSettings,
      '--credentials': {
        en: 'directory to use instead of $CREDENTIALS_DIRECTORY',
        ko: '$CREDENTIALS_DIRECTORY 대신 쓸 디렉터리',
      },
      '--migrate': {
        en: 'auth: create the missing tables of auth_db and exit',
        ko: 'auth: auth_db에 없는 테이블을 만들고 종료',
      },
      '--first-admin': {
        en: 'auth: create this administrator, with the password from stdin, unless one exists',
        ko: 'auth: 관리자가 없으면 생성(비밀번호는 stdin)',
      },
      '--any-admin': {en: 'auth: print whether an administrator exists', ko: 'auth: 관리자가 있는지 출력'},
    },
  },
  administrator: {
    summary: {
      en: 'internal: manage portal accounts for setup and reset-web-password',
      ko: '내부용: setup과 reset-web-password가 쓰는 포털 계정 관리',
    },
    inputs: {
      what: {en: 'exists, first, reencrypt, reset or pending', ko: 'exists, first, reencrypt, reset 또는 pending'},
      user: {en: 'user name, for reset and pending', ko: '사용자 이름(reset, pending)'},
      ...webSettings,
    },
  },
  'web-round-trip': {
    summary: {en: 'internal: run the web test on a controller', ko: '내부용: 컨트롤러에서 웹 테스트 실행'},
    inputs: {
      what: {en: 'IP address of the portal, prepare or sweep', ko: '포털의 IP 주소, prepare 또는 sweep'},
      '--account': {
        en: 'Unix account to act as; without it, files and jobs are not tested',
        ko: '사용할 Unix 계정. 생략하면 파일과 작업은 테스트하지 않음',
      },
      '--partition': {en: 'partition for the test job', ko: '테스트 작업을 제출할 파티션'},
      ...webSettings,
    },
  },
  'send-test-alert': {
    summary: {
      en: 'internal: send one message per channel for test-alerts',
      ko: '내부용: test-alerts의 채널별 메시지 전송',
    },
  },
  helper: {
    summary: {en: 'internal: run a privileged helper for systemd', ko: '내부용: systemd가 시작하는 권한 헬퍼 실행'},
    inputs: {name: {en: 'helper name', ko: '헬퍼 이름'}},
  },
};

/** By the command's path, such as `node add`. The program itself has the empty path. */
export const commandHelp: HelpTable = {
  '': program,
  ...configuration,
  ...deployment,
  ...monitoring,
  ...maintenance,
  ...powerHelp,
  ...workloadHelp,
  ...operations,
  ...history,
  ...testing,
  ...other,
  ...internal,
};
