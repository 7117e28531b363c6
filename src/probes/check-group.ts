// Building blocks for the checks that plan steps wait for.

import type {CheckResult} from '../base/core/check.ts';
import type {Text} from '../base/core/message.ts';
import type {CheckContext} from '../engine/transport/host.ts';

/** Each check declares the type of its arguments, and the compiler verifies the plans against it (check-name.ts). */
export type CheckGroup = Readonly<
  Record<string, (context: CheckContext, args: never, signal: AbortSignal) => Promise<CheckResult>>
>;

export function yes(saw: Text): CheckResult {
  return {holds: 'yes', saw};
}

export function no(saw: Text): CheckResult {
  return {holds: 'no', saw};
}

export function unknown(saw: Text): CheckResult {
  return {holds: 'unknown', saw};
}

/** Returns `yes` or `no` according to the condition. `saw` describes what was observed in either case. */
export function holds(condition: boolean, saw: Text): CheckResult {
  return condition ? yes(saw) : no(saw);
}
