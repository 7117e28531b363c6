// What can be done about Slurm's nodes, jobs and reservations, and about alerts, as data.

import type {ActionForm} from '../core/action-form.ts';

export const siteForms = [
  {
    id: 'slurm-node',
    title: {en: 'drain or resume nodes', ko: '노드 drain/resume'},
    explain: {
      en: 'Drains nodes with a reason, lets them take jobs again, or reboots each when its jobs have ended.',
      ko: '이유를 남기고 노드를 drain하거나, 다시 작업을 받게 하거나, 작업이 끝나는 대로 재부팅합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [
      {
        name: 'nodes',
        kind: 'text',
        title: {en: 'node or list, node[001-064]', ko: '노드 또는 목록, node[001-064]'},
        required: true,
      },
      {
        name: 'mode',
        kind: 'choice',
        title: {en: 'drain, resume or reboot', ko: 'drain, resume 또는 reboot'},
        required: true,
        choices: ['drain', 'resume', 'reboot'],
      },
      {
        name: 'why',
        kind: 'text',
        title: {en: 'why (for drain and reboot)', ko: '이유(drain, reboot)'},
        required: false,
      },
    ],
  },
  {
    id: 'slurm-job',
    title: {en: 'hold, release or cancel a job', ko: '작업 보류/해제/취소'},
    explain: {
      en: 'Holds, releases, cancels or requeues a job, an array or a task, or changes its limits, and reads its state back.',
      ko: '작업·배열·태스크를 보류, 해제, 취소, 재대기시키거나 제한을 바꾸고 상태를 다시 확인합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [
      {name: 'job', kind: 'text', title: {en: 'job id', ko: '작업 번호'}, required: true},
      {
        name: 'mode',
        kind: 'choice',
        title: {en: 'what', ko: '동작'},
        required: true,
        choices: ['hold', 'release', 'cancel', 'requeue', 'limit'],
      },
      {
        name: 'time',
        kind: 'text',
        title: {en: 'new time limit, 2h', ko: '새 시간 제한, 2h'},
        required: false,
        inMode: 'limit',
      },
      {
        name: 'cpus',
        kind: 'text',
        title: {en: 'CPUs, while it waits', ko: 'CPU 수(대기 중일 때)'},
        required: false,
        inMode: 'limit',
      },
      {
        name: 'memory',
        kind: 'text',
        title: {en: 'memory a node, 8G', ko: '노드당 메모리, 8G'},
        required: false,
        inMode: 'limit',
      },
      {
        name: 'partition',
        kind: 'text',
        title: {en: 'another partition', ko: '다른 파티션'},
        required: false,
        inMode: 'limit',
      },
      {name: 'qos', kind: 'text', title: {en: 'another QOS', ko: '다른 QOS'}, required: false, inMode: 'limit'},
    ],
  },
  {
    id: 'slurm-reservation',
    title: {en: 'reserve nodes', ko: '노드 예약'},
    explain: {
      en: 'Keeps nodes free for some users or for maintenance, or ends such a reservation.',
      ko: '특정 사용자나 점검을 위해 노드를 비워 두거나 그 예약을 끝냅니다.',
    },
    danger: 'safe',
    services: ['slurm'],
    fields: [
      {name: 'name', kind: 'text', title: {en: 'name of the reservation', ko: '예약 이름'}, required: true},
      {
        name: 'mode',
        kind: 'choice',
        title: {en: 'create or delete', ko: 'create 또는 delete'},
        required: true,
        choices: ['create', 'delete'],
      },
      {
        name: 'nodes',
        kind: 'text',
        title: {en: 'node or list, node[001-064]', ko: '노드 또는 목록, node[001-064]'},
        required: false,
        inMode: 'create',
      },
      {
        name: 'start',
        kind: 'text',
        title: {en: 'from when, 2027-01-09T08:00 (now)', ko: '시작 시각, 2027-01-09T08:00 (기본 now)'},
        required: false,
        inMode: 'create',
      },
      {name: 'time', kind: 'text', title: {en: 'for how long, 2h', ko: '기간, 2h'}, required: false, inMode: 'create'},
      {
        name: 'users',
        kind: 'text',
        title: {en: 'for whom (nobody: maintenance)', ko: '사용자(비우면 점검용)'},
        required: false,
        inMode: 'create',
      },
    ],
  },
  {
    id: 'test-alerts',
    title: {en: 'send a test alert', ko: '테스트 알림 보내기'},
    explain: {
      en: 'Every controller sends one message through every channel of alerts.',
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
      en: 'Sends no alerts for some hours, about one controller or at all; what still holds then is told.',
      ko: '몇 시간 동안 한 컨트롤러 또는 전체의 알림을 보내지 않습니다. 그 뒤에도 남은 문제는 알립니다.',
    },
    danger: 'safe',
    services: ['web'],
    fields: [
      {
        name: 'hours',
        kind: 'number',
        title: {en: 'for how many hours; 0 ends it', ko: '시간(0이면 해제)'},
        required: true,
      },
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'only about this controller', ko: '이 컨트롤러만'},
        required: false,
      },
    ],
  },
] as const satisfies readonly ActionForm[];
