// An action as the command line requested it, and its plan.

import type {Language} from '../../../base/core/message.ts';
import type {Plan, PlanResult} from '../../../base/core/plan.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import type {ActionRequest} from '../../../engine/operate/plan-action.ts';
import type {CommandOptions} from '../options.ts';
import type {RunSummary} from './follow-run.ts';
import type {RunFlags} from './run-flags.ts';
import type {Session} from './session.ts';

export type Invocation = {
  readonly request: ActionRequest;
  readonly options: CommandOptions;
  readonly flags: RunFlags;
  /** Set for rolling commands such as `setup` and `start`, whose disruptive plans need only --yes. */
  readonly rolling: boolean;
  /** Another run follows this one. If this one succeeds, it prints no JSON. */
  readonly prelude?: true;
  /**
   * Set for the later parts of an operation, whose plans the operator does not confirm. If the Runner refuses one
   * because the cluster has changed, it is planned again this many times, or a controller would stay in maintenance.
   */
  readonly repeats?: number;
  /** Runs when there is a plan, before it is shown. */
  readonly planned?: (session: Session, snapshot: Snapshot, language: Language, plan: Plan) => Promise<void>;
  /** Local work to do after the plan is confirmed and before it starts. */
  readonly confirmed?: () => Promise<void>;
  /** Additional output for the finished run. */
  readonly summary?: RunSummary;
};

export type Planned = Exclude<PlanResult, {kind: 'refusal'}>;
