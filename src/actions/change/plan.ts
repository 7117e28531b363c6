// Plans a change of the configuration: the steps of `setup` that it affects, on the hosts that are up.

import {applyOverrides, type Finding, sortFindings} from '../../base/core/finding.ts';
import {joinTexts, type Text} from '../../base/core/message.ts';
import type {Plan, PlanResult, Step} from '../../base/core/plan.ts';
import {type HostName, managedServices} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext, AppliedRevision} from '../action.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {withOfflineBundle} from '../offline-bundle.ts';
import type {Comparison} from '../outdated-file/deployed.ts';
import {withLossesStated} from '../outdated-file/losses.ts';
import {outdatedFileBlockers} from '../outdated-file/refusals.ts';
import type {Phase} from '../phase.ts';
import {combinePhases, notesOf, planBasics} from '../phase-plan.ts';
import {plannedHosts} from '../platform.ts';
import {platformNotes, platformRefusals} from '../platform-findings.ts';
import {withReferenceCopies} from '../reference-copies.ts';
import {type Affected, affectedSteps, type Deployment} from './affected-steps.ts';
import {blockersOf, type ComparedPhase, comparePhase} from './compared-phases.ts';
import {
  downControllerBlockers,
  unsurveyedControllers,
  withClusterStepsMoved,
  withStandIns,
} from './down-controllers.ts';
import {changesControllers, disturbsQuorum, onlyWritesFiles} from './needs-all.ts';
import {withoutNeedlessPortalRestart} from './portal-restart.ts';
import {isStopped} from './stopped-units.ts';
import {describeEdit, describeRestarts} from './summary.ts';

export type ChangeContext = Omit<ActionContext<unknown>, 'input' | 'applied'> &
  Comparison & {
    readonly applied: readonly AppliedRevision[];
    /** The content of a file to copy is in no revision, so only the host can tell whether it has changed. */
    readonly checksUploads: boolean;
  };

export function planAffected(context: ChangeContext, phases: readonly Phase[]): PlanResult {
  const {config, overrides} = context;
  const imagined = {...context, snapshot: withStandIns(context)};
  const unseen = downControllerBlockers(context);
  const platform = unseen.length > 0 ? unseen : platformRefusals(imagined.snapshot, config, managedServices);
  if (platform.length > 0) return refusal(platform);
  const outdated = applyOverrides(outdatedFileBlockers(context), overrides);
  if (outdated.blockers.length > 0) return refusal(outdated.blockers);
  const compared = phases.map((phase) => comparePhase(phase, imagined, context.applied));
  const blockers = compared.flatMap(({wanted}) => blockersOf(wanted, overrides));
  if (blockers.length > 0) return refusal(blockers);

  const deployment = (of: ClusterConfig, partOf: (phase: ComparedPhase) => ComparedPhase['wanted'] | undefined) => {
    const parts = compared.flatMap((each) => {
      const part = partOf(each);
      return part === undefined ? [] : {phase: each.phase, part};
    });
    return {...withClusterStepsMoved(combinePhases({...imagined, config: of}, parts), context), config: of};
  };
  const wanted = withoutNeedlessPortalRestart(
    deployment(config, (each) => each.wanted),
    context.applied,
  );
  const uncovered = controllersLeftAsTheyAre(context);
  const baselines = context.applied.map((revision, index) => ({
    ...deployment(revision.config, ({applied}) => applied[index]),
    hosts: [...revision.hosts, ...uncovered],
  }));
  const affected = affectedSteps(
    wanted,
    baselines,
    ({operation}) => context.checksUploads && operation.kind === 'upload',
  );
  const obstacles = obstaclesOf(context, compared, wanted, affected);
  if (obstacles.length > 0) return refusal(obstacles);
  const notes = [...outdated.accepted, ...newNotes(compared, context), ...platformNotes(context.snapshot, config)];
  const plan = buildPlan(context, wanted, affected, notes);
  return withOfflineBundle(withLossesStated(plan, context), context.snapshot, config);
}

function refusal(findings: readonly Finding[]): PlanResult {
  return {kind: 'refusal', findings: sortFindings(findings)};
}

