// What the Runner writes into its journal, one JSON line an event, and how the progress of a run is folded from it.

import type {DrillState} from './drill/drill.ts';
import type {StreamTick} from './drill/timeline.ts';
import type {ErrorCode} from './error.ts';
import type {Finding} from './finding.ts';
import {memoized} from './many.ts';
import type {Text} from './message.ts';
import type {Plan, Stage, Step} from './plan.ts';
import {isLarge, operationJson} from './plan.ts';
import type {Instant} from './reading.ts';
import type {HostName} from './service.ts';

/** How a step ended. `unknown`: it may have happened, it was not seen to hold. `skipped`: never begun. */
export type StepResult = 'changed' | 'unchanged' | 'failed' | 'unknown' | 'skipped';

/** How a run ended (exit codes 0, 1, 3, 130). */
export type RunResult = 'done' | 'failed' | 'unknown' | 'cancelled';

export type RunCounts = {
  readonly changed: number;
  readonly unchanged: number;
  readonly failed: number;
  readonly unknown: number;
  readonly skipped: number;
};

/** Who asked for it: local user, the user behind sudo, and the machine of the console. */
export type Actor = {readonly user: string; readonly sudoUser?: string; readonly console: string};

/** Why a run ended before its first step or between two steps: the command line turns `code` into its exit code. */
export type RunStop = {readonly code: ErrorCode; readonly what: Text; readonly hint?: Text};

type At = {readonly at: Instant; readonly seq: number};

export type RunEvent = At &
  (
    | {
        readonly type: 'run-started';
        readonly runId: string;
        readonly cluster: string;
        readonly actor: Actor;
        readonly reason?: string;
        readonly planHash: string;
        readonly plan: Plan;
        readonly pid: number;
      }
    | {readonly type: 'lock-acquired'; readonly controllers: readonly HostName[]; readonly epoch: number}
    | {readonly type: 'lock-released'; readonly controllers: readonly HostName[]}
    | {readonly type: 'stage-started'; readonly stage: string}
    | {readonly type: 'stage-finished'; readonly stage: string}
    | {readonly type: 'step-started'; readonly step: string}
    /** What a step waits for and until when; a line of progress. */
    | {readonly type: 'step-progress'; readonly step: string; readonly line: Text}
    | {
        readonly type: 'step-finished';
        readonly step: string;
        readonly result: StepResult;
        readonly tookMs: number;
        /** What changed, secrets masked. */
        readonly diff?: string;
        /** What was seen, above all when it failed: check results, command, exit code, last lines of output. */
        readonly saw?: Text;
      }
    /** A drill goes over into another state; milliseconds since it began, on the Runner's monotonic clock. */
    | {readonly type: 'drill-state'; readonly step: string; readonly state: DrillState; readonly elapsedMs: number}
    /** Once a second while canaries write. */
    | {
        readonly type: 'drill-tick';
        readonly step: string;
        readonly elapsedMs: number;
        readonly streams: readonly StreamTick[];
      }
    | {readonly type: 'note'; readonly finding: Finding}
    /** Every second while the run lives; kept out of the file except every tenth. */
    | {readonly type: 'heartbeat'}
    | {readonly type: 'cancel-requested'; readonly by: string}
    | {
        readonly type: 'run-finished';
        readonly result: RunResult;
        readonly counts: RunCounts;
        readonly tookMs: number;
        /** What is true now, in words, when it did not end in `done`. */
        readonly account?: Text;
        /** Set when something other than a step ended it: the lock is held, the plan no longer fits … */
        readonly stop?: RunStop;
      }
  );

export type RunEventOf<Type extends RunEvent['type']> = Extract<RunEvent, {type: Type}>;

type WithoutAt<Event> = Event extends unknown ? Omit<Event, keyof At> : never;

/** An event before the journal gives it its number and its time. */
export type RunEventBody = WithoutAt<RunEvent>;

// Folds the events of a run into what can be shown of it: the same for whoever follows live and whoever comes later.

export type StepProgress = {
  readonly state: 'waiting' | 'running' | StepResult;
  readonly startedAt: Instant | null;
  readonly tookMs: number | null;
  /** What it waits for, while it runs. */
  readonly line: Text | null;
  readonly diff: string | null;
  readonly saw: Text | null;
};

export type RunProgress = {
  readonly started: RunEventOf<'run-started'> | null;
  readonly steps: Readonly<Record<string, StepProgress>>;
  readonly stage: string | null;
  readonly locked: readonly string[];
  readonly cancelBy: string | null;
  readonly counts: RunCounts;
  readonly lastAt: Instant | null;
  readonly finished: {
    readonly result: RunResult;
    readonly tookMs: number;
    readonly account: Text | null;
    readonly stop: RunStop | null;
  } | null;
};

const noCounts: RunCounts = {changed: 0, unchanged: 0, failed: 0, unknown: 0, skipped: 0};
const waiting: StepProgress = {state: 'waiting', startedAt: null, tookMs: null, line: null, diff: null, saw: null};

export const noProgress: RunProgress = {
  started: null,
  steps: {},
  stage: null,
  locked: [],
  cancelBy: null,
  counts: noCounts,
  lastAt: null,
  finished: null,
};

