// Gathers the checks that can stop `setup` in one stage before its first change. Each phase declares its own checks, so
// that they also guard the phase when it runs alone, or when the state changes during the run.

import type {Check} from '../base/core/check.ts';
import type {Step} from '../base/core/plan.ts';
import {readingValue} from '../base/core/reading.ts';
import {isRunning} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {Observed} from '../engine/cluster/service-hosts.ts';
import {shellProgram, waitOnly} from './command-operations.ts';
import {hostnames} from './hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment} from './plan-fragment.ts';
import {surveyOf} from './platform.ts';
import {step as newStep} from './step.ts';
import {trialSteps} from './trial-steps.ts';

const preflightStages = ['archive-host-key', 'preflight'];

/** Jobs can start during the run, so these run again before Slurm's files change. */
const jobChecks = ['slurm/keeps-jobs', 'slurm/no-running-jobs'];

/** A validation needs the service's own program. A host that lacks the package has no such service to disturb. */
const validations = [
  {program: 'slurm/try-conf', needs: 'slurmctld'},
  {program: 'slurm/try-start', needs: 'slurmctld'},
  {program: 'slurm/try-gres', needs: 'slurmd'},
  {program: 'mariadb/try-options', needs: 'mariadb-server'},
  {program: 'mariadb/later-options', needs: 'mariadb-server'},
];

/** Returns the plan with the preflight stage in front. `phase` is the first phase of the run. */
export function withPreflight({stages, steps}: PlanFragment, observed: Observed, phase: number): PlanFragment {
  const moved = new Set(steps.filter((step) => canValidateFirst(step, observed)));
  const repeated = steps.filter((step) => jobChecks.some((program) => runs(step, program)));
  const checks = [...moved, ...repeated, ...trialSteps(steps, observed.config), ...conflictChecks(steps, observed)];
  const remaining = moved.size === 0 ? steps : steps.filter((step) => !moved.has(step));
  const used = new Set(remaining.map(({stage}) => stage));
  return inSequence(stageFragment('preflight', t('run the checks that precede any change'), checks, {phase}), {
    stages: stages.filter(({id}) => used.has(id)),
    steps: remaining,
  });
}

/** For an operation that has stages of its own before those of `setup`. */
export function splitPreflight({stages, steps}: PlanFragment): {
  readonly preflight: PlanFragment;
  readonly rest: PlanFragment;
} {
  const part = (isPreflight: boolean): PlanFragment => ({
    stages: stages.filter(({id}) => preflightStages.includes(id) === isPreflight),
    steps: steps.filter(({stage}) => preflightStages.includes(stage) === isPreflight),
  });
  return {preflight: part(true), rest: part(false)};
}

/** Lets the checks pass for jobs on `nodes`, a host list. The caller waits for those jobs before it changes anything else. */
export function ignoringJobsOn(nodes: string, {stages, steps}: PlanFragment): PlanFragment {
  const adapted = steps.map((step): Step => {
    const {operation} = step;
    if (!runs(step, 'slurm/keeps-jobs') || operation.kind !== 'verify' || operation.act.via !== 'exec') return step;
    return newStep({...step, operation: {...operation, act: {...operation.act, argv: [...operation.act.argv, nodes]}}});
  });
  return {stages, steps: adapted};
}

function runs({operation}: Step, program: string): boolean {
  return (
    operation.kind === 'verify' && operation.act.via === 'exec' && operation.act.argv[3] === shellProgram(program)[3]
  );
}

function canValidateFirst(step: Step, {snapshot, config}: Observed): boolean {
  const validation = validations.find(({program}) => runs(step, program));
  const survey = surveyOf(snapshot, step.on);
  if (validation === undefined || survey === undefined) return false;
  const hasOwnSlurm = survey.slurmPrefixVersion !== null && survey.accounts?.['slurm'] !== undefined;
  const isInstalled = validation.needs in survey.packages || (validation.needs.startsWith('slurm') && hasOwnSlurm);
  // slurm.conf may include a file that phase 0 has yet to copy.
  const mayLackInclude = config.files !== undefined && config.slurm.lines?.some((line) => /^\s*include\s/i.test(line));
  return isInstalled && !(validation.program === 'slurm/try-conf' && mayLackInclude);
}

/** The preconditions of later steps that look for something which is not ours: Redis data, or a host with the VIP. */
function conflictChecks(steps: readonly Step[], {snapshot, config}: Observed): readonly HostStep[] {
  const controllers = hostnames(config.nodes.controllers);
  // A controller that is being removed hands the VIP over later.
  const mayLeaveWithVip = Object.entries(snapshot.hosts.keepalived).some(
    ([host, reading]) => !controllers.includes(host) && isRunning(readingValue(reading)?.unit),
  );
  // Phase 0 installs ping where it is missing.
  const canPing = (on: string): boolean => surveyOf(snapshot, on)?.packages['iputils-ping'] !== undefined;
  const applies = (on: string, {name}: Check): boolean =>
    name === 'redis-data-is-ours'
      ? surveyOf(snapshot, on)?.redisData === true
      : name === 'vip-not-foreign' && !mayLeaveWithVip && canPing(on);
  const title = t('check for foreign Redis data and foreign owners of the VIP');
  return controllers.flatMap((on) => {
    const before = steps.flatMap((step) => (step.on === on ? step.before.filter((check) => applies(on, check)) : []));
    return before.length === 0 ? [] : {on, title, operation: waitOnly, before};
  });
}
