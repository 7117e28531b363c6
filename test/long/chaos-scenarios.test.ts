// Every scenario, once for each seed. The seed varies its timing.

import {beforeAll, describe, it} from 'vitest';
import {SCENARIO_NAMES} from '../../src/lab/chaos/scenarios.ts';
import {expectCampaignToPass, prepareChaosLab, seedsOr} from '../lab/support/chaos.ts';
import {casesOfThisPart} from './support/parts.ts';

beforeAll(prepareChaosLab);

describe.each(casesOfThisPart(SCENARIO_NAMES))('the scenario %s', (scenario) => {
  it.each(seedsOr(['1']))('with seed %s loses nothing, and the cluster recovers without an operator', (seed) =>
    expectCampaignToPass(['--scenario', scenario, '--seed', seed]),
  );
});
