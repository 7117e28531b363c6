// Combines the planned phases of `setup` into one sequence of stages, with the checks that precede them.

import type {Finding} from '../base/core/finding.ts';
import type {Danger, Plan, Stage, Step} from '../base/core/plan.ts';
import {serviceTable} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {Observed} from '../engine/cluster/service-hosts.ts';
import {isController} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {checkSftpHostKey} from './archive/host-key.ts';
import {hostnames} from './hostnames.ts';
import {keepingUncomparedPassword} from './outdated-file/secrets.ts';
import {mergePackageSteps} from './package-step.ts';
import type {Phase, PhasePart} from './phase.ts';
import {inSequence, noStages, type PlanFragment} from './plan-fragment.ts';
import {withPreflight} from './preflight.ts';

export type PlannedPhase = {readonly phase: Phase; readonly part: PhasePart};

export function combinePhases(observed: Observed, planned: readonly PlannedPhase[]): PlanFragment {
  const phaseSteps = mergePackageSteps(planned.flatMap(({part}) => (part.kind === 'part' ? part.steps : [])));
  const steps = keepingUncomparedPassword(phaseSteps, observed);
  const used = new Set(steps.map(({stage}) => stage));
  const stages = planned.flatMap(stagesOf).filter(({id}) => used.has(id));
  const opensRepository = planned.some(({phase}) => phase.number === serviceTable.mariadb.phase);
  const firstPhase = planned[0]?.phase.number ?? 0;
  return inSequence(
    opensRepository ? checkSftpHostKey(observed.config, firstPhase) : noStages,
    withPreflight(
      {stages: canRunPhasesConcurrently(planned) ? assignLanes(stages, planned) : stages, steps},
      observed,
      firstPhase,
    ),
  );
}

/** What is the same in every plan that is made of the phases. */
export function planBasics(
  config: ClusterConfig,
  steps: readonly Step[],
  overrides: readonly string[],
): Pick<Plan, 'danger' | 'target' | 'failAlone' | 'mayLose'> {
  return {
    danger: dangerOf(steps, overrides),
    target: config.cluster.name,
    failAlone: hostnames(config.nodes.compute_nodes.filter((node) => !isController(config, node))),
    mayLose: t(
      'Nothing. Existing data is kept, and services that need a restart are restarted on one controller at a time.',
    ),
  };
}

/**
 * Phases run concurrently only if phase 0 has installed all packages and the cluster has no users yet (row B7, the
 * first Galera bootstrap). On a cluster in service, restarts of two services must not affect two controllers at the
 * same time.
 */
function canRunPhasesConcurrently(planned: readonly PlannedPhase[]): boolean {
  return (
    planned[0]?.phase.number === 0 && planned.some(({part}) => part.kind === 'part' && part.decidedBy['row'] === 'B7')
  );
}

function stagesOf({phase, part}: PlannedPhase): readonly Stage[] {
  return part.kind === 'part' ? part.stages.map((stage) => ({...stage, phase: phase.number})) : [];
}

/**
 * Assigns lanes in two groups. Gluster, MariaDB, Redis and the web files are independent of each other. After them, so
 * are the Slurm daemons and keepalived. The first Slurm stages have no lane, and separate the two groups.
 */
function assignLanes(stages: readonly Stage[], planned: readonly PlannedPhase[]): readonly Stage[] {
  const slurmFilesIndex = stages.findIndex(({id}) => id === 'slurm-ground');
  // `mariadb-recovery` needs the executable, whose upload would hold up the lane of MariaDB.
  const isInFirstGroup = ({id, phase = 0}: Stage) =>
    (phase >= 1 && phase <= 3 && id !== 'mariadb-recovery') || id === 'web-files';
  const isInSecondGroup = (stage: Stage) =>
    slurmFilesIndex >= 0 && stages.indexOf(stage) > slurmFilesIndex && (stage.phase ?? 0) <= 5;
  const nameOf = (stage: Stage) => planned.find(({phase}) => phase.number === stage.phase)?.phase.name ?? '';
  const rank = (stage: Stage) => (stage.phase === 0 ? 0 : isInFirstGroup(stage) ? 1 : 2);
  return stages
    .toSorted((a, b) => rank(a) - rank(b))
    .map((stage) => (isInFirstGroup(stage) || isInSecondGroup(stage) ? {...stage, lane: nameOf(stage)} : stage));
}

export function notesOf(part: PhasePart): readonly Finding[] {
  return part.kind === 'refusal' ? part.findings : part.notes;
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
