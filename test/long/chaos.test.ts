// The scenarios that `npm test` leaves out, and random campaigns. HPCHA_CHAOS_SEEDS=4,5,6 selects other seeds.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPass, prepareChaosLab} from '../lab/support/chaos.ts';

const seeds = (process.env['HPCHA_CHAOS_SEEDS'] ?? '1,2').split(',');

beforeAll(prepareChaosLab);

it.each(['two-return', 'orderly-shutdown', 'mariadb-restart', 'staggered-power', 'frozen-controller', 'full-volume'])(
  'after the scenario %s nothing is lost and the cluster recovers without an operator',
  (scenario) => expectCampaignToPass(['--scenario', scenario, '--seed', '1']),
);

it.each(seeds)(
  'ten minutes of random faults from seed %s break no check',
  (seed) => expectCampaignToPass(['--seed', seed, '--minutes', '10']),
  3_600_000,
);
