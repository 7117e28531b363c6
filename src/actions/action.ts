// An action is a pure function from a snapshot, the configuration and an input to a plan or a refusal.

import type {ParsedInput} from '../base/core/action-definition.ts';
import type {PastOperation} from '../base/core/past-operation.ts';
import type {RunProgress} from '../base/core/run-progress.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import type {formActions} from '../base/text/action-forms.ts';
import type {commandOnlyActions} from '../base/text/actions/command-only.ts';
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

/** Every action by its ID, with the fields of its input. */
export type Actions = typeof formActions & typeof commandOnlyActions;

/** The parsed input that the planner of an action receives. */
export type InputOf<Id extends keyof Actions> = ParsedInput<Actions[Id]['fields']>;
