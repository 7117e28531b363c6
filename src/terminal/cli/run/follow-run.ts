// Follows a run from another process: prints its run log until it finishes, and turns Ctrl-C into a cancellation
// request.

import {HpchaError} from '../../../base/core/error.ts';
import type {Language} from '../../../base/core/message.ts';
import {translate} from '../../../base/core/message.ts';
import type {Plan} from '../../../base/core/plan.ts';
import type {RunStop} from '../../../base/core/run-event.ts';
import type {RunProgress} from '../../../base/core/run-progress.ts';
import {foldRunEvent, noProgress, runJson} from '../../../base/core/run-progress.ts';
import {systemClock} from '../../../base/system/clock.ts';
import {runText} from '../../../base/text/commands.ts';
import {t} from '../../../base/text/phrases.ts';
import {actorText, currentActor} from '../../../engine/runner/actor.ts';
import {requestCancel} from '../../../engine/runner/record/cancel-request.ts';
import {followJournal} from '../../../engine/runner/record/follow-journal.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {CliIo} from '../io.ts';
import {exitCodeOfError} from '../print-error.ts';
import {eventLines, nodesBar} from './event-lines.ts';

export type AttachOptions = {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly language: Language;
  /** If true, Ctrl-C cancels the run after its current steps. Otherwise it only detaches, as in `runs attach`. */
  readonly cancelOnInterrupt: boolean;
  /** Another run follows this one. If this one succeeds, it prints no JSON, so that stdout has a single document. */
  readonly prelude?: boolean;
  /** If the Runner refuses this run, another one follows, so the refusal is printed as progress. */
  readonly isRepeatedIfRefused?: boolean;
  readonly summary?: RunSummary;
  /** Called after the run's last line, when it has finished or we have detached. */
  readonly ended?: (progress: RunProgress) => void;
};

/** What a command appends to the output of a finished run. */
export type RunSummary = {
  json(progress: RunProgress): object | Promise<object>;
  text(progress: RunProgress): string | Promise<string>;
  /** Replaces the usual line for each event. */
  showProgress?(progress: RunProgress): void;
};

/** Resolves to the run's exit code, to 3 if its Runner exited without a result, or to 130 if we detached. */
export async function attachRun(io: CliIo, runId: string, options: AttachOptions): Promise<number> {
  const {progress, gone} = await follow(io, runId, options);
  const {finished} = progress;
  const language = options.language;
  options.ended?.(progress);
  const exitCode = finished === null ? null : runExitCode(finished);
  if (options.isRepeatedIfRefused === true && finished?.stop?.code === 'refused')
    io.stderr(`… ${translate(finished.stop.what, language)}\n`);
  else if (options.json) {
    const added = await options.summary?.json(progress);
    const isFollowedByAnother = options.prelude === true && exitCode === 0;
    if (!isFollowedByAnother) io.stdout(`${JSON.stringify({...runJson(runId, progress, gone), ...added})}\n`);
  } else if (finished !== null) {
    io.stdout((await options.summary?.text(progress)) ?? '');
    const stop = stopError(finished);
    if (stop !== null) io.stderr(stopText(stop, options.language));
  }
  if (exitCode !== null) return exitCode;
  if (gone) {
    io.stderr(
      `${runText(language, 'gone', {run: runId})}\n  ${runText(language, 'remedy')}: ${runText(language, 'goneRemedy', {run: runId})}\n`,
    );
    return 3;
  }
  io.stderr(`${runText(language, 'left', {run: runId})}\n`);
  return 130;
}

type Finished = NonNullable<RunProgress['finished']>;

/** The error that stopped the run, if it was neither a failed step nor a cancellation. */
function stopError({stop}: Finished): RunStop | null {
  return stop?.code === 'cancelled' ? null : stop;
}

function runExitCode(finished: Finished): number {
  const stop = stopError(finished);
  return stop === null ? {done: 0, failed: 1, unknown: 3, cancelled: 130}[finished.result] : exitCodeOfError(stop.code);
}

/** Uses the format of every other error: what happened, and what to do. */
function stopText({what, hint}: RunStop, language: Language): string {
  const error = `${runText(language, 'error')}: ${translate(what, language)}\n`;
  return hint === undefined ? error : `${error}  ${runText(language, 'remedy')}: ${translate(hint, language)}\n`;
}

async function follow(io: CliIo, runId: string, options: AttachOptions) {
  const state = stateDirectory(io.env);
  const detaching = new AbortController();
  // Ctrl-C comes from the operator and may cancel the run. SIGTERM is meant for this process only, so it just detaches.
  const detach = (): void => detaching.abort();
  process.prependOnceListener('SIGTERM', detach);
  const onInterrupt = (): void => {
    if (detaching.signal.aborted || !options.cancelOnInterrupt) {
      detach();
      return;
    }
    io.stderr(`\n${runText(options.language, 'asking', {run: runId})}\n`);
    requestCancel(state, runId, actorText(currentActor(io.env))).catch((thrown: unknown) => {
      const why = thrown instanceof Error ? thrown.message : String(thrown);
      io.stderr(`${t('cannot request cancellation: {why}', {why})[options.language]}\n`);
    });
  };
  if (io.signal.aborted) onInterrupt();
  else io.signal.addEventListener('abort', onInterrupt, {once: true});
  let progress: RunProgress = noProgress;
  let plan: Plan | null = null;
  let gone = false;
  let bar: ReturnType<typeof nodesBar> | undefined;
  try {
    for await (const followed of followJournal(state, runId, systemClock, detaching.signal)) {
      if (followed.kind === 'gone') {
        gone = true;
        break;
      }
      progress = foldRunEvent(progress, followed.event);
      plan = progress.started?.plan ?? null;
      if (options.json) continue;
      if (options.summary?.showProgress !== undefined && !options.verbose) {
        options.summary.showProgress(progress);
        continue;
      }
      if (plan !== null && !options.verbose) bar ??= nodesBar(plan);
      for (const line of bar?.(followed.event) ?? eventLines(followed.event, plan, options)) io.stdout(`${line}\n`);
    }
  } catch (thrown) {
    if (thrown instanceof SyntaxError) {
      throw new HpchaError({code: 'bad-data', where: `run ${runId}`, what: t('the run log is corrupt'), cause: thrown});
    }
    throw thrown;
  } finally {
    io.signal.removeEventListener('abort', onInterrupt);
    process.removeListener('SIGTERM', detach);
  }
  return {progress, gone};
}
