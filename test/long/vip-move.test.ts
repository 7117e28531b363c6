// The VIP of a deployed cluster is moved to the second network, and fails over there.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';

let site: OwnLab;
let vip: string;

async function holders(address: string, hosts: readonly string[] = controllers): Promise<readonly string[]> {
  const found = await Promise.all(hosts.map((host) => site.on(host, `ip -o address show to ${address}`)));
  return hosts.flatMap((host, index) => (found[index] === '' ? [] : [`${host} ${found[index].split(/\s+/)[1]}`]));
}

async function portalStatus(): Promise<string> {
  const request = `import urllib.request as r; print(r.urlopen("http://${vip}/hpcha-ca.crt", timeout=5).status)`;
  return (await site.lab.ssh('node001', `python3 -c '${request}'`)).stdout.trim();
}

beforeAll(async () => {
  site = await ownLab('vipmove', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  vip = `${site.net.replace('10.77.', '10.78.')}.100`;
  await site.run('setup');
});
afterAll(() => site.end());

it('setup moves the VIP to another subnet and interface, and removes the old address', async () => {
  site.edit((file) => {
    file.setIn(['network', 'vip'], vip);
    file.setIn(['network', 'interface'], 'eth1');
  });
  await site.run('setup');
  await site.calm();
  expect(await holders(vip)).toEqual([expect.stringMatching(/ eth1$/)]);
  expect(await holders(`${site.net}.100`)).toEqual([]);
  expect(await portalStatus()).toBe('200');
});

it('setup changes the VRRP router ID, and leaves the VIP on one controller', async () => {
  site.edit((file) => file.setIn(['network', 'vrid'], 77));
  await site.run('start --phase 5');
  await site.calm();
  expect(await holders(vip)).toHaveLength(1);
  expect(await portalStatus()).toBe('200');
});

it('the VIP fails over if only its own network is lost', async () => {
  const [owner] = (await holders(vip))[0].split(' ');
  await site.on(owner, 'ip link set eth1 down');
  const isElsewhere = [expect.stringMatching(new RegExp(`^(?!${owner})`))];
  await expect.poll(() => holders(vip), {timeout: 30_000}).toEqual(isElsewhere);
  await expect.poll(portalStatus, {timeout: 30_000}).toBe('200');
  await site.on(owner, 'ip link set eth1 up');
  await site.calm();
});
