// The forms of all actions. The console's menu, its `:` line, the command line and the remedies of findings are
// generated from them. To add an action, describe it here, register its planner in src/actions/registry.ts, and give it
// a group and examples in src/text/help.

import type {ActionForm} from '../core/action-form.ts';
import {drillIds} from '../core/drill/drill.ts';
import {managedServices} from '../core/service.ts';
import {siteForms} from './site-forms.ts';

const storageForms = [
  {
    id: 'restart-galera',
    title: {en: 'restart Galera, rolling', ko: 'Galera 순차 재시작'},
    explain: {
      en: 'Restart the Galera nodes one at a time, with a health check after each. The VIP owner is restarted last.',
      ko: 'Galera 노드를 한 대씩 상태를 확인하며 재시작합니다. VIP 보유 서버는 마지막에 재시작합니다.',
    },
    danger: 'disruptive',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'compare-galera',
    title: {en: 'compare the data of the Galera servers', ko: 'Galera 서버 간 데이터 비교'},
    explain: {
      en: 'Check that all Galera servers have the same tables and rows. Clients can go on writing.',
      ko: '모든 Galera 서버의 테이블과 행이 같은지 확인합니다. 비교하는 동안에도 쓰기는 계속됩니다.',
    },
    danger: 'safe',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'resolve-split-brain',
    title: {en: 'resolve Galera split-brain', ko: 'Galera 스플릿 브레인 해결'},
    explain: {
      en: 'Show the sides of a Galera split-brain, or the servers whose tables differ. With --keep, save the data of the other nodes and rebuild them by SST.',
      ko: 'Galera 스플릿 브레인의 양쪽 상태나 테이블이 서로 다른 서버를 표시합니다. --keep을 지정하면 나머지 노드의 데이터를 따로 보관한 뒤 SST로 재구성합니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [
      {
        name: 'keep',
        kind: 'text',
        title: {
          en: 'side to keep (host name or state UUID prefix)',
          ko: '유지할 쪽(호스트 이름 또는 state UUID 앞부분)',
        },
        required: false,
      },
    ],
  },
  {
    id: 'heal-gluster',
    title: {en: 'heal the volume', ko: '볼륨 자가 복구'},
    explain: {
      en: 'Start stopped Gluster bricks, repair entries that return EIO, and wait while self-heal makes progress.',
      ko: '중지된 Gluster 브릭을 시작하고 EIO를 반환하는 항목을 복구한 뒤, 자가 복구(heal)가 진행되는 동안 기다립니다.',
    },
    danger: 'safe',
    services: ['glusterfs'],
    fields: [
      {
        name: 'full',
        kind: 'flag',
        title: {
          en: 'compare all files, and restore those that a brick has lost',
          ko: '모든 파일을 비교해 브릭에서 사라진 파일 복원',
        },
        required: false,
      },
    ],
  },
  {
    id: 'settle-gluster-entry',
    title: {en: 'resolve a split-brain file', ko: '스플릿 브레인 파일 해결'},
    explain: {
      en: 'Resolve a Gluster file in split-brain by keeping one replica. The other replicas are saved, then overwritten.',
      ko: '스플릿 브레인 상태인 Gluster 파일에서 복제본 하나를 유지합니다. 나머지 복제본은 보관한 뒤 덮어씁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'path',
        kind: 'text',
        title: {en: 'path relative to the volume root', ko: '볼륨 최상위 기준 경로'},
        required: true,
      },
      {
        name: 'keep',
        kind: 'controller',
        title: {en: 'controller whose replica is kept', ko: '복제본을 유지할 컨트롤러'},
        required: true,
      },
    ],
  },
  {
    id: 'replace-brick',
    title: {en: 'rebuild a replaced brick', ko: '교체한 브릭 재구성'},
    explain: {
      en: 'Rebuild a Gluster brick from the other replicas after its disk was replaced with an empty one at the same path.',
      ko: '같은 경로의 디스크를 빈 디스크로 교체한 뒤 다른 복제본으로 Gluster 브릭을 재구성합니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'controller whose disk was replaced', ko: '디스크를 교체한 컨트롤러'},
        required: true,
      },
    ],
  },
  ...siteForms,
  {
    id: 'adopt',
    title: {en: 'adopt the cluster', ko: '클러스터 인수'},
    explain: {
      en: 'Bring a running cluster that was built by other means under management, service by service. The plan lists what would be lost.',
      ko: '다른 방법으로 구축해 운영 중인 클러스터를 서비스별로 인수합니다. 손실되는 항목은 계획에 표시됩니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [],
  },
] as const satisfies readonly ActionForm[];

