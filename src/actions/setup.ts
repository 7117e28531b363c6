// Setup and start: composes the phases of a range into one plan, or refuses with everything that stands against it.

import {isBuiltByOthers} from '../cluster/ownership.ts';
import {isController} from '../config/order.ts';
import {applyOverrides, type Finding, isOverridden, sortFindings} from '../core/finding.ts';
import type {Text} from '../core/message.ts';
import type {Danger, Plan, PlanResult, Stage, Step} from '../core/plan.ts';
import {managedServices} from '../core/service.ts';
import {type ProbeId, planningProbes} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {ActionContext} from './action.ts';
import {handEditFindings, handEdits} from './hand-edits.ts';
import {preparePhase} from './host/deploy.ts';
import {hostnames} from './hostnames.ts';
import {fromBundle} from './offline-bundle.ts';
import {mergePackageSteps} from './package-step.ts';
import type {Phase, PhasePart} from './phase.ts';
import {platformNotes, platformRefusals} from './platform-findings.ts';
import {unfinished} from './progress-markers.ts';
import {withCopiesSaved} from './reference-copies.ts';
import {operatedServices} from './services.ts';
import {verifyPhase} from './verify.ts';

// All phases in the order in which they run (README: 0 prepare … 7 verify).

export const phases: readonly Phase[] = [
  preparePhase,
  ...managedServices.map((id) => operatedServices[id].deploy),
  verifyPhase,
];

/** `skip`: phases within the range that are left out. */
export type PhaseRange = {readonly from: number; readonly to: number; readonly skip?: readonly number[]};

export const allPhases: PhaseRange = {from: 0, to: 7};

/** What must be known, fresh, before a plan of phases is made. */
export const setupNeeds: readonly ProbeId[] = [...planningProbes, 'survey', 'glusterVolume'];

/**
 * The plan for phases `from` to `to` (0–7, both included) for everything that the configuration enables. Computable from
 * bare machines; on a deployed cluster every step finds its work done. Refuses with all findings of all phases at once.
 */
export function planPhases(context: ActionContext<PhaseRange>): PlanResult {
  const {snapshot, config, input, overrides} = context;
  const chosen = phases.filter(
    ({number}) => number >= input.from && number <= input.to && input.skip?.includes(number) !== true,
  );
  const wanted = managedServices.filter((id) => chosen.includes(operatedServices[id].deploy));
  const platform = platformRefusals(snapshot, config, wanted);
  if (platform.length > 0) return {kind: 'refusal', findings: sortFindings(platform)};
  const parts = chosen.map((phase) => ({phase, part: phase.plan(snapshot, config)}));
  const blockers = parts
    .flatMap(({part}) => (part.kind === 'refusal' ? part.findings : []))
    .filter((finding) => !isOverridden(finding, overrides));
  if (blockers.length > 0) return {kind: 'refusal', findings: sortFindings(blockers)};
  return fromBundle(compose(context, parts, platformNotes(snapshot, config)), snapshot, config);
}

/** The same, but never on a cluster that others built: its keepalived and Slurm would be changed in an order that they do not survive. */
export function planSetup(context: ActionContext<PhaseRange>, ownWork?: string): PlanResult {
  const findings = unfinished(context.snapshot, context.config, ownWork);
  if (findings.length > 0) return {kind: 'refusal', findings};
  if (!isBuiltByOthers(context.snapshot)) return keepingHandEdits(planPhases(context), context);
  return {
    kind: 'refusal',
    findings: [{code: 'ClusterOfOthers', level: 'critical', where: 'cluster', params: {}, remedy: 'adopt'}],
  };
}

function keepingHandEdits(result: PlanResult, {snapshot, overrides}: ActionContext<PhaseRange>): PlanResult {
  if (result.kind !== 'plan') return result;
  const {blockers, accepted} = applyOverrides(handEditFindings(handEdits(result.plan, snapshot)), overrides);
  return blockers.length > 0
    ? {kind: 'refusal', findings: blockers}
    : {kind: 'plan', plan: {...result.plan, notes: [...accepted, ...result.plan.notes]}};
}

type Planned = {readonly phase: Phase; readonly part: PhasePart};

