// One random campaign for each seed.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPass, prepareChaosLab, seedsOr} from '../lab/support/chaos.ts';
import {casesOfThisPart} from './support/parts.ts';

const seeds = seedsOr(casesOfThisPart(['63', '64', '65', '66', '67']));

beforeAll(prepareChaosLab);

it.each(seeds)(
  'ten minutes of random faults from seed %s break no check',
  (seed) => expectCampaignToPass(['--seed', seed, '--minutes', '10']),
  3_600_000,
);
