// An action is a pure function from a snapshot, the configuration and an input to a plan or a refusal.

import type {PastOperation} from '../base/core/past-operation.ts';
import type {PlanResult} from '../base/core/plan.ts';
import type {RunProgress} from '../base/core/run-progress.ts';
import type {ProbeId, Snapshot} from '../base/core/snapshot.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

export type ActionContext<Input> = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly input: Input;
  /** `CODE` or `CODE:HOST`, as given by --override. */
  readonly overrides: readonly string[];
  /**
   * The progress of the run that the input names, read from its run log. Only set for actions on a run, such as `undo`.
   */
  readonly run?: RunProgress;
  /** True if the Runner of `run` has exited, so a run log without a final event will never get one. */
  readonly runIsOver?: boolean;
  /** Recent operations on this cluster by any operator, oldest first. Absent if they were not loaded. */
  readonly past?: readonly PastOperation[];
};

export type Action<Input> = {
  readonly id: string;
  /** The probes whose readings must be at most 10 s old when the action is planned. */
  readonly needs: readonly ProbeId[];
  plan(context: ActionContext<Input>): PlanResult;
};
