// Plans `adopt`, which brings a running cluster that was built with other tools under our management. It is the plan of
// `setup` with further stages. `orderedStages` lists them, and ../extension-points.ts explains their positions.

import {adoptionDirectory} from '../../base/core/facts/inventory.ts';
import {applyOverrides, type Finding, sortFindings} from '../../base/core/finding.ts';
import type {PlanResult, Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isBuiltByOthers} from '../../engine/cluster/ownership.ts';
import type {ActionContext} from '../action.ts';
import {extendSetup} from '../extension-points.ts';
import {hostsWithoutBrick, newBrickBlockers} from '../glusterfs/brick-disks.ts';
import {knownVolume} from '../glusterfs/volume-shape.ts';
import {ignoringDeployed} from '../outdated-file/deployed.ts';
import {inSequence, noStages, type PlanFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {splitPreflight} from '../preflight.ts';
import {firstInstance} from '../redis/instances.ts';
import {planPhases, setupNeeds} from '../setup.ts';
import {type Adoption, hostHasFile, hostsWith} from './adoption.ts';
import {adoptionBlockers, adoptionNotes} from './findings.ts';
import {addMissingBricks} from './glusterfs.ts';
import {beginAdoption, finishAdoption} from './hosts.ts';
import {replaceKeepalived} from './keepalived.ts';
import {dropObsoleteAccounts, makeGaleraRestartSafe} from './mariadb.ts';
import {snapshotAfterAdoptionStages} from './predicted-snapshot.ts';
import {keepRedisRunning} from './redis.ts';
import {
  copySlurmState,
  misplacedSlurmState,
  stopOldSlurmctld,
  stopOldSlurmdbd,
  usePackagedSlurmUnits,
} from './slurm.ts';
import {disableOldPortal} from './web.ts';

export const adoptNeeds: readonly ProbeId[] = [...setupNeeds, 'inventory'];

/**
 * keepalived (5) comes before the databases, because the old health checks might not move the VIP away from a server
 * that is being restarted.
 */
const phaseOrder = [0, 1, 5, 2, 3, 4, 6, 7];

/** A refusal lists everything that would be lost. On a cluster that is already adopted, this is the plan of `setup`. */
export function planAdopt(context: ActionContext<unknown>): PlanResult {
  const {snapshot, config, overrides} = context;
  const readings = Object.entries(snapshot.hosts.inventory);
  const inventories = new Map(
    readings.flatMap(([host, reading]) => (reading.kind === 'seen' ? [[host, reading.value] as const] : [])),
  );
  const adoption = {snapshot, config, inventories};
  const isAdoptionNeeded =
    isBuiltByOthers(snapshot) || [...inventories.keys()].some((host) => needsAdoption(adoption, host));
  const unreadInventories = readings.flatMap(([where, reading]): readonly Finding[] =>
    reading.kind === 'lost' && surveyOf(snapshot, where) !== undefined
      ? [{code: 'ControllerUnseen', level: 'critical', where, params: {why: reading.error.what}}]
      : [],
  );
  const {blockers, accepted} = applyOverrides(
    [
      ...unreadInventories,
      ...(isAdoptionNeeded ? [...adoptionBlockers(adoption), ...addedBrickBlockers(adoption)] : []),
    ],
    overrides,
  );
  const setup = planPhases({
    ...context,
    // Adoption replaces the passwords of the old cluster, and has its own account of what is lost.
    snapshot: isAdoptionNeeded
      ? ignoringDeployed(snapshotAfterAdoptionStages(adoption), Object.keys(snapshot.deployed ?? {}))
      : snapshot,
    input: {from: 0, to: 7},
  });
  if (setup.kind === 'refusal' || blockers.length > 0)
    return {
      kind: 'refusal',
      findings: sortFindings([...blockers, ...(setup.kind === 'refusal' ? setup.findings : [])]),
    };
  const renamedSetup = {...setup.plan, action: 'adopt', title: t('adopt {cluster}', {cluster: config.cluster.name})};
  if (!isAdoptionNeeded) return {kind: 'plan', plan: renamedSetup};
  return {
    kind: 'plan',
    plan: {
      ...renamedSetup,
      ...orderedStages(adoption, setup.plan),
      danger: accepted.length > 0 ? 'destructive' : 'disruptive',
      mayLose: t(
        'No data or jobs. Connections to each database node are dropped once, and Slurm accepts no commands for several seconds.',
      ),
      notes: [...accepted, ...adoptionNotes(adoption), ...setup.plan.notes],
    },
  };
}

/** Without a volume, `setup` checks the disks itself. */
function addedBrickBlockers(adoption: Adoption): readonly Finding[] {
  const hasVolume = knownVolume(adoption.snapshot, adoption.config) !== undefined;
  return hasVolume ? newBrickBlockers(adoption, hostsWithoutBrick(adoption)) : [];
}

function needsAdoption(adoption: Adoption, host: HostName): boolean {
  if (hostHasFile(adoption, host, `${adoptionDirectory}/begun`))
    return !hostHasFile(adoption, host, `${adoptionDirectory}/ended`);
  const {redis, slurm} = adoption.inventories.get(host) ?? {};
  const isController = hostsWith(adoption, 'slurm').includes(host);
  return (
    (redis?.path ?? firstInstance.file) !== firstInstance.file ||
    (isController &&
      Boolean(slurm?.conf) &&
      !hostHasFile(adoption, host, '/etc/systemd/system/slurmctld.service.d/hpcha.conf'))
  );
}

function orderedStages(adoption: Adoption, setup: PlanFragment): PlanFragment {
  // The old slurmctld daemons must stop before their state is copied, or else before the new daemons start.
  const movesSlurmState = misplacedSlurmState(adoption) !== undefined;
  const stopOldControllers = stopOldSlurmctld(adoption);
  const {preflight, rest} = splitPreflight(setup);
  // The old cluster's Redis data is not foreign once it is adopted, so only the checks with a command come first.
  const checks = preflight.steps.filter(({before}) => before.length === 0);
  const {stages, steps} = inSequence(
    {stages: preflight.stages.filter(({id}) => checks.some(({stage}) => stage === id)), steps: checks},
    beginAdoption(adoption),
    makeGaleraRestartSafe(adoption),
    extendSetup(adaptedSetup(rest), adoption.config, {
      beforeGlusterVolume: addMissingBricks(adoption),
      beforeKeepalivedStart: replaceKeepalived(adoption),
      beforeRedisPhase: keepRedisRunning(adoption),
      beforeSlurmFiles: movesSlurmState ? inSequence(stopOldControllers, copySlurmState(adoption)) : noStages,
      beforeMunge: usePackagedSlurmUnits(adoption),
      beforeSlurmDaemons: inSequence(movesSlurmState ? noStages : stopOldControllers, stopOldSlurmdbd(adoption)),
      beforeWebPhase: disableOldPortal(adoption),
    }),
    dropObsoleteAccounts(adoption),
    finishAdoption(adoption),
  );
  const stepsByStage = Map.groupBy(steps, ({stage}) => stage);
  return {stages, steps: stages.flatMap(({id}) => stepsByStage.get(id) ?? [])};
}

/** The plan of `setup` with its phases in `phaseOrder`, one after another. */
function adaptedSetup({stages, steps}: PlanFragment): PlanFragment {
  const position = ({phase = 0}: Stage): number => phaseOrder.indexOf(phase);
  return {
    stages: stages.toSorted((a, b) => position(a) - position(b)).map(({lane: _lane, ...stage}) => stage),
    steps: steps.map(withoutRedisRestart),
  };
}

/** The new unit refers to the same configuration file as the old one, so no master has to be restarted for it. */
function withoutRedisRestart(step: Step): Step {
  return step.stage === 'redis-files' && step.operation.kind === 'file'
    ? {...step, operation: {...step.operation, marks: []}}
    : step;
}
