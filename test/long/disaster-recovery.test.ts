// Every host of a cluster is lost, and `restore --all` brings back its databases, accounts, queue and files.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {createDemandingData, describeDemandingData} from '../lab/support/demanding-data.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';
import {trustSnapshotStore} from './support/snapshot-store.ts';

const archive = '/usr/local/lib/hpcha/archive';
const home = '/mnt/glusterfs/논문';
/** This host is not part of the cluster. */
const store = 'node002';
let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('disaster', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  await site.lab.save('bare');
  site.edit((file) => {
    file.deleteIn(['nodes', 'compute_nodes', 1]);
    file.set('backup', {repository: `sftp:root@${site.net}.202:/srv/restic`, password: 'kept in the safe'});
  });
  await trustSnapshotStore(site);
  await site.run('setup');
});

afterAll(() => site.end());

const everything = async () => [
  ...(await describeDemandingData(site.lab, 'server2')),
  await site.on('node001', `cd ${home}; sha256sum -- *; stat -c '%n %u:%g %a' -- *`),
  await site.on(
    'node001',
    "squeue -h -S i -o '%i %j %u %T' | grep -v hpcha-probe | tee /tmp/queue | sha256sum; wc -l </tmp/queue",
  ),
];

it('restores 5,000 queued jobs, the demanding database and files, after a power failure during a prune', async () => {
  await createDemandingData(site.lab);
  await site.on('node001', `mkdir ${home}; cd ${home}; head -c 5M /dev/urandom >'[1] 결과'; chown 2001:2001 -- *`);
  const submit = "sbatch -Q -H -J job{} -o /dev/null -D /tmp --mem 10 --wrap 'echo {} >/tmp/ran'";
  await site.on('node001', `seq 5000 | xargs -P 4 -I {} ${submit}`);
  const lastJob = Number(await site.on('node001', 'squeue -h -u root -S -i -o %i | head -n 1'));
  const savedUntil = async () => JSON.parse(await site.on('server1', 'cat /run/hpcha-slurm/store.json')).head.nextJobId;
  await expect.poll(savedUntil, {timeout: 60_000, interval: 1000}).toBeGreaterThan(lastJob);
  const before = await everything();
  expect(before.at(-1)).toMatch(/\n5000$/);
  await site.run('backup');

  // The prune is slowed down, so that it still holds its exclusive lock when the power fails.
  await site.on('server1', `systemd-run -q ${archive} restic prune --limit-download 1`);
  const locks = () => site.on(store, 'find /srv/restic/locks -regex ".*/[0-9a-f]*" -type f | wc -l');
  await expect.poll(locks, {timeout: 60_000}).toBe('1');
  for (const host of [...controllers, 'node001']) await site.reinstall(host);
  expect(await locks()).toBe('1');
  await trustSnapshotStore(site);
  await site.run('restore --all');

  expect(await everything()).toEqual(before);
  await site.on('node001', 'scontrol release $(squeue -h -n job4321 -o %i)');
  await expect.poll(async () => (await site.lab.ssh('node001', 'cat /tmp/ran')).stdout, {timeout: 90_000}).toBe('4321');
  await site.calm();
});

it('restores the queue and the secrets from a dump alone, and job IDs continue', async () => {
  const submit = async () =>
    Number(await site.on('node001', 'sbatch --parsable -H -o /dev/null -D /tmp --mem 10 --wrap true'));
  const lastJob = await submit();
  const savedUntil = async () => JSON.parse(await site.on('server1', 'cat /run/hpcha-slurm/store.json')).head.nextJobId;
  await expect.poll(savedUntil, {timeout: 60_000, interval: 1000}).toBeGreaterThan(lastJob);
  await site.run('backup');
  const dumps = '/var/backups/hpcha/server1';
  const name = await site.on('server1', `ls ${dumps} | grep Z$ | tail -n 1`);
  const mungeKey = () => site.on('node001', 'sha256sum /etc/munge/munge.key');
  const key = await mungeKey();
  await site.on('server1', `tar -c -C ${dumps} ${name} | ssh root@${site.net}.202 'cat >/srv/dump.tar'`);

  for (const host of [...controllers, 'node001']) await site.reinstall(host);
  await trustSnapshotStore(site);
  await site.on('server1', `mkdir -p ${dumps}; ssh root@${site.net}.202 cat /srv/dump.tar | tar -x -C ${dumps}`);
  site.edit((file) => file.set('backup', {password: 'kept in the safe'}));
  await site.run(`restore --all --from ${name}`);

  expect(await mungeKey()).toBe(key);
  expect(await site.on('node001', `squeue -h -j ${lastJob} -o %T`)).toBe('PENDING');
  expect(await submit()).toBeGreaterThan(lastJob);
  await site.calm();
});
