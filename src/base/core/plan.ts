// A plan is data. The dry run prints it, the confirmation shows it, the run log records it, and the Runner executes it.

import type {Check} from './check.ts';
import type {Finding} from './finding.ts';
import type {Text} from './message.ts';
import type {Operation} from './operation.ts';
import type {HostName} from './service.ts';

export type Danger = 'safe' | 'disruptive' | 'destructive';

/**
 * The steps of a stage run concurrently on different hosts, and in order on each host. A stage starts when the previous
 * one has finished, except for stages with a `lane`. In `rolling` mode, one host finishes before the next begins.
 */
export type Stage = {
  readonly id: string;
  readonly title: Text;
  readonly mode: 'parallel' | 'rolling';
  /** The phase of `setup` (0 to 7), for the phase logs on the controllers. Absent in other actions. */
  readonly phase?: number;
  /**
   * Adjacent stages with different lanes run concurrently, and stages of one lane run in order. This is for independent
   * phases. For example, Redis is deployed during the fixed 10 s sleep in Galera's SST script.
   */
  readonly lane?: string;
  /** The maximum number of hosts that run concurrently in `parallel` mode. The default is `hostsAtOnce`. */
  readonly atOnce?: number;
  /**
   * By default, a stage runs only while no step has failed. `always` also runs after a failure or a stop request, for
   * example to clear flags. `after-failure` runs only then, to roll back; a successful run does not count its steps.
   */
  readonly when?: 'always' | 'after-failure';
  /**
   * A failure in a stage with a group skips only the remaining stages of that group. Independent test scenarios use
   * this.
   */
  readonly group?: string;
};

export type Step = {
  /**
   * `stage/host/NAME`. It is unique within the plan, equal in two plans of the same state, and independent of the
   * title.
   */
  readonly id: string;
  readonly stage: string;
  readonly on: HostName;
  /** Imperative, lower case: `install packages`, `write galera.cnf`. */
  readonly title: Text;
  readonly operation: Operation;
  /**
   * Preconditions. They are checked immediately before the operation, and the step fails without acting if one does not
   * hold.
   */
  readonly before: readonly Check[];
  /** The checks that prove success. They are polled until `timeoutMs` has passed. */
  readonly after: readonly Check[];
  /** The operation that reverses this step. `undo` offers it afterwards, and it never runs automatically. */
  readonly undo?: Operation;
  /** The checks that prove the undo. Without them, the undo operation's own state check is the proof. */
  readonly undoAfter?: readonly Check[];
  /** The time limit for the operation and its `after` checks together. */
  readonly timeoutMs: number;
  /**
   * The directory that a state transfer (SST or IST) fills on a Galera joiner. The unit extends its own start timeout
   * during the transfer, so `timeoutMs` starts counting only afterwards (src/base/core/state-transfer.ts).
   */
  readonly receives?: string;
};

/**
 * The observations behind a plan or refusal, with one row per candidate or node. It is shown before the confirmation,
 * and is not part of the plan hash.
 */
export type EvidenceTable<Cell = Text> = {
  readonly head: readonly Cell[];
  readonly rows: readonly (readonly Cell[])[];
};

export type Plan = {
  readonly action: string;
  readonly title: Text;
  readonly danger: Danger;
  /** The host or cluster name that the operator must type to confirm a disruptive or destructive plan. */
  readonly target: string;
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
  /** A statement of what may be lost. */
  readonly mayLose: Text;
  /** Findings that the operator should know about. They do not block the plan. */
  readonly notes: readonly Finding[];
  readonly evidence?: EvidenceTable;
  /**
   * Controllers that are known to be down, or that the plan powers off. The cluster lock is not acquired on them, and
   * its majority is counted without them.
   */
  readonly without?: readonly HostName[];
  /** Controllers that are down and get no steps. Unlike those in `without`, they count for the lock's majority. */
  readonly unreached?: readonly HostName[];
  /** The hosts that have the whole configuration once their steps have succeeded, also those without steps. */
  readonly covers?: readonly HostName[];
  /** What the plan changes, in the terms of the configuration file. */
  readonly changes?: readonly Text[];
  /**
   * The next steps depend on the result of this plan, so the action is planned again afterwards, under the same
   * confirmation.
   */
  readonly continues?: true;
  /** Compute nodes. A failure on one of them skips only that host's remaining steps. */
  readonly failAlone?: readonly HostName[];
  /**
   * The facts that decided the steps, for the plan hash. Leave out IDs, times, and numbers that change without changing
   * the plan.
   */
  readonly decidedBy: Readonly<Record<string, string | number | boolean>>;
};

/**
 * `needs-evidence` is a small, safe plan that collects missing information. The action is planned again after it has
 * run.
 */
export type PlanResult =
  | {readonly kind: 'plan'; readonly plan: Plan}
  | {readonly kind: 'needs-evidence'; readonly plan: Plan; readonly why: Text}
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]; readonly evidence?: EvidenceTable};

/** How long a refusal may last between the plans of one operation, while restarted services become healthy. */
export const continuationWait = {timeoutMs: 180_000, pauseMs: 3000} as const;
