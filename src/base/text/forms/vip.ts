// The forms of the actions on the VIP.

import type {ActionForm} from '../../core/action-form.ts';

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
