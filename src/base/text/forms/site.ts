// The forms of the actions on Slurm nodes, jobs and reservations, and on alerts.

import type {ActionForm} from '../../core/action-form.ts';

export const siteForms = [
  {
    id: 'slurm-node',
    title: {en: 'drain or resume nodes', ko: '노드 drain/resume'},
    explain: {
      en: 'Drain compute nodes, resume them, or reboot each one when its jobs have finished.',
      ko: '계산 노드를 drain 또는 resume하거나, 작업이 끝나는 대로 재부팅합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [
      {
        name: 'nodes',
        kind: 'text',
        title: {en: 'nodes, such as node[001-064]', ko: '노드, 예: node[001-064]'},
        required: true,
      },
      {
        name: 'mode',
        kind: 'choice',
        title: {en: 'operation', ko: '동작'},
        required: true,
        choices: ['drain', 'resume', 'reboot'],
      },
      {
        name: 'why',
        kind: 'text',
        title: {en: 'reason shown by sinfo (drain, reboot)', ko: 'sinfo에 표시할 이유(drain, reboot)'},
        required: false,
      },
    ],
  },
  {
    id: 'slurm-job',
    title: {en: 'hold, release or cancel jobs', ko: 'Slurm 작업 보류/해제/취소'},
    explain: {
      en: 'Hold, release, cancel or requeue a Slurm job, array or task, or change its limits, and verify the new state.',
      ko: 'Slurm 작업, 배열, 태스크를 보류, 해제, 취소, 재대기시키거나 제한을 바꾼 뒤 상태를 확인합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [
      {
        name: 'job',
        kind: 'text',
        title: {en: 'job IDs, separated by commas', ko: '작업 ID(여러 개는 쉼표로 구분)'},
        required: true,
      },
      {
        name: 'mode',
        kind: 'choice',
        title: {en: 'operation', ko: '동작'},
        required: true,
        choices: ['hold', 'release', 'cancel', 'requeue', 'limit'],
      },
      {
        name: 'time',
        kind: 'text',
        title: {en: 'new time limit, such as 2h', ko: '새 시간 제한, 예: 2h'},
        required: false,
        inMode: 'limit',
      },
      {
        name: 'cpus',
        kind: 'text',
        title: {en: 'number of CPUs (pending jobs only)', ko: 'CPU 수(대기 중인 작업만)'},
        required: false,
        inMode: 'limit',
      },
      {
        name: 'memory',
        kind: 'text',
        title: {en: 'memory per node, such as 8G', ko: '노드당 메모리, 예: 8G'},
        required: false,
        inMode: 'limit',
      },
      {
        name: 'partition',
        kind: 'text',
        title: {en: 'new partition', ko: '새 파티션'},
        required: false,
        inMode: 'limit',
      },
      {name: 'qos', kind: 'text', title: {en: 'new QOS', ko: '새 QOS'}, required: false, inMode: 'limit'},
    ],
  },
  {
    id: 'slurm-reservation',
    title: {en: 'reserve nodes', ko: '노드 예약'},
    explain: {
      en: 'Create or delete a Slurm reservation for specific users or for maintenance.',
      ko: '특정 사용자나 유지보수를 위한 Slurm 예약을 만들거나 삭제합니다.',
    },
    danger: 'safe',
    services: ['slurm'],
    fields: [
      {name: 'name', kind: 'text', title: {en: 'reservation name', ko: '예약 이름'}, required: true},
      {
        name: 'mode',
        kind: 'choice',
        title: {en: 'operation', ko: '동작'},
        required: true,
        choices: ['create', 'delete'],
      },
      {
        name: 'nodes',
        kind: 'text',
        title: {en: 'nodes, such as node[001-064]', ko: '노드, 예: node[001-064]'},
        required: false,
        inMode: 'create',
      },
      {
        name: 'start',
        kind: 'text',
        title: {en: 'start, such as 2027-01-09T08:00 (default: now)', ko: '시작 시각, 예: 2027-01-09T08:00(기본: now)'},
        required: false,
        inMode: 'create',
      },
      {
        name: 'time',
        kind: 'text',
        title: {en: 'duration, such as 2h', ko: '기간, 예: 2h'},
        required: false,
        inMode: 'create',
      },
      {
        name: 'users',
        kind: 'text',
        title: {en: 'users (none: maintenance)', ko: '사용자(생략하면 유지보수용)'},
        required: false,
        inMode: 'create',
      },
    ],
  },
  {
    id: 'test-alerts',
    title: {en: 'send a test alert', ko: '테스트 알림 보내기'},
    explain: {
      en: 'Send a test message from every controller through every alert channel.',
      ko: '모든 컨트롤러가 모든 알림 채널로 메시지를 하나씩 보냅니다.',
    },
    danger: 'safe',
    services: ['web'],
    fields: [],
  },
  {
    id: 'silence',
    title: {en: 'silence alerts', ko: '알림 일시 중지'},
    explain: {
      en: 'Mute alerts for one controller or the whole cluster. Alerts that are still active afterwards are sent.',
      ko: '한 컨트롤러 또는 클러스터 전체의 알림을 일시 중지합니다. 기간이 끝난 뒤에도 남아 있는 알림은 전송됩니다.',
    },
    danger: 'safe',
    services: ['web'],
    fields: [
      {
        name: 'hours',
        kind: 'number',
        title: {en: 'duration in hours (0 ends the silence)', ko: '시간(0이면 해제)'},
        required: true,
      },
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'only alerts about this controller', ko: '이 컨트롤러의 알림만'},
        required: false,
      },
    ],
  },
] as const satisfies readonly ActionForm[];
