// Two of three controllers are lost with their disks. The cluster is rebuilt from the third, without a backup.

import {afterAll, beforeAll, expect, it, vi} from 'vitest';
import {deployWithSpareHosts} from '../lab/support/membership.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
let before: {files: string; queue: string};

const lost = ['server1', 'server2'];
const brick = '/data/gluster/data_volume/brick';
const slowly = {timeout: 300_000, interval: 3000};
const queue = 'squeue -h -n kept -S i -o "%i %T"';
const digest = (root: string) =>
  `cd ${root}/kept && find . -type f -exec md5sum {} + | sort | md5sum && find . | wc -l`;
const redis = () => `REDISCLI_AUTH='${site.variable('REDIS_PASSWORD')}' redis-cli`;

/** Follows the manual, and expects all data on the reinstalled controllers. */
async function rebuild(hosts: readonly string[]) {
  const replace = `node replace ${hosts.join(',')}`;
  await site.run('bootstrap-galera');
  await expect
    .poll(async () => (await site.attempt(`${replace} --dry-run`)).stderr.match(/^✖.*/gm), slowly)
    .toEqual([expect.stringContaining('--override MembersMajorityLost')]);
  await site.run(`${replace} --override MembersMajorityLost`);
  await site.calm();
  await site.run('compare-galera');
  for (const host of hosts) {
    expect(await site.on(host, digest(brick))).toBe(before.files);
    expect(await site.on(host, `mariadb -Ne 'SELECT COUNT(*) FROM kept.t'; ${redis()} get kept`)).toBe('500\nyes');
  }
}

beforeAll(async () => {
  site = await ownLab('lost-majority', '--traits', 'quick');
  await deployWithSpareHosts(site);
  await site.calm();
  await site.on(
    'server1',
    `set -e; cd /mnt/glusterfs
    for n in $(seq 30); do
      mkdir -p kept/$n/하위; head -c 100000 /dev/urandom >kept/$n/하위/data; ln -sf 하위/data kept/$n/link
      sync kept/$n/하위/data
      sbatch --hold -J kept -D /tmp -o /dev/null --wrap 'touch /mnt/glusterfs/ran-$SLURM_JOB_ID'
    done
    sbatch --no-requeue -J kept -D /tmp -o /dev/null --wrap 'sleep infinity'
    mariadb -e 'CREATE OR REPLACE DATABASE kept; USE kept; CREATE TABLE t (id INT KEY); INSERT t SELECT seq FROM seq_1_to_500'`,
  );
  expect(await site.on('server1', `${redis()} set kept yes`)).toBe('OK');
  await vi.waitFor(async () => expect(await site.on('server1', queue)).toContain('RUNNING'), slowly);
  before = {files: await site.on('server1', digest('/mnt/glusterfs')), queue: await site.on('server1', queue)};
  await site.calm();
});
afterAll(() => site.end());

it('rebuilds the cluster from the last controller', async () => {
  await Promise.all(lost.map((host) => site.lab.poweroff(host)));
  // Whatever destroyed the others has also cut the power of the third.
  await site.lab.poweroff('server3');
  await site.lab.poweron('server3');
  expect(await site.on('server3', digest(brick))).toBe(before.files);
  for (const host of lost) await site.reinstall(host);
  await rebuild(lost);
});

it('keeps the queue and the running job, also when the last old controller fails', async () => {
  await site.lab.poweroff('server3');
  await expect.poll(() => site.on('node001', queue), slowly).toBe(before.queue);
  expect(await site.on('node001', digest('/mnt/glusterfs'))).toBe(before.files);
});

it('rebuilds it again if one of the reinstalled controllers has kept its brick', async () => {
  const tar = "tar --xattrs --xattrs-include='*' -C /";
  const saved = await site.on('server1', `systemctl kill -s STOP glusterd; ${tar} -cz .${brick} | base64`);
  for (const host of ['server1', 'server3']) await site.reinstall(host);
  await site.on('server1', `base64 -d | ${tar} -xz`, saved);
  await rebuild(['server1', 'server3']);
  expect(await site.on('node001', queue)).toBe(before.queue);
  expect(await site.run('setup')).toMatch(/^0 changed/m);
});

it('runs a job that was submitted before the losses', async () => {
  const [job] = before.queue.split(' ');
  await site.on('node001', `scancel -t RUNNING -n kept; scontrol release ${job}`);
  await expect.poll(() => site.on('node001', 'ls /mnt/glusterfs'), slowly).toContain(`ran-${job}`);
});