export const vipForms = [
  {
    id: 'failover-vip',
    title: {en: 'move the VIP', ko: 'VIP 이동'},
    explain: {
      en: 'Move the VIP to another controller, verify the new owner and measure the downtime. Refused if the target is not healthy.',
      ko: 'VIP를 다른 컨트롤러로 옮긴 뒤 새 보유 서버를 확인하고 중단 시간을 측정합니다. 대상이 정상이 아니면 거부합니다.',
    },
    danger: 'disruptive',
    services: ['keepalived'],
    fields: [{name: 'to', kind: 'controller', title: {en: 'target controller', ko: '대상 컨트롤러'}, required: false}],
  },
  {
    id: 'repair-vip',
    title: {en: 'repair the VIP', ko: 'VIP 복구'},
    explain: {
      en: 'Repair a duplicate, missing or orphaned VIP, or stale ARP entries.',
      ko: 'VIP 중복, VIP 없음, 종료된 데몬이 남긴 VIP, ARP 캐시 불일치를 복구합니다.',
    },
    danger: 'disruptive',
    services: ['keepalived'],
    fields: [],
  },
] as const satisfies readonly ActionForm[];

export const galeraForms = [
  {
    id: 'bootstrap-galera',
    title: {en: 'bootstrap Galera', ko: 'Galera 부트스트랩'},
    explain: {
      en: 'Recover a Galera cluster that has no Primary component by bootstrapping the most advanced node. Refused if that node cannot be determined. If a Primary component exists, it only starts stopped nodes, rebuilds an inconsistent one or restarts a stalled one.',
      ko: 'Primary 컴포넌트가 없는 Galera 클러스터를 가장 앞선 노드에서 부트스트랩해 복구합니다. 그 노드를 확정할 수 없으면 거부합니다. Primary 컴포넌트가 있으면 중지된 노드를 시작하거나 데이터가 불일치하는 노드를 재구성하거나 변경 적용이 멈춘 노드를 재시작하기만 합니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [],
  },
] as const satisfies readonly ActionForm[];

export const webForms = [
  {
    id: 'reset-web-password',
    title: {en: 'reset a portal password', ko: '포털 비밀번호 재발급'},
    explain: {
      en: 'Issue a one-time password for a portal user, remove the second factor and sign the user out everywhere. The password is shown once and is not stored.',
      ko: '포털 사용자에게 일회용 비밀번호를 발급하고, 2단계 인증을 해제하고, 모든 세션을 종료합니다. 비밀번호는 한 번만 표시되며 저장되지 않습니다.',
    },
    danger: 'disruptive',
    services: ['web'],
    fields: [
      {
        name: 'user',
        kind: 'text',
        title: {
          en: 'portal user name (the first administrator is admin)',
          ko: '포털 사용자 이름(첫 관리자는 admin)',
        },
        required: true,
      },
    ],
  },
] as const satisfies readonly ActionForm[];

export const backupForms = [
  {
    id: 'backup',
    title: {en: 'back up now', ko: '지금 백업'},
    explain: {
      en: 'Back up the databases and configuration now, without downtime. With backup.repository, also back up the volume, Redis and the Slurm state.',
      ko: '데이터베이스와 설정을 서비스 중단 없이 지금 백업합니다. backup.repository가 있으면 볼륨, Redis, Slurm 상태도 백업합니다.',
    },
    danger: 'safe',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'restore',
    title: {en: 'restore from a backup', ko: '백업에서 복원'},
    explain: {
      en: 'Restore databases, files, Redis or the Slurm state from a backup. Current databases are backed up first. The plan lists the backups.',
      ko: '백업에서 데이터베이스, 파일, Redis 또는 Slurm 상태를 복원합니다. 현재 데이터베이스는 먼저 백업합니다. 백업 목록은 계획에 표시됩니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [
      {
        name: 'from',
        kind: 'text',
        title: {
          en: 'dump name, snapshot ID or latest (default: the newest dump for databases, else the newest snapshot)',
          ko: '덤프 이름, 스냅샷 ID 또는 latest(기본: 데이터베이스는 최신 덤프, 그 밖에는 최신 스냅샷)',
        },
        required: false,
      },
      {name: 'database', kind: 'text', title: {en: 'only this database', ko: '이 데이터베이스만'}, required: false},
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'controller that stores the backup', ko: '백업이 저장된 컨트롤러'},
        required: false,
      },
      {
        name: 'path',
        kind: 'text',
        title: {en: 'file or directory on the volume', ko: '볼륨의 파일 또는 디렉터리'},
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

const to = {
  name: 'to',
  kind: 'controller',
  title: {en: 'target controller', ko: '대상 컨트롤러'},
  required: false,
} as const;

export const switchForms = [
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
      en: 'List the jobs that were lost in a failover or a restore, with their owners and scripts, and clear their findings.',
      ko: '페일오버나 복원으로 유실된 작업을 소유자, 스크립트와 함께 표시하고 해당 진단 항목을 해제합니다.',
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

export const forms = [
  {
    id: 'phases',
    title: {en: 'apply setup phases', ko: '단계 설정 적용'},
    explain: {
      en: 'Apply the configuration for a range of phases. Anything that already matches is left unchanged.',
      ko: '선택한 단계에 설정을 적용합니다. 이미 설정과 같은 부분은 그대로 둡니다.',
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
      en: 'Stop all services, or one service, in an order that preserves their data. Use start to start them again.',
      ko: '전체 또는 한 서비스를 안전한 순서로 중지합니다. start로 다시 시작합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [
      {
        name: 'service',
        kind: 'choice',
        choices: managedServices,
        title: {en: 'only this service', ko: '이 서비스만'},
        required: false,
      },
    ],
    command: 'own',
  },
  {
    id: 'test',
    title: {en: 'test end to end', ko: '전체 동작 테스트'},
    explain: {
      en: 'Test the cluster end to end: write on each controller, read on all, and move the VIP and back. Test data is removed afterwards.',
      ko: '각 컨트롤러에서 기록한 데이터를 모든 컨트롤러에서 조회하고 VIP를 옮겼다 되돌려 전체 동작을 테스트합니다. 테스트 데이터는 삭제합니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [
      {
        name: 'test',
        kind: 'choice',
        choices: ['all', ...managedServices, 'backup'],
        title: {en: 'test to run', ko: '테스트 종류'},
        required: true,
      },
    ],
    command: 'own',
  },
  {
    id: 'drill',
    title: {en: 'run a drill', ko: '장애 훈련'},
    explain: {
      en: 'Inject one fault, measure the downtime and data loss of each service, recover automatically and write a report.',
      ko: '장애 하나를 주입해 서비스별 중단 시간과 유실을 측정한 뒤, 자동으로 원상 복구하고 보고서를 작성합니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [
      {
        name: 'drill',
        kind: 'choice',
        choices: drillIds,
        title: {en: 'drill ID (see drill list)', ko: '훈련 ID(drill list 참고)'},
        required: true,
      },
      {name: 'target', kind: 'controller', title: {en: 'target controller', ko: '대상 컨트롤러'}, required: false},
    ],
    command: 'own',
  },
  {
    id: 'undo',
    title: {en: 'undo a run', ko: '실행 되돌리기'},
    explain: {
      en: 'Roll back the steps of a run in reverse order. Steps that have no rollback are left as they are.',
      ko: '실행의 스텝을 역순으로 되돌립니다. 되돌릴 수 없는 스텝은 그대로 둡니다.',
    },
    danger: 'destructive',
    services: [],
    fields: [{name: 'run', kind: 'text', title: {en: 'run ID', ko: '실행 ID'}, required: true}],
  },
  {
    id: 'acknowledge',
    title: {en: 'acknowledge a failed run', ko: '실패한 실행 확인 처리'},
    explain: {
      en: 'Acknowledge a run that failed or whose outcome is unknown, so that the operation can be retried. Nothing else changes.',
      ko: '실패했거나 결과를 알 수 없는 실행을 확인 처리해 같은 운영 작업을 다시 실행할 수 있게 합니다. 그 밖의 변경은 없습니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [{name: 'run', kind: 'text', title: {en: 'run ID', ko: '실행 ID'}, required: true}],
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
