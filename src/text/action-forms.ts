// Every action there is, as data: the menu, `:`, the command line and the remedies of findings are made from this list.
//
// A new action: describe it here, and say in registry.ts how it is planned. Nothing else has to know it.

import type {ActionForm} from '../core/action-form.ts';
import {drillIds} from '../core/drill/drill.ts';
import {managedServices} from '../core/service.ts';
import {siteForms} from './site-forms.ts';

const storageForms = [
  {
    id: 'restart-galera',
    title: {en: 'restart Galera, rolling', ko: 'Galera 순차 재시작'},
    explain: {
      en: 'Restarts every database node one at a time behind a gate; the owner of the address comes last.',
      ko: '모든 데이터베이스 노드를 한 대씩 상태를 확인하며 재시작합니다. 주소를 가진 노드는 마지막입니다.',
    },
    danger: 'disruptive',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'resolve-split-brain',
    title: {en: 'choose a database history', ko: '데이터베이스 이력 선택'},
    explain: {
      en: 'After a split brain: shows both sides; with --keep the others are put aside and receive a full copy.',
      ko: '스플릿 브레인 후 양쪽을 보여 주고, --keep으로 고르면 나머지는 따로 보관하고 전체 사본을 받습니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [
      {
        name: 'keep',
        kind: 'text',
        title: {en: 'controller, or first characters of the uuid, that lives', ko: '남길 컨트롤러 또는 uuid의 앞 글자'},
        required: false,
      },
    ],
  },
  {
    id: 'heal-gluster',
    title: {en: 'heal the volume', ko: '볼륨 치유'},
    explain: {
      en: 'Starts stopped bricks, repairs entries that answer EIO, and waits while the heal makes progress.',
      ko: '중지된 브릭을 시작하고 EIO를 반환하는 항목을 복구하며, 치유가 진행되는 동안 기다립니다.',
    },
    danger: 'safe',
    services: ['glusterfs'],
    fields: [],
  },
  {
    id: 'settle-gluster-entry',
    title: {en: 'settle a split-brain entry', ko: '스플릿 브레인 항목 해결'},
    explain: {
      en: 'Keeps one controller’s copy of an entry that is in split brain; the other copies are saved, then overwritten.',
      ko: '스플릿 브레인 항목에서 한 컨트롤러의 사본을 남기고 나머지는 보관한 뒤 덮어씁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'path',
        kind: 'text',
        title: {en: 'path from the root of the volume', ko: '볼륨 최상위부터의 경로'},
        required: true,
      },
      {name: 'keep', kind: 'controller', title: {en: 'whose copy lives', ko: '남길 사본의 컨트롤러'}, required: true},
    ],
  },
  {
    id: 'replace-brick',
    title: {en: 'take in a replaced disk', ko: '교체한 디스크 받아들이기'},
    explain: {
      en: 'Takes an empty disk at the same place as a brick again and fills it from the other copies.',
      ko: '같은 자리의 빈 디스크를 브릭으로 다시 받아들이고 다른 사본으로 채웁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'whose disk was replaced', ko: '디스크를 교체한 컨트롤러'},
        required: true,
      },
    ],
  },
  ...siteForms,
  {
    id: 'adopt',
    title: {en: 'take the cluster over', ko: '클러스터 인수'},
    explain: {
      en: 'Brings a running cluster that others built under this program, service by service; says before what would be lost.',
      ko: '다른 방법으로 구축되어 운영 중인 클러스터를 서비스별로 인수합니다. 잃게 될 것은 미리 알려 줍니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [],
  },
] as const satisfies readonly ActionForm[];

// What can be done about the virtual address, as data for menus and the command line.

