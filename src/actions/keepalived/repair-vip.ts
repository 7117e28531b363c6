// The plan of `repair-vip`: repairs a duplicate, missing or orphaned VIP, and stale ARP entries
// (docs/development/services.md#vip-ownership).

import {programText} from '../../assets.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Danger, Plan, PlanResult, Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';
import {type VipCandidate, type VipView, vipTable, vipView} from './candidates.ts';
import {clearMaintenanceFlagStep, setMaintenanceFlagStep} from './maintenance-flag.ts';

export const repairVipNeeds: readonly ProbeId[] = ['reach', 'host', 'glusterfs', 'mariadb', 'keepalived'];

const stages: readonly Stage[] = [
  {id: 'vip-quiet', title: t('release the duplicate VIP'), mode: 'rolling'},
  {id: 'vip-off', title: t('remove the VIP where keepalived is stopped'), mode: 'rolling'},
  {id: 'vip-daemon', title: t('start keepalived if it is stopped'), mode: 'rolling'},
  {id: 'vip-tell', title: t('update the ARP caches on the network'), mode: 'rolling'},
  {id: 'vip-flags', title: t('clear the maintenance flags'), mode: 'parallel', when: 'always'},
  {id: 'vip-see', title: t('verify the VIP from every controller'), mode: 'parallel'},
];

export function planRepairVip({snapshot, config}: ActionContext<object>): PlanResult {
  const view = vipView(snapshot, config);
  const blockers = [...unseenBlockers(view), ...foreignBlockers(view)];
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers, evidence: vipTable(view)};
  const keptOwner = chooseOwnerToKeep(view);
  const extraOwners = view.owners.filter(({host}) => host !== keptOwner?.host);
  const steps = [
    ...extraOwners
      .filter(runsKeepalived)
      .flatMap(({host}) => [releaseVipStep(host, view.vip), clearMaintenanceFlagStep('vip-flags', host)]),
    ...extraOwners
      .filter((each) => !runsKeepalived(each))
      .flatMap((each) => [view.vip, ...(each.facts?.additionalVips ?? [])].map((vip) => removeVipStep(each, vip))),
    ...view.candidates.filter((each) => !runsKeepalived(each) && isStartable(each)).map(({host}) => startStep(host)),
    ...(keptOwner === undefined ? clearBlockingFlagsSteps(view) : [gratuitousArpStep(keptOwner, view.vip)]),
    ...view.candidates
      .filter(({facts}) => facts !== null)
      .map(({host}) => verifyOwnerStep(host, keptOwner?.host, view)),
  ];
  return {kind: 'plan', plan: buildPlan(view, keptOwner, extraOwners, steps)};
}

function buildPlan(
  view: VipView,
  keptOwner: VipCandidate | undefined,
  extraOwners: readonly VipCandidate[],
  steps: readonly Step[],
): Plan {
  const usedStages = new Set(steps.map(({stage}) => stage));
  const keeps =
    keptOwner === undefined ? t('VRRP elects the owner') : t('{host} keeps the VIP', {host: keptOwner.host});
  const danger: Danger = extraOwners.some(runsKeepalived) ? 'disruptive' : 'safe';
  return {
    action: 'repair-vip',
    title: t('repair {vip}: {keeps}', {vip: view.vip, keeps}),
    danger,
    target: extraOwners.find(runsKeepalived)?.host ?? keptOwner?.host ?? view.hosts[0] ?? '',
    stages: stages.filter(({id}) => usedStages.has(id)),
    steps,
    mayLose:
      extraOwners.length === 0
        ? t('Nothing.')
        : t('No stored data. Connections through {vip} to {hosts} are dropped.', {
            vip: view.vip,
            hosts: extraOwners.map(({host}) => host).join(', '),
          }),
    notes: view.candidates.flatMap(maskedNote),
    evidence: vipTable(view, keptOwner?.host),
    decidedBy: {
      survivor: keptOwner?.host ?? 'none',
      surplus: extraOwners.map(({host}) => host).join(' '),
      daemons: view.candidates
        .filter(runsKeepalived)
        .map(({host}) => host)
        .join(' '),
    },
  };
}

function runsKeepalived({facts}: VipCandidate): boolean {
  return isRunning(facts?.unit);
}

/** An administrator masked the unit deliberately, so it stays masked and the plan shows a warning. */
function isStartable({facts}: VipCandidate): boolean {
  return facts !== null && !facts.unit.enabled.startsWith('masked');
}

function maskedNote({host, facts}: VipCandidate): readonly Finding[] {
  if (facts === null || !facts.unit.enabled.startsWith('masked')) return [];
  return [{code: 'VipDaemonMasked', level: 'warning', where: host, service: 'keepalived', params: {}}];
}