/** Repairing a controller whose state is unknown takes all the others. Without them, it gets only the change. */
function controllersLeftAsTheyAre(context: ChangeContext): readonly HostName[] {
  if (unsurveyedControllers(context).length === 0) return [];
  const controllers = hostnames(context.config.nodes.controllers);
  return controllers.filter((host) => !context.applied.some(({hosts}) => hosts.includes(host)));
}

function changesOf({applied: [current], snapshot, config}: ChangeContext): readonly Text[] {
  return current === undefined ? [] : describeEdit(current, snapshot, config);
}

function obstaclesOf(
  context: ChangeContext,
  compared: readonly ComparedPhase[],
  {stages}: Deployment,
  {changing}: Affected,
): readonly Finding[] {
  const {config, applied} = context;
  const phaseOf = new Map(stages.map(({id, phase}) => [id, phase]));
  const steps = [...changing];
  const down = unsurveyedControllers(context);
  const needsAll = () =>
    changesControllers(applied.slice(0, 1), config) ||
    steps.some((step) => disturbsQuorum(step, phaseOf.get(step.stage), config));
  if (down.length > 0 && needsAll()) {
    const changes = joinTexts([...changesOf(context), describeRestarts(steps)], '; ');
    return down.map((host) => criticalFinding('ChangeNeedsAllControllers', {changes}, host));
  }
  const isAffected = ({phase}: ComparedPhase): boolean =>
    steps.some((step) => phaseOf.get(step.stage) === phase.number && !onlyWritesFiles(step));
  return compared.filter((each) => each.obstacles.length > 0 && isAffected(each)).flatMap((each) => each.obstacles);
}

/** A warning that the applied configuration gets too is not about this change. */
function newNotes(compared: readonly ComparedPhase[], context: ChangeContext): readonly Finding[] {
  const down = unsurveyedControllers(context);
  const notes = compared.flatMap(({wanted, applied}) => {
    const known = applied.map((part) => new Set(notesOf(part).map((note) => JSON.stringify(note))));
    return notesOf(wanted).filter((note) => !known.every((set) => set.has(JSON.stringify(note))));
  });
  return [
    ...notes.filter(({where}) => !down.includes(where)),
    ...down.map((where): Finding => ({code: 'ControllerLeftOut', level: 'warning', where, params: {}})),
  ];
}

function buildPlan(context: ChangeContext, wanted: Deployment, affected: Affected, notes: readonly Finding[]): Plan {
  const {snapshot, config, overrides} = context;
  const down = unsurveyedControllers(context);
  const omitted = [...down, ...controllersLeftAsTheyAre(context)];
  const covers = hostnames(plannedHosts(snapshot, config)).filter((host) => !omitted.includes(host));
  const phaseOf = new Map(wanted.stages.map(({id, phase}) => [id, phase]));
  // A stopped unit reads its files when it starts, and would never pass the checks that follow a restart.
  const isPossible = (step: Step): boolean =>
    !(step.operation.kind === 'restart' && isStopped(snapshot, step.on, step.operation.unit)) &&
    !(down.length > 0 && disturbsQuorum(step, phaseOf.get(step.stage), config));
  const byStage = Map.groupBy(withReferenceCopies(affected.steps.filter(isPossible), config), ({stage}) => stage);
  const stages = wanted.stages.filter(({id}) => byStage.has(id));
  const changing = [...affected.changing].filter(isPossible);
  const known = new Set(context.applied.flatMap(({hosts}) => hosts));
  const unknown = new Set(covers.filter((host) => !known.has(host)));
  return {
    action: 'setup',
    title: t('reconfigure {cluster}', {cluster: config.cluster.name}),
    ...planBasics(config, changing, overrides),
    stages,
    steps: stages.flatMap(({id}) => byStage.get(id) ?? []),
    changes: [
      ...changesOf(context),
      ...(unknown.size === 0
        ? []
        : [t('run all steps on {hosts}, with the restarts that they need', {hosts: compressHostlist([...unknown])})]),
      describeRestarts(changing.filter(({on}) => !unknown.has(on))),
    ],
    notes: sortFindings(notes),
    covers,
    ...(down.length > 0 && {unreached: down}),
    decidedBy: {scope: 'change', hosts: compressHostlist(covers)},
  };
}
