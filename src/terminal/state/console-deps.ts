// The dependencies that src/terminal/cli/console.ts passes to the console. They are its only access to the outside.

import type {ActionRequest} from '../../base/core/action-form.ts';
import type {HpchaError} from '../../base/core/error.ts';
import type {LogLine} from '../../base/core/facts/log-line.ts';
import type {Incident} from '../../base/core/incident.ts';
import type {Text} from '../../base/core/message.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {CommandExchange} from '../../base/core/read-command.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {RunEvent} from '../../base/core/run-event.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId, Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {WorkloadData, WorkloadQuery} from '../../base/core/workload.ts';
import type {AlertRecord} from './alert.ts';
import type {ConsoleEvent, LineMeaning} from './console-event.ts';
import type {ConsoleState} from './console-state.ts';
import type {LogSpan} from './logs.ts';
import type {ReplayControl} from './reduction.ts';
import type {ActionPlan, ConsoleSummary, PlanStage, RunSummary} from './summaries.ts';

/** With more compute nodes than this, the name is typed instead of chosen from a list. */
export const nodeNameLimit = 500;

/** The line after Tab completion, and the candidates if the completion is ambiguous. */
export type Completion = {readonly text: string; readonly candidates: readonly string[]};

/** Cancels a subscription. Idempotent. */
export type Stop = () => void;

/** The capability to change the cluster. A console started with --watch does not get one. */
export type Operator = {
  /** Starts a Runner process for the plan and resolves with the run ID. Rejects with HpchaError. */
  startRun(plan: Plan, reason: string | null): Promise<string>;
  cancelRun(runId: string): Promise<void>;
};

/** A recording that is played into the console. */
export type ReplaySource = {
  start(dispatch: (event: ConsoleEvent) => void): Stop;
  control(control: ReplayControl): void;
};

export type ConsoleDeps = {
  readonly summary: ConsoleSummary;
  /**
   * Starts polling. `listener` gets each new judgement with its snapshot. `failed` reports a bug in a probe, after
   * which polling continues. `received` reports that a controller's event streams opened or closed, with the reason.
   */
  watch(
    listener: (judgement: Judgement, snapshot?: Snapshot) => void,
    failed: (thrown: unknown) => void,
    received: (host: HostName, open: boolean, why: Text | null) => void,
  ): Stop;
  /** The last commands of that probe with their raw output, or an empty list if none were kept. */
  recall(probe: ProbeId, host: HostName | 'cluster'): readonly CommandExchange[];
  /** Runs all probes immediately. */
  refresh(): void;
  /** `progress` reports the current stage of planning. `signal` aborts when the dialog is closed. */
  planAction(request: ActionRequest, progress: (stage: PlanStage) => void, signal: AbortSignal): Promise<ActionPlan>;
  listRuns(): Promise<readonly RunSummary[]>;
  /** Replays the run log from its start, then follows it. */
  attachRun(runId: string, listener: (event: RunEvent) => void, failed: (error: HpchaError) => void): Stop;
  readonly operator: Operator | null;
  /** Follows the merged systemd journals of all controllers. `onSource` reports whether each one is connected. */
  followLogs?(
    span: LogSpan,
    onLines: (lines: readonly LogLine[]) => void,
    onSource: (host: HostName, open: boolean, why: Text | null) => void,
  ): Stop;
  /** Queries Slurm for a page of jobs or nodes. A replay has no such data. */
  readWorkload?(query: WorkloadQuery, signal: AbortSignal): Promise<WorkloadData>;
  /** The incidents that the controllers have recorded, and why the history of some of them could not be read. */
  readIncidents?(): Promise<{readonly incidents: readonly Incident[]; readonly problems: readonly Text[]}>;
  /** What a command needs to run on this cluster in the terminal. A replay cannot run any. */
  readonly terminalCommands?: {
    /** The options that select this cluster, and that make the command read-only in a --watch console. */
    readonly options: readonly string[];
    hasConfigChanged(): Promise<boolean>;
  };
  /** The flight recorder, which receives every event that the reducer receives. */
  record?(event: ConsoleEvent): void;
  /** Saves the screen as text and the state as JSON, for a support ticket. Resolves to the path of the text. */
  saveTicket?(screen: string, state: ConsoleState): Promise<string>;
  /** Set when the console replays a recording instead of watching a cluster. */
  readonly replay?: ReplaySource;
  /** Parses and completes what is typed after `:`. Both functions are pure. */
  readonly commandLine: {
    read(line: string): LineMeaning;
    complete(line: string): Completion;
  };
  /** Storage on this host that outlives the console. Its latest contents are part of the initial state. */
  readonly memory: {
    keepLine(line: string): Promise<void>;
    keepAlert(record: AlertRecord): Promise<void>;
    keepIncident?(incident: Incident): Promise<void>;
  };
  /** The wall clock, and the local time zone's offset from UTC in minutes. */
  now(): {readonly at: Instant; readonly zoneOffsetMinutes: number};
};