/** Prefers an owner whose keepalived reports MASTER, then the fewest blockers, then the highest priority. */
function chooseOwnerToKeep({owners}: VipView): VipCandidate | undefined {
  const rank = (each: VipCandidate): number =>
    (runsKeepalived(each) && each.facts?.vrrpState === 'MASTER' ? 1000 : 0) - 10 * each.blockers.length;
  return [...owners].filter(runsKeepalived).sort((a, b) => rank(b) - rank(a) || b.priority - a.priority)[0];
}

/** If no visible controller holds the VIP, an unreadable one may hold it, so the repair could not be verified. */
function unseenBlockers(view: VipView): readonly Finding[] {
  const isDuplicate = view.owners.length > 1;
  const isOrphaned = view.owners.some((each) => !runsKeepalived(each));
  if (isDuplicate || isOrphaned) return [];
  return view.candidates.flatMap(({host, unseen}): readonly Finding[] =>
    unseen === null || view.owners.length === 1
      ? []
      : [{code: 'VipTargetUnseen', level: 'critical', where: host, service: 'keepalived', params: {why: unseen}}],
  );
}

/** A host outside the cluster replies to ARP for the VIP. No step on the controllers can repair that. */
function foreignBlockers(view: VipView): readonly Finding[] {
  const controllerMacs = new Set(view.candidates.flatMap(({facts}) => facts?.mac ?? []));
  if (view.candidates.some(({facts}) => facts === null)) return [];
  const foreignMacs = view.candidates.flatMap(({facts}) => {
    const mac = facts?.neighbourMac ?? null;
    return mac === null || controllerMacs.has(mac) || facts?.neighbourState === 'FAILED' ? [] : [mac];
  });
  return [...new Set(foreignMacs)].map(
    (mac): Finding => ({
      code: 'VipForeignMachine',
      level: 'critical',
      where: 'cluster',
      service: 'keepalived',
      params: {vip: view.vip, mac},
    }),
  );
}

function releaseVipStep(on: HostName, vip: string): Step {
  const after = [check('vip-not-here', {vip})];
  return setMaintenanceFlagStep({
    stage: 'vip-quiet',
    on,
    reason: t('two controllers held the VIP'),
    seconds: 300,
    after,
  });
}

/**
 * Only for a host where keepalived is stopped. A running keepalived would restore the VIP, or holds it legitimately.
 */
function removeVipStep({host, facts}: VipCandidate, vip: string): Step {
  const script = programText('keepalived/remove-address.sh');
  return step({
    stage: 'vip-off',
    on: host,
    title: t('remove {vip} from {interface}', {vip, interface: facts?.vipOn ?? t('its interface')}),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', script, 'hpcha-vip-off', vip],
      unless: {
        argv: ['sh', '-c', '[ -z "$(ip -o -4 addr show to "$1/32")" ]', 'hpcha-vip-look', vip],
        expect: {kind: 'exit', codes: [0]},
      },
    },
    before: [check('unit-inactive', {unit: 'keepalived.service'})],
  });
}

function startStep(on: HostName): Step {
  return step({
    stage: 'vip-daemon',
    on,
    title: t('start keepalived'),
    operation: {kind: 'unit', unit: 'keepalived.service', state: 'started'},
    after: [check('vrrp-takes-part')],
    timeoutMs: 30_000,
  });
}

/**
 * The remaining owner sends gratuitous ARP only if it has heard the other one's advertisement, so this step sends it.
 */
function gratuitousArpStep({host, facts}: VipCandidate, vip: string): Step {
  // A cluster that other tools deployed may lack arping, or have the other program of that name. The repair then
  // continues and reports it.
  const script =
    'arping -q -U -c 3 -I "$2" "$1" && arping -q -A -c 3 -I "$2" "$1" || echo "not announced: install iputils-arping"';
  return step({
    stage: 'vip-tell',
    on: host,
    title: t('send gratuitous ARP for the VIP'),
    operation: {
      kind: 'verify',
      act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-vip-tell', vip, facts?.vipOn ?? '']},
    },
    timeoutMs: 20_000,
  });
}

/** For a VIP without an owner. If no controller takes part in the election, the maintenance flags are cleared. */
function clearBlockingFlagsSteps(view: VipView): readonly Step[] {
  if (view.candidates.some(({isStandby}) => isStandby)) return [];
  return view.candidates
    .filter(({facts}) => facts !== null && facts.maintenance !== null)
    .map(({host}) => clearMaintenanceFlagStep('vip-flags', host));
}

function verifyOwnerStep(on: HostName, owner: HostName | undefined, {vip, candidates}: VipView): Step {
  const hosts = candidates.filter(({facts}) => facts !== null).map(({host}) => host);
  const ownerCheck =
    owner === undefined ? check('vip-owned-once', {vip, hosts}) : check('vip-stays', {vip, hosts, owner, samples: 3});
  return step({
    stage: 'vip-see',
    on,
    title: t('verify that the VIP has exactly one owner'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [
      ownerCheck,
      check('vip-answers', {vip}),
      ...(owner === undefined || on === owner ? [] : [check('vip-neighbour', {vip, owner})]),
    ],
    timeoutMs: 30_000,
  });
}
