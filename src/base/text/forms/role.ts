// The forms of the actions on the controllers' roles and on Slurm's state.

import type {ActionForm} from '../../core/action-form.ts';

const to = {
  name: 'to',
  kind: 'controller',
  title: {en: 'target controller', ko: '대상 컨트롤러'},
  required: false,
} as const;

export const roleForms = [
  {
    id: 'switch-redis',
    title: {en: 'switch over the Redis master', ko: 'Redis 마스터 전환'},
    explain: {
      en: 'Switch the Redis master without losing writes, which pause until the new master has caught up. In cluster mode, also separate masters that share a host.',
      ko: '쓰기 유실 없이 Redis 마스터를 전환합니다. 새 마스터가 동기화될 때까지 쓰기가 일시 중지됩니다. 클러스터 모드에서는 한 서버에 몰린 마스터도 분산합니다.',
    },
    danger: 'disruptive',
    services: ['redis'],
    fields: [to],
  },
  {
    id: 'takeover-slurm',
    title: {en: 'switch over slurmctld', ko: '활성 slurmctld 전환'},
    explain: {
      en: 'Make a standby slurmctld active, and verify that it kept the jobs and accepts new ones.',
      ko: '대기 slurmctld를 활성으로 전환하고, 작업이 유지되며 새 작업을 받는지 확인합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [to],
  },
  {
    id: 'move-slurm-state',
    title: {en: "move Slurm's state", ko: 'Slurm 상태 이동'},
    explain: {
      en: "Move Slurm's state to the directory that storage.slurm_state names. Running jobs continue. To roll back, restore the previous value and run this again.",
      ko: 'Slurm 상태를 storage.slurm_state가 가리키는 디렉터리로 옮깁니다. 실행 중인 작업은 계속됩니다. 롤백하려면 이전 값으로 되돌린 뒤 다시 실행하십시오.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [],
  },
  {
    id: 'restore-slurm-state',
    title: {en: "restore Slurm's state", ko: 'Slurm 상태 복원'},
    explain: {
      en: 'Start Slurm from an older generation of its saved state if the latest one is corrupt. The plan lists what will be lost.',
      ko: '마지막으로 저장된 상태가 손상되었을 때 이전 세대의 상태로 Slurm을 시작합니다. 무엇이 유실되는지는 계획에 표시됩니다.',
    },
    danger: 'destructive',
    services: ['slurm'],
    fields: [
      {
        name: 'generation',
        kind: 'text',
        title: {en: 'generation (default: the second newest)', ko: '세대(기본: 마지막 직전 저장)'},
        required: false,
      },
    ],
  },
  {
    id: 'acknowledge-lost-jobs',
    title: {en: 'acknowledge lost jobs', ko: '유실 작업 확인 처리'},
    explain: {
      en: 'List the jobs that were lost in a failover or a restore, with their owners and scripts, and clear their findings. Also close the accounting records of runaway jobs.',
      ko: '페일오버나 복원으로 유실된 작업을 소유자, 스크립트와 함께 표시하고 해당 진단 항목을 해제합니다. runaway 작업의 어카운팅 기록도 종료 처리합니다.',
    },
    danger: 'safe',
    services: ['slurm'],
    fields: [],
  },
  {
    id: 'align-primary',
    title: {en: 'align the VIP and slurmctld', ko: 'VIP와 활성 slurmctld 맞추기'},
    explain: {
      en: 'Put the VIP and the active slurmctld on the same controller. By default, the VIP moves to the active slurmctld.',
      ko: 'VIP와 활성 slurmctld를 한 컨트롤러에 둡니다. 기본적으로 VIP를 활성 slurmctld가 있는 컨트롤러로 옮깁니다.',
    },
    danger: 'disruptive',
    services: ['keepalived', 'slurm'],
    fields: [to],
  },
  {
    id: 'maintenance',
    title: {en: 'controller maintenance', ko: '컨트롤러 유지보수'},
    explain: {
      en: 'Take a controller out of service in a safe order, or return it to service. Refused if a service would lose quorum.',
      ko: '컨트롤러를 안전한 순서로 서비스에서 제외하거나 복귀시킵니다. 쿼럼을 잃게 되면 거부합니다.',
    },
    danger: 'disruptive',
    services: ['host'],
    fields: [
      {name: 'host', kind: 'controller', title: {en: 'the controller', ko: '컨트롤러'}, required: true},
      {
        name: 'mode',
        kind: 'choice',
        choices: ['on', 'off'],
        title: {en: 'on: take out of service; off: return', ko: 'on: 서비스에서 제외, off: 복귀'},
        required: true,
      },
      {
        name: 'hours',
        kind: 'number',
        title: {en: 'expected duration in hours (default 2)', ko: '예상 시간(기본 2시간)'},
        required: false,
      },
    ],
    command: 'own',
  },
] as const satisfies readonly ActionForm[];
