// The scenarios that `npm test` leaves out.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPass, prepareChaosLab} from '../lab/support/chaos.ts';

beforeAll(prepareChaosLab);

it.each(['two-return', 'orderly-shutdown', 'mariadb-restart', 'staggered-power', 'frozen-controller', 'full-volume'])(
  'after the scenario %s nothing is lost and the cluster recovers without an operator',
  (scenario) => expectCampaignToPass(['--scenario', scenario, '--seed', '1']),
);
