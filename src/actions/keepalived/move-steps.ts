// Steps that move the VIP to one controller by setting maintenance flags. They measure the downtime, verify the new
// owner, and clear the flags even after a failure.

import {programText} from '../../assets.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check, step} from '../step.ts';
import {predictedWinner, type VipCandidate, type VipView} from './candidates.ts';
import {clearMaintenanceFlagStep, setMaintenanceFlagStep} from './maintenance-flag.ts';

export const vipMoveStages: readonly Stage[] = [
  {id: 'vip-watch', title: t('monitor the VIP from the other controllers'), mode: 'parallel'},
  {id: 'vip-hold', title: t('exclude higher-priority controllers from the election'), mode: 'parallel'},
  {id: 'vip-move', title: t('move the VIP'), mode: 'parallel'},
  {id: 'vip-clear', title: t('clear the maintenance flags'), mode: 'parallel', when: 'always'},
  {id: 'vip-prove', title: t('verify the VIP from every controller'), mode: 'parallel'},
  {id: 'vip-measure', title: t('measure the downtime'), mode: 'parallel', when: 'always'},
  {id: 'vip-rescue', title: t('ensure that a controller holds the VIP'), mode: 'rolling', when: 'after-failure'},
];

export type VipMove = {
  readonly view: VipView;
  readonly from: VipCandidate;
  readonly to: VipCandidate;
  readonly config: ClusterConfig;
  /** For `maintenance`, which leaves the flag set on the old owner. */
  readonly keepFlagOnOwner?: boolean;
  /** How long the old owner's flag is valid. */
  readonly seconds?: number;
  readonly reason?: string;
};

/** The controllers that the election would prefer to the target. They are excluded from it during the move. */
export function hostsToExclude({view, to}: Pick<VipMove, 'view' | 'to'>): readonly HostName[] {
  const excluded: HostName[] = [];
  let rivals = view.candidates.filter(({host}) => host !== to.host);
  for (;;) {
    const winner = predictedWinner([...rivals, to]);
    if (winner === undefined || winner.host === to.host) return excluded;
    excluded.push(winner.host);
    rivals = rivals.filter(({host}) => host !== winner.host);
  }
}

/** Three advert intervals and 2 s for the move, plus 8 s for an SSH login on a busy host. */
function moveTimeoutMs({network}: ClusterConfig): number {
  return Math.round(3 * network.advert_interval * 1000) + 2000 + 8000;
}

export function vipMoveSteps(move: VipMove): readonly Step[] {
  const {view, from, to, config} = move;
  const excluded = hostsToExclude(move);
  const vipArgs = {vip: view.vip, hosts: view.candidates.filter(({facts}) => facts !== null).map(({host}) => host)};
  const targetOwnsVip = check('vip-owned-by', {...vipArgs, owner: to.host});
  const reason = t('the VIP is moving to {host}', {host: to.host});
  const watchers = view.candidates.filter(({host, facts}) => facts !== null && host !== from.host && host !== to.host);
  return [
    ...watchers.map(({host}) => startPingStep(host, view.vip)),
    ...excluded.map((on) => setMaintenanceFlagStep({stage: 'vip-hold', on, reason, seconds: 300})),
    setMaintenanceFlagStep({
      stage: 'vip-move',
      on: from.host,
      reason: move.reason ?? reason,
      seconds: move.seconds ?? 300,
      title: t('release the VIP'),
      before: [
        check('vip-owned-by', {...vipArgs, owner: from.host}),
        {...check('vrrp-state', {state: 'BACKUP'}), on: to.host},
      ],
      after: [targetOwnsVip],
      timeoutMs: moveTimeoutMs(config),
    }),
    ...[...(move.keepFlagOnOwner === true ? [] : [from.host]), ...excluded].map((on) =>
      clearMaintenanceFlagStep('vip-clear', on),
    ),
    ...vipArgs.hosts.map((on) => verifyOwnerStep(on, to.host, view.vip, vipArgs.hosts)),
    ...watchers.map(({host}) => reportDowntimeStep(host)),
    ...vipArgs.hosts.map((on) =>
      step({
        stage: 'vip-rescue',
        on,
        title: t('start keepalived if it is stopped'),
        operation: {kind: 'unit', unit: 'keepalived.service', state: 'started'},
        after: [check('vip-owned-once', vipArgs)],
        timeoutMs: 30_000,
      }),
    ),
  ];
}

/** The ping runs in a transient unit that stops automatically, even if this run is interrupted. */
function startPingStep(on: HostName, vip: string): Step {
  const script = programText('keepalived/watch-address.sh');
  return step({
    stage: 'vip-watch',
    on,
    title: t('ping the VIP 50 times a second'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-vip-watch', vip]}},
    after: [check('vip-answers', {vip})],
  });
}

/** Reports the longest interval between two ping replies. Without replies it reports "not measured", never 0. */
function reportDowntimeStep(on: HostName): Step {
  const script = programText('keepalived/longest-gap.sh');
  return step({
    stage: 'vip-measure',
    on,
    title: t('report the measured downtime'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-vip-measure']}},
  });
}

/**
 * Samples the ownership on all controllers three times, and checks that this host resolves the VIP to the owner's MAC
 * address.
 */
function verifyOwnerStep(on: HostName, owner: HostName, vip: string, hosts: readonly HostName[]): Step {
  return step({
    stage: 'vip-prove',
    on,
    title: t('verify three times that only {host} holds the VIP', {host: owner}),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [
      check('vip-stays', {vip, hosts, owner, samples: 3}),
      check('vip-answers', {vip}),
      ...(on === owner ? [] : [check('vip-neighbour', {vip, owner})]),
    ],
    timeoutMs: 30_000,
  });
}
