// Follows a run from outside: prints what its journal says until it ends, and turns Ctrl-C into a request, not a kill.

import {HpchaError} from '../../core/error.ts';
import {type Language, type Text, translate} from '../../core/message.ts';
import type {Operation} from '../../core/operation.ts';
import type {Plan, Step} from '../../core/plan.ts';
import {
  countsLine,
  foldRunEvent,
  noProgress,
  type RunEvent,
  type RunEventOf,
  type RunProgress,
  type RunStop,
  runJson,
  type StepResult,
  stageOf,
  stepOf,
} from '../../core/run-event.ts';
import {systemClock} from '../../runner/clock.ts';
import {followJournal} from '../../runner/record/journal.ts';
import {requestCancel, stateDirectory} from '../../runner/record/run-directory.ts';
import {actorText, currentActor} from '../../runner/run-request.ts';
import {runText} from '../../text/commands.ts';
import {findingText} from '../../text/findings.ts';
import {t} from '../../text/phrases.ts';
import type {CliIo} from '../io.ts';
import {exitCodeOfError} from '../print-error.ts';
import {padTo} from './plan-text.ts';

// A run as lines of text: one function from an event to what a terminal or a log file shows of it.

const glyphs = {changed: '✔', unchanged: '·', failed: '✖', unknown: '?', skipped: '-'} as const;

export type LineOptions = {
  /** Also steps that had nothing to do, and diffs. */
  readonly verbose: boolean;
  readonly language: Language;
};

/** The lines for one event; most events of a quiet run have none. */
export function linesOf(event: RunEvent, plan: Plan | null, options: LineOptions): readonly string[] {
  const {verbose, language} = options;
  switch (event.type) {
    case 'run-started':
      return [startLine(event, language)];
    case 'lock-acquired':
      return verbose ? [runText(language, 'locked', {hosts: event.controllers.join(', '), epoch: event.epoch})] : [];
    case 'stage-started':
      return plan === null ? [] : [stageLine(plan, event.stage, language)];
    case 'step-progress':
      return plan === null ? [] : [`     ${who(plan, event.step, language)} … ${translate(event.line, language)}`];
    case 'step-finished':
      return plan === null ? [] : stepLines(event, stepOf(plan, event.step), options);
    case 'cancel-requested':
      return [runText(language, 'cancelAsked', {by: event.by})];
    case 'note':
      return [`${runText(language, 'level.info')}: ${findingText(event.finding, language)}`];
    case 'run-finished':
      return endLines(event, options);
    default:
      return [];
  }
}

function startLine({runId, plan, actor, reason}: RunEventOf<'run-started'>, language: Language): string {
  const title = translate(plan.title, language);
  return runText(language, 'started', {
    run: runId,
    title,
    steps: plan.steps.length,
    actor: actorText(actor),
    because: reason == null ? '' : runText(language, 'because', {reason: reason}),
  });
}

function stageLine(plan: Plan, id: string, language: Language): string {
  const stage = stageOf(plan, id);
  if (stage === undefined) return id;
  const phase = stage.phase === undefined ? '' : `${runText(language, 'phase', {number: stage.phase})}  `;
  return `── ${phase}${translate(stage.title, language)}`;
}

function stepLines(
  event: RunEventOf<'step-finished'>,
  step: Step | undefined,
  options: LineOptions,
): readonly string[] {
  const {result, tookMs, saw, diff} = event;
  if (step === undefined) return [];
  const {language} = options;
  // What a proof or a measurement has seen is the reason for making it.
  const reports = saw !== undefined && saw !== '' && isReported(step.operation, result);
  if (!options.verbose && !reports && (result === 'unchanged' || result === 'skipped')) return [];
  const took = result === 'skipped' ? runText(language, 'notBegun') : `${(tookMs / 1000).toFixed(1)} s`;
  const title = padTo(translate(step.title, language), 44);
  const line = `   ${glyphs[result]} ${step.on.padEnd(10)} ${title} ${result === 'changed' ? took : `${runText(language, `step.${result}`)} ${took}`}`;
  // An installation fails alike on all machines: the account at the end says why, once.
  const bad = (result === 'failed' || result === 'unknown') && step.operation.kind !== 'package';
  return [
    line,
    ...(options.verbose && diff !== undefined ? indented(diff, language) : []),
    ...((bad || reports || options.verbose) && saw !== undefined ? indented(saw, language) : []),
  ];
}

function endLines(event: RunEventOf<'run-finished'>, options: LineOptions): readonly string[] {
  const {language} = options;
  return [
    '',
    runText(language, `ended.${event.result}`, {seconds: (event.tookMs / 1000).toFixed(1)}),
    ...(event.stop === undefined || !options.verbose ? [] : [translate(event.stop.what, language)]),
    ...(event.account === undefined ? [] : indented(event.account, language)),
    countsLine(event.counts),
  ];
}

function who(plan: Plan, id: string, language: Language): string {
  const step = stepOf(plan, id);
  return step === undefined ? id : `${step.on} ${translate(step.title, language)}`;
}

