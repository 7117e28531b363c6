// Plans `setup` and `start`. It combines a range of phases into one plan, or refuses with the blockers of all of them.

import {applyOverrides, type Finding, isOverridden, sortFindings} from '../base/core/finding.ts';
import type {Text} from '../base/core/message.ts';
import type {Plan, PlanResult} from '../base/core/plan.ts';
import {type ManagedService, managedServices} from '../base/core/service.ts';
import {type ProbeId, planningProbes} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import {isBuiltByOthers} from '../engine/cluster/ownership.ts';
import type {ActionContext} from './action.ts';
import {planAffected} from './change/plan.ts';
import {startsStoppedUnit} from './change/stopped-units.ts';
import {describeEdit} from './change/summary.ts';
import {planDegradedStart} from './degraded-start.ts';
import {brickDiskNotes} from './glusterfs/brick-disks.ts';
import {handEditFindings, handEdits} from './hand-edits.ts';
import {preparePhase} from './host/deploy.ts';
import {hostnames} from './hostnames.ts';
import {inputError} from './input-validation.ts';
import {maintenanceBlockers} from './maintenance-blockers.ts';
import {withOfflineBundle} from './offline-bundle.ts';
import type {Comparison} from './outdated-file/deployed.ts';
import {withLossesStated} from './outdated-file/losses.ts';
import {outdatedFileBlockers} from './outdated-file/refusals.ts';
import type {Phase} from './phase.ts';
import {combinePhases, notesOf, type PlannedPhase, planBasics} from './phase-plan.ts';
import {plannedHosts, surveyOf} from './platform.ts';
import {platformNotes, platformRefusals} from './platform-findings.ts';
import {unfinishedWorkBlockers} from './progress-markers.ts';
import {withReferenceCopies} from './reference-copies.ts';
import {operatedServices} from './services.ts';
import {verifyPhase} from './verify.ts';

// All phases in the order in which they run, from 0 (prepare) to 7 (verify).

export const phases: readonly Phase[] = [
  preparePhase,
  ...managedServices.map((id) => operatedServices[id].deploy),
  verifyPhase,
];

/** `skip` lists phases within the range that are omitted. With `degraded`, their services are only started. */
export type PhaseRange = {
  readonly from: number;
  readonly to: number;
  readonly skip?: readonly number[];
  readonly degraded?: true;
  /** `change` keeps only the steps that an edit of the file affects. `auto` does so unless there is more to repair. */
  readonly scope?: 'change' | 'auto';
};

type SetupContext = ActionContext<PhaseRange> & Comparison;

export const allPhases: PhaseRange = {from: 0, to: 7};

/** The probes whose readings must be fresh when phases are planned. */
export const setupNeeds: readonly ProbeId[] = [...planningProbes, 'survey', 'glusterVolume'];

function phasesIn({from, to, skip = []}: PhaseRange): readonly Phase[] {
  return phases.filter(({number}) => number >= from && number <= to && !skip.includes(number));
}

function servicesIn(range: PhaseRange): readonly ManagedService[] {
  return managedServices.filter((id) => phasesIn(range).includes(operatedServices[id].deploy));
}

/**
 * Plans the phases `from` to `to` (inclusive) for every enabled service. The same plan works on new hosts and on a
 * deployed cluster, where every step finds nothing to change.
 */
export function planPhases(context: SetupContext): PlanResult {
  const {snapshot, config, input, overrides} = context;
  const chosen = phasesIn(input);
  const platform = platformRefusals(snapshot, config, servicesIn(input));
  if (platform.length > 0) return {kind: 'refusal', findings: sortFindings(platform)};
  // The phases would refuse an outdated file too, for reasons that hide the cause.
  const outdated = applyOverrides(outdatedFileBlockers(context), overrides);
  if (outdated.blockers.length > 0) return {kind: 'refusal', findings: outdated.blockers};
  const parts = chosen.map((phase) => ({phase, part: phase.plan(snapshot, config)}));
  const blockers = parts
    .flatMap(({part}) => (part.kind === 'refusal' ? part.findings : []))
    .filter((finding) => !isOverridden(finding, overrides));
  if (blockers.length > 0) return {kind: 'refusal', findings: sortFindings(blockers)};
  const diskNotes = servicesIn(input).includes('glusterfs') ? brickDiskNotes(context) : [];
  const plan = buildPlan(context, parts, [...outdated.accepted, ...diskNotes, ...platformNotes(snapshot, config)]);
  return withOfflineBundle(withLossesStated(plan, context), snapshot, config);
}

/**
 * Like `planPhases`, but refuses during an unfinished upgrade, restore or rotation (other than `ownWork`), and protects
 * manual edits. It also refuses a cluster that was built with other tools, whose keepalived and Slurm would not survive
 * this order of changes.
 */
