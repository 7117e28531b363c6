// Runs a long command as a transient systemd unit, so that it survives the loss of the Runner's connection.

import {randomBytes} from 'node:crypto';
import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import {HpchaError, isHpchaError, isNoResponse} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {t} from '../../../base/text/phrases.ts';
import {type ApplyContext, lastLines, runOrThrow} from './contract.ts';

/** The files are in /run, so that a reboot removes them together with the job. */
const directory = '/run/hpcha/jobs';

const beginScript = programText('packages/begin.sh');

const waitScript = programText('packages/wait.sh');

const clearScript = 'rm -f "$1/$2.sh" "$1/$2.out" "$1/$2.rc"';

/** How often the job's latest output is fetched while it runs. */
const longestWaitSeconds = 3;

export type JobResult = {readonly exitCode: number; readonly tail: Text};

/**
 * Runs a POSIX shell script on the host as root and waits for it, reconnecting as often as necessary. Rejects with
 * `unreachable` or `timeout` if its end was not observed. The caller must then treat the outcome as unknown.
 */
export async function runJob(body: string, context: ApplyContext, signal: AbortSignal): Promise<JobResult> {
  const id = randomBytes(6).toString('hex');
  const deadline = performance.now() + context.timeoutMs;
  await runOrThrow(context, script('hpcha-job-begin', beginScript, directory, id), signal, {stdin: body});
  let shown = '';
  while (performance.now() < deadline) {
    const state = await inspectJob(id, context, deadline, signal);
    if (state.kind === 'ended') {
      await runOrThrow(context, script('hpcha-job-clear', clearScript, directory, id), signal);
      return state;
    }
    if (state.kind === 'gone') {
      const what = t('the command on {host} was interrupted by a reboot or by systemctl stop; last output: {what}', {
        host: context.writer.host,
        what: state.tail,
      });
      throw new HpchaError({code: 'unreachable', where: context.writer.host, what});
    }
    if (state.tail !== '' && String(state.tail) !== shown) context.progress(state.tail);
    shown = String(state.tail);
  }
  const what = t('still running after {seconds} s as unit {unit}: {what}', {
    seconds: Math.round(context.timeoutMs / 1000),
    unit: `hpcha-job-${id}`,
    what: shown,
  });
  throw new HpchaError({
    code: 'timeout',
    where: context.writer.host,
    what,
    hint: t('wait for the unit to finish, then run the command again'),
  });
}

type JobState = ({readonly kind: 'ended'} & JobResult) | {readonly kind: 'gone' | 'running'; readonly tail: Text};

async function inspectJob(id: string, context: ApplyContext, deadline: number, signal: AbortSignal): Promise<JobState> {
  const waitSeconds = Math.max(1, Math.min(longestWaitSeconds, Math.floor((deadline - performance.now()) / 1000)));
  const argv = script('hpcha-job-wait', waitScript, directory, id, String(waitSeconds));
  try {
    const output = await runOrThrow(context, argv, signal, {timeoutMs: 15_000});
    const [first = '', ...rest] = output.stdout.split('\n');
    if (first === 'running' || first === 'gone') return {kind: first, tail: lastLines(rest.join('\n'), 3)};
    return {kind: 'ended', exitCode: Number(first), tail: lastLines(rest.join('\n'), 200)};
  } catch (thrown) {
    // The job continues without the Runner, so a lost connection only requires reconnecting.
    const isConnectionError = isHpchaError(thrown) && isNoResponse(thrown.code);
    if (!isConnectionError || signal.aborted || performance.now() >= deadline) throw thrown;
    await sleep(1000, signal);
    return {kind: 'running', tail: t('connection lost, reconnecting')};
  }
}