function indented(text: Text, language: Language): readonly string[] {
  return translate(text, language)
    .trimEnd()
    .split('\n')
    .map((line) => `       ${line}`);
}

/** What a proof saw, and what a command says that was asked for its answer. */
function isReported(operation: Operation, result: StepResult): boolean {
  if (operation.kind === 'verify') return result === 'unchanged';
  return operation.kind === 'exec' && operation.tells === true;
}

/** With many compute nodes their good steps become a bar, a line for each twentieth; undefined: the event has its own lines. */
export function nodesBar(plan: Plan): (event: RunEvent) => readonly string[] | undefined {
  const nodes = new Set(plan.failAlone);
  const total = plan.steps.filter(({on}) => nodes.has(on)).length;
  let [done, drawn] = [0, 0];
  return (event) => {
    if (nodes.size <= 16 || !('step' in event) || !nodes.has(stepOf(plan, event.step)?.on ?? '')) return undefined;
    if (event.type !== 'step-finished') return [];
    done += 1;
    if (event.result === 'failed' || event.result === 'unknown') return undefined;
    const filled = Math.floor((20 * done) / total);
    if (filled === drawn || event.result === 'skipped') return [];
    drawn = filled;
    return [`   ${'█'.repeat(filled).padEnd(20, '░')} ${done}/${total}`];
  };
}

export type AttachOptions = {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly language: Language;
  /** Ctrl-C asks the run to stop after its current steps (setup); otherwise it only leaves (runs attach). */
  readonly cancelOnInterrupt: boolean;
  /** Evidence for an answer that is still to come: where it ended well, that answer is the one document on stdout. */
  readonly prelude?: boolean;
  readonly summary?: RunSummary;
  /** Called when it has ended or we left it, after its own lines. */
  readonly ended?: (progress: RunProgress) => void;
};

/** What a command adds to a run's own answer when it has ended. */
export type RunSummary = {
  json(progress: RunProgress): object | Promise<object>;
  text(progress: RunProgress): string | Promise<string>;
};

/** Resolves to the run's exit code when it ended; to 3 when its Runner is gone; to 130 when we left and it goes on. */
export async function attachRun(io: CliIo, runId: string, options: AttachOptions): Promise<number> {
  const {progress, gone} = await follow(io, runId, options);
  const {finished} = progress;
  const language = options.language;
  options.ended?.(progress);
  const exitCode = finished === null ? null : exitCodeOf(finished);
  if (options.json) {
    const added = await options.summary?.json(progress);
    const another = options.prelude === true && exitCode === 0;
    if (!another) io.stdout(`${JSON.stringify({...runJson(runId, progress, gone), ...added})}\n`);
  } else if (finished !== null) {
    io.stdout((await options.summary?.text(progress)) ?? '');
    const stop = stopOf(finished);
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

/** What other than a step has ended it, and nobody has asked for. */
function stopOf({stop}: Finished): RunStop | null {
  return stop?.code === 'cancelled' ? null : stop;
}

function exitCodeOf(finished: Finished): number {
  const stop = stopOf(finished);
  return stop === null ? {done: 0, failed: 1, unknown: 3, cancelled: 130}[finished.result] : exitCodeOfError(stop.code);
}

/** In the shape of every other error: what happened, and what to do. */
function stopText({what, hint}: RunStop, language: Language): string {
  const error = `${runText(language, 'error')}: ${translate(what, language)}\n`;
  return hint === undefined ? error : `${error}  ${runText(language, 'remedy')}: ${translate(hint, language)}\n`;
}

async function follow(io: CliIo, runId: string, options: AttachOptions) {
  const state = stateDirectory(io.env);
  const leaving = new AbortController();
  // Ctrl-C is a person at the keyboard; SIGTERM wants this process gone, and the run is none of its business.
  const leave = (): void => leaving.abort();
  process.prependOnceListener('SIGTERM', leave);
  const onInterrupt = (): void => {
    if (leaving.signal.aborted || !options.cancelOnInterrupt) {
      leave();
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
    for await (const followed of followJournal(state, runId, systemClock, leaving.signal)) {
      if (followed.kind === 'gone') {
        gone = true;
        break;
      }
      progress = foldRunEvent(progress, followed.event);
      plan = progress.started?.plan ?? null;
      if (options.json) continue;
      if (plan !== null && !options.verbose) bar ??= nodesBar(plan);
      for (const line of bar?.(followed.event) ?? linesOf(followed.event, plan, options)) io.stdout(`${line}\n`);
    }
  } catch (thrown) {
    if (thrown instanceof SyntaxError) {
      throw new HpchaError({code: 'bad-data', where: `run ${runId}`, what: t('the run log is corrupt'), cause: thrown});
    }
    throw thrown;
  } finally {
    io.signal.removeEventListener('abort', onInterrupt);
    process.removeListener('SIGTERM', leave);
  }
  return {progress, gone};
}
