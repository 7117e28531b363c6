// A release upgrade from Debian 13.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {
  deployWithAccounts,
  hosts,
  jobsAndAccountsOf,
  offerRelease,
  outdatedDaemons,
  submitJobs,
} from '../lab/support/upgrades.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('upgrade13', '--release', 'trixie');
  await deployWithAccounts(site);
});
afterAll(() => site.end());

it('goes from 13 to forky and keeps jobs and accounts', async () => {
  // A lab has the control groups of its host, and systemd 258 does not run on those of version 1.
  for (const host of hosts)
    await site.on(
      host,
      '[ -e /sys/fs/cgroup/cgroup.controllers ] || apt-mark hold systemd systemd-sysv libsystemd0 libsystemd-shared',
    );
  await offerRelease(site, 'trixie', 'forky');
  await submitJobs(site);
  const before = await jobsAndAccountsOf(site);
  await site.run('upgrade --to forky');
  expect(await jobsAndAccountsOf(site)).toEqual(before);
  expect(await site.on('server1', 'srun --immediate=60 hostname')).toBe('node001');
  await site.calm();
  expect(await outdatedDaemons(site)).toEqual([]);
});
