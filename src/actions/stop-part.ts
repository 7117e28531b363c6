// The input of `stop`, and what each service contributes to its plan.

import type {Finding} from '../base/core/finding.ts';
import type {Stage, Step} from '../base/core/plan.ts';
import type {ServiceId} from '../base/core/service.ts';

/** Without `service`, all services stop. */
export type StopInput = {readonly service?: ServiceId};

export type StopPart = {
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
  readonly blockers: readonly Finding[];
  readonly decidedBy: Readonly<Record<string, string>>;
};
