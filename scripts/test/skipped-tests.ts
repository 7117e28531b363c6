// Tests that this machine cannot run. A user is told which they are, and CI may skip none.

import type {Failure} from './failure-list.ts';

/** `file` is a test file, or a part of the suite that was left out completely. */
export type SkippedTest = {readonly file: string; readonly title: string};

function byFile(skipped: readonly SkippedTest[]): readonly Failure[] {
  return [...Map.groupBy(skipped, ({file}) => file)].map(([file, [first, ...rest]]) => ({
    place: file,
    message: `${first?.title}${rest.length > 0 ? ` (and ${rest.length} more)` : ''}`,
  }));
}

/** Returns an empty string if nothing was skipped. */
export function skippedList(skipped: readonly SkippedTest[], isRoot: boolean): string {
  if (skipped.length === 0) return '';
  const cause = isRoot ? 'The condition of each is in its file.' : 'Most of them need root.';
  const lines = byFile(skipped).map(({place, message}) => `    ${place}: ${message}\n`);
  return `\nSKIPPED: this machine cannot run these tests. ${cause}\n${lines.join('')}`;
}

/** One failure for each file, for a run in which no test may be skipped. */
export function skipsAsFailures(skipped: readonly SkippedTest[]): readonly Failure[] {
  return byFile(skipped).map(({place, message}) => ({place, message: `CI must skip no test, but skipped: ${message}`}));
}