export function planSetup(context: SetupContext, ownWork?: string): PlanResult {
  const {from, to} = context.input;
  if (from > to)
    throw inputError(
      'phases',
      t('phases {from} to {to}: expected two numbers from 0 to 7 in ascending order', {from, to}),
    );
  const findings = unfinishedWorkBlockers(context.snapshot, context.config, ownWork).filter(
    (finding) => !isOverridden(finding, context.overrides),
  );
  if (findings.length > 0) return {kind: 'refusal', findings};
  if (isBuiltByOthers(context.snapshot)) {
    return {
      kind: 'refusal',
      findings: [{code: 'ClusterOfOthers', level: 'critical', where: 'cluster', params: {}, remedy: 'adopt'}],
    };
  }
  if (context.input.degraded) return planDegradedStart(context, servicesIn(context.input));
  return refuseOverwritingHandEdits(planInScope(context), context);
}

function planInScope(context: SetupContext): PlanResult {
  const {snapshot, config, input, applied = []} = context;
  const [current] = applied;
  const planAll = () => refuseMaintenance(planPhases(context), context);
  if (current === undefined || input.scope === undefined || phasesIn(input).length < phases.length) return planAll();
  // The tests of phase 7 use every service, so an unrelated one could fail the change.
  const changedPhases = phases.filter((phase) => phase !== verifyPhase);
  const checksUploads = input.scope === 'auto';
  const change = () => refuseMaintenance(planAffected({...context, applied, checksUploads}, changedPhases), context);
  if (input.scope === 'change') return change();
  const changes = describeEdit(current, snapshot, config);
  const all = planAll();
  if (all.kind === 'plan' && (changes.length === 0 || startsStoppedUnit(all.plan, snapshot)))
    return {kind: 'plan', plan: {...all.plan, changes: [...changes, t('check all settings, and repair what differs')]}};
  // A host that is in an older revision has missed a change, or its run has failed.
  const isUnfinished = applied.slice(1).some(({hosts}) => hosts.some((host) => surveyOf(snapshot, host) !== undefined));
  return changes.length > 0 || isUnfinished ? change() : all;
}

function refuseMaintenance(result: PlanResult, {snapshot}: SetupContext): PlanResult {
  const findings = result.kind === 'plan' ? maintenanceBlockers(result.plan, snapshot) : [];
  return findings.length > 0 ? {kind: 'refusal', findings} : result;
}

/** Applies the difference between the applied revision and the configuration. */
export function planChange(context: Omit<SetupContext, 'input'>): PlanResult {
  return planSetup({...context, input: {...allPhases, scope: 'change'}});
}

function refuseOverwritingHandEdits(result: PlanResult, {snapshot, overrides}: ActionContext<PhaseRange>): PlanResult {
  if (result.kind !== 'plan') return result;
  const {blockers, accepted} = applyOverrides(handEditFindings(handEdits(result.plan, snapshot)), overrides);
  return blockers.length > 0
    ? {kind: 'refusal', findings: blockers}
    : {kind: 'plan', plan: {...result.plan, notes: [...accepted, ...result.plan.notes]}};
}

function buildPlan(context: SetupContext, planned: readonly PlannedPhase[], notes: readonly Finding[]): Plan {
  const {snapshot, config, input, overrides} = context;
  const {stages, steps} = combinePhases(context, planned);
  const hasAllPhases = planned.length === phases.length;
  return {
    action: hasAllPhases ? 'setup' : 'start',
    title: hasAllPhases
      ? t('set up {cluster}', {cluster: config.cluster.name})
      : t('apply {range} to {cluster}', {range: rangeTitle(planned), cluster: config.cluster.name}),
    ...planBasics(config, steps, overrides),
    stages,
    steps: withReferenceCopies(steps, config),
    ...(hasAllPhases && {covers: hostnames(plannedHosts(snapshot, config))}),
    notes: sortFindings([...notes, ...planned.flatMap(({part}) => notesOf(part))]),
    decidedBy: Object.assign({}, {from: input.from, to: input.to}, skipped(input), ...planned.map(decidedBy)),
  };
}

/** `skip` enters the plan hash only if a phase is skipped. */
function skipped({skip = []}: PhaseRange): {readonly skip?: string} {
  return skip.length === 0 ? {} : {skip: skip.join(' ')};
}

function rangeTitle(planned: readonly PlannedPhase[]): Text {
  const names = planned.map(({phase}) => phase.name).join(', ');
  return planned.length === 1 ? t('phase {phase}', {phase: names}) : t('phases {phases}', {phases: names});
}

function decidedBy({phase, part}: PlannedPhase): Readonly<Record<string, string | number | boolean>> {
  if (part.kind !== 'part') return {};
  return Object.fromEntries(Object.entries(part.decidedBy).map(([key, value]) => [`${phase.name}.${key}`, value]));
}
