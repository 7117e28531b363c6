// Adds the stages that record a revision to a plan that applies the configuration.
//
// The revision is stored before the first change. A run that fails midway has therefore stored it, and an older copy of
// the file cannot undo half of it. Each host records it only after the last change.

import {buildId} from '../../base/core/build-id.ts';
import type {Text} from '../../base/core/message.ts';
import type {ExecOperation} from '../../base/core/operation.ts';
import type {Plan} from '../../base/core/plan.ts';
import {
  appliedRecordText,
  appliedRevisionFile,
  type Backlog,
  backlogFile,
  backlogText,
  newRevisionSecret,
  revisionSecretPrefix,
  revisionsDirectory,
} from '../../base/core/revisions.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {exitsZero, idempotentProgram, shellProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {rotationOf} from '../outdated-file/secrets.ts';
import {
  type HostStep,
  inSequence,
  noStages,
  type PlanFragment,
  stageFragment,
  unassignedStage,
} from '../plan-fragment.ts';
import {splitPreflight} from '../preflight.ts';
import {backlogAtStart, withOnlyHosts} from './backlog.ts';
import {changesSince, type RevisionFacts, targetRevision} from './facts.ts';
import {heldHosts, holdNodes, releaseNodes, withControllersReleased} from './holds.ts';

const storeStage = 'revision-store';
const lockRecordFile = '/run/hpcha/op.json';

/** `node remove` can be repeated only while the configuration lists the host, so its revision `isStoredLast`. */
export function withRevisionRecorded(
  planned: Plan,
  observed: Observed,
  facts: RevisionFacts,
  isStoredLast = false,
): Plan {
  const revision = targetRevision(facts);
  const {snapshot} = observed;
  const members = new Set(facts.hosts);
  const controllers = [...facts.namesOn.keys()].filter((host) => members.has(host));
  const covered = new Set(coveredHosts(planned, facts).filter((host) => members.has(host)));
  const down = new Set(facts.hosts.filter((host) => readingOf(snapshot, 'survey', host).kind === 'lost'));
  const atStart = backlogAtStart(facts, {covered, down});
  const atEnd = withOnlyHosts(atStart, (host) => !covered.has(host));
  const returning = heldHosts(atStart).filter((host) => covered.has(host));
  // After a failed run the backlog also holds nodes that have the revision, and a later run may have drained them again.
  const drained = heldHosts(facts.backlog ?? atStart).filter((host) => covered.has(host));
  const plan = withControllersReleased(planned, returning, revision, observed);
  const stored = stageFragment(
    storeStage,
    t('store the configuration as revision {revision}', {revision}),
    controllers.flatMap((on) => [...storeSteps(on, facts), ...backlogSteps([on], atStart)]),
  );
  const store = inSequence(stored, holdNodes('revision-hold', heldHosts(atEnd), observed));
  const finish = inSequence(
    holdNodes('revision-hold-again', heldHosts(atEnd), observed),
    releaseNodes(drained, observed),
    stageFragment('revision-applied', t('record the revision on the hosts'), recordSteps([...covered], facts)),
    backlogText(atEnd) === backlogText(atStart)
      ? noStages
      : inSequence(
          stageFragment('revision-backlog', backlogTitle(), backlogSteps(controllers, atEnd)),
          afterNodeFailure(plan, controllers, atStart, atEnd),
        ),
  );
  return {
    ...plan,
    stages: [
      ...plan.stages.toSpliced(isStoredLast ? Infinity : firstChange(plan), 0, ...store.stages),
      ...finish.stages,
    ],
    steps: [...plan.steps, ...store.steps, ...finish.steps],
    decidedBy: {...plan.decidedBy, revision},
  };
}

/** The controllers that were read for the plan, except those with the revisions of an earlier cluster. */
export function controllersWithHistory({steps}: Plan): readonly HostName[] {
  const own = steps.filter(({stage}) => stage === storeStage);
  const [, , , setAside] = shellProgram('revisions/set-aside');
  const foreign = own.filter(({operation}) => operation.kind === 'exec' && operation.argv[3] === setAside);
  return [...new Set(own.map(({on}) => on))].filter((host) => !foreign.some(({on}) => on === host));
}

