// An upgrade of packages within a release, while all services receive writes.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab, startLoad} from '../lab/support/own-lab.ts';
import {hosts, outdatedDaemons} from '../lab/support/upgrades.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('upgrade');
  await site.run('setup');
});
afterAll(() => site.end());

it('installs newer packages on one controller at a time without losing a write', async () => {
  for (const host of hosts)
    await site.on(
      host,
      'sed -Ei "/^Package: (munge|etcd-server|prometheus.*|nginx|keepalived)$/,/^$/s/^Version: .*/&~older/" /var/lib/dpkg/status',
    );
  const load = await startLoad(site, ['server1', 'server2']);
  expect((await site.run('upgrade')).match(/✔ \S+ +upgrade the packages/g)).toHaveLength(4);
  await load.end('server3');
  await site.calm();
  expect(await outdatedDaemons(site)).toEqual([]);
});