export const vipForms = [
  {
    id: 'failover-vip',
    title: {en: 'move the VIP', ko: 'VIP 이동'},
    explain: {
      en: 'Moves the virtual address to another controller, proves that it arrived, and measures the gap; refused with reasons where the target could not serve.',
      ko: 'VIP를 다른 컨트롤러로 옮기고, 도착을 확인하고, 끊긴 시간을 잽니다. 대상이 서비스할 수 없으면 이유를 밝히고 거부합니다.',
    },
    danger: 'disruptive',
    services: ['keepalived'],
    fields: [{name: 'to', kind: 'controller', title: {en: 'to this controller', ko: '이 컨트롤러로'}, required: false}],
  },
  {
    id: 'repair-vip',
    title: {en: 'repair the VIP', ko: 'VIP 복구'},
    explain: {
      en: 'Ends a virtual address that two controllers hold, that nobody holds, that a dead daemon left behind, or that neighbours send to the wrong machine.',
      ko: 'VIP가 중복되거나, 아무도 갖고 있지 않거나, 죽은 데몬이 남겼거나, 이웃이 엉뚱한 곳으로 보내는 상태를 바로잡습니다.',
    },
    danger: 'disruptive',
    services: ['keepalived'],
    fields: [],
  },
] as const satisfies readonly ActionForm[];

// What can be done about Galera, as data for menus and the command line.

