// Random faults on a cluster without GlusterFS.

import {copyFileSync} from 'node:fs';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {seedsOr} from '../lab/support/chaos.ts';
import {cli} from '../lab/support/cli.ts';
import type {OwnLab} from '../lab/support/own-lab.ts';
import {casesOfThisPart} from './support/parts.ts';
import {deployOnSiteStorage, siteStorageLab} from './support/site-storage-lab.ts';

const seeds = seedsOr(casesOfThisPart(['1', '2', '3']));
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
    const flags = ['--name', site.name, '--seed', seed, '--minutes', '10'];
    const {exitCode, stdout, stderr} = await cli(['lab', 'chaos', ...flags], {timeoutMs: 3_000_000});
    process.stdout.write(stdout);
    expect({exitCode, stderr}).toEqual({exitCode: 0, stderr: ''});
  },
  3_600_000,
);