/** A configuration that the checks of a plan reject does not become a revision. */
function firstChange(plan: Plan): number {
  const checks = new Set(splitPreflight(plan).preflight.stages);
  const afterChecks = plan.stages.findLastIndex((stage) => checks.has(stage)) + 1;
  return Math.max(
    afterChecks,
    plan.stages.findIndex(({id}) => id === 'rotate-begin'),
  );
}

/** A rotation completes the revision for the hosts that lack nothing else. */
function coveredHosts(plan: Plan, facts: RevisionFacts): readonly HostName[] {
  if (plan.action !== 'rotate') return plan.continues ? [] : (plan.covers ?? []);
  const isRotated = (key: string): boolean => rotationOf(key) === plan.decidedBy['secret'];
  return [...facts.recordOn].flatMap(([host, {revision, build}]) =>
    build === buildId && changesSince(facts, revision).every((keys) => keys?.every(isRotated)) ? [host] : [],
  );
}

function storeSteps(on: HostName, {names, namesOn, joining, isNew, current}: RevisionFacts): readonly HostStep[] {
  const found = namesOn.get(on) ?? [];
  const foreign = joining.includes(on) ? found : [];
  const missing = names.filter((name) => foreign.length > 0 || !found.includes(name));
  const wanted = [...missing, ...(isNew ? [String(current + 1)] : [])];
  const setAside = idempotentProgram('revisions/set-aside', 'apply', revisionsDirectory, ...foreign);
  const store: ExecOperation = {
    kind: 'exec',
    argv: shellProgram('revisions/store', 'apply', revisionsDirectory, lockRecordFile, ...wanted),
    stdin: [...missing.map((name) => revisionSecretPrefix + name), ...(isNew ? [newRevisionSecret] : [])].map(
      (secret) => ({secret}),
    ),
    unless: exitsZero(shellProgram('revisions/store', 'check', revisionsDirectory, lockRecordFile, ...wanted)),
  };
  return [
    ...(foreign.length === 0
      ? []
      : [{on, title: t('set aside the revisions of an earlier cluster'), operation: setAside}]),
    ...(wanted.length === 0 ? [] : [{on, title: t('store the revisions'), operation: store}]),
  ];
}

function recordSteps(hosts: readonly HostName[], facts: RevisionFacts): readonly HostStep[] {
  const text = appliedRecordText({revision: targetRevision(facts), build: buildId});
  return hosts.flatMap((on) => {
    const record = facts.recordOn.get(on);
    if (record !== undefined && appliedRecordText(record) === text) return [];
    return writeStep(unassignedStage, on, appliedRevisionFile, [text]);
  });
}

function backlogSteps(controllers: readonly HostName[], backlog: Backlog): readonly HostStep[] {
  return controllers.map((on) => writeStep(unassignedStage, on, backlogFile, [backlogText(backlog)]));
}

function backlogTitle(): Text {
  return t('record which hosts lack the revision');
}

/** A run goes on after a compute node has failed. Its nodes then go back into the backlog. */
function afterNodeFailure(
  plan: Plan,
  controllers: readonly HostName[],
  atStart: Backlog,
  atEnd: Backlog,
): PlanFragment {
  const kept = new Set([...(plan.failAlone ?? []), ...atEnd.entries.flatMap(({hosts}) => hosts)]);
  const [expected, wanted] = [backlogText(atEnd), backlogText(withOnlyHosts(atStart, (host) => kept.has(host)))];
  const operation = idempotentProgram('revisions/replace-backlog', 'apply', backlogFile, expected, wanted);
  const steps = expected === wanted ? [] : controllers.map((on) => ({on, title: backlogTitle(), operation}));
  return stageFragment('revision-unfinished', backlogTitle(), steps, {when: 'after-failure'});
}
