// repair-vip: ends a virtual address that two hold, that nobody holds, that a dead daemon left behind, or that neighbours misplace
// (docs/services.md#vip-ownership).

import {programText} from '../../assets.ts';
import type {Finding} from '../../core/finding.ts';
import type {Danger, Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';
import {type VipCandidate, type VipView, vipTable, vipView} from './candidates.ts';
import {clearFlag, setFlag} from './maintenance-flag.ts';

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
  const survivor = survivorOf(view);
  const surplus = view.owners.filter(({host}) => host !== survivor?.host);
  const steps = [
    ...surplus.filter(runs).flatMap(({host}) => [quietStep(host, view.vip), clearFlag('vip-flags', host)]),
    ...surplus.filter((each) => !runs(each)).map((each) => offStep(each, view.vip)),
    ...view.candidates.filter((each) => !runs(each) && startable(each)).map(({host}) => startStep(host)),
    ...(survivor === undefined ? flagsWhereNobodyStands(view) : [announceStep(survivor, view.vip)]),
    ...view.candidates.filter(({facts}) => facts !== null).map(({host}) => seeStep(host, survivor?.host, view)),
  ];
  return {kind: 'plan', plan: compose(view, survivor, surplus, steps)};
}

function compose(
  view: VipView,
  survivor: VipCandidate | undefined,
  surplus: readonly VipCandidate[],
  steps: readonly Step[],
): Plan {
  const used = new Set(steps.map(({stage}) => stage));
  const keeps = survivor === undefined ? t('VRRP elects the owner') : t('{host} keeps the VIP', {host: survivor.host});
  const danger: Danger = surplus.some(runs) ? 'disruptive' : 'safe';
  return {
    action: 'repair-vip',
    title: t('repair {vip}: {keeps}', {vip: view.vip, keeps}),
    danger,
    target: surplus.find(runs)?.host ?? survivor?.host ?? view.hosts[0] ?? '',
    stages: stages.filter(({id}) => used.has(id)),
    steps,
    mayLose: t('No stored data. Connections through {vip} to {hosts} are dropped.', {
      vip: view.vip,
      hosts: surplus.map(({host}) => host).join(', ') || t('nobody'),
    }),
    notes: view.candidates.flatMap(maskedNote),
    evidence: vipTable(view, survivor?.host),
    decidedBy: {
      survivor: survivor?.host ?? 'none',
      surplus: surplus.map(({host}) => host).join(' '),
      daemons: view.candidates
        .filter(runs)
        .map(({host}) => host)
        .join(' '),
    },
  };
}

function runs({facts}: VipCandidate): boolean {
  return isRunning(facts?.unit);
}

/** A masked unit is somebody's intent; it stays as it is, and the plan says so. */
function startable({facts}: VipCandidate): boolean {
  return facts !== null && !facts.unit.enabled.startsWith('masked');
}

function maskedNote({host, facts}: VipCandidate): readonly Finding[] {
  if (facts === null || !facts.unit.enabled.startsWith('masked')) return [];
  return [{code: 'VipDaemonMasked', level: 'warning', where: host, service: 'keepalived', params: {}}];
}

/** Who keeps it: an owner whose daemon says MASTER, with the least against it, then the highest priority. */
function survivorOf({owners}: VipView): VipCandidate | undefined {
  const rank = (each: VipCandidate): number =>
    (runs(each) && each.facts?.vrrpState === 'MASTER' ? 1000 : 0) - 10 * each.blockers.length;
  return [...owners].filter(runs).sort((a, b) => rank(b) - rank(a) || b.priority - a.priority)[0];
}

/** Whoever is not seen may hold it too: no repair can be called done. */
function unseenBlockers(view: VipView): readonly Finding[] {
  if (view.owners.length > 1 || view.owners.some((each) => !runs(each))) return [];
  return view.candidates.flatMap(({host, unseen}): readonly Finding[] =>
    unseen === null || view.owners.length === 1
      ? []
      : [{code: 'VipTargetUnseen', level: 'critical', where: host, service: 'keepalived', params: {why: unseen}}],
  );
}

/** A machine outside of the cluster answers for the address: nothing here can make it stop. */
function foreignBlockers(view: VipView): readonly Finding[] {
  const own = new Set(view.candidates.flatMap(({facts}) => facts?.mac ?? []));
  if (view.candidates.some(({facts}) => facts === null)) return [];
  const strangers = view.candidates.flatMap(({facts}) => {
    const mac = facts?.neighbourMac ?? null;
    return mac === null || own.has(mac) || facts?.neighbourState === 'FAILED' ? [] : [mac];
  });
  return [...new Set(strangers)].map(
    (mac): Finding => ({
      code: 'VipForeignMachine',
      level: 'critical',
      where: 'cluster',
      service: 'keepalived',
      params: {vip: view.vip, mac},
    }),
  );
}

function quietStep(on: HostName, vip: string): Step {
  const after = [check('vip-not-here', {vip})];
  return setFlag({stage: 'vip-quiet', on, reason: t('two controllers held the VIP'), seconds: 300, after});
}

/** Only where no daemon runs: a running one would notice and put it back, or be right. */
function offStep({host, facts}: VipCandidate, vip: string): Step {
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

/** After two held it, the one that stays has sent no new announcement (keepalived #166): clients are told again. */
function announceStep({host, facts}: VipCandidate, vip: string): Step {
  // Clusters of others may lack the program, or have the other one of that name: the repair stands without it, and says so.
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

/** Nobody holds it: flags that keep everybody from standing are the reason, unless somebody still stands. */
function flagsWhereNobodyStands(view: VipView): readonly Step[] {
  if (view.candidates.some(({stands}) => stands)) return [];
  return view.candidates
    .filter(({facts}) => facts !== null && facts.maintenance !== null)
    .map(({host}) => clearFlag('vip-flags', host));
}

function seeStep(on: HostName, owner: HostName | undefined, {vip, candidates}: VipView): Step {
  const hosts = candidates.filter(({facts}) => facts !== null).map(({host}) => host);
  const stays =
    owner === undefined ? check('vip-owned-once', {vip, hosts}) : check('vip-stays', {vip, hosts, owner, samples: 3});
  return step({
    stage: 'vip-see',
    on,
    title: t('verify that the VIP has exactly one owner'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [
      stays,
      check('vip-answers', {vip}),
      ...(owner === undefined || on === owner ? [] : [check('vip-neighbour', {vip, owner})]),
    ],
    timeoutMs: 30_000,
  });
}
