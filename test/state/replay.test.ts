// What a replay passes from the recording's state to the viewer's.

import {expect, it} from 'vitest';
import {worldOf} from '../../src/terminal/state/replay.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';
import {after, buildState} from './builders/state.ts';

it('passes on the snapshot from which a wide overview draws its service details', async () => {
  const {judgement, snapshot} = await recordedCluster();
  const recorded = after(buildState(), [{type: 'judged', judgement, snapshot}]);
  const view = {from: 0, until: 1000, at: 0, speed: 1, playing: true, marks: []};
  const viewer = after(buildState(), [{type: 'replayed', view, world: worldOf(recorded), rewound: false}]);
  expect(viewer.calm).toBe(snapshot);
});
