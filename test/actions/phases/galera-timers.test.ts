// How long Galera's members are given to agree on a new view.

import {expect, it} from 'vitest';
import {planPhases} from '../../../src/actions/setup.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';

it.each([3, 4, 5, 7])('%i members suspect a peer after 1.5 s, and have 7.5 s to agree on a new view', (count) => {
  const config = configOf(count);
  const written = JSON.stringify(
    planPhases({snapshot: bareSnapshot(config), config, input: {from: 0, to: 2}, overrides: []}),
  );
  expect(written).toContain('evs.suspect_timeout=PT1.5S');
  expect(written).toContain('evs.inactive_timeout=PT15S; evs.install_timeout=PT7.5S');
});
