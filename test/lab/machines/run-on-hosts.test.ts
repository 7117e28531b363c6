// The Runner's cluster lock on real controllers, and commands that survive a network failure.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {SecretValues} from '../../../src/base/core/secret.ts';
import {loadConfig} from '../../../src/engine/config/load.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {acquireLock} from '../../../src/engine/runner/lock/cluster-lock.ts';
import {lockHolders, readLocks} from '../../../src/engine/runner/lock/read-locks.ts';
import {releaseOrphan} from '../../../src/engine/runner/lock/release-orphan.ts';
import {runJob} from '../../../src/engine/runner/operations/transient-unit.ts';
import {makePermit} from '../../../src/engine/runner/permit.ts';
import type {Transport} from '../../../src/engine/transport/host.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import type {Lab} from '../../../src/lab/handle.ts';
import {applyContext} from '../support/acts.ts';
import {bareMachines} from '../support/machines.ts';

const names = ['server1', 'server2', 'server3'];
const permit = makePermit('test', 'hash');
let lab: Lab;
let config: ClusterConfig;
let secrets: SecretValues;
let transport: Transport | undefined;

beforeAll(async () => {
  lab = await bareMachines();
  ({config, secrets} = await loadConfig(lab.config, process.env));
  transport = openTransport(config, {secrets});
}, 1_000_000);

afterAll(async () => {
  await transport?.close();
});

function connection(host: string) {
  if (transport === undefined) throw new Error('the lab is not up');
  return transport.connection(host);
}

const connections = () => names.map(connection);
const soon = () => AbortSignal.timeout(60_000);

function request(opId: string) {
  const record = {opId, action: 'setup', title: 't', operator: 'alice@admin', consoleHost: 'admin'};
  const when = {startedAt: new Date().toISOString(), planHash: 'h', pid: process.pid, reason: 'a test'};
  return {record: {...record, ...when}, controllers: connections(), targets: names};
}

describe('the lock', () => {
  it('refuses a second caller and reports its holder, action, start time and reason', async () => {
    const lock = await acquireLock(request('aaaa01'), permit, soon());
    expect(lock.hosts).toEqual(names);
    const second = acquireLock(request('aaaa02'), permit, soon());
    await expect(second).rejects.toMatchObject({
      code: 'locked',
      what: expect.stringMatching(
        /alice@admin: setup, run aaaa01, since .*reason: a test, on server1, server2, server3/,
      ),
    });
    await lock.release(soon());
    const third = await acquireLock(request('aaaa03'), permit, soon());
    expect(third.epoch).toBe(lock.epoch + 1);
    await third.release(soon());
    expect(
      lockHolders(
        await readLocks(
          connections().map(({inspector}) => inspector),
          soon(),
        ),
      ),
    ).toEqual([]);
  });

  it('is granted to exactly one of several concurrent callers', async () => {
    // The rounds detect a race in which every contender is refused while the others query the lock's owner.
    for (let round = 0; round < 6; round += 1) {
      const asked = await Promise.allSettled(
        Array.from({length: 5}, (_none, index) => acquireLock(request(`bbbb${round}${index}`), permit, soon())),
      );
      const won = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
      expect(won.length).toBe(1);
      for (const lock of won) await lock.release(soon());
    }
    const after = await acquireLock(request('bbbb99'), permit, soon());
    await after.release(soon());
  });

  it('survives the disconnection of its Runner, becomes orphaned, and is released only explicitly', async () => {
    const own = openTransport(config, {secrets});
    const first = {...request('cccc01'), controllers: names.map((host) => own.connection(host))};
    await acquireLock(first, permit, soon());
    await own.close();
    const inspectors = connections().map(({inspector}) => inspector);
    const [alive] = lockHolders(await readLocks(inspectors, soon()));
    expect(alive).toMatchObject({orphaned: false, hosts: names});
    if (alive === undefined) return;
    await expect(releaseOrphan(alive, connections(), soon())).rejects.toMatchObject({code: 'refused'});
    // This simulates a Runner that has been unresponsive for a minute.
    for (const host of names) await lab.ssh(host, "touch -d '-60 seconds' /run/hpcha/op.beat");
    const [orphan] = lockHolders(await readLocks(inspectors, soon()));
    expect(orphan).toMatchObject({orphaned: true, lock: {unitActive: true}});
    await expect(acquireLock(request('cccc02'), permit, soon())).rejects.toMatchObject({
      hint: expect.stringContaining('runs release cccc01'),
    });
    if (orphan !== undefined) expect(await releaseOrphan(orphan, connections(), soon())).toEqual(names);
    const next = await acquireLock(request('cccc03'), permit, soon());
    await next.release(soon());
  });

  it('stays held when one controller loses power', async () => {
    const lock = await acquireLock(request('dddd01'), permit, soon());
    await lab.poweroff('server3');
    expect(await lock.heartbeat('working', 6_000)).toEqual({kind: 'held'});
    await lab.poweron('server3');
    await expect.poll(async () => lock.heartbeat('working', 6_000), {timeout: 30_000}).toEqual({kind: 'held'});
    await lock.release(soon());
    expect((await lab.ssh('server3', 'ls /run/hpcha/op.json')).exitCode).not.toBe(0);
  });
});

describe('a long command', () => {
  it('survives a cut link, and its exit code is read after the link is restored', async () => {
    const lines: string[] = [];
    const job = runJob(
      'for i in 1 2 3 4 5 6 7 8 9; do echo "turn $i"; sleep 2; done; exit 7',
      applyContext(connection('server1'), secrets, (line) => lines.push(line)),
      soon(),
    );
    await expect.poll(() => lines.some((line) => line.startsWith('turn')), {timeout: 20_000}).toBe(true);
    await lab.cut('server1');
    await expect.poll(() => lines.some((line) => line.includes('reconnecting')), {timeout: 30_000}).toBe(true);
    await lab.mend('server1');
    expect(await job).toMatchObject({exitCode: 7, tail: expect.stringContaining('turn 9')});
    expect((await lab.ssh('server1', 'ls -A /run/hpcha/jobs')).stdout.trim()).toBe('');
  });
});