export const galeraForms = [
  {
    id: 'bootstrap-galera',
    title: {en: 'bring Galera back', ko: 'Galera 복구'},
    explain: {
      en: 'Brings a database cluster without a Primary component back: compares what every node holds, starts from the furthest, refuses to guess.',
      ko: 'Primary가 없는 데이터베이스 클러스터를 되살립니다. 모든 노드의 데이터를 비교해 가장 앞선 노드에서 시작하며, 추측이 필요하면 거부합니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [],
  },
] as const satisfies readonly ActionForm[];

// What can be done about the web services, as data for menus and the command line.

export const webForms = [
  {
    id: 'reset-web-password',
    title: {en: 'new web password', ko: '웹 비밀번호 재발급'},
    explain: {
      en: 'Gives a user of the web services a new password for one use, shown once in your terminal and kept nowhere; ends the sessions of that user.',
      ko: '웹 서비스 사용자에게 일회용 비밀번호를 새로 발급합니다. 터미널에 한 번만 표시되고 어디에도 저장되지 않으며, 해당 사용자의 세션은 모두 종료됩니다.',
    },
    danger: 'disruptive',
    services: ['web'],
    fields: [
      {
        name: 'user',
        kind: 'text',
        title: {
          en: 'name in the web services (the first administrator is admin)',
          ko: '웹 서비스 사용자 이름 (첫 관리자는 admin)',
        },
        required: true,
      },
    ],
  },
] as const satisfies readonly ActionForm[];

// Copies of the databases and the way back, as data.

export const backupForms = [
  {
    id: 'backup',
    title: {en: 'copy the databases', ko: '데이터베이스 백업'},
    explain: {
      en: 'Copies databases and settings now, on every controller, without keeping anybody from working; done every night anyway.',
      ko: '모든 컨트롤러에서 데이터베이스와 설정을 지금 백업합니다. 작업을 방해하지 않으며, 매일 밤 자동으로도 실행됩니다.',
    },
    danger: 'safe',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'restore',
    title: {en: 'bring databases back', ko: '데이터베이스 복원'},
    explain: {
      en: 'Brings databases back as they were in a copy; what is there now is copied first. Its plan lists the copies.',
      ko: '데이터베이스를 백업 시점으로 되돌립니다. 현재 내용은 먼저 백업합니다. 계획에 백업 목록이 나옵니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [
      {
        name: 'from',
        kind: 'text',
        title: {en: 'copy or snapshot; else the newest', ko: '백업 이름, 없으면 최신'},
        required: false,
      },
      {name: 'database', kind: 'text', title: {en: 'this database alone', ko: '이 데이터베이스만'}, required: false},
      {name: 'host', kind: 'controller', title: {en: 'whose copy', ko: '백업을 가진 컨트롤러'}, required: false},
      {
        name: 'path',
        kind: 'text',
        title: {en: 'a file or folder of the volume', ko: '볼륨의 파일 또는 폴더'},
        required: false,
      },
      {
        name: 'service',
        kind: 'text',
        title: {en: 'mariadb, redis or slurm', ko: 'mariadb, redis 또는 slurm'},
        required: false,
      },
    ],
  },
] as const satisfies readonly ActionForm[];

// What can be done to move services between controllers and to take one out, as data for menus and the command line.

const to = {
  name: 'to',
  kind: 'controller',
  title: {en: 'to this controller', ko: '이 컨트롤러로'},
  required: false,
} as const;

export const switchForms = [
  {
    id: 'switch-redis',
    title: {en: 'move the Redis master', ko: 'Redis 마스터 이동'},
    explain: {
      en: 'Moves the Redis master without losing a write: writes wait until the new one has them all. In cluster mode also sets masters apart that share a machine.',
      ko: '쓰기를 잃지 않고 Redis 마스터를 옮깁니다. 새 마스터가 모두 받을 때까지 쓰기를 잠시 멈춥니다. 클러스터 모드에서는 한 서버에 몰린 마스터도 나눕니다.',
    },
    danger: 'disruptive',
    services: ['redis'],
    fields: [to],
  },
  {
    id: 'takeover-slurm',
    title: {en: 'move the control of Slurm', ko: 'Slurm 제어 이동'},
    explain: {
      en: 'Gives control of Slurm to a standby, and sees that it kept the jobs and takes new ones.',
      ko: 'Slurm 제어를 대기 컨트롤러로 넘기고, 작업이 유지되고 새 작업을 받는지 확인합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: [to],
  },
  {
    id: 'restore-slurm-state',
    title: {en: "restore Slurm's state", ko: 'Slurm 상태 복원'},
    explain: {
      en: 'Starts Slurm from an older generation of its state, when the last saved one is damaged. The plan says what will be lost.',
      ko: '마지막으로 저장된 상태가 손상되었을 때 이전 세대의 상태로 Slurm을 시작합니다. 무엇이 유실되는지는 계획에 표시됩니다.',
    },
    danger: 'destructive',
    services: ['slurm'],
    fields: [
      {
        name: 'generation',
        kind: 'text',
        title: {en: 'generation (default: the save before the last)', ko: '세대(기본: 마지막 직전 저장)'},
        required: false,
      },
    ],
  },
  {
    id: 'acknowledge-lost-jobs',
    title: {en: 'acknowledge lost jobs', ko: '유실 작업 확인 처리'},
    explain: {
      en: 'Lists the jobs that a failover or a restore lost, with their owners and scripts, and clears their findings.',
      ko: '페일오버나 복원으로 유실된 작업을 소유자, 스크립트와 함께 표시하고 해당 진단 항목을 해제합니다.',
    },
    danger: 'safe',
    services: ['slurm'],
    fields: [],
  },
  {
    id: 'align-primary',
    title: {en: 'bring VIP and Slurm together', ko: 'VIP와 Slurm 제어 맞추기'},
    explain: {
      en: 'Brings the virtual address and the control of Slurm onto one controller; by default the address follows Slurm.',
      ko: 'VIP와 Slurm 제어를 한 컨트롤러로 모읍니다. 기본은 주소가 Slurm을 따라갑니다.',
    },
    danger: 'disruptive',
    services: ['keepalived', 'slurm'],
    fields: [to],
  },
  {
    id: 'maintenance',
    title: {en: 'maintenance of a controller', ko: '컨트롤러 유지보수'},
    explain: {
      en: 'Takes a controller out of every service in the right order, and brings it back; refused where a service would lose its quorum.',
      ko: '컨트롤러를 올바른 순서로 모든 서비스에서 빼거나 되돌립니다. 쿼럼을 잃게 되면 거부합니다.',
    },
    danger: 'disruptive',
    services: ['host'],
    fields: [
      {name: 'host', kind: 'controller', title: {en: 'the controller', ko: '컨트롤러'}, required: true},
      {
        name: 'mode',
        kind: 'choice',
        choices: ['on', 'off'],
        title: {en: 'out of service, or back', ko: '빼기 또는 되돌리기'},
        required: true,
      },
      {
        name: 'hours',
        kind: 'number',
        title: {en: 'for how long (hours, default 2)', ko: '기간(시간, 기본 2)'},
        required: false,
      },
    ],
    command: 'own',
  },
] as const satisfies readonly ActionForm[];

export const forms = [
  {
    id: 'phases',
    title: {en: 'converge phases', ko: '단계 설정 적용'},
    explain: {
      en: 'Brings a range of phases to what the configuration says; what is right already is left alone.',
      ko: '선택한 단계를 설정대로 맞춥니다. 이미 맞는 것은 그대로 둡니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [
      {name: 'from', kind: 'number', title: {en: 'first phase', ko: '첫 단계'}, required: true},
      {name: 'to', kind: 'number', title: {en: 'last phase', ko: '마지막 단계'}, required: true},
    ],
    command: 'own',
  },
  {
    id: 'stop',
    title: {en: 'stop services', ko: '서비스 중지'},
    explain: {
      en: 'Stops everything, or one service, in the order in which nothing loses what it knows; start brings it back.',
      ko: '전체 또는 한 서비스를 안전한 순서로 중지합니다. start로 다시 시작합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [
      {
        name: 'service',
        kind: 'choice',
        choices: managedServices,
        title: {en: 'this service alone', ko: '이 서비스만'},
        required: false,
      },
    ],
    command: 'own',
  },
  {
    id: 'test',
    title: {en: 'test end to end', ko: '전체 동작 테스트'},
    explain: {
      en: 'Proves that the cluster does its work: written on each controller, read on all, the address moved and back; leaves nothing behind.',
      ko: '각 컨트롤러에서 쓰고 모두에서 읽으며, VIP를 옮겼다 되돌려 클러스터의 동작을 확인합니다. 흔적을 남기지 않습니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [
      {
        name: 'test',
        kind: 'choice',
        choices: ['all', ...managedServices, 'backup'],
        title: {en: 'which test', ko: '시험 종류'},
        required: true,
      },
    ],
    command: 'own',
  },
  {
    id: 'drill',
    title: {en: 'run a drill', ko: '장애 훈련'},
    explain: {
      en: 'Breaks one thing on purpose, measures how long each service is away and what is lost, restores it by itself, and reports.',
      ko: '한 가지를 일부러 고장 내고, 서비스별 중단 시간과 유실을 측정한 뒤 스스로 복구하고 보고합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [
      {
        name: 'drill',
        kind: 'choice',
        choices: drillIds,
        title: {en: 'which drill (drill list explains them)', ko: '훈련 번호 (drill list에 설명)'},
        required: true,
      },
      {name: 'target', kind: 'controller', title: {en: 'another target', ko: '다른 대상'}, required: false},
    ],
    command: 'own',
  },
  {
    id: 'undo',
    title: {en: 'undo a run', ko: '실행 되돌리기'},
    explain: {
      en: 'Takes back the steps of a run that name a way back, the last one first; the others stay as they are.',
      ko: '되돌리는 방법이 정해진 실행 스텝을 마지막 것부터 되돌립니다. 나머지는 그대로 둡니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [{name: 'run', kind: 'text', title: {en: 'id of the run', ko: '실행 번호'}, required: true}],
  },
  {
    id: 'acknowledge',
    title: {en: 'a bad end was looked at', ko: '잘못된 종료 확인'},
    explain: {
      en: 'Says who has looked at a run that failed, or whose end is not known, and why its kind may be run again; changes nothing else.',
      ko: '실패했거나 결과를 모르는 실행을 누가 확인했고 왜 다시 실행해도 되는지 기록합니다. 다른 것은 바꾸지 않습니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [{name: 'run', kind: 'text', title: {en: 'id of the run', ko: '실행 번호'}, required: true}],
  },
  ...galeraForms,
  ...vipForms,
  ...switchForms,
  ...storageForms,
  ...backupForms,
  ...webForms,
] as const satisfies readonly ActionForm[];

export type ActionId = (typeof forms)[number]['id'];

export function formOf(id: string): ActionForm | undefined {
  return forms.find((form) => form.id === id);
}
