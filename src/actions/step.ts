// Builds steps and checks, with defaults for what most of them share.

import type {Check} from '../base/core/check.ts';
import {type Text, translate} from '../base/core/message.ts';
import type {Operation} from '../base/core/operation.ts';
import type {Step} from '../base/core/plan.ts';
import {isDeepEqual} from '../base/core/plan-equality.ts';
import type {HostName} from '../base/core/service.ts';
import type {CheckArgs, CheckName} from '../probes/check-name.ts';
import {stepName} from './step-id.ts';
import {timeouts} from './timeouts.ts';

const noChecks: readonly Check[] = [];

export type StepSpec = {
  readonly stage: string;
  readonly on: HostName;
  readonly title: Text;
  readonly operation: Operation;
  readonly before?: readonly Check[];
  readonly after?: readonly Check[];
  readonly undo?: Operation;
  readonly undoAfter?: readonly Check[];
  readonly timeoutMs?: number;
  readonly receives?: string;
};

/** Builds a step. Its ID is `stage/host/NAME`, where NAME comes from the operation (step-id.ts). */
export function step(spec: StepSpec): Step {
  const {title, name, operation, after} = reuseEqualParts(spec);
  const {stage, on, before = noChecks, undo, undoAfter, receives, timeoutMs = defaultTimeout(operation)} = spec;
  const id = [stage, on, name].join('/');
  // Nearly all steps of a large plan take this path. The spreads below would allocate garbage for each of them.
  if (undo === undefined && undoAfter === undefined && receives === undefined)
    return {id, stage, on, title, operation, before, after, timeoutMs};
  return {
    ...{id, stage, on, title, operation, before, after},
    ...(undo === undefined ? {} : {undo}),
    ...(undoAfter === undefined ? {} : {undoAfter}),
    timeoutMs,
    ...(receives === undefined ? {} : {receives}),
  };
}

type SharedParts = Pick<Step, 'title' | 'operation' | 'after'> & {readonly name: string};
const lastByTitle = new Map<string, SharedParts>();

/**
 * Reuses the previous operation with the same title if it is equal, so that 10,000 hosts share one object. The title is
 * only the cache key.
 */
function reuseEqualParts({title, operation, after = noChecks}: StepSpec): SharedParts {
  const english = translate(title, 'en');
  const last = lastByTitle.get(english);
  if (last !== undefined && isDeepEqual(last.operation, operation) && isDeepEqual(last.after, after)) return last;
  if (lastByTitle.size > 1000) lastByTitle.clear();
  const parts = {title, operation, after, name: stepName(operation, after)};
  lastByTitle.set(english, parts);
  return parts;
}

/** A check on the step's own host. */
export function check<Name extends CheckName>(name: Name, ...[args = {}]: CheckArgs<Name>): Check {
  return {name, args};
}

/** A check on another host. */
export function checkOn<Name extends CheckName>(on: HostName, name: Name, ...[args = {}]: CheckArgs<Name>): Check {
  return {name, on, args};
}

function defaultTimeout(operation: Operation): number {
  switch (operation.kind) {
    case 'package':
      return timeouts.packages;
    case 'unit':
    case 'restart':
    case 'mount':
    case 'exec':
      return timeouts.unit;
    default:
      return timeouts.quick;
  }
}
