// Adopt: setup's own plan, with what it takes in between to bring a running cluster that others built under it.

import {isBuiltByOthers} from '../../cluster/ownership.ts';
import {takeoverFolder} from '../../core/facts/host.ts';
import {applyOverrides, type Finding, sortFindings} from '../../core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {surveyOf} from '../platform.ts';
import {firstInstance} from '../redis/deploy-files.ts';
import {planPhases, setupNeeds} from '../setup.ts';
import {takeoverBlockers, takeoverNotes} from './losses.ts';
import {afterMoves} from './predicted-snapshot.ts';
import {insertionsOf} from './services.ts';
import {hasFile, hostsWith, type Insertion, type Takeover} from './takeover.ts';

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
      ...interleaved(setup.plan, insertionsOf(takeover)),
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

function interleaved(plan: Plan, insertions: readonly Insertion[]): Pick<Plan, 'stages' | 'steps'> {
  const own = plan.stages.toSorted((a, b) => phaseOrder.indexOf(a.phase ?? 0) - phaseOrder.indexOf(b.phase ?? 0));
  // Without accounting, what would come before it comes before the first slurmctld.
  const locationOf = (before: string): string =>
    own.find(({id}) => id.startsWith(before))?.id ?? (before === 'slurm-accounting' ? 'slurm-primary' : before);
  const at = (location: string): readonly Stage[] =>
    insertions.filter(({before, steps}) => steps.length > 0 && locationOf(before) === location).map(({stage}) => stage);
  const stages = [...at('first'), ...own.flatMap(({lane: _lane, ...stage}) => [...at(stage.id), stage]), ...at('last')];
  const steps = [...plan.steps.map(withoutRedisRestart), ...insertions.flatMap((each) => each.steps)];
  return {stages, steps: stages.flatMap(({id}) => steps.filter(({stage}) => stage === id))};
}

/** The new unit names the same file as the old one, so no master has to go down for it. */
function withoutRedisRestart(given: Step): Step {
  return given.stage === 'redis-files' && given.operation.kind === 'file'
    ? {...given, operation: {...given.operation, marks: []}}
    : given;
}
