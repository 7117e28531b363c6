// What the console knows of the configuration, of plans and of runs.

import type {ActionForm} from '../../base/core/action-form.ts';
import type {Message, Text} from '../../base/core/message.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {RunCounts, RunResult} from '../../base/core/run-event.ts';
import type {HostName} from '../../base/core/service.ts';

export type PhaseSummary = {
  readonly number: number;
  readonly name: string;
  readonly title: Message;
};

/** Data that is constant while the console runs. */
export type ConsoleSummary = {
  readonly cluster: string;
  readonly vip: string;
  /** The operator, as named in run logs and acknowledgements: `root@console1`. */
  readonly actor: string;
  readonly lab: boolean;
  /** In column order. */
  readonly controllers: readonly HostName[];
  readonly computeNodes: number;
  /** The names offered in a choice of compute nodes, at most `nodeNameLimit`. */
  readonly nodes: readonly string[];
  /** Absent in older recordings. */
  readonly partitions?: readonly string[];
  readonly phases: readonly PhaseSummary[];
  /** The actions offered in menus and as fixes. The console has no built-in actions. */
  readonly actions: readonly ActionForm[];
};

export type PhaseRange = {readonly from: number; readonly to: number};

/** What one step would do now, as `--dry-run` prints it. */
export type StepPreview = {
  readonly step: string;
  /** `unknown`: the result depends on earlier steps. `fail`: the step would fail now, and `diff` gives the reason. */
  readonly verdict: 'change' | 'same' | 'unknown' | 'fail';
  /** A unified diff or a sentence, with secrets masked. Empty if there is nothing to show. */
  readonly diff: Text;
};

export type ActionPlan = {readonly result: PlanResult; readonly preview: readonly StepPreview[]};

/** `reading`: all controllers are being probed. `previewing`: the effect of each step is being checked. */
export type PlanStage = 'reading' | 'previewing';

/** `orphaned`: the Runner process died without releasing the lock. */
export type RunState = 'running' | 'orphaned' | RunResult;

export type RunSummary = {
  readonly runId: string;
  readonly title: Text;
  readonly actor: string;
  readonly startedAt: Instant;
  /** The reason that the operator gave, or null. */
  readonly reason: string | null;
  /** Null if the run has not finished or its end time is unknown. */
  readonly tookMs: number | null;
  readonly state: RunState;
  readonly counts: RunCounts | null;
};
