// Runs one job of the probe user on one node, with sbatch or with srun.

import {probeJobName} from '../../base/core/probe-user.ts';
import {retry} from '../../base/system/retry.ts';
import {isWithin} from '../../engine/config/storage.ts';
import {type Account, asUser, command} from './command.ts';
import type {Turn} from './node-rotation.ts';
import type {Attempt, Settings} from './probe.ts';
import type {LastSession} from './sessions.ts';
import {attemptOf, parseStages, stagedProgram} from './stages.ts';

export type JobContext = {
  readonly settings: Settings;
  readonly account: Account;
  readonly session: LastSession;
  readonly isAnyNodeBusy: boolean;
};

/** With the largest nice value, every waiting job of a user comes first. */
const lowestPriority = '--nice=2147483645';
/** The backfill scheduler runs every 30 s by default. */
const maxWaitMs = 35_000;
const maxRunMs = 35_000;

function submit({settings, account, session}: JobContext, turn: Turn, program: string, args: readonly string[]) {
  const options = [
    ...['--time=1', ...settings.jobOptions, `--job-name=${probeJobName}`, lowestPriority, '--mail-type=NONE'],
    ...['--nodes=1', `--nodelist=${turn.node}`, ...(turn.partition ? [`--partition=${turn.partition}`] : [])],
  ];
  const environment = [...session.environment, 'SLURM_TIME_FORMAT=%s'];
  return asUser(account, [`${settings.slurm.bin}${program}`, ...options, ...args], environment);
}

/**
 * A rejection is no failure here: the check `job` reports it for the default partition, and the others may need options
 * that the probe lacks. The estimated start includes all waiting jobs, so it is ignored for an idle node.
 */
export async function hasRoom(context: JobContext, turn: Turn): Promise<boolean> {
  const {output, error} = await command(
    submit(context, turn, 'sbatch', ['--test-only', '--chdir=/tmp', '--wrap=true']),
  );
  if (error !== undefined || output.includes('Preempts')) return false;
  return turn.isIdle || Number(/to start at (\d+)/.exec(output)?.[1]) <= Date.now() / 1000 + 1;
}

/** A job that has not ended is cancelled. The deadline removes it if this service dies first. */
export async function runJob(context: JobContext, turn: Turn): Promise<Attempt> {
  const {settings, account, session} = context;
  const {homes, slurm} = settings;
  const hasHome = session.canStore && homes?.isOnNodes === true && isWithin(account.home, homes.directory);
  const job = {
    program: stagedProgram('job', [turn.kind, hasHome ? 'home' : 'no-home', slurm.bin]),
    options: [`--chdir=${hasHome ? account.home : '/tmp'}`],
    outputFile: hasHome ? `${account.home}/.hpcha/job.out` : undefined,
  };
  const result = await (turn.kind === 'run' ? batchJob(context, turn, job) : interactiveJob(context, turn, job));
  if (result.error !== undefined || result.untried !== undefined)
    await command([`${slurm.bin}scancel`, `--user=${account.name}`, `--name=${probeJobName}`]);
  return {...result, check: turn.kind, place: turn.node};
}

type Job = {readonly program: string; readonly options: readonly string[]; readonly outputFile: string | undefined};
type JobResult = Omit<Attempt, 'check' | 'place'>;

async function interactiveJob(context: JobContext, turn: Turn, {program, options}: Job): Promise<JobResult> {
  const args = [...options, '--ntasks=1', '--immediate=10', 'sh', '-c', program];
  const {output, error, hasTimedOut} = await command(submit(context, turn, 'srun', args), {silenceMs: maxRunMs});
  if (/Unable to allocate resources: (Requested nodes are busy|.*temporarily|Immediate)|PREEMPTION/.test(output))
    return {ms: 0, untried: 'full'};
  // A site's prolog can take longer than the probe waits.
  if (hasTimedOut && output === '') return {ms: 0, stage: 'start', error: `srun: ${error}`};
  const message = error?.split('\n').filter((line) => line !== '' && !line.startsWith('@hpcha'));
  return resultOf(output, message?.slice(-3).join(' '));
}

