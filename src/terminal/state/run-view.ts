// The state of a run, folded from the events in its run log. Attaching late therefore shows the same as following from
// the start.

import {foldDrill, type LiveDrill} from '../../base/core/drill/live-drill.ts';
import type {Finding} from '../../base/core/finding.ts';
import {concat, type Text} from '../../base/core/message.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {RunCounts, RunEvent, RunEventOf, RunResult, StepResult} from '../../base/core/run-event.ts';
import {withStepEntry} from '../../base/core/run-progress.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';

export type StepState = 'waiting' | 'running' | StepResult;

export type StepView = {
  readonly state: StepState;
  /** The latest progress message, such as what the step is waiting for. */
  readonly line: Text;
  readonly startedAt: Instant | null;
  readonly tookMs: number | null;
  readonly diff: string;
  readonly saw: Text;
};

export type RunView = {
  readonly runId: string;
  readonly plan: Plan | null;
  readonly actor: string;
  readonly reason: string | null;
  readonly startedAt: Instant | null;
  /** The time of the newest event, so that the elapsed time is measured on the Runner's clock. */
  readonly latestAt: Instant | null;
  readonly steps: Readonly<Record<string, StepView>>;
  readonly stages: Readonly<Record<string, 'running' | 'finished'>>;
  readonly lockOn: readonly HostName[];
  readonly notes: readonly Finding[];
  readonly cancelRequestedBy: string | null;
  readonly finished: {
    readonly result: RunResult;
    readonly counts: RunCounts;
    readonly tookMs: number;
    readonly account: Text;
  } | null;
  /** Null if the run is not a drill. */
  readonly drill: LiveDrill | null;
  /** The sequence number of the newest folded event, used to ignore duplicates. */
  readonly seq: number;
  /** Why the run log cannot be followed. */
  readonly fault: Text | null;
};

const waiting: StepView = {state: 'waiting', line: '', startedAt: null, tookMs: null, diff: '', saw: ''};
const noteLimit = 200;

export function emptyRunView(runId: string): RunView {
  return {
    runId,
    plan: null,
    actor: '',
    reason: null,
    startedAt: null,
    latestAt: null,
    steps: {},
    stages: {},
    lockOn: [],
    notes: [],
    cancelRequestedBy: null,
    finished: null,
    drill: null,
    seq: -1,
    fault: null,
  };
}

/** Applies one event. An event that was already applied, because the run log was read twice, is ignored. */
export function foldRun(view: RunView, event: RunEvent): RunView {
  if (event.seq <= view.seq && event.type !== 'heartbeat') return view;
  const next = {...view, seq: Math.max(view.seq, event.seq), latestAt: Math.max(view.latestAt ?? 0, event.at)};
  switch (event.type) {
    case 'run-started':
      return started(next, event);
    case 'lock-acquired':
      return {...next, lockOn: event.controllers};
    case 'lock-released':
      return {...next, lockOn: []};
    case 'stage-started':
      return {...next, stages: {...next.stages, [event.stage]: 'running'}};
    case 'stage-finished':
      return {...next, stages: {...next.stages, [event.stage]: 'finished'}};
    case 'step-started':
      return withStep(next, event.step, {state: 'running', startedAt: event.at});
    case 'step-progress':
      return withStep(next, event.step, {line: event.line});
    case 'step-finished':
      return withStep(next, event.step, {
        state: event.result,
        line: '',
        tookMs: event.tookMs,
        diff: event.diff ?? '',
        saw: event.saw ?? '',
      });
    case 'note':
      return {...next, notes: [...next.notes, event.finding].slice(-noteLimit)};
    case 'heartbeat':
      return next;
    case 'drill-state':
    case 'drill-tick':
      return {...next, drill: foldDrill(next.drill, event)};
    case 'cancel-requested':
      return {...next, cancelRequestedBy: event.by};
    case 'run-finished':
      return {
        ...next,
        finished: {
          result: event.result,
          counts: event.counts,
          tookMs: event.tookMs,
          account: event.account ?? stopReason(event),
        },
      };
  }
}

/** A run that stopped before its first step has no summary, so the reason for the stop is shown instead. */
function stopReason({stop}: RunEventOf<'run-finished'>): Text {
  if (stop === undefined) return '';
  return stop.hint === undefined ? stop.what : concat`${stop.what}\n${t('do: {hint}', {hint: stop.hint})}`;
}

function started(view: RunView, event: RunEventOf<'run-started'>): RunView {
  const {user, sudoUser, console: from} = event.actor;
  return {
    ...view,
    plan: event.plan,
    actor: `${sudoUser ?? user}@${from}`,
    reason: event.reason ?? null,
    startedAt: event.at,
    drill: foldDrill(view.drill, event),
    steps: Object.fromEntries(event.plan.steps.map((step) => [step.id, waiting])),
  };
}

function withStep(view: RunView, step: string, change: Partial<StepView>): RunView {
  return {...view, steps: withStepEntry(view.plan, view.steps, step, {...(view.steps[step] ?? waiting), ...change})};
}

/** Counts the steps by result. After the run has finished, the Runner's own counts are used. */
export function countSteps(view: RunView): RunCounts & {readonly total: number} {
  const states = Object.values(view.steps).map((step) => step.state);
  const of = (state: StepState) => states.filter((one) => one === state).length;
  const counted = {
    changed: of('changed'),
    unchanged: of('unchanged'),
    failed: of('failed'),
    unknown: of('unknown'),
    skipped: of('skipped'),
  };
  return {...(view.finished?.counts ?? counted), total: states.length};
}

/** Whether the run is in progress, as far as its run log shows. */
export function isInProgress(view: RunView): boolean {
  return view.plan !== null && view.finished === null && view.fault === null;
}
