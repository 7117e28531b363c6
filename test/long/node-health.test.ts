// The health checks drain a faulty compute node and resume it after the repair, and leave other drains alone.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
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

// Both faults take five minutes to count, so they share one test.
it('a hung prolog drains its node, and a job that cannot report its end is named', async () => {
  const id = await site.on(
    'server1',
    `${asUser} sbatch --parsable -w node002 --mem=10M -D /tmp -o /dev/null --wrap 'sleep 900'`,
  );
  await until(() => site.on('node002', 'pgrep -u nobody -c sleep || true')).toBe('1');
  const block = `nft 'add table inet outage; add chain inet outage o { type filter hook output priority -10; }; add rule inet outage o tcp dport 6817 reject'`;
  await site.inject(['node002'], block, 'nft delete table inet outage || true');
  await site.inject(['node001'], 'touch /run/hang-prolog', 'rm -f /run/hang-prolog');
  await site.on('server1', `scancel ${id}`);
  await submitOn('node001');
  const findings = async () => (await statusOf(site.config)).status.findings.map(({what}) => what).join('\n');
  const late = {timeout: 420_000, interval: 10_000};
  await expect.poll(findings, late).toMatch(/the prolog of a job has run for more than 300 s": node001/);
  await expect.poll(findings, late).toMatch(new RegExp(`job ${id} on node002 has been completing`));
  await site.on('node001', 'rm /run/hang-prolog');
  await site.on('node002', 'nft delete table inet outage');
  await site.calm();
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
