// The faults that once lost the job queue or left the cluster down. The long suite runs all scenarios.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPassOnSlowHost} from '../support/chaos.ts';
import {deployedLab} from '../support/deployed-lab.ts';

// Saving the lab, as the long suite does, would cost a restart of the whole cluster.
beforeAll(async () => {
  await deployedLab();
});

it.each(['flapping-link', 'partial-partition', 'power-failure'])(
  'after the scenario %s nothing is lost and the cluster recovers without an operator',
  (scenario) => expectCampaignToPassOnSlowHost(['--scenario', scenario, '--seed', '1']),
);
