// The actions that move a role to another controller.

import {defineActions} from '../../core/action-definition.ts';

const to = {kind: 'controller', title: {en: 'target controller', ko: '대상 컨트롤러'}} as const;

export const switchoverActions = defineActions({
  'failover-vip': {
    title: {en: 'move the VIP', ko: 'VIP 이동'},
    explain: {
      en: 'Move the VIP to another controller, verify the new owner and measure the downtime. Refused if the target is not healthy.',
      ko: 'VIP를 다른 컨트롤러로 옮긴 뒤 새 보유 서버를 확인하고 중단 시간을 측정합니다. 대상이 정상이 아니면 거부합니다.',
    },
    danger: 'disruptive',
    services: ['keepalived'],
    fields: {to},
    help: {
      summary: {en: 'move the VIP to another controller', ko: 'VIP를 다른 컨트롤러로 이동'},
      examples: ['failover-vip', 'failover-vip --to server2'],
    },
  },
  'takeover-slurm': {
    title: {en: 'switch over slurmctld', ko: '활성 slurmctld 전환'},
    explain: {
      en: 'Make a standby slurmctld active, and verify that it kept the jobs and accepts new ones.',
      ko: '대기 slurmctld를 활성으로 전환하고, 작업이 유지되며 새 작업을 받는지 확인합니다.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: {to},
    help: {
      summary: {en: 'make a standby slurmctld active', ko: '대기 slurmctld를 활성으로 전환'},
      examples: ['takeover-slurm --to server2'],
    },
  },
  'switch-redis': {
    title: {en: 'switch over the Redis master', ko: 'Redis 마스터 전환'},
    explain: {
      en: 'Switch the Redis master without losing writes, which pause until the new master has caught up. In cluster mode, also separate masters that share a host.',
      ko: '쓰기 유실 없이 Redis 마스터를 전환합니다. 새 마스터가 동기화될 때까지 쓰기가 일시 중지됩니다. 클러스터 모드에서는 한 서버에 몰린 마스터도 분산합니다.',
    },
    danger: 'disruptive',
    services: ['redis'],
    fields: {to},
    help: {examples: ['switch-redis --to server3']},
  },
  'align-primary': {
    title: {en: 'align the VIP and slurmctld', ko: 'VIP와 활성 slurmctld 맞추기'},
    explain: {
      en: 'Put the VIP and the active slurmctld on the same controller. By default, the VIP moves to the active slurmctld.',
      ko: 'VIP와 활성 slurmctld를 한 컨트롤러에 둡니다. 기본적으로 VIP를 활성 slurmctld가 있는 컨트롤러로 옮깁니다.',
    },
    danger: 'disruptive',
    services: ['keepalived', 'slurm'],
    fields: {to},
    help: {
      summary: {en: 'put the VIP and the active slurmctld on one host', ko: 'VIP와 활성 slurmctld를 한 서버에 배치'},
      examples: ['align-primary', 'align-primary --to server1'],
    },
  },
});
