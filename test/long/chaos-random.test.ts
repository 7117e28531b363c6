// One random campaign for each seed.

import {beforeAll, it} from 'vitest';
import {chaosSeeds, expectCampaignToPass, prepareChaosLab} from '../lab/support/chaos.ts';

const seeds = chaosSeeds();

beforeAll(prepareChaosLab);

it.each(seeds)(
  'ten minutes of random faults from seed %s break no check',
  (seed) => expectCampaignToPass(['--seed', seed, '--minutes', '10']),
  3_600_000,
);
