// The `slurm-job` action: holds, releases, cancels or requeues jobs, or changes their limits.

import type {ActionInput} from '../../base/core/action-form.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {jobToControl, parseJobId, tasksToQuery} from '../../base/core/slurm-job.ts';
import {toSlurmMemory, toSlurmTime} from '../../base/core/slurm-units.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {shellProgram} from '../command-operations.ts';
import {inputError, requiredText} from '../input-validation.ts';
import {step} from '../step.ts';
import {nameListPattern, parseSettings, timePattern} from './command-input.ts';
import {alwaysRun, planSlurmCommand} from './command-plan.ts';
import {type JobCommand, jobOperation} from './job-operation.ts';
import {slurmPaths} from './paths.ts';

/** `job` is any job ID that squeue prints. */
export type JobInput = {
  readonly job: string;
  readonly mode: JobCommand | 'requeue' | 'limit';
  readonly limits?: readonly string[];
};

/** More jobs than this would hold the cluster lock for minutes. An array counts as one job. */
const maxJobsPerPlan = 500;

/** Reads one job ID, or several that are separated by commas. */
export function readJobsInput(input: ActionInput): readonly JobInput[] {
  const list = String(input['job'] ?? '').trim();
  const ids = parseJobId(list) === null ? [...new Set(list.match(/(?:\[[^\]]*\]|[^,])+/g))] : [];
  if (ids.length > maxJobsPerPlan)
    throw inputError('slurm-job', t('one plan can change at most {count} jobs', {count: maxJobsPerPlan}));
  return ids.length === 0 ? [readJobInput(input)] : ids.map((job) => readJobInput({...input, job}));
}

/** Each job has a stage group of its own, so a job that has finished in the meantime does not stop the others. */
export function planJobs(context: ActionContext<readonly JobInput[]>): PlanResult {
  const results = context.input.map((input) => planJob({...context, input}));
  const plans = results.flatMap((result) => (result.kind === 'plan' ? [result.plan] : []));
  const [first] = plans;
  if (results[0] !== undefined && plans.length < 2) return results[0];
  const [input] = context.input;
  if (first === undefined || input === undefined) throw new TypeError('no job was given');
  const {mode} = input;
  const jobs = {count: plans.length, jobs: context.input.map(({job}) => job).join(', ')};
  const stageOf = (index: number): string => `job-${index + 1}`;
  const steps = plans.flatMap((plan, index) => plan.steps.map((each) => step({...each, stage: stageOf(index)})));
  return {
    kind: 'plan',
    plan: {
      ...first,
      title: t(`${mode} {count} jobs: {jobs}`, jobs),
      target: `${plans.length}-jobs`,
      stages: plans.map(({title}, index) => ({id: stageOf(index), group: stageOf(index), title, mode: 'parallel'})),
      steps,
      mayLose:
        mode === 'cancel' || mode === 'requeue' ? t('Results that these jobs have not saved yet.') : first.mayLose,
    },
  };
}

export function planJob(context: ActionContext<JobInput>): PlanResult {
  const {job, mode} = context.input;
  if (mode === 'requeue' || mode === 'limit') return planJobChange(context);
  const cancel = mode === 'cancel';
  const opposites = {hold: 'release', release: 'hold', cancel: null} as const;
  const undoMode = opposites[mode];
  const {bin} = slurmPaths(context.config);
  return planSlurmCommand(context, {
    action: 'slurm-job',
    title: t(`${mode} job {job}`, {job}),
    danger: cancel ? 'disruptive' : 'safe',
    target: job,
    operation: jobOperation(bin, job, mode),
    ...(undoMode === null ? {} : {undo: jobOperation(bin, job, undoMode)}),
    mayLose: {
      hold: t('Nothing. A running job keeps running, and is held if it is requeued.'),
      release: t('Nothing.'),
      cancel: t('Results that job {job} has not saved yet.', {job}),
    }[mode],
  });
}

function planJobChange(context: ActionContext<JobInput>): PlanResult {
  const {job, mode, limits = []} = context.input;
  const id = parseJobId(job);
  if (id === null) throw new TypeError(`${job} is not a Slurm job ID`);
  const args = mode === 'requeue' ? [mode] : ['update', `JobId=${jobToControl(id) ?? id.job}`, ...limits];
  return planSlurmCommand(context, {
    action: 'slurm-job',
    title:
      mode === 'requeue'
        ? t('requeue job {job}', {job})
        : t('change the limits of job {job}: {limits}', {job, limits: limits.join(' ')}),
    danger: 'disruptive',
    target: job,
    ...alwaysRun(
      shellProgram('slurm/change-job', slurmPaths(context.config).bin, tasksToQuery(id), ...args),
      context.config,
    ),
    mayLose:
      mode === 'requeue'
        ? t('Results that job {job} has not saved yet.', {job})
        : t('The job is killed if it has already run longer than its new time limit.'),
  });
}

export function readJobInput({job, mode, ...rest}: ActionInput): JobInput {
  const id = requiredText('slurm-job', 'job', typeof job === 'number' ? String(job) : job);
  const parsed = parseJobId(id);
  if (parsed === null)
    throw inputError(
      'slurm-job',
      t('--job {given}: expected a job ID as squeue prints it, such as 123, 123_4, 123_[5-9] or 123+1', {given: id}),
    );
  if (parsed.step !== null && mode !== 'cancel')
    throw inputError('slurm-job', t('--job {given}: a job step can only be cancelled', {given: id}));
  if (mode === 'limit') return {job: id, mode, limits: readLimits(rest)};
  if (mode === 'requeue' || mode === 'hold' || mode === 'release' || mode === 'cancel') return {job: id, mode};
  throw inputError(
    'slurm-job',
    t('--mode {given} is not valid. Use one of: {names}', {
      given: String(mode),
      names: 'hold, release, cancel, requeue, limit',
    }),
  );
}

/** scontrol expects memory in megabytes. */
function megabytes(text: string): string {
  const [, amount, unit] = /^(\d+)([KMGT])$/.exec(toSlurmMemory(text)) ?? [];
  return unit === undefined ? text : String(Math.ceil(Number(amount) * 1024 ** ('KMGT'.indexOf(unit) - 1)));
}

function readLimits(input: ActionInput): readonly string[] {
  const limits = parseSettings('slurm-job', input, [
    ['time', 'TimeLimit', timePattern, '2h', toSlurmTime],
    ['cpus', 'NumCPUs', /^[1-9]\d*$/, '4'],
    ['memory', 'MinMemoryNode', /^\d+$/, '8G', megabytes],
    ['partition', 'Partition', nameListPattern, 'normal'],
    ['qos', 'QOS', nameListPattern, 'normal'],
  ]);
  if (limits.length > 0) return limits;
  throw inputError(
    'slurm-job',
    t('--mode limit requires at least one limit to change'),
    '--time, --cpus, --memory, --partition, --qos',
  );
}
