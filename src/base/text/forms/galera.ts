// The forms of the actions on MariaDB Galera.

import type {ActionForm} from '../../core/action-form.ts';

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
] as const satisfies readonly ActionForm[];
