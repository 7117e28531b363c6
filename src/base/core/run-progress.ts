// Derives the progress of a run from its events. Following a run live and reading its log later give the same result.

import {memoizeByObject} from './memoize.ts';
import type {Text} from './message.ts';
import type {Plan, Stage, Step} from './plan.ts';
import {isLarge, operationJson} from './plan-packing.ts';
import type {Instant} from './reading.ts';
import type {RunCounts, RunEvent, RunEventOf, RunResult, RunStop, StepResult} from './run-event.ts';

export type StepProgress = {
  readonly state: 'waiting' | 'running' | StepResult;
  readonly startedAt: Instant | null;
  readonly tookMs: number | null;
  /** The latest progress line, while the step is running. */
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

/** Applies one event to the progress. */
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
      return {...now, counts: event.counts, finished: finishedState(event)};
    case 'stage-finished':
    case 'note':
    case 'heartbeat':
    case 'drill-state':
    case 'drill-tick':
      return now;
  }
}

/**
 * The last line of every run: `3 changed, 40 unchanged, 0 failed`. Unknown and skipped steps are appended if there are
 * any.
 */
export function countsLine(counts: RunCounts): string {
  const rest = [
    ...(counts.unknown === 0 ? [] : [`${counts.unknown} unknown`]),
    ...(counts.skipped === 0 ? [] : [`${counts.skipped} not started`]),
  ];
  return [`${counts.changed} changed, ${counts.unchanged} unchanged, ${counts.failed} failed`, ...rest].join(', ');
}

const stepsById = memoizeByObject(({steps}: Plan) => new Map(steps.map((step) => [step.id, step])));

export function findStep(plan: Plan, id: string): Step | undefined {
  return stepsById(plan).get(id);
}

/**
 * Sets one step's entry. For a large plan the record is updated in place, because copying it for every event would take
 * hours.
 */
export function withStepEntry<T>(
  plan: Plan | null | undefined,
  steps: Readonly<Record<string, T>>,
  id: string,
  value: T,
): Readonly<Record<string, T>> {
  const next: Record<string, T> = plan != null && isLarge(plan) ? steps : {...steps};
  next[id] = value;
  return next;
}

export function findStage(plan: Plan, id: string): Stage | undefined {
  return plan.stages.find((stage) => stage.id === id);
}

function withStep(now: RunProgress, id: string, change: Partial<StepProgress>): RunProgress {
  return {...now, steps: withStepEntry(now.started?.plan, now.steps, id, {...(now.steps[id] ?? waiting), ...change})};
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

function finishedState(event: RunEventOf<'run-finished'>): RunProgress['finished'] {
  return {result: event.result, tookMs: event.tookMs, account: event.account ?? null, stop: event.stop ?? null};
}

/** The JSON output for a finished or followed run. */
export function runJson(runId: string, progress: RunProgress, isRunnerGone: boolean): object {
  const {started, finished, counts, steps} = progress;
  return {
    schema: 1,
    runId,
    action: started?.plan.action ?? null,
    title: started?.plan.title ?? null,
    result: finished?.result ?? (isRunnerGone ? 'unknown' : null),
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
