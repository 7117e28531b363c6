// A release upgrade from Debian 11, which a power failure of all hosts interrupts.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {
  deployWithAccounts,
  jobsAndAccountsOf,
  offerRelease,
  outdatedDaemons,
  submitJobs,
} from '../lab/support/upgrades.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('upgrade11', '--release', 'bullseye');
  await deployWithAccounts(site);
});
afterAll(() => site.end());

it('goes from 11 to 12, with a power cut in the middle', async () => {
  await offerRelease(site, 'bullseye', 'bookworm');
  await submitJobs(site);
  const before = await jobsAndAccountsOf(site);
  const first = site.attempt('upgrade --to 12');
  // A host that loses power while dpkg replaces libc may not boot again (docs/operate/upgrade.md).
  const unpacked = () => site.on('server1', 'grep -c "upgrade mariadb-server" /var/log/dpkg.log || true');
  await Promise.race([
    expect.poll(unpacked, {timeout: 900_000, interval: 3000}).not.toBe('0'),
    first.then(({stdout, stderr}) => expect.fail(stdout.slice(-2500) + stderr)),
  ]);
  await site.lab.save('cut');
  expect((await first).exitCode).not.toBe(0);
  expect((await site.attempt('setup')).stderr).toContain('upgrade --to bookworm');
  await site.run('upgrade --to 12');
  expect(await jobsAndAccountsOf(site)).toEqual(before);
  expect(await site.on('server1', 'srun --immediate=60 hostname')).toBe('node001');
  await site.calm();
  expect(await outdatedDaemons(site)).toEqual([]);
});
