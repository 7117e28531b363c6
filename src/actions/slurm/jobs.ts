// The `slurm-job` action: holds, releases, cancels or requeues jobs, or changes their limits.

import type {PlanResult} from '../../base/core/plan.ts';
import {requestedSeconds} from '../../base/core/slurm/values.ts';
import {jobToControl, parseJobId, tasksToQuery} from '../../base/core/slurm-job.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext, InputOf} from '../action.ts';
import {shellProgram} from '../command-operations.ts';
import {inputError} from '../input-validation.ts';
import {step} from '../step.ts';
import {alwaysRun, planSlurmCommand} from './command-plan.ts';
import {jobOperation} from './job-operation.ts';
import {slurmPaths} from './paths.ts';

type JobInput = InputOf<'slurm-job'>;

/** More jobs than this would hold the cluster lock for minutes. An array counts as one job. */
const maxJobsPerPlan = 500;

/** Splits the list at its commas, and checks that each item is a job ID as squeue prints it. */
export function jobIds({job: list, mode}: {readonly job: string; readonly mode: string}): readonly string[] {
  const items = parseJobId(list) === null ? list.match(/(?:\[[^\]]*\]|[^,])+/g) : null;
  const ids = [...new Set((items ?? [list]).map((item) => item.trim()))];
  if (ids.length > maxJobsPerPlan)
    throw inputError('slurm-job', t('one plan can change at most {count} jobs', {count: maxJobsPerPlan}));
  for (const given of ids) {
    const id = parseJobId(given);
    if (id === null)
      throw inputError(
        'slurm-job',
        t('--job {given}: expected a job ID as squeue prints it, such as 123, 123_4, 123_[5-9] or 123+1', {given}),
      );
    if (id.step !== null && mode !== 'cancel')
      throw inputError('slurm-job', t('--job {given}: a job step can only be cancelled', {given}));
  }
  return ids;
}

/** Each job has a stage group of its own, so a job that has finished in the meantime does not stop the others. */
export function planJobs(context: ActionContext<JobInput>): PlanResult {
  const ids = jobIds(context.input);
  const results = ids.map((job) => planJob({...context, input: {...context.input, job}}));
  const plans = results.flatMap((result) => (result.kind === 'plan' ? [result.plan] : []));
  const [first] = plans;
  if (results[0] !== undefined && plans.length < 2) return results[0];
  if (first === undefined) throw new TypeError('no job was given');
  const {mode} = context.input;
  const jobs = {count: plans.length, jobs: ids.join(', ')};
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

function planJob(context: ActionContext<JobInput>): PlanResult {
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
  const {job, mode} = context.input;
  const limits = mode === 'limit' ? limitSettings(context.input) : [];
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

function limitSettings({time, cpus, memory, partition, qos}: JobInput): readonly string[] {
  // To sbatch, 0 means no limit, but scontrol takes it as expired.
  if (time !== undefined && requestedSeconds(time) === 0)
    throw inputError('slurm-job', t('--time 0 would kill the job immediately; give a longer limit, or cancel the job'));
  const given = {TimeLimit: time, NumCPUs: cpus, MinMemoryNode: memory, Partition: partition, QOS: qos};
  const limits = Object.entries(given).flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`));
  if (limits.length > 0) return limits;
  throw inputError(
    'slurm-job',
    t('--mode limit requires at least one limit to change'),
    '--time, --cpus, --memory, --partition, --qos',
  );
}
