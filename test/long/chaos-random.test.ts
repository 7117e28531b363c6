// Random campaigns. HPCHA_CHAOS_SEEDS=4,5,6 selects other seeds.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPass, prepareChaosLab} from '../lab/support/chaos.ts';

const seeds = (process.env['HPCHA_CHAOS_SEEDS'] ?? '1').split(',');

beforeAll(prepareChaosLab);

it.each(seeds)(
  'ten minutes of random faults from seed %s break no check',
  (seed) => expectCampaignToPass(['--seed', seed, '--minutes', '10']),
  3_600_000,
);
