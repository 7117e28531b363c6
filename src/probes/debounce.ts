// Uses earlier snapshots to distinguish a lasting condition from a single bad sample
// (docs/development/services.md#second-sample).

import type {Snapshot} from '../base/core/snapshot.ts';
import type {JudgeInput} from './judge-types.ts';

/**
 * Returns for how many milliseconds `holds` has been true in consecutive earlier snapshots. Returns null if it was
 * false in the previous snapshot or there is none, which means that this is the first sample of the condition.
 */
export function conditionDurationMs(input: JudgeInput, holds: (snapshot: Snapshot) => boolean): number | null {
  let since: number | null = null;
  for (const earlier of input.history) {
    if (!holds(earlier)) break;
    since = earlier.at;
  }
  return since === null ? null : Math.max(0, input.snapshot.at - since);
}

/** One bad sample makes a condition suspected. Two consecutive bad samples confirm it. */
export type Confirmation = 'confirmed' | 'suspected';

/**
 * Tests whether the current condition also held in the previous snapshot. It stays suspected if there is no previous
 * snapshot or `heldBefore` returns undefined because the data was not read.
 */
export function confirmation(
  input: Pick<JudgeInput, 'history'>,
  heldBefore: (earlier: Snapshot) => boolean | undefined,
): Confirmation {
  const earlier = input.history[0];
  return earlier !== undefined && heldBefore(earlier) === true ? 'confirmed' : 'suspected';
}