/** One event more. */
export function foldRunEvent(before: RunProgress, event: RunEvent): RunProgress {
  const now = {...before, lastAt: event.at};
  switch (event.type) {
    case 'run-started':
      return {...now, started: event, steps: Object.fromEntries(event.plan.steps.map((step) => [step.id, waiting]))};
    case 'lock-acquired':
      return {...now, locked: event.controllers};
    case 'lock-released':
      return {...now, locked: []};
    case 'stage-started':
      return {...now, stage: event.stage};
    case 'step-started':
      return withStep(now, event.step, {state: 'running', startedAt: event.at});
    case 'step-progress':
      return withStep(now, event.step, {line: event.line});
    case 'step-finished':
      return finishStep(now, event);
    case 'cancel-requested':
      return {...now, cancelBy: event.by};
    case 'run-finished':
      return {...now, counts: event.counts, finished: endOf(event)};
    case 'stage-finished':
    case 'note':
    case 'heartbeat':
    case 'drill-state':
    case 'drill-tick':
      return now;
  }
}

/** `3 changed, 40 unchanged, 0 failed`, the last line of every run; what nobody knows is said too. */
export function countsLine(counts: RunCounts): string {
  const rest = [
    ...(counts.unknown === 0 ? [] : [`${counts.unknown} unknown`]),
    ...(counts.skipped === 0 ? [] : [`${counts.skipped} not begun`]),
  ];
  return [`${counts.changed} changed, ${counts.unchanged} unchanged, ${counts.failed} failed`, ...rest].join(', ');
}

const stepsById = memoized(({steps}: Plan) => new Map(steps.map((step) => [step.id, step])));

export function stepOf(plan: Plan, id: string): Step | undefined {
  return stepsById(plan).get(id);
}

/** Of a large plan in place: a copy for each event would take hours. */
export function withEntry<T>(
  plan: Plan | null | undefined,
  steps: Readonly<Record<string, T>>,
  id: string,
  value: T,
): Readonly<Record<string, T>> {
  const next: Record<string, T> = plan != null && isLarge(plan) ? steps : {...steps};
  next[id] = value;
  return next;
}

export function stageOf(plan: Plan, id: string): Stage | undefined {
  return plan.stages.find((stage) => stage.id === id);
}

function withStep(now: RunProgress, id: string, change: Partial<StepProgress>): RunProgress {
  return {...now, steps: withEntry(now.started?.plan, now.steps, id, {...(now.steps[id] ?? waiting), ...change})};
}

function finishStep(now: RunProgress, event: RunEventOf<'step-finished'>): RunProgress {
  const counts = {...now.counts, [event.result]: now.counts[event.result] + 1};
  const change = {
    state: event.result,
    tookMs: event.tookMs,
    line: null,
    diff: event.diff ?? null,
    saw: event.saw ?? null,
  };
  return {...withStep(now, event.step, change), counts};
}

function endOf(event: RunEventOf<'run-finished'>): RunProgress['finished'] {
  return {result: event.result, tookMs: event.tookMs, account: event.account ?? null, stop: event.stop ?? null};
}

// What is remembered of an operation that was carried out: enough to say whether the next one of its class comes too soon.

export type PastOperation = {
  readonly runId: string;
  readonly action: string;
  readonly title: Text;
  /** When it ended, by the clock of the console that carried it out. */
  readonly at: Instant;
  /** `done`, `failed`, `unknown`, `cancelled`, as its audit line says it. */
  readonly result: string;
  /** Why it did not come to its end; null where it did, or where nobody said. */
  readonly stop: Text | null;
  readonly operator: string;
  /** false: it ended before its first step, or found nothing to do; true also where that is not known. */
  readonly touched: boolean;
  /** It only collected evidence, or could hurt nobody. */
  readonly safe: boolean;
  /** The run that this one says was looked at, or took back; null: none. */
  readonly settles: string | null;
};

/** Its result is not a good one, and it did something, or may have. */
export function endedBadly({result, touched, safe}: PastOperation): boolean {
  return result !== 'done' && touched && !safe;
}

/** Somebody has looked at it (acknowledge), or has taken it back (undo). */
export function isSettled({runId}: PastOperation, past: readonly PastOperation[]): boolean {
  return past.some(({settles, result}) => settles === runId && result === 'done');
}

/** A finished (or followed) run for other programs. */
export function runJson(runId: string, progress: RunProgress, gone: boolean): object {
  const {started, finished, counts, steps} = progress;
  return {
    schema: 1,
    runId,
    action: started?.plan.action ?? null,
    title: started?.plan.title ?? null,
    result: finished?.result ?? (gone ? 'unknown' : null),
    counts,
    steps: (started?.plan.steps ?? []).map((step, index) => {
      const {id, on, title, stage} = step;
      const operation = started && operationJson(started.plan, step, index);
      const {state, tookMs, diff, saw} = steps[id] ?? {state: 'waiting', tookMs: null, diff: null, saw: null};
      return {id, on, title, stage, operation, result: state, tookMs, diff, saw};
    }),
    account: finished?.account ?? null,
    stop: finished?.stop ?? null,
  };
}
