// One real power failure under load. The long suite runs all scenarios.

import {beforeAll, it} from 'vitest';
import {expectCampaignToPassOnSlowHost} from '../support/chaos.ts';
import {deployedLab} from '../support/deployed-lab.ts';

// Saving the lab, as the long suite does, would cost a restart of the whole cluster.
beforeAll(async () => {
  await deployedLab();
});

it('after a power failure nothing is lost and the cluster recovers without an operator', () =>
  expectCampaignToPassOnSlowHost(['--scenario', 'power-failure', '--seed', '1']));