/** `failure` is how the job has ended according to Slurm, if not well. */
function resultOf(output: string, failure: string | undefined): JobResult {
  const {stages, hasStarted, hasFinished} = parseStages(output, failure ?? 'the output ends here');
  const [attempt] = attemptOf({check: 'run'}, stages);
  if (attempt !== undefined && (attempt.error !== undefined || (hasFinished && failure === undefined))) return attempt;
  if (failure === undefined) return {ms: 0, stage: 'output', error: 'the job has completed, but its output is missing'};
  return {ms: 0, stage: hasStarted ? 'end' : 'launch', error: failure};
}

async function batchJob(context: JobContext, turn: Turn, {program, options, outputFile}: Job): Promise<JobResult> {
  const output = [`--output=${outputFile?.replaceAll('%', '%%') ?? '/dev/null'}`, '--open-mode=truncate'];
  const args = [...options, ...output, '--parsable', '--no-requeue', '--deadline=now+3minutes'];
  const submitted = await command(submit(context, turn, 'sbatch', args), {input: program});
  const id = /^\d+/m.exec(submitted.stdout)?.[0];
  if (id === undefined) return {ms: 0, stage: 'submit', error: submitted.error ?? 'sbatch printed no job ID'};
  const started = await follow(context, id, maxWaitMs, ({state}) => state !== 'PENDING');
  if (started.state === 'PENDING') {
    const isFault = turn.partition === undefined && !isWaitNormal(started.reason, context.isAnyNodeBusy);
    return isFault
      ? {ms: 0, stage: 'queue', error: `the job stays pending (${started.reason})`}
      : {ms: 0, untried: 'full'};
  }
  const {state, reason} = hasEnded(started) ? started : await follow(context, id, maxRunMs, hasEnded);
  // The health check of the node reports a prolog that takes too long.
  if (state === 'PREEMPTED' || reason === 'Prolog') return {ms: 0, untried: 'full'};
  const ending = hasEnded({state, reason}) ? `is ${state} (${reason})` : `is still ${state} after ${maxRunMs / 1000} s`;
  const failure = ['COMPLETED', 'COMPLETING', 'PURGED'].includes(state) ? undefined : `job ${id} ${ending}`;
  if (outputFile === undefined) return {ms: 0, ...(failure !== undefined && {stage: 'launch', error: failure})};
  return resultOf(await outputOf(context, id, outputFile), failure);
}

/** A limit that users share is reached in normal use, but not while the cluster is idle. */
export function isWaitNormal(reason: string, isAnyNodeBusy: boolean): boolean {
  const scheduling = /^(None|Priority|Resources|Reserv|ReqNodeNotAvail|Nodes required|Partition(Down|Inactive))/;
  return scheduling.test(reason) || (isAnyNodeBusy && /Grp|PerAccount|Licenses/.test(reason));
}

type JobState = {readonly state: string; readonly reason: string};

function hasEnded({state}: JobState): boolean {
  return !['PENDING', 'CONFIGURING', 'RUNNING', 'UNKNOWN'].includes(state);
}

async function follow({settings}: JobContext, id: string, timeoutMs: number, until: (job: JobState) => boolean) {
  const argv = [`${settings.slurm.bin}squeue`, '--noheader', '--states=all', `--jobs=${id}`, '--format=%T|%r'];
  const read = async (): Promise<JobState> => {
    const {stdout, error} = await command(argv);
    if (error !== undefined) return {state: error.includes('Invalid job id') ? 'PURGED' : 'UNKNOWN', reason: error};
    const [state = '', reason = ''] = stdout.trim().split('|');
    return {state: state || 'PURGED', reason};
  };
  return retry(read, {until, pauseMs: 1000, maxPauseMs: 5000, timeoutMs});
}

/** The file may still have the output of the previous job, which is ignored. */
async function outputOf({account}: JobContext, id: string, file: string): Promise<string> {
  const read = async (): Promise<string> => {
    const {stdout} = await command(asUser(account, ['head', '-c', '100000', file]));
    return parseStages(stdout, '').jobId === id ? stdout : '';
  };
  return retry(read, {until: (text) => parseStages(text, '').hasFinished, pauseMs: 1000, timeoutMs: 3000});
}
