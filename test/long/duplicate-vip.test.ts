// After two controllers have both held the VIP, clients must learn which of them kept it.

import {expect, it} from 'vitest';
import {statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

const dropAdverts = `nft 'table inet test {
  chain input { type filter hook input priority -50; ip protocol 112 drop; }
  chain output { type filter hook output priority -50; ip protocol 112 drop; }
}'`;

it('a client returns to the owner as soon as the other controller has released the VIP', async () => {
  const {lab, config} = await deployedLab();
  // server3 has the lowest priority, so it is the one that yields. It must not be the owner at first.
  await on(lab, 'server3', 'systemctl restart keepalived');
  await untilCalm(config, 120_000);
  const {address, owners} = (await statusOf(config)).status.vip;
  const macOf = (host) =>
    on(lab, host, `cat /sys/class/net/$(ip -o address show to ${address} | awk '{print $2}')/address || true`);
  const cachedMac = () => on(lab, 'node001', `ip neighbour show ${address} | awk '{print $5}'`);
  const ownerMac = await macOf(owners[0]);
  await on(lab, 'node001', `ping -c 1 ${address}`);

  // Either controller can be the first to hear the other, and only one order leaves the client behind.
  for (let round = 0; round < 6; round++) {
    await on(lab, 'server3', dropAdverts);
    try {
      await expect.poll(async () => (await cachedMac()) === (await macOf('server3')), {timeout: 30_000}).toBe(true);
    } finally {
      await on(lab, 'server3', 'nft delete table inet test');
    }
    await expect.poll(cachedMac, {timeout: 4000}).toBe(ownerMac);
  }
});
