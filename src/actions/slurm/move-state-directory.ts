// The plan of `move-slurm-state`: moves the state of a cluster without the lease to the configured directory.

import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {idempotentProgram, shellProgram, verifyCommand, waitOnly} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {extendSetup} from '../extension-points.ts';
import {hostnames} from '../hostnames.ts';
import {withLossesStated} from '../outdated-file/losses.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {planSetup} from '../setup.ts';
import {check} from '../step.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {timeouts} from '../timeouts.ts';
import {slurmControl} from './control.ts';
import {controllerSteps} from './deploy-daemons.ts';
import {firstController} from './first-controller.ts';
import {commandSucceeds, stateCopyTimeoutMs} from './lease/command.ts';
import {slurmPaths} from './paths.ts';
import {withConfiguredStateLocation} from './predicted-state-location.ts';
import {queueSteps} from './queue-steps.ts';
import {stopSlurmControllers} from './stop.ts';

type Context = ActionContext<unknown>;

/** `on` is the controller that copies. */
type Source = {readonly on: HostName; readonly from: string; readonly isShared: boolean};

const jobsFile = '/run/hpcha/slurm-jobs-before-move';

/** Phase 1 mounts and tests the new place first. Phase 4 then changes slurm.conf. */
export function planMoveState(context: Context): PlanResult {
  const {snapshot, config} = context;
  if (hasSlurmLease(config) || slurmControl(snapshot, config).isLeased)
    return {kind: 'refusal', findings: [criticalFinding('SlurmStateInStores', {})]};
  const to = slurmPaths(config).state;
  const source = findSource(snapshot, config);
  if (source === undefined) return {kind: 'refusal', findings: [criticalFinding('SlurmStateInPlace', {path: to})]};
  const {on, from} = source;
  const {findRecorded, submit} = queueSteps(config, on, jobsFile);
  const predicted = withConfiguredStateLocation(snapshot, config);
  const setup = planSetup({...context, snapshot: predicted, input: {from: 1, to: 4, skip: [2, 3]}});
  if (setup.kind !== 'plan') return setup;
  return {
    kind: 'plan',
    plan: withLossesStated(
      {
        ...setup.plan,
        action: 'move-slurm-state',
        title: t("move Slurm's state from {from} to {to}", {from, to}),
        danger: setup.plan.danger === 'destructive' ? 'destructive' : 'disruptive',
        ...inSequence(
          extendSetup(setup.plan, config, {beforeSlurmFiles: moveStages(context, source)}),
          stageFragment('slurm-move-kept', t('verify the queue and job submission'), [findRecorded, submit]),
        ),
        mayLose: t(
          'Nothing. Running jobs continue, but no job can be submitted during the copy. If the copy fails, Slurm starts again from {from}.',
          {from},
        ),
        decidedBy: {...setup.plan.decidedBy, stateFrom: from},
      },
      context,
    ),
  };
}

/** The active controller's state counts. After an interrupted move, only another controller may still name the old path. */
function findSource(snapshot: Snapshot, config: ClusterConfig): Source | undefined {
  const {inControl} = slurmControl(snapshot, config);
  const hosts = hostnames(controllersWith(config, 'slurm'));
  return hosts
    .toSorted((a, b) => Number(b === inControl) - Number(a === inControl))
    .flatMap((on) => {
      const facts = readingValue(readingOf(snapshot, 'slurm', on));
      const from = facts?.conf?.stateSaveLocation?.replace(/\/+$/, '') ?? null;
      if (from === null || from === slurmPaths(config).state) return [];
      return {on, from, isShared: isSharedFileSystem(facts?.stateLocation?.fstype)};
    })[0];
}

function moveStages(context: Context, {on, from, isShared}: Source): PlanFragment {
  const {snapshot, config} = context;
  const to = slurmPaths(config).state;
  const hosts = hostnames(controllersWith(config, 'slurm'));
  const copyTitle = t('copy {from} to {to}', {from, to});
  const awaitTitle = t('wait until {path} is seen as a link', {path: from});
  // A slurmctld that found no state would start with an empty queue.
  const hasState = commandSucceeds(['test', '-e', `${from}/job_state`]);
  // One that still had the old directory cached would save its state there, where no other controller reads it.
  const seesMove = check('slurm-sees-same-link', {path: from, as: on});
  const starts = controllerSteps(config, firstController(snapshot, config))
    .filter((start) => isShared || start.on === on)
    .map((start) => ({...start, before: [hasState, seesMove]}));
  return inSequence(
    stageFragment('slurm-move-check', t('check both state directories'), [
      {
        on,
        title: t('check both state directories'),
        operation: verifyCommand(shellProgram('slurm/move-state', 'try', from, to)),
        before: hosts.flatMap((host) => mountChecks(config, to, host)),
      },
      queueSteps(config, on, jobsFile).record,
    ]),
    stopSlurmControllers('slurm-move-stop', context),
    stageFragment('slurm-move-copy', copyTitle, [
      {
        on,
        title: copyTitle,
        operation: idempotentProgram('slurm/move-state', 'move', from, to),
        timeoutMs: stateCopyTimeoutMs,
      },
    ]),
    stageFragment(
      'slurm-move-seen',
      awaitTitle,
      (isShared ? hosts : []).map((host) => ({
        on: host,
        title: awaitTitle,
        operation: waitOnly,
        after: [seesMove],
        timeoutMs: timeouts.unit,
      })),
    ),
    // slurm.conf still names the old path. It leads to the current state whether or not the copy has succeeded.
    stageFragment('slurm-move-start', t('start the Slurm controllers'), starts, {mode: 'rolling', when: 'always'}),
  );
}
