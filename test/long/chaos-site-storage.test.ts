// Random faults on a cluster without GlusterFS.

import {copyFileSync} from 'node:fs';
import {afterAll, beforeAll, it} from 'vitest';
import {chaosSeeds, expectNoViolation, runCampaign} from '../lab/support/chaos.ts';
import type {OwnLab} from '../lab/support/own-lab.ts';
import {deployOnSiteStorage, siteStorageLab} from './support/site-storage-lab.ts';

const seeds = chaosSeeds();
let site: OwnLab;

beforeAll(async () => {
  site = await siteStorageLab();
  await deployOnSiteStorage(site);
});

afterAll(() => site.end());

it.each(seeds)(
  'survives ten minutes of random faults from seed %s',
  async (seed) => {
    await site.calm();
    copyFileSync(site.config, site.lab.config);
    expectNoViolation(await runCampaign(['--seed', seed, '--minutes', '10'], site.name));
  },
  3_600_000,
);
