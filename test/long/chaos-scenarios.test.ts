// Every scenario, once for each seed. The seed varies its timing.

import {beforeAll, describe, it} from 'vitest';
import {SCENARIO_NAMES} from '../../src/lab/chaos/scenarios.ts';
import {chaosSeeds, expectCampaignToPass, prepareChaosLab} from '../lab/support/chaos.ts';
import {casesOfThisPart} from './support/parts.ts';

const seeds = chaosSeeds();

beforeAll(prepareChaosLab);

describe.each(casesOfThisPart(SCENARIO_NAMES))('the scenario %s', (scenario) => {
  it.each(seeds)('with seed %s loses nothing, and the cluster recovers without an operator', (seed) =>
    expectCampaignToPass(['--scenario', scenario, '--seed', seed]),
  );
});
