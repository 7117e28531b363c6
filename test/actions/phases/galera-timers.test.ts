// How long Galera's members are given to agree on a new view.

import {expect, it} from 'vitest';
import {planPhases} from '../../../src/actions/setup.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';

it.each([3, 4, 5, 7])('with %i members', (count) => {
  const config = configOf(count);
  const written = JSON.stringify(
    planPhases({snapshot: bareSnapshot(config), config, input: {from: 0, to: 2}, overrides: []}),
  );
  expect(written).toContain('evs.suspect_timeout=PT1.5S');
  expect(written.includes('evs.inactive_timeout=PT15S; evs.install_timeout=PT7.5S')).toBe(count > 3);
});
