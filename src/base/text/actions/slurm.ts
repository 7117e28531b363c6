// The actions on Slurm nodes, jobs and reservations. The patterns keep everything else off the command line of scontrol.

import {defineActions} from '../../core/action-definition.ts';
import {toMegabytes, toSlurmStart, toSlurmTime} from '../../core/slurm-units.ts';

const nameList = /^\w[\w.,[\]-]{0,500}$/;
const duration = {normalize: toSlurmTime, accepts: /^(\d[\d:-]{0,15}|UNLIMITED|INFINITE)$/i, example: '2h'};

export const slurmActions = defineActions({
  'slurm-node': {
    title: {en: 'drain or resume nodes', ko: '노드 드레인/재개'},
    explain: {
      en: 'Drain compute nodes, resume them, or reboot each one when its jobs have finished.',
      ko: '계산 노드를 드레인 또는 재개하거나, 작업이 끝나는 대로 재부팅합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: {
      nodes: {
        kind: 'text',
        title: {en: 'nodes, such as node[001-064]', ko: '노드, 예: node[001-064]'},
        required: true,
        accepts: /^[A-Za-z0-9][A-Za-z0-9_.,[\]-]{0,500}$/,
        problem: {
          en: 'expected a node name or list, such as node001 or node[001-064]',
          ko: 'node001, node[001-064] 같은 노드 이름이나 목록이어야 합니다',
        },
      },
      mode: {
        kind: 'choice',
        choices: ['drain', 'resume', 'reboot'],
        title: {en: 'operation', ko: '동작'},
        required: true,
      },
      why: {
        kind: 'text',
        title: {en: 'reason shown by sinfo (drain, reboot)', ko: 'sinfo에 표시할 이유(드레인, 재부팅)'},
        requiredIn: ['drain', 'reboot'],
        default: '',
        normalize: (why) => why.slice(0, 200),
      },
    },
    help: {
      summary: {en: 'drain, resume or reboot compute nodes', ko: '계산 노드 드레인, 재개, 재부팅'},
      inputs: {
        '--why': {
          en: 'reason that sinfo shows for drain and reboot; --reason goes to the audit log instead',
          ko: 'drain과 reboot에서 sinfo에 표시할 이유. --reason은 감사 로그에 기록됨',
        },
      },
      examples: [
        "slurm-node --nodes node001 --mode drain --why 'bad DIMM'",
        'slurm-node --nodes node001 --mode resume',
      ],
    },
  },
  'slurm-job': {
    title: {en: 'hold, release or cancel jobs', ko: 'Slurm 작업 보류/해제/취소'},
    explain: {
      en: 'Hold, release, cancel or requeue a Slurm job, array or task, or change its limits, and verify the new state.',
      ko: 'Slurm 작업, 배열, 태스크를 보류, 해제, 취소, 재대기시키거나 제한을 바꾼 뒤 상태를 확인합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: {
      job: {
        kind: 'text',
        title: {en: 'job IDs, separated by commas', ko: '작업 ID(여러 개는 쉼표로 구분)'},
        required: true,
      },
      mode: {
        kind: 'choice',
        choices: ['hold', 'release', 'cancel', 'requeue', 'limit'],
        title: {en: 'operation', ko: '동작'},
        required: true,
      },
      time: {
        kind: 'text',
        title: {en: 'new time limit, such as 2h', ko: '새 시간 제한, 예: 2h'},
        inMode: 'limit',
        ...duration,
      },
      cpus: {
        kind: 'text',
        title: {en: 'number of CPUs (pending jobs only)', ko: 'CPU 수(대기 중인 작업만)'},
        inMode: 'limit',
        accepts: /^[1-9]\d*$/,
        example: '4',
      },
      memory: {
        kind: 'text',
        title: {en: 'memory per node, such as 8G', ko: '노드당 메모리, 예: 8G'},
        inMode: 'limit',
        normalize: toMegabytes,
        accepts: /^\d+$/,
        example: '8G',
      },
      partition: {
        kind: 'text',
        title: {en: 'new partition', ko: '새 파티션'},
        inMode: 'limit',
        accepts: nameList,
        example: 'normal',
      },
      qos: {kind: 'text', title: {en: 'new QOS', ko: '새 QOS'}, inMode: 'limit', accepts: nameList, example: 'normal'},
    },
    help: {examples: ['slurm-job --job 1234 --mode hold', 'slurm-job --job 1234 --mode limit --time 12h']},
  },
  'slurm-reservation': {
    title: {en: 'reserve nodes', ko: '노드 예약'},
    explain: {
      en: 'Create or delete a Slurm reservation for specific users or for maintenance.',
      ko: '특정 사용자나 유지보수를 위한 Slurm 예약을 만들거나 삭제합니다.',
    },
    danger: 'safe',
    services: ['slurm'],
    fields: {
      name: {
        kind: 'text',
        title: {en: 'reservation name', ko: '예약 이름'},
        required: true,
        accepts: /^\w[\w.-]{0,63}$/,
        example: 'course',
      },
      mode: {kind: 'choice', choices: ['create', 'delete'], title: {en: 'operation', ko: '동작'}, required: true},
      nodes: {
        kind: 'text',
        title: {en: 'nodes, such as node[001-064]', ko: '노드, 예: node[001-064]'},
        inMode: 'create',
        requiredIn: ['create'],
        accepts: nameList,
        example: 'node[001-004]',
      },
      start: {
        kind: 'text',
        title: {en: 'start, such as 2027-01-09T08:00 (default: now)', ko: '시작 시각, 예: 2027-01-09T08:00(기본: now)'},
        inMode: 'create',
        default: 'now',
        normalize: toSlurmStart,
        accepts: /^(now(\+\d+(seconds|minutes|hours|days|weeks)?)?|\d{4}-\d\d-\d\d(T\d\d:\d\d)?)$/,
        example: '2027-01-09T08:00',
      },
      time: {
        kind: 'text',
        title: {en: 'duration, such as 2h', ko: '기간, 예: 2h'},
        inMode: 'create',
        requiredIn: ['create'],
        ...duration,
      },
      users: {
        kind: 'text',
        title: {en: 'users (none: maintenance)', ko: '사용자(생략하면 유지보수용)'},
        inMode: 'create',
        accepts: nameList,
        example: 'kim,lee',
      },
    },
    help: {
      examples: [
        "slurm-reservation --name class --mode create --nodes 'node[001-004]' --time 2h --users kim",
        'slurm-reservation --name class --mode delete',
      ],
    },
  },
  'acknowledge-lost-jobs': {
    title: {en: 'acknowledge lost jobs', ko: '유실 작업 확인 처리'},
    explain: {
      en: 'List the jobs that were lost in a failover or a restore, with their owners and scripts, and clear their findings. Also close the accounting records of runaway jobs.',
      ko: '페일오버나 복원으로 유실된 작업을 소유자, 스크립트와 함께 표시하고 해당 진단 항목을 해제합니다. runaway 작업의 어카운팅 기록도 종료 처리합니다.',
    },
    danger: 'safe',
    services: ['slurm'],
    fields: {},
    help: {examples: ['acknowledge-lost-jobs --dry-run', 'acknowledge-lost-jobs']},
  },
});
