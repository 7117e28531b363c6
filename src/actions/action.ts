// An action is a pure function from a snapshot, the configuration and an input to a plan or a refusal.

import type {ParsedInput} from '../base/core/action-definition.ts';
import type {ActionInput} from '../base/core/action-form.ts';
import type {Argv} from '../base/core/argv.ts';
import type {PastOperation} from '../base/core/past-operation.ts';
import type {PlanResult} from '../base/core/plan.ts';
import type {RunProgress} from '../base/core/run-progress.ts';
import type {HostName} from '../base/core/service.ts';
import type {ProbeId, Snapshot} from '../base/core/snapshot.ts';
import type {formActions} from '../base/text/action-forms.ts';
import type {commandOnlyActions} from '../base/text/actions/command-only.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

/** A configuration that was applied to the cluster, by the same build of this program. */
export type AppliedRevision = {
  /** With its secrets, which are only compared. */
  readonly config: ClusterConfig;
  /** The files that it refers to, as they were then. If absent, they count as changed. */
  readonly siteFiles?: Snapshot['siteFiles'];
  /** The hosts that may have some of its settings. A host that missed later revisions is in those too. */
  readonly hosts: readonly HostName[];
};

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
  /** Newest first. Nothing is known about a host that is in none of them, so a change gives it every step. */
  readonly applied?: readonly AppliedRevision[];
};

/** Every action by its ID, with the fields of its input. */
export type Actions = typeof formActions & typeof commandOnlyActions;

/** The parsed input that the planner of an action receives. */
export type InputOf<Id extends keyof Actions> = ParsedInput<Actions[Id]['fields']>;

/** The console, the command line, the portal and the Runner all plan through this. */
export type Planner<Input = ActionInput> = {
  /** The probes whose readings must be at most 10 s old when the action is planned. */
  readonly needs: readonly ProbeId[];
  /** Whether the plan compares the configuration with `deployed`. Every plan with the stages of `setup` does. */
  readonly needsDeployed?: true;
  /** Whether the plan may create a brick, and so needs `brickMounts`. */
  readonly needsBrickMounts?: true;
  /** Whether the plan for this input needs `resticListing` in its snapshot. */
  needsResticListing?(input: Input): boolean;
  /** Whether the plan for this input may stop a database server, and so needs `stalledDatabases` in its snapshot. */
  needsStalledDatabases?(input: Input): boolean;
  /** The hosts whose power state the plan needs, given the readings of its probes. */
  needsPowerOf?(context: Omit<ActionContext<Input>, 'overrides'>): readonly HostName[];
  /** The commands whose distinct lines the plan needs counted as `jobCount`, given the power states. */
  needsJobCount?(context: Omit<ActionContext<Input>, 'overrides'>): readonly JobQuery[];
  /** Throws an HpchaError with the code `usage` for invalid input. */
  plan(context: ActionContext<Input>): PlanResult;
};

/** A command that prints one line per job. */
export type JobQuery = {readonly on: HostName; readonly argv: Argv};
