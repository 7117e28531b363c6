// failover-vip: moves the virtual address to another controller, on purpose, with its reasons and its proof (docs/services.md#vip-move).

import {programText} from '../../assets.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {applyOverrides} from '../../core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId, Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {unasked} from '../action.ts';
import {check, step} from '../step.ts';
import {predictedWinner, type VipCandidate, type VipView, vipTable, vipView} from './candidates.ts';
import {clearFlag, setFlag} from './leave.ts';

// Steps that move the virtual address to one controller by maintenance flags, watch the move, prove it, and leave no flag behind.

export const moveStages: readonly Stage[] = [
  {id: 'vip-watch', title: t('monitor the VIP from the other controllers'), mode: 'parallel'},
  {id: 'vip-hold', title: t('exclude higher-priority controllers from the election'), mode: 'parallel'},
  {id: 'vip-move', title: t('move the VIP'), mode: 'parallel'},
  {id: 'vip-clear', title: t('clear the maintenance flags'), mode: 'parallel', when: 'always'},
  {id: 'vip-prove', title: t('verify the VIP from every controller'), mode: 'parallel'},
  {id: 'vip-measure', title: t('measure the downtime'), mode: 'parallel', when: 'always'},
  {id: 'vip-rescue', title: t('ensure that a controller holds the VIP'), mode: 'rolling', when: 'after-failure'},
];

export type Move = {
  readonly view: VipView;
  readonly from: VipCandidate;
  readonly to: VipCandidate;
  readonly config: ClusterConfig;
  /** Maintenance sets the owner's flag itself and keeps it. */
  readonly keepFlagOnOwner?: boolean;
  /** For the owner's flag, where it stays. */
  readonly seconds?: number;
  readonly reason?: string;
};

/** Others that must be held back, because the election would choose them before the target. */
export function heldBack({view, to}: Pick<Move, 'view' | 'to'>): readonly HostName[] {
  const held: HostName[] = [];
  let rest = view.candidates.filter(({host}) => host !== to.host);
  for (;;) {
    const winner = predictedWinner([...rest, to]);
    if (winner === undefined || winner.host === to.host) return held;
    held.push(winner.host);
    rest = rest.filter(({host}) => host !== winner.host);
  }
}

/** Deadline of a takeover: three adverts and two seconds, with room for a login on a busy machine. */
function deadlineMs({network}: ClusterConfig): number {
  return Math.round(3 * network.advert_interval * 1000) + 2000 + 8000;
}

