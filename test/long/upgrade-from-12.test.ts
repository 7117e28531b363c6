// A release upgrade from Debian 12, whose Slurm state is too old for the next release.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {accountsOf, deployWithAccounts, offerRelease, outdatedDaemons, submitJobs} from '../lab/support/upgrades.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('upgrade12', '--release', 'bookworm');
  await deployWithAccounts(site);
});
afterAll(() => site.end());

it('goes from 12 to 13 only with an empty queue', async () => {
  await submitJobs(site);
  expect(await site.attempt('upgrade --to 13')).toMatchObject({
    exitCode: 77,
    stderr: expect.stringContaining('23.02 / 23.11'),
  });
  await offerRelease(site, 'bookworm', 'trixie');
  await site.on('server1', 'scancel -u root');
  await expect.poll(() => site.on('server1', 'sdiag'), {timeout: 60_000, interval: 2000}).toMatch(/Jobs pending:\s+0/);
  const before = await accountsOf(site);
  await site.run('upgrade --to 13 --empty-queue');
  expect(await accountsOf(site)).toBe(before);
  expect(await site.on('server1', 'cat /var/backups/hpcha/slurm-before-trixie/history.txt')).toContain('|kept|');
  expect(await site.on('server1', 'srun --immediate=60 hostname')).toBe('node001');
  await site.calm();
  expect(await outdatedDaemons(site)).toEqual([]);
});
