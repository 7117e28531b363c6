// Adopt: setup's own plan, with what it takes in between to bring a running cluster that others built under it.

import {isBuiltByOthers} from '../../cluster/ownership.ts';
import {takeoverFolder} from '../../core/facts/host.ts';
import {applyOverrides, type Finding, sortFindings} from '../../core/finding.ts';
import type {PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {inOrder, noStages, type Part} from '../compose.ts';
import {extendSetup} from '../extension-points.ts';
import {surveyOf} from '../platform.ts';
import {firstInstance} from '../redis/deploy-files.ts';
import {planPhases, setupNeeds} from '../setup.ts';
import {addMissingBricks} from './glusterfs.ts';
import {beginAdoption, finishAdoption} from './hosts.ts';
import {replaceKeepalived} from './keepalived.ts';
import {takeoverBlockers, takeoverNotes} from './losses.ts';
import {dropObsoleteAccounts, makeGaleraRestartSafe} from './mariadb.ts';
import {afterMoves} from './predicted-snapshot.ts';
import {keepRedisRunning} from './redis.ts';
import {
  copySlurmState,
  misplacedSlurmState,
  stopOldSlurmctld,
  stopOldSlurmdbd,
  usePackagedSlurmUnits,
} from './slurm.ts';
import {hasFile, hostsWith, type Takeover} from './takeover.ts';
import {disableOldPortal} from './web.ts';

export const adoptNeeds: readonly ProbeId[] = [...setupNeeds, 'inventory'];

/** keepalived before the databases: old checks may never move the address away from a server that is restarted. */
const phaseOrder = [0, 1, 5, 2, 3, 4, 6, 7];

/** Refuses with all that would be lost. On a cluster that is this program's already it is the plan of setup. */
export function planAdopt(context: ActionContext<unknown>): PlanResult {
  const {snapshot, config, overrides} = context;
  const readings = Object.entries(snapshot.hosts.inventory);
  const inventories = new Map(
    readings.flatMap(([host, reading]) => (reading.kind === 'seen' ? [[host, reading.value] as const] : [])),
  );
  const takeover = {snapshot, config, inventories};
  const due = isBuiltByOthers(snapshot) || [...inventories.keys()].some((host) => isDue(takeover, host));
  const unseen = readings.flatMap(([where, reading]): readonly Finding[] =>
    reading.kind === 'lost' && surveyOf(snapshot, where) !== undefined
      ? [{code: 'ControllerUnseen', level: 'critical', where, params: {why: reading.error.what}}]
      : [],
  );
  const {blockers, accepted} = applyOverrides([...unseen, ...(due ? takeoverBlockers(takeover) : [])], overrides);
  const setup = planPhases({...context, snapshot: due ? afterMoves(takeover) : snapshot, input: {from: 0, to: 7}});
  if (setup.kind === 'refusal' || blockers.length > 0)
    return {
      kind: 'refusal',
      findings: sortFindings([...blockers, ...(setup.kind === 'refusal' ? setup.findings : [])]),
    };
  const named = {...setup.plan, action: 'adopt', title: t('adopt {cluster}', {cluster: config.cluster.name})};
  if (!due) return {kind: 'plan', plan: named};
  return {
    kind: 'plan',
    plan: {
      ...named,
      ...orderedStages(takeover, setup.plan),
      danger: accepted.length > 0 ? 'destructive' : 'disruptive',
      mayLose: t(
        'No data or jobs. Connections to each database node are dropped once, and Slurm accepts no commands for several seconds.',
      ),
      notes: [...accepted, ...takeoverNotes(takeover), ...setup.plan.notes],
    },
  };
}

function isDue(takeover: Takeover, host: HostName): boolean {
  if (hasFile(takeover, host, `${takeoverFolder}/begun`)) return !hasFile(takeover, host, `${takeoverFolder}/ended`);
  const {redis, slurm} = takeover.inventories.get(host) ?? {};
  const isController = hostsWith(takeover, 'slurm').includes(host);
  return (
    (redis?.path ?? firstInstance.file) !== firstInstance.file ||
    (isController &&
      Boolean(slurm?.conf) &&
      !hasFile(takeover, host, '/etc/systemd/system/slurmctld.service.d/hpcha.conf'))
  );
}

function orderedStages(takeover: Takeover, setup: Part): Part {
  // The old slurmctld daemons must stop before their state is copied, or else before the new daemons start.
  const movesSlurmState = misplacedSlurmState(takeover) !== undefined;
  const stopOldControllers = stopOldSlurmctld(takeover);
  const {stages, steps} = inOrder(
    beginAdoption(takeover),
    makeGaleraRestartSafe(takeover),
    extendSetup(adaptedSetup(setup), takeover.config, {
      beforeGlusterVolume: addMissingBricks(takeover),
      beforeKeepalivedStart: replaceKeepalived(takeover),
      beforeRedisPhase: keepRedisRunning(takeover),
      beforeSlurmFiles: movesSlurmState ? inOrder(stopOldControllers, copySlurmState(takeover)) : noStages,
      beforeMunge: usePackagedSlurmUnits(takeover),
      beforeSlurmDaemons: inOrder(movesSlurmState ? noStages : stopOldControllers, stopOldSlurmdbd(takeover)),
      beforeWebPhase: disableOldPortal(takeover),
    }),
    dropObsoleteAccounts(takeover),
    finishAdoption(takeover),
  );
  const stepsByStage = Map.groupBy(steps, ({stage}) => stage);
  return {stages, steps: stages.flatMap(({id}) => stepsByStage.get(id) ?? [])};
}

/** The plan of `setup` with its phases in `phaseOrder`, one after another. */
function adaptedSetup({stages, steps}: Part): Part {
  const position = ({phase = 0}: Stage): number => phaseOrder.indexOf(phase);
  return {
    stages: stages.toSorted((a, b) => position(a) - position(b)).map(({lane: _lane, ...stage}) => stage),
    steps: steps.map(withoutRedisRestart),
  };
}

/** The new unit names the same file as the old one, so no master has to go down for it. */
function withoutRedisRestart(given: Step): Step {
  return given.stage === 'redis-files' && given.operation.kind === 'file'
    ? {...given, operation: {...given.operation, marks: []}}
    : given;
}
