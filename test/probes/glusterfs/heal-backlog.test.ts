// A listing slows a heal down, so the pending entries are listed only if a count does not show enough.

import {expect, it} from 'vitest';
import {skipsListing} from '../../../src/probes/glusterfs/heal-backlog.ts';
import {seen} from '../../actions/support/cluster.ts';

const after = (healPending: number, splitBrain = 0) => ({volume: {bricks: [{healPending, splitBrain}]}});

it.each([
  ['at the first reading', 160, null, false],
  ['while the heal makes progress', 160, after(180), true],
  ['once the heal has stalled', 160, after(160), false],
  ['near the end of the heal', 9, after(30), false],
  ['while a split-brain is reported', 160, after(180, 1), false],
  ['with a large backlog', 1000, null, true],
  ['just after a listing has timed out', 1, {volume: null, listingFailedAt: 90_000}, true],
  ['a minute after a listing has timed out', 1, {volume: null, listingFailedAt: 40_000}, false],
])('%s, with %i entries, the listing is skipped as expected', (_name, count, before, isSkipped) => {
  const readings = {server1: seen({brickIndex: {pending: 'entries', count}})};
  expect(skipsListing(readings, before, 100_000)).toBe(isSkipped);
});