export function moveSteps(move: Move): readonly Step[] {
  const {view, from, to, config} = move;
  const held = heldBack(move);
  const vipArgs = {vip: view.vip, hosts: view.candidates.filter(({facts}) => facts !== null).map(({host}) => host)};
  const owned = check('vip-owned-by', {...vipArgs, owner: to.host});
  const reason = t('the VIP is moving to {host}', {host: to.host});
  const watchers = view.candidates.filter(({host, facts}) => facts !== null && host !== from.host && host !== to.host);
  return [
    ...watchers.map(({host}) => watchStep(host, view.vip)),
    ...held.map((on) => setFlag({stage: 'vip-hold', on, reason, seconds: 300})),
    setFlag({
      stage: 'vip-move',
      on: from.host,
      reason: move.reason ?? reason,
      seconds: move.seconds ?? 300,
      title: t('release the VIP'),
      before: [
        check('vip-owned-by', {...vipArgs, owner: from.host}),
        {...check('vrrp-state', {state: 'BACKUP'}), on: to.host},
      ],
      after: [owned],
      timeoutMs: deadlineMs(config),
    }),
    ...[...(move.keepFlagOnOwner === true ? [] : [from.host]), ...held].map((on) => clearFlag('vip-clear', on)),
    ...vipArgs.hosts.map((on) => proveStep(on, to.host, view.vip, vipArgs.hosts)),
    ...watchers.map(({host}) => measureStep(host)),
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

/** A transient unit that ends by itself, whatever becomes of this run. */
function watchStep(on: HostName, vip: string): Step {
  const script = programText('keepalived/watch-address.sh');
  return step({
    stage: 'vip-watch',
    on,
    title: t('ping the VIP 50 times a second'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-vip-watch', vip]}},
    after: [check('vip-answers', {vip})],
  });
}

/** The longest silence between two answers. A watch that saw nothing says so: no measurement is not a gap of 0. */
function measureStep(on: HostName): Step {
  const script = programText('keepalived/longest-gap.sh');
  return step({
    stage: 'vip-measure',
    on,
    title: t('report the measured downtime'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-vip-measure']}},
  });
}

/** Three samples of ownership everywhere, and the address answered by the new owner's own MAC from here. */
function proveStep(on: HostName, owner: HostName, vip: string, hosts: readonly HostName[]): Step {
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

/** Without a host: whoever the election would choose among those that could serve. */
export type FailoverInput = {readonly to?: HostName};

export const failoverNeeds: readonly ProbeId[] = ['reach', 'host', 'glusterfs', 'mariadb', 'keepalived'];

/** Seconds after a move in which the next one is a flap; scaled down in a lab. */
const cooldownSeconds = 60;
const labCooldownSeconds = 3;

export function planFailover(context: ActionContext<FailoverInput>): PlanResult {
  const {snapshot, config, input, overrides} = context;
  const view = vipView(snapshot, config);
  const owner = view.owners.length === 1 ? view.owners[0] : undefined;
  const target = chosen(view, input.to);
  const objections = [
    ...ownership(view, snapshot),
    ...(owner === undefined ? [] : recentMove(owner, config.lab)),
    ...targetObjections(view, input.to, target),
  ];
  const {blockers, accepted} = applyOverrides(objections, overrides);
  if (blockers.length > 0 || owner === undefined || target === undefined) {
    return {kind: 'refusal', findings: blockers, evidence: vipTable(view)};
  }
  return {kind: 'plan', plan: compose(context, view, owner, target, accepted)};
}

function compose(
  {config}: ActionContext<FailoverInput>,
  view: VipView,
  from: VipCandidate,
  to: VipCandidate,
  accepted: readonly Finding[],
): Plan {
  const move = {view, from, to, config};
  const steps = moveSteps(move);
  const used = new Set(steps.map(({stage}) => stage));
  const held = heldBack(move);
  return {
    action: 'failover-vip',
    title: t('move {vip} from {from} to {to}', {vip: view.vip, from: from.host, to: to.host}),
    danger: 'disruptive',
    target: to.host,
    stages: moveStages.filter(({id}) => used.has(id)),
    steps,
    mayLose: t('No stored data. Connections through {vip} are interrupted once, for about {ms} ms.', {
      vip: view.vip,
      ms: predictedGapMs(to, config.network.advert_interval),
    }),
    notes: [...accepted.map((finding): Finding => ({...finding, level: 'warning'})), ...unseenNotes(view)],
    evidence: vipTable(view, to.host),
    decidedBy: {
      from: from.host,
      to: to.host,
      held: held.join(' '),
      stands: view.candidates
        .filter(({stands}) => stands)
        .map(({host}) => host)
        .join(' '),
    },
  };
}

/** A priority-0 advert: the others wait only their skew time, (256 − priority) / 256 of an advert (RFC 5798 §6.1). */
export function predictedGapMs({priority}: Pick<VipCandidate, 'priority'>, advertSeconds: number): number {
  return Math.round(((256 - priority) / 256) * advertSeconds * 1000);
}

function chosen(view: VipView, to: HostName | undefined): VipCandidate | undefined {
  if (to !== undefined) return view.candidates.find(({host, owns}) => host === to && !owns);
  return predictedWinner(view.candidates.filter(({blockers}) => blockers.length === 0));
}

function ownership(view: VipView, snapshot: Snapshot): readonly Finding[] {
  if (view.owners.length === 1) return [];
  const unseen = unasked(snapshot, 'keepalived');
  if (view.owners.length === 0 && unseen.length > 0) return unseen;
  const names = view.owners.map(({host}) => host).join(', ');
  const code = view.owners.length === 0 ? 'VipMoveNoOwner' : 'VipMoveTwoOwners';
  return [
    {
      code,
      level: 'critical',
      where: 'cluster',
      service: 'keepalived',
      params: {vip: view.vip, names},
      remedy: 'repair-vip',
    },
  ];
}

/** The named target's own objections; without a name those of every candidate, because none of them could be chosen. */
function targetObjections(
  view: VipView,
  to: HostName | undefined,
  target: VipCandidate | undefined,
): readonly Finding[] {
  if (to === undefined) {
    if (target !== undefined) return [];
    return view.candidates
      .filter(({owns}) => !owns)
      .flatMap(({blockers, stands, host}) => (blockers.length > 0 || stands ? blockers : [notCandidate(host)]));
  }
  const named = view.candidates.find(({host}) => host === to);
  if (named === undefined) {
    const names = view.hosts.join(', ');
    return [{code: 'VipTargetUnknown', level: 'critical', where: to, service: 'keepalived', params: {names}}];
  }
  if (named.owns)
    return [{code: 'VipTargetOwns', level: 'critical', where: to, service: 'keepalived', params: {vip: view.vip}}];
  return named.blockers.length > 0 || named.stands ? named.blockers : [notCandidate(to)];
}

function notCandidate(where: HostName): Finding {
  return {code: 'VipTargetState', level: 'critical', where, service: 'keepalived', params: {state: '?'}};
}

/** A second move within the cooldown is refused, unless the operator says that he means it. */
function recentMove({facts, host}: VipCandidate, lab: boolean): readonly Finding[] {
  if (facts === null || facts.lastTransitionAt === null) return [];
  const ago = Math.round((facts.now - facts.lastTransitionAt) / 1000);
  const cooldown = lab ? labCooldownSeconds : cooldownSeconds;
  if (ago >= cooldown) return [];
  const params = {ago, left: cooldown - ago};
  return [{code: 'VipMovedJustNow', level: 'critical', where: host, service: 'keepalived', params, overridable: true}];
}

/** Others than the target that cannot be seen do not keep the address where it is: VRRP itself allows one owner. */
function unseenNotes(view: VipView): readonly Finding[] {
  return view.candidates.flatMap(({host, unseen}): readonly Finding[] =>
    unseen === null
      ? []
      : [{code: 'VipUnseenBystander', level: 'warning', where: host, service: 'keepalived', params: {why: unseen}}],
  );
}
