// Two of three Galera members stay Primary even if only one of them received the last messages of the third.

import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
});

afterAll(() => untilCalm(lab.config, 240_000));

const statusOn = (host: string, name: string) =>
  on(lab, host, `mariadb -NBe "SHOW STATUS LIKE 'wsrep_${name}'" | cut -f2`);

function dropGalera(match: string): string {
  return ['sport', 'dport'].map((port) => `add rule inet test out ${match} tcp ${port} 4567 drop`).join('; ');
}

const cases = ['server1', 'server2'].flatMap((peer) => [0.05, 0.2, 0.4, 0.7].map((seconds) => [peer, seconds]));

it.each(cases)('the survivors stay Primary if %s misses the last %s s of server3', async (peer, seconds) => {
  const {address} = (await lab.state()).machines.find(({name}) => name === peer);
  onTestFinished(async () => {
    await on(lab, 'server3', 'nft delete table inet test');
    for (const host of ['server1', 'server2', 'server3']) {
      await expect.poll(() => statusOn(host, 'cluster_size'), {timeout: 90_000, interval: 500}).toBe('3');
      await expect.poll(() => statusOn(host, 'local_state_comment'), {timeout: 90_000, interval: 500}).toBe('Synced');
    }
  }, 240_000);
  // The replicated statement makes server3 send a message between the two cuts.
  await on(
    lab,
    'server3',
    `set -e
    nft 'add table inet test; add chain inet test out { type filter hook output priority 0; }'
    nft '${dropGalera(`ip daddr ${address}`)}'
    timeout 20 mariadb -e 'DROP DATABASE IF EXISTS hpcha_absent' >/dev/null 2>&1 </dev/null &
    sleep ${seconds}
    nft '${dropGalera('')}'`,
  );
  for (const host of ['server1', 'server2']) {
    await expect.poll(() => statusOn(host, 'cluster_size'), {timeout: 30_000, interval: 500}).toBe('2');
    expect(await statusOn(host, 'cluster_status')).toBe('Primary');
  }
});
