// keepalived's health check tolerates a busy nginx (web-security.test.ts), but not one that has hung.

import {expect, it} from 'vitest';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

it('a frozen nginx loses the VIP long before the grace for a busy one would end', async () => {
  const {lab, status} = await deployedLab();
  const [owner] = status.vip.owners;
  await on(lab, owner, 'systemctl kill --signal=STOP nginx');
  try {
    const vipOnOwner = () => on(lab, owner, `ip -o address show to ${status.vip.address}`);
    await expect.poll(vipOnOwner, {timeout: 25_000, interval: 500}).toBe('');
  } finally {
    await on(lab, owner, 'systemctl kill --signal=CONT nginx');
  }
});
