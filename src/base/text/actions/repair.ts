// The actions that repair a service.

import {defineActions} from '../../core/action-definition.ts';

export const repairActions = defineActions({
  'bootstrap-galera': {
    title: {en: 'bootstrap Galera', ko: 'Galera 부트스트랩'},
    explain: {
      en: 'Recover a Galera cluster that has no Primary component by bootstrapping the most advanced node. Refused if that node cannot be determined. If a Primary component exists, it only starts stopped nodes, rebuilds an inconsistent one or restarts a stalled one.',
      ko: 'Primary 컴포넌트가 없는 Galera 클러스터를 가장 앞선 노드에서 부트스트랩해 복구합니다. 그 노드를 확정할 수 없으면 거부합니다. Primary 컴포넌트가 있으면 중지된 노드를 시작하거나 데이터가 불일치하는 노드를 재구성하거나 변경 적용이 멈춘 노드를 재시작하기만 합니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: {},
    help: {
      summary: {en: 'recover Galera when it has no Primary component', ko: 'Primary 컴포넌트가 없는 Galera 복구'},
      examples: ['bootstrap-galera --dry-run', 'bootstrap-galera'],
    },
  },
  'compare-galera': {
    title: {en: 'compare the data of the Galera servers', ko: 'Galera 서버 간 데이터 비교'},
    explain: {
      en: 'Check that all Galera servers have the same tables and rows. Clients can go on writing.',
      ko: '모든 Galera 서버의 테이블과 행이 같은지 확인합니다. 비교하는 동안에도 쓰기는 계속됩니다.',
    },
    danger: 'safe',
    services: ['mariadb'],
    fields: {},
    help: {examples: ['compare-galera']},
  },
  'resolve-split-brain': {
    title: {en: 'resolve Galera split-brain', ko: 'Galera 스플릿 브레인 해결'},
    explain: {
      en: 'Show the sides of a Galera split-brain, or the servers whose tables differ. With --keep, save the data of the other nodes and rebuild them by SST.',
      ko: 'Galera 스플릿 브레인의 양쪽 상태나 테이블이 서로 다른 서버를 표시합니다. --keep을 지정하면 나머지 노드의 데이터를 따로 보관한 뒤 SST로 재구성합니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: {
      keep: {
        kind: 'text',
        title: {
          en: 'side to keep (host name or state UUID prefix)',
          ko: '유지할 쪽(호스트 이름 또는 state UUID 앞부분)',
        },
      },
    },
    help: {examples: ['resolve-split-brain', 'resolve-split-brain --keep server1']},
  },
  'heal-gluster': {
    title: {en: 'heal the volume', ko: '볼륨 자가 복구'},
    explain: {
      en: 'Start stopped Gluster bricks, repair entries that return EIO, and wait while self-heal makes progress.',
      ko: '중지된 Gluster 브릭을 시작하고 EIO를 반환하는 항목을 복구한 뒤, 자가 복구(heal)가 진행되는 동안 기다립니다.',
    },
    danger: 'safe',
    services: ['glusterfs'],
    fields: {
      full: {
        kind: 'flag',
        title: {
          en: 'compare all files, and restore those that a brick has lost',
          ko: '모든 파일을 비교해 브릭에서 사라진 파일 복원',
        },
        default: false,
      },
    },
    help: {
      summary: {
        en: 'start stopped bricks and heal the Gluster volume',
        ko: '중지된 브릭 시작과 Gluster 볼륨 자가 복구',
      },
      examples: ['heal-gluster', 'heal-gluster --full'],
    },
  },
  'settle-gluster-entry': {
    title: {en: 'resolve a split-brain file', ko: '스플릿 브레인 파일 해결'},
    explain: {
      en: 'Resolve a Gluster file in split-brain by keeping one replica. The other replicas are saved, then overwritten.',
      ko: '스플릿 브레인 상태인 Gluster 파일에서 복제본 하나를 유지합니다. 나머지 복제본은 보관한 뒤 덮어씁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: {
      path: {
        kind: 'text',
        title: {en: 'path relative to the volume root', ko: '볼륨 최상위 기준 경로'},
        required: true,
        accepts: /^\//,
        problem: {
          en: 'must start with / and be relative to the root of the volume',
          ko: '/로 시작하는, 볼륨 최상위 기준 경로여야 합니다',
        },
      },
      keep: {
        kind: 'controller',
        title: {en: 'controller whose replica is kept', ko: '복제본을 유지할 컨트롤러'},
        required: true,
      },
    },
    help: {
      summary: {en: 'resolve a Gluster file in split-brain', ko: '스플릿 브레인 상태인 Gluster 파일 해결'},
      examples: ['settle-gluster-entry --path /home/kim/data.csv --keep server1'],
    },
  },
  'replace-brick': {
    title: {en: 'rebuild a replaced brick', ko: '교체한 브릭 재구성'},
    explain: {
      en: 'Rebuild a Gluster brick from the other replicas after its disk was replaced with an empty one at the same path.',
      ko: '같은 경로의 디스크를 빈 디스크로 교체한 뒤 다른 복제본으로 Gluster 브릭을 재구성합니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: {
      host: {
        kind: 'controller',
        title: {en: 'controller whose disk was replaced', ko: '디스크를 교체한 컨트롤러'},
        required: true,
      },
    },
    help: {examples: ['replace-brick --host server3']},
  },
  'repair-vip': {
    title: {en: 'repair the VIP', ko: 'VIP 복구'},
    explain: {
      en: 'Repair a duplicate, missing or orphaned VIP, or stale ARP entries.',
      ko: 'VIP 중복, VIP 없음, 종료된 데몬이 남긴 VIP, ARP 캐시 불일치를 복구합니다.',
    },
    danger: 'disruptive',
    services: ['keepalived'],
    fields: {},
    help: {
      summary: {en: 'repair a duplicate, missing or orphaned VIP', ko: '중복되거나 없어진 VIP 복구'},
      examples: ['repair-vip --dry-run', 'repair-vip'],
    },
  },
});
