// The health checks drain a faulty compute node and resume it after the repair, and leave other drains alone.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {asUser, nodes, outageSite} from './support/outage-site.ts';

let site: Awaited<ReturnType<typeof outageSite>>;

const unit = '"$(systemd-escape --path --suffix=mount /mnt/glusterfs)"';
/** A stopped client hangs the mount, which nothing repairs automatically. */
const [freeze, thaw] = ['STOP', 'CONT'].map((signal) => `systemctl kill -s ${signal} ${unit}`);
const drains = () => site.on('server1', "sinfo -h -N -t drain -o '%N %E'");
const stateOf = (id) => site.on('server1', `squeue -h -t all -j ${id} -o %T`);
const until = (read) => expect.poll(read, {timeout: 90_000, interval: 2000});
const unhealthy = (pattern) => ({code: 'SlurmNodesUnhealthy', level: 'critical', what: expect.stringMatching(pattern)});
const submitOn = (node) =>
  site.on(
    'server1',
    `${asUser} sbatch --parsable -w ${node} -t 1 --mem=10M -D /tmp -o /dev/null --wrap 'ls /mnt/glusterfs'`,
  );

beforeAll(async () => {
  site = await outageSite('nodehealth');
});
afterAll(() => site.end());

it('a job that starts just after the Gluster client has crashed waits for the remount and completes', async () => {
  await site.on('node001', `systemctl kill -s KILL ${unit}`);
  const id = await submitOn('node001');
  await until(() => stateOf(id)).toBe('COMPLETED');
  expect(await drains()).toBe('');
});

it('a node with a hung mount is drained before a job fails, and runs that job after the repair', async () => {
  await site.inject(['node001'], freeze, thaw);
  const id = await submitOn('node001');
  await site.diagnosed(unhealthy(/1 of 2 .*the mount \/mnt\/glusterfs does not work": node001/));
  await until(() => stateOf(id)).toBe('PENDING');
  await site.on('node001', thaw);
  await until(drains).toBe('');
  // This site has its own prolog, so Slurm holds the job. It would also delay it by two minutes.
  await site.on('server1', `scontrol release ${id}; scontrol update JobId=${id} StartTime=now`);
  await until(() => stateOf(id)).toBe('COMPLETED');
});

it("a site's check that fails on all nodes drains only the allowed share, and is one finding", async () => {
  const script = '/etc/hpcha/node-health.d/licence';
  const install = `printf '#!/bin/sh\\necho no server; exit 1\\n' | install -D /dev/stdin ${script}`;
  await site.inject(nodes, install, `rm -f ${script}`);
  await site.diagnosed(unhealthy(/1 of 2 .*licence: no server/));
  await site.onEach(nodes, `rm ${script}`);
  await until(drains).toBe('');
});

it('a node is drained while a prolog hangs, and resumed when it has finished', async () => {
  await site.inject(['node001'], 'touch /run/hang-prolog', 'rm -f /run/hang-prolog');
  const id = await submitOn('node001');
  await expect.poll(drains, {timeout: 400_000, interval: 5000}).toMatch(/node001 .*the prolog of a job has run/);
  await site.on('node001', 'rm /run/hang-prolog');
  await until(drains).toBe('');
  await site.on('server1', `scancel ${id}`);
});

it("an operator's drain keeps its reason while a check fails, and stays afterwards", async () => {
  const check = '/usr/local/lib/hpcha/node-health';
  await site.inject(
    ['server1'],
    'scontrol update NodeName=node002 State=DRAIN Reason=fan',
    'scontrol update NodeName=node002 State=RESUME',
  );
  const failing = '/etc/hpcha/node-health.d/failing';
  await site.on(
    'node002',
    `install -D /bin/false ${failing}; touch /var/lib/hpcha/node-drained; ${check}; rm ${failing}; ${check}`,
  );
  expect(await drains()).toBe('node002 fan');
});
