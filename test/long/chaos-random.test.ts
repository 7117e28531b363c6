// One random campaign for each seed.

import {beforeAll, it} from 'vitest';
import {chaosSeeds, expectCampaignToPass, prepareChaosLab} from '../lab/support/chaos.ts';

beforeAll(prepareChaosLab);

it.each(chaosSeeds)(
  'ten minutes of random faults from seed %s break no check',
  (seed) => expectCampaignToPass(['--seed', seed, '--minutes', '10']),
  3_600_000,
);
