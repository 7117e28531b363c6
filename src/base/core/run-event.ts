// The events that the Runner writes to the run log, one JSON line per event.

import type {DrillState} from './drill/drill.ts';
import type {ErrorCode} from './error.ts';
import type {Finding} from './finding.ts';
import type {Text} from './message.ts';
import type {Plan} from './plan.ts';
import type {Instant} from './reading.ts';
import type {HostName} from './service.ts';

/**
 * `unknown` means that the change may have been applied but could not be verified. `skipped` means that the step never
 * started.
 */
export type StepResult = 'changed' | 'unchanged' | 'failed' | 'unknown' | 'skipped';

/** These results map to the exit codes 0, 1, 3 and 130. */
export type RunResult = 'done' | 'failed' | 'unknown' | 'cancelled';

export type RunCounts = {
  readonly changed: number;
  readonly unchanged: number;
  readonly failed: number;
  readonly unknown: number;
  readonly skipped: number;
};

/** Who started a run: the local user, the user who invoked sudo, and the console's host name. */
export type Actor = {readonly user: string; readonly sudoUser?: string; readonly console: string};

/** Why a run ended before its first step or between two steps. The command line maps `code` to its exit code. */
export type RunStop = {readonly code: ErrorCode; readonly what: Text; readonly hint?: Text};

type EventStamp = {readonly at: Instant; readonly seq: number};

export type RunEvent = EventStamp &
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
    /** One line of progress, such as what the step is waiting for. */
    | {readonly type: 'step-progress'; readonly step: string; readonly line: Text}
    | {
        readonly type: 'step-finished';
        readonly step: string;
        readonly result: StepResult;
        readonly tookMs: number;
        /** What changed, with secrets masked. */
        readonly diff?: string;
        /**
         * What was observed, especially on failure: check results, the command, its exit code and its last lines of
         * output.
         */
        readonly saw?: Text;
      }
    /** A drill entered another state. `elapsedMs` counts from the drill's start, on the Runner's monotonic clock. */
    | {readonly type: 'drill-state'; readonly step: string; readonly state: DrillState; readonly elapsedMs: number}
    /** Emitted once a second while the canaries run. */
    | {
        readonly type: 'drill-tick';
        readonly step: string;
        readonly elapsedMs: number;
        readonly streams: readonly StreamTick[];
      }
    | {readonly type: 'note'; readonly finding: Finding}
    /** Emitted every ten seconds while the Runner is alive. */
    | {readonly type: 'heartbeat'}
    | {readonly type: 'cancel-requested'; readonly by: string}
    | {
        readonly type: 'run-finished';
        readonly result: RunResult;
        readonly counts: RunCounts;
        readonly tookMs: number;
        /** If the result is not `done`, a summary of the state in which the run left the cluster. */
        readonly account?: Text;
        /** Set if something other than a step ended the run, such as a held lock or an outdated plan. */
        readonly stop?: RunStop;
      }
  );

export type RunEventOf<Type extends RunEvent['type']> = Extract<RunEvent, {type: Type}>;

type WithoutStamp<Event> = Event extends unknown ? Omit<Event, keyof EventStamp> : never;

/** An event before the run log adds its sequence number and time. */
export type RunEventBody = WithoutStamp<RunEvent>;

/** One stream's acknowledgements and failures since the previous tick. */
export type StreamTick = {
  readonly id: string;
  readonly acks: number;
  readonly fails: number;
  readonly sinceAckMs: number;
  /** The longest gap between two acknowledgements that ended since the previous tick. It is absent in old run logs. */
  readonly longestMs?: number;
};
