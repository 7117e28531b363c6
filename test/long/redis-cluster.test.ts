// Redis in cluster mode loses no key during a switchover, a rebalancing or maintenance.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {acted, refusedFor} from '../lab/support/acts.ts';
import {cli, statusOf, untilCalm} from '../lab/support/cli.ts';
import {untilHolds} from '../lab/support/drills.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
let config = '';

beforeAll(async () => {
  site = await ownLab('redis-cluster', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  ({config} = site);
  site.edit((file) => file.setIn(['redis', 'mode'], 'cluster'));
  await site.run('setup');
  await untilCalm(config, 120_000);
});

afterAll(() => site.end());

const redis = (script: string) =>
  site.on('server1', `REDISCLI_AUTH='${site.variable('REDIS_PASSWORD')}' sh -c '${script}'`);

const writeKeys = () =>
  redis('for i in $(seq 100); do redis-cli -c -h server2 set key$i value$i >/dev/null || exit 1; done');
const keysRead = () =>
  redis(
    'n=0; for i in $(seq 100); do [ "$(redis-cli -c -h server2 get key$i)" = value$i ] && n=$((n+1)); done; echo $n',
  );

async function codes(): Promise<readonly string[]> {
  return (await statusOf(config)).status.findings.map(({code}) => code);
}

describe('switch-redis in cluster mode', () => {
  it('moves masters to the target, reports the risk, and rebalances them without losing a key', async () => {
    await writeKeys();
    await refusedFor(config, 'server1', ['switch-redis'], [/nothing to rebalance/]);
    await acted(config, 'server2', 'switch-redis', '--to', 'server2');
    await untilHolds(
      'masters on one machine',
      async () => (await codes()).includes('RedisClusterColocatedMasters'),
      60_000,
    );
    const stops = await cli(['can-stop', 'server2', '--config', config]);
    expect(stops.stdout).toMatch(/1 of 3 Redis masters would be left/);
    expect(stops.exitCode).toBe(2);
    const target = /redis-swap|move slots \S+ from server2 to (\S+)/;
    const preview = await cli(['switch-redis', '--dry-run', '--config', config]);
    await acted(config, target.exec(preview.stdout)?.[1] ?? '', 'switch-redis');
    await untilHolds('masters apart', async () => !(await codes()).includes('RedisClusterColocatedMasters'), 60_000);
    expect(await keysRead()).toBe('100');
  });
});

describe('maintenance in cluster mode', () => {
  it('moves the masters off a controller and returns one afterwards, without losing a key', async () => {
    await writeKeys();
    await acted(config, 'server3', 'maintenance', 'on', 'server3');
    expect(await keysRead()).toBe('100');
    const left = await site.lab.ssh('server3', 'pgrep -x redis-server || true');
    expect(left.stdout).toBe('');
    await acted(config, 'server3', 'maintenance', 'off', 'server3');
    await untilCalm(config, 180_000);
    expect(await keysRead()).toBe('100');
  });
});

it('the portal passes its test after the masters have moved', async () => {
  expect(await site.run('test --test web')).toMatch(/\b0 failed/);
});