function compose(
  {config, input, overrides}: ActionContext<PhaseRange>,
  planned: readonly Planned[],
  platform: readonly Finding[],
): Plan {
  const steps = withCopiesSaved(
    mergePackageSteps(planned.flatMap(({part}) => (part.kind === 'part' ? part.steps : []))),
    config,
  );
  const used = new Set(steps.map(({stage}) => stage));
  const stages = planned.flatMap(stagesOf).filter(({id}) => used.has(id));
  const whole = planned.length === phases.length;
  return {
    action: whole ? 'setup' : 'start',
    title: whole
      ? t('set up {cluster}', {cluster: config.cluster.name})
      : t('apply {range} to {cluster}', {range: rangeTitle(planned), cluster: config.cluster.name}),
    danger: dangerOf(steps, overrides),
    target: config.cluster.name,
    failAlone: hostnames(config.nodes.compute_nodes.filter((node) => !isController(config, node))),
    stages: builtSideBySide(planned) ? inLanes(stages) : stages,
    steps,
    mayLose: t(
      'Nothing. Existing data is kept, and services that need a restart are restarted on one controller at a time.',
    ),
    notes: sortFindings([...platform, ...planned.flatMap(({part}) => notesOf(part))]),
    decidedBy: Object.assign({}, {from: input.from, to: input.to}, skipped(input), ...planned.map(decidedBy)),
  };
}

/** Part of the plan's hash only where something is left out. */
function skipped({skip = []}: PhaseRange): {readonly skip?: string} {
  return skip.length === 0 ? {} : {skip: skip.join(' ')};
}

function rangeTitle(planned: readonly Planned[]): Text {
  const names = planned.map(({phase}) => phase.name).join(', ');
  return planned.length === 1 ? t('phase {phase}', {phase: names}) : t('phases {phases}', {phases: names});
}

/**
 * Side by side only where phase 0 has installed all packages and nobody uses the cluster yet (B7, the first bootstrap): on a
 * cluster that serves, restarts of two services must not take two controllers at once.
 */
function builtSideBySide(planned: readonly Planned[]): boolean {
  return (
    planned[0]?.phase.number === 0 && planned.some(({part}) => part.kind === 'part' && part.decidedBy['row'] === 'B7')
  );
}

function stagesOf({phase, part}: Planned): readonly Stage[] {
  return part.kind === 'part' ? part.stages.map((stage) => ({...stage, phase: phase.number})) : [];
}

/**
 * Gluster, MariaDB, Redis and the files of the web services need nothing of each other; after them, neither do Slurm's daemons and
 * keepalived. Slurm's first stages stand between the two groups, and keep them apart.
 */
function inLanes(stages: readonly Stage[]): readonly Stage[] {
  const ground = stages.findIndex(({id}) => id === 'slurm-ground');
  // `mariadb-recovery` installs the same executable as `web-files`, so the two must not run concurrently.
  const isFirst = ({id, phase = 0}: Stage) =>
    (phase >= 1 && phase <= 3 && id !== 'mariadb-recovery') || id === 'web-files';
  const isSecond = (stage: Stage) => ground >= 0 && stages.indexOf(stage) > ground && (stage.phase ?? 0) <= 5;
  const rank = (stage: Stage) => (stage.phase === 0 ? 0 : isFirst(stage) ? 1 : 2);
  return stages
    .toSorted((a, b) => rank(a) - rank(b))
    .map((stage) =>
      isFirst(stage) || isSecond(stage) ? {...stage, lane: phases[stage.phase ?? 0]?.name ?? ''} : stage,
    );
}

function notesOf(part: PhasePart): readonly Finding[] {
  return part.kind === 'refusal' ? part.findings : part.notes;
}

function decidedBy({phase, part}: Planned): Readonly<Record<string, string | number | boolean>> {
  if (part.kind !== 'part') return {};
  return Object.fromEntries(Object.entries(part.decidedBy).map(([key, value]) => [`${phase.name}.${key}`, value]));
}

/** A restart is disruptive even behind its gate; an override is always the operator's own risk. */
function dangerOf(steps: readonly Step[], overrides: readonly string[]): Danger {
  if (overrides.length > 0) return 'destructive';
  return steps.some(({operation}) => operation.kind === 'restart' && servesUsers(operation.unit))
    ? 'disruptive'
    : 'safe';
}

/** Our own small units, the clock and the firewall table restart without anybody noticing. */
function servesUsers(unit: string): boolean {
  return !unit.startsWith('hpcha-') && unit !== 'chrony.service';
}
