// The help of the commands for daily work: `jobs`, `nodes`, Slurm's tables, `exec` and `report`.

import type {HelpTable} from './command-help.ts';

const listInputs = {
  '--partition': {en: 'only these partitions, separated by commas', ko: '이 파티션만(쉼표로 구분)'},
  '--filter': {
    en: 'only lines that contain every word; !word excludes a word',
    ko: '모든 단어가 들어 있는 줄만. !단어는 제외',
  },
  '--use': {
    en: 'also measure the current use of CPUs, memory and GPUs on the nodes',
    ko: '노드에서 현재 CPU·메모리·GPU 사용률도 측정',
  },
  '--sort': {en: 'sort order', ko: '정렬 순서'},
};

const useExitCodes = {
  en: '0 complete, 1 the use on a node could not be measured',
  ko: '0 완전함, 1 사용률을 측정하지 못한 노드 있음',
};

export const workloadHelp: HelpTable = {
  jobs: {
    summary: {en: 'list jobs, or show one job', ko: '작업 목록 또는 작업 하나의 상세 표시'},
    description: {
      en: 'List the jobs that slurmctld knows, or the finished jobs in the accounting. With a job ID, show why the job is pending, and the time, CPUs and memory that it used of what it requested.',
      ko: 'slurmctld에 있는 작업이나 어카운팅에 기록된 종료 작업을 표시합니다. 작업 ID를 지정하면 대기 이유와, 요청량 대비 시간·CPU·메모리 사용량을 표시합니다.',
    },
    inputs: {
      id: {en: 'a job ID as squeue prints it', ko: 'squeue가 표시하는 작업 ID'},
      '--user': {en: 'only these users, separated by commas', ko: '이 사용자만(쉼표로 구분)'},
      '--account': {en: 'only these accounts, separated by commas', ko: '이 어카운트만(쉼표로 구분)'},
      '--state': {en: 'only these states, such as failed,timeout', ko: '이 상태만. 예: failed,timeout'},
      '--node': {en: 'only jobs on these nodes', ko: '이 노드의 작업만'},
      '--finished': {en: 'list the jobs that finished in this many days', ko: '최근 이 일수 동안 종료된 작업 표시'},
      '--print': {
        en: "print the end of the job's output, or its script",
        ko: '작업 출력의 끝부분 또는 작업 스크립트 출력',
      },
      ...listInputs,
    },
    exitCodes: useExitCodes,
    examples: [
      'jobs --user kim',
      'jobs --sort waste',
      'jobs --finished 7 --state failed',
      'jobs 123_4',
      'jobs 123_4 --print stdout',
    ],
  },
  nodes: {
    summary: {en: 'list the Slurm nodes and their use', ko: 'Slurm 노드와 사용량 표시'},
    inputs: {
      '--state': {en: 'only these states, such as drained,down', ko: '이 상태만. 예: drained,down'},
      ...listInputs,
    },
    exitCodes: useExitCodes,
    examples: ['nodes', 'nodes --use', 'nodes --state drained,down'],
  },
  partitions: {summary: {en: 'list the Slurm partitions', ko: 'Slurm 파티션 표시'}, examples: ['partitions']},
  software: {
    summary: {en: "list the users' packages and modules", ko: '사용자용 패키지와 모듈 표시'},
    description: {
      en: 'List the version of Slurm and of each configured package on every host, and the modules. The exit code is 1 if a package is missing, if its versions differ, or if a host cannot be read.',
      ko: '모든 호스트의 Slurm과 설정된 패키지의 버전, 그리고 모듈을 표시합니다. 패키지가 없거나 버전이 서로 다르거나 읽을 수 없는 호스트가 있으면 종료 코드는 1입니다.',
    },
    examples: ['software', 'software --json'],
  },
  reservations: {summary: {en: 'list the Slurm reservations', ko: 'Slurm 예약 표시'}, examples: ['reservations']},
  qos: {summary: {en: 'list the QOS and their limits', ko: 'QOS와 한도 표시'}, examples: ['qos']},
  fairshare: {
    summary: {en: 'show the fair share of accounts and users', ko: '어카운트와 사용자의 공정 배분 표시'},
    examples: ['fairshare'],
  },
  licenses: {
    summary: {en: 'list the licences, who holds them and who waits', ko: '라이선스와 사용 중·대기 중인 사용자 표시'},
    exitCodes: {
      en: '0 complete, 1 the command that counts the seats outside Slurm has failed',
      ko: '0 완전함, 1 Slurm 밖의 사용 수를 세는 명령이 실패함',
    },
    examples: ['licenses'],
  },
  disks: {
    summary: {
      en: 'show the disk usage and quotas of users and groups',
      ko: '사용자와 그룹의 디스크 사용량과 쿼터 표시',
    },
    examples: ['disks', 'disks --json'],
  },
  report: {
    summary: {en: 'report usage, availability and incidents', ko: '사용량, 가용성, 장애 보고서 작성'},
    description: {
      en: 'Report CPU, GPU and licence hours, cost, waiting time and efficiency by month, account and user, with the availability, incidents, drills and backup verifications of the same period. Dates are in the time zone of the controllers.',
      ko: '월·어카운트·사용자별 CPU·GPU·라이선스 시간, 비용, 대기 시간, 효율과 함께 같은 기간의 가용성, 장애, 훈련, 백업 검증 결과를 보고합니다. 날짜는 컨트롤러의 시간대를 따릅니다.',
    },
    inputs: {
      '--from': {
        en: 'first month or day, such as 2026-01 (default: the last three months)',
        ko: '시작 월 또는 날짜. 예: 2026-01(기본: 최근 3개월)',
      },
      '--to': {
        en: 'last month or day, which is included (default: now)',
        ko: '마지막 월 또는 날짜. 그 월이나 날짜까지 포함(기본: 현재)',
      },
      '--user': {en: 'only the usage of these users, separated by commas', ko: '이 사용자의 사용량만(쉼표로 구분)'},
      '--account': {
        en: 'only the usage of these accounts, separated by commas',
        ko: '이 어카운트의 사용량만(쉼표로 구분)',
      },
      '--usage': {en: 'only the usage and its cost', ko: '사용량과 비용만'},
      '--format': {
        en: 'format; default: from the ending of --output, or else text',
        ko: '형식. 기본값은 --output의 확장자를 따르며 그 외에는 text',
      },
      '--output': {en: 'write to this file instead of stdout', ko: '표준 출력 대신 이 파일에 저장'},
    },
    exitCodes: {en: '0 complete, 3 a part could not be read', ko: '0 완전함, 3 일부를 읽지 못함'},
    examples: [
      'report',
      'report --usage --from 2026-01 --to 2026-01',
      'report --from 2026-01 --to 2026-06 --output usage.csv',
      'report --lang ko --output report.html',
    ],
  },
  exec: {
    summary: {en: 'run one command on many hosts', ko: '여러 호스트에서 명령 하나 실행'},
    description: {
      en: 'Run a command line with bash on many hosts, and print equal outputs once. The run holds the cluster lock and is recorded in the audit log. On a controller, it needs --confirm and --reason in addition to --yes. The command is killed after 60 seconds, or after --timeout.',
      ko: '여러 호스트에서 bash로 명령을 실행하고, 같은 출력은 한 번만 표시합니다. 실행 중에는 클러스터를 잠그며 감사 로그에 기록됩니다. 컨트롤러가 포함되면 --yes 외에 --confirm과 --reason도 필요합니다. 명령은 60초 또는 --timeout이 지나면 강제 종료됩니다.',
    },
    inputs: {
      hosts: {
        en: 'host names and ranges, or @nodes, @controllers, @login or @all',
        ko: '호스트 이름과 범위, 또는 @nodes, @controllers, @login, @all',
      },
      command: {
        en: 'the command line; put -- before it if it has options',
        ko: '실행할 명령. 옵션이 있으면 앞에 --를 붙임',
      },
      '--user': {en: 'run as this account instead of root', ko: 'root 대신 이 계정으로 실행'},
    },
    exitCodes: {
      en: '0 exit code 0 on every host, 1 it failed on a host, 3 a host timed out or was unreachable',
      ko: '0 모든 호스트에서 종료 코드 0, 1 실패한 호스트 있음, 3 시간 초과 또는 접속 불가 호스트 있음',
    },
    examples: ['exec @nodes --yes -- uname -r', "exec 'node[001-008]' -- 'df -h /scratch | tail -1'"],
  },
};
