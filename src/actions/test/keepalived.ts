// The VIP scenario of `test`. It checks that the VIP has one owner and is reachable, stops keepalived on the owner to
// force a failover, and then moves the VIP back.

import {vipOwners} from '../../cluster/keepalived.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {check, checkOn} from '../step.ts';
import {act, nothing, type Scenario, stage} from './scenario.ts';

/** The tracked file that makes keepalived give the address away and take none (phase 5). */
const flag = '/run/hpcha/vrrp.maint';

const stages = {
  prove: stage('keepalived', 'prove', t('check that the VIP has one owner and is reachable from all controllers')),
  move: stage('keepalived', 'move', t('stop keepalived on the owner and wait for the VIP to fail over')),
  start: {...stage('keepalived', 'start', t('start keepalived again')), when: 'always' as const},
  back: stage('keepalived', 'back', t('move the VIP back to its original owner')),
  clean: stage('keepalived', 'clean', t('allow the other controllers to take the VIP again')),
};

function setFlag(value: 0 | 1): Argv {
  return ['sh', '-c', 'echo "$1" > "$2"', 'hpcha-test-flag', String(value), flag];
}

/** With fewer than two controllers that keep the address, or without a single owner, only its reachability is proven. */
export function keepalivedScenario(config: ClusterConfig, snapshot: Snapshot): Scenario {
  const hosts = controllersOf(config, 'keepalived').map(({hostname}) => hostname);
  const {vip} = config.network;
  const prove = hosts.map((on) =>
    act(stages.prove, {
      on,
      title: t('check that the VIP is reachable'),
      argv: ['true'],
      after: [check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
    }),
  );
  const owners = vipOwners({snapshot, config});
  const [owner] = owners;
  if (owner === undefined || owners.length > 1 || hosts.length < 2)
    return {...nothing, stages: [stages.prove], steps: prove};
  const others = hosts.filter((host) => host !== owner);
  return {
    ...nothing,
    stages: Object.values(stages),
    steps: [...prove, ...moveAway(owner, others, vip), ...giveBack(owner, others, vip)],
    interrupts: owner,
  };
}

function moveAway(owner: HostName, others: readonly HostName[], vip: string): readonly Step[] {
  return [
    act(stages.move, {
      on: owner,
      title: t('stop keepalived on the VIP owner'),
      argv: ['systemctl', 'stop', 'keepalived'],
      before: others.map((host) => checkOn(host, 'vrrp-takes-part')),
      after: [
        check('vip-owned-once', {vip, hosts: others}),
        ...others.map((host) => checkOn(host, 'vip-answers', {vip})),
      ],
    }),
    act(stages.start, {
      on: owner,
      title: t('start keepalived again'),
      argv: ['systemctl', 'start', 'keepalived'],
      after: [check('vrrp-takes-part')],
    }),
  ];
}

/** Flags, not priorities: with them alone the address goes back to the very controller that had it. */
function giveBack(owner: HostName, others: readonly HostName[], vip: string): readonly Step[] {
  const hosts = [owner, ...others];
  return [
    ...others.map((on) =>
      act(stages.back, {
        on,
        title: t('set the VRRP maintenance flag'),
        argv: setFlag(1),
        before: [checkOn(owner, 'vrrp-takes-part')],
        after: [check('vip-owned-once', {vip, hosts: [owner]})],
      }),
    ),
    ...others.map((on) =>
      act(stages.clean, {
        on,
        title: t('clear the VRRP maintenance flag'),
        argv: setFlag(0),
        after: [check('vrrp-takes-part'), check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
      }),
    ),
  ];
}
