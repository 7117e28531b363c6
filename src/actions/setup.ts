// Plans `setup` and `start`. It combines a range of phases into one plan, or refuses with the blockers of all of them.

import {applyOverrides, type Finding, isOverridden, sortFindings} from '../base/core/finding.ts';
import type {Text} from '../base/core/message.ts';
import type {Danger, Plan, PlanResult, Stage, Step} from '../base/core/plan.ts';
import {type ManagedService, managedServices} from '../base/core/service.ts';
import {type ProbeId, planningProbes} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import {isBuiltByOthers} from '../engine/cluster/ownership.ts';
import {isController} from '../engine/config/hosts.ts';
import type {ActionContext} from './action.ts';
import {checkSftpHostKey} from './archive/host-key.ts';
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
import {keepingUncomparedPassword} from './outdated-file/secrets.ts';
import {mergePackageSteps} from './package-step.ts';
import type {Phase, PhasePart} from './phase.ts';
import {inSequence, noStages} from './plan-fragment.ts';
import {plannedHosts} from './platform.ts';
import {platformNotes, platformRefusals} from './platform-findings.ts';
import {withPreflight} from './preflight.ts';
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
  const result = planPhases(context);
  const blockers = result.kind === 'plan' ? maintenanceBlockers(result.plan, context.snapshot) : [];
  return blockers.length > 0 ? {kind: 'refusal', findings: blockers} : refuseOverwritingHandEdits(result, context);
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

type Planned = {readonly phase: Phase; readonly part: PhasePart};

function buildPlan(context: SetupContext, planned: readonly Planned[], notes: readonly Finding[]): Plan {
  const {snapshot, config, input, overrides} = context;
  const phaseSteps = mergePackageSteps(planned.flatMap(({part}) => (part.kind === 'part' ? part.steps : [])));
  const steps = withReferenceCopies(keepingUncomparedPassword(phaseSteps, context), config);
  const used = new Set(steps.map(({stage}) => stage));
  const stages = planned.flatMap(stagesOf).filter(({id}) => used.has(id));
  const opensRepository = planned.some(({phase}) => phase === operatedServices.mariadb.deploy);
  const firstPhase = planned[0]?.phase.number ?? 0;
  const hasAllPhases = planned.length === phases.length;
  return {
    action: hasAllPhases ? 'setup' : 'start',
    title: hasAllPhases
      ? t('set up {cluster}', {cluster: config.cluster.name})
      : t('apply {range} to {cluster}', {range: rangeTitle(planned), cluster: config.cluster.name}),
    danger: dangerOf(steps, overrides),
    target: config.cluster.name,
    failAlone: hostnames(config.nodes.compute_nodes.filter((node) => !isController(config, node))),
    ...(hasAllPhases && {covers: hostnames(plannedHosts(snapshot, config))}),
    ...inSequence(
      opensRepository ? checkSftpHostKey(config, firstPhase) : noStages,
      withPreflight(
        {stages: canRunPhasesConcurrently(planned) ? assignLanes(stages) : stages, steps},
        context,
        firstPhase,
      ),
    ),
    mayLose: t(
      'Nothing. Existing data is kept, and services that need a restart are restarted on one controller at a time.',
    ),
    notes: sortFindings([...notes, ...planned.flatMap(({part}) => notesOf(part))]),
    decidedBy: Object.assign({}, {from: input.from, to: input.to}, skipped(input), ...planned.map(decidedBy)),
  };
}

/** `skip` enters the plan hash only if a phase is skipped. */
function skipped({skip = []}: PhaseRange): {readonly skip?: string} {
  return skip.length === 0 ? {} : {skip: skip.join(' ')};
}

function rangeTitle(planned: readonly Planned[]): Text {
  const names = planned.map(({phase}) => phase.name).join(', ');
  return planned.length === 1 ? t('phase {phase}', {phase: names}) : t('phases {phases}', {phases: names});
}

/**
 * Phases run concurrently only if phase 0 has installed all packages and the cluster has no users yet (row B7, the
 * first Galera bootstrap). On a cluster in service, restarts of two services must not affect two controllers at the
 * same time.
 */
function canRunPhasesConcurrently(planned: readonly Planned[]): boolean {
  return (
    planned[0]?.phase.number === 0 && planned.some(({part}) => part.kind === 'part' && part.decidedBy['row'] === 'B7')
  );
}

function stagesOf({phase, part}: Planned): readonly Stage[] {
  return part.kind === 'part' ? part.stages.map((stage) => ({...stage, phase: phase.number})) : [];
}

/**
 * Assigns lanes in two groups. Gluster, MariaDB, Redis and the web files are independent of each other. After them, so
 * are the Slurm daemons and keepalived. The first Slurm stages have no lane, and separate the two groups.
 */
function assignLanes(stages: readonly Stage[]): readonly Stage[] {
  const slurmFilesIndex = stages.findIndex(({id}) => id === 'slurm-ground');
  // `mariadb-recovery` needs the executable, whose upload would hold up the lane of MariaDB.
  const isInFirstGroup = ({id, phase = 0}: Stage) =>
    (phase >= 1 && phase <= 3 && id !== 'mariadb-recovery') || id === 'web-files';
  const isInSecondGroup = (stage: Stage) =>
    slurmFilesIndex >= 0 && stages.indexOf(stage) > slurmFilesIndex && (stage.phase ?? 0) <= 5;
  const rank = (stage: Stage) => (stage.phase === 0 ? 0 : isInFirstGroup(stage) ? 1 : 2);
  return stages
    .toSorted((a, b) => rank(a) - rank(b))
    .map((stage) =>
      isInFirstGroup(stage) || isInSecondGroup(stage) ? {...stage, lane: phases[stage.phase ?? 0]?.name ?? ''} : stage,
    );
}

function notesOf(part: PhasePart): readonly Finding[] {
  return part.kind === 'refusal' ? part.findings : part.notes;
}

function decidedBy({phase, part}: Planned): Readonly<Record<string, string | number | boolean>> {
  if (part.kind !== 'part') return {};
  return Object.fromEntries(Object.entries(part.decidedBy).map(([key, value]) => [`${phase.name}.${key}`, value]));
}

/** A restart is disruptive even if checks guard it. An override always requires the destructive confirmation. */
function dangerOf(steps: readonly Step[], overrides: readonly string[]): Danger {
  if (overrides.length > 0) return 'destructive';
  return steps.some(({operation}) => operation.kind === 'restart' && isNoticedByUsers(operation.unit))
    ? 'disruptive'
    : 'safe';
}

/** Users do not notice a restart of chrony or of our own units, such as the firewall. */
function isNoticedByUsers(unit: string): boolean {
  return !unit.startsWith('hpcha-') && unit !== 'chrony.service';
}
