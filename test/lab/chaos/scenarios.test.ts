// The faults that once lost the job queue or left the cluster down. The long suite runs all scenarios.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPassOnSlowHost, prepareChaosLab} from '../support/chaos.ts';

beforeAll(prepareChaosLab);

it.each(['flapping-link', 'partial-partition', 'power-failure'])(
  'after the scenario %s nothing is lost and the cluster recovers without an operator',
  (scenario) => expectCampaignToPassOnSlowHost(['--scenario', scenario, '--seed', '1']),
);
