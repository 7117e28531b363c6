// What an action and a phase are: pure functions from a snapshot and the configuration to a plan, or to a refusal that may be overridden.

import type {ClusterConfig} from '../config/schema.ts';
import type {PlanResult} from '../core/plan.ts';
import type {PastOperation, RunProgress} from '../core/run-event.ts';
import type {ProbeId, Snapshot} from '../core/snapshot.ts';

export {unasked} from './common-findings.ts'; // FORWARD
export type {Drain, DrainKind, Make} from './drain.ts'; // FORWARD
export {knownHosts, textOf, wrongInput} from './input-validation.ts'; // FORWARD
export type {Phase, PhasePart} from './phase.ts'; // FORWARD

export type ActionContext<Input> = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly input: Input;
  /** `CODE` or `CODE:HOST`, as given by --override. */
  readonly overrides: readonly string[];
  /** The run that the input names, as its journal tells it; only for an action that is about one. */
  readonly run?: RunProgress;
  /** Its Runner has ended or is gone: a journal without an end will never have one. */
  readonly runIsOver?: boolean;
  /** What was done to this cluster lately, by anybody, oldest first; absent: nobody asked. */
  readonly past?: readonly PastOperation[];
};

export type Action<Input> = {
  readonly id: string;
  /** Readings that must be fresh (at most 10 s old) before it is asked. */
  readonly needs: readonly ProbeId[];
  plan(context: ActionContext<Input>): PlanResult;
};
