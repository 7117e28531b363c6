// The plan of `failover-vip`: a planned move of the VIP to another controller (docs/development/services.md#vip-move).

import {applyOverrides, type Finding} from '../../base/core/finding.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId, Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {unreadControllerFindings} from '../common-findings.ts';
import {predictedWinner, type VipCandidate, type VipView, vipTable, vipView} from './candidates.ts';
import {hostsToExclude, vipMoveStages, vipMoveSteps} from './move-steps.ts';

/** Without `to`, the target is the healthy controller that the election would choose. */
export type FailoverInput = {readonly to?: HostName};

export const failoverNeeds: readonly ProbeId[] = ['reach', 'host', 'glusterfs', 'mariadb', 'keepalived'];

/** A move this soon after the previous one counts as flapping. A lab uses the shorter time. */
const cooldownSeconds = 60;
const labCooldownSeconds = 3;

export function planFailover(context: ActionContext<FailoverInput>): PlanResult {
  const {snapshot, config, input, overrides} = context;
  const view = vipView(snapshot, config);
  const owner = view.owners.length === 1 ? view.owners[0] : undefined;
  const target = chooseTarget(view, input.to);
  const findings = [
    ...ownershipBlockers(view, snapshot),
    ...(owner === undefined ? [] : cooldownBlockers(owner, config.lab)),
    ...targetBlockers(view, input.to, target),
  ];
  const {blockers, accepted} = applyOverrides(findings, overrides);
  if (blockers.length > 0 || owner === undefined || target === undefined) {
    return {kind: 'refusal', findings: blockers, evidence: vipTable(view)};
  }
  return {kind: 'plan', plan: buildPlan(context, view, owner, target, accepted)};
}

function buildPlan(
  {config}: ActionContext<FailoverInput>,
  view: VipView,
  from: VipCandidate,
  to: VipCandidate,
  accepted: readonly Finding[],
): Plan {
  const move = {view, from, to, config};
  const steps = vipMoveSteps(move);
  const usedStages = new Set(steps.map(({stage}) => stage));
  const excluded = hostsToExclude(move);
  return {
    action: 'failover-vip',
    title: t('move {vip} from {from} to {to}', {vip: view.vip, from: from.host, to: to.host}),
    danger: 'disruptive',
    target: to.host,
    stages: vipMoveStages.filter(({id}) => usedStages.has(id)),
    steps,
    mayLose: t('No stored data. Connections through {vip} are interrupted once, for about {ms} ms.', {
      vip: view.vip,
      ms: predictedDowntimeMs(to, config.network.advert_interval),
    }),
    notes: [...accepted.map((finding): Finding => ({...finding, level: 'warning'})), ...unseenNotes(view)],
    evidence: vipTable(view, to.host),
    decidedBy: {
      from: from.host,
      to: to.host,
      held: excluded.join(' '),
      stands: view.candidates
        .filter(({isStandby}) => isStandby)
        .map(({host}) => host)
        .join(' '),
    },
  };
}

/**
 * After an advert with priority 0, a standby waits only its skew time: (256 − priority) / 256 of the advert interval
 * (RFC 5798 §6.1).
 */
export function predictedDowntimeMs({priority}: Pick<VipCandidate, 'priority'>, advertSeconds: number): number {
  return Math.round(((256 - priority) / 256) * advertSeconds * 1000);
}

function chooseTarget(view: VipView, to: HostName | undefined): VipCandidate | undefined {
  if (to !== undefined) return view.candidates.find(({host, owns}) => host === to && !owns);
  return predictedWinner(view.candidates.filter(({blockers}) => blockers.length === 0));
}

function ownershipBlockers(view: VipView, snapshot: Snapshot): readonly Finding[] {
  if (view.owners.length === 1) return [];
  const unseen = unreadControllerFindings(snapshot, 'keepalived');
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

/** The blockers of the named target. If none was named and none is eligible, the blockers of every candidate. */
function targetBlockers(view: VipView, to: HostName | undefined, target: VipCandidate | undefined): readonly Finding[] {
  if (to === undefined) {
    if (target !== undefined) return [];
    return view.candidates
      .filter(({owns}) => !owns)
      .flatMap(({blockers, isStandby, host}) =>
        blockers.length > 0 || isStandby ? blockers : [notCandidateFinding(host)],
      );
  }
  const named = view.candidates.find(({host}) => host === to);
  if (named === undefined) {
    const names = view.hosts.join(', ');
    return [{code: 'VipTargetUnknown', level: 'critical', where: to, service: 'keepalived', params: {names}}];
  }
  if (named.owns)
    return [{code: 'VipTargetOwns', level: 'critical', where: to, service: 'keepalived', params: {vip: view.vip}}];
  return named.blockers.length > 0 || named.isStandby ? named.blockers : [notCandidateFinding(to)];
}

function notCandidateFinding(where: HostName): Finding {
  return {code: 'VipTargetState', level: 'critical', where, service: 'keepalived', params: {state: '?'}};
}

/** A second move within the cooldown is refused unless the operator overrides it. */
function cooldownBlockers({facts, host}: VipCandidate, lab: boolean): readonly Finding[] {
  if (facts === null || facts.lastTransitionAt === null) return [];
  const secondsAgo = Math.round((facts.now - facts.lastTransitionAt) / 1000);
  const cooldown = lab ? labCooldownSeconds : cooldownSeconds;
  if (secondsAgo >= cooldown) return [];
  const params = {ago: secondsAgo, left: cooldown - secondsAgo};
  return [{code: 'VipMovedJustNow', level: 'critical', where: host, service: 'keepalived', params, overridable: true}];
}

/**
 * An unreadable controller other than the target does not block the move, because VRRP itself allows only one owner.
 */
function unseenNotes(view: VipView): readonly Finding[] {
  return view.candidates.flatMap(({host, unseen}): readonly Finding[] =>
    unseen === null
      ? []
      : [{code: 'VipUnseenBystander', level: 'warning', where: host, service: 'keepalived', params: {why: unseen}}],
  );
}
