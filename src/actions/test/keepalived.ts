// The VIP scenario of `test`. It checks that the VIP has one owner and is reachable, stops keepalived on the owner to
// force a failover, and then moves the VIP back.

import type {Argv} from '../../base/core/argv.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {vipOwners} from '../../engine/cluster/keepalived.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check, checkOn} from '../step.ts';
import {emptyScenario, type Scenario, stage, testStep} from './scenario.ts';

/**
 * The file that keepalived tracks. While it contains 1, the controller releases the VIP and does not take it (phase 5).
 */
const vrrpMaintenanceFlag = '/run/hpcha/vrrp.maint';

const stages = {
  prove: stage('keepalived', 'prove', t('check that the VIP has one owner and is reachable from all controllers')),
  move: stage('keepalived', 'move', t('stop keepalived on the owner and wait for the VIP to fail over')),
  start: {...stage('keepalived', 'start', t('start keepalived again')), when: 'always' as const},
  back: stage('keepalived', 'back', t('move the VIP back to its original owner')),
  clean: stage('keepalived', 'clean', t('allow the other controllers to take the VIP again')),
};

function setFlag(value: 0 | 1): Argv {
  return ['sh', '-c', 'echo "$1" > "$2"', 'hpcha-test-flag', String(value), vrrpMaintenanceFlag];
}

/** With fewer than two keepalived controllers, or without exactly one VIP owner, only reachability is tested. */
export function keepalivedScenario(config: ClusterConfig, snapshot: Snapshot): Scenario {
  const hosts = controllersWith(config, 'keepalived').map(({hostname}) => hostname);
  const {vip} = config.network;
  const prove = hosts.map((on) =>
    testStep(stages.prove, {
      on,
      title: t('check that the VIP is reachable'),
      argv: ['true'],
      after: [check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
    }),
  );
  const owners = vipOwners({snapshot, config});
  const [owner] = owners;
  if (owner === undefined || owners.length > 1 || hosts.length < 2)
    return {...emptyScenario, stages: [stages.prove], steps: prove};
  const others = hosts.filter((host) => host !== owner);
  return {
    ...emptyScenario,
    stages: Object.values(stages),
    steps: [...prove, ...failOverSteps(owner, others, vip), ...moveBackSteps(owner, others, vip)],
    interrupts: owner,
  };
}

function failOverSteps(owner: HostName, others: readonly HostName[], vip: string): readonly Step[] {
  return [
    testStep(stages.move, {
      on: owner,
      title: t('stop keepalived on the VIP owner'),
      argv: ['systemctl', 'stop', 'keepalived'],
      before: others.map((host) => checkOn(host, 'vrrp-takes-part')),
      after: [
        check('vip-owned-once', {vip, hosts: others}),
        ...others.map((host) => checkOn(host, 'vip-answers', {vip})),
      ],
    }),
    testStep(stages.start, {
      on: owner,
      title: t('start keepalived again'),
      argv: ['systemctl', 'start', 'keepalived'],
      after: [check('vrrp-takes-part')],
    }),
  ];
}

/** Uses the maintenance flags, because priorities alone would not return the VIP to its original owner. */
function moveBackSteps(owner: HostName, others: readonly HostName[], vip: string): readonly Step[] {
  const hosts = [owner, ...others];
  return [
    ...others.map((on) =>
      testStep(stages.back, {
        on,
        title: t('set the VRRP maintenance flag'),
        argv: setFlag(1),
        before: [checkOn(owner, 'vrrp-takes-part')],
        after: [check('vip-owned-once', {vip, hosts: [owner]})],
      }),
    ),
    ...others.map((on) =>
      testStep(stages.clean, {
        on,
        title: t('clear the VRRP maintenance flag'),
        argv: setFlag(0),
        after: [check('vrrp-takes-part'), check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
      }),
    ),
  ];
}
