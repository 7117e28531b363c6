// Gluster's TLS is turned on for a deployed cluster, which keeps its files. Its CA is then replaced.

import {readFileSync} from 'node:fs';
import {expect, it, onTestFinished} from 'vitest';
import {ownLab} from '../lab/support/own-lab.ts';

const client = readFileSync(new URL('../lab/support/read-with-gfapi.py', import.meta.url), 'utf8');

it('after stop and setup with tls, every host reads the volume, and a client without the key cannot, also after rotate', async () => {
  const site = await ownLab('hpchaglustertls', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  onTestFinished(site.end);
  if (site.isNew) await site.run('setup');
  await site.on('node001', 'umask 077; echo private >/mnt/glusterfs/private');

  site.edit((file) => file.setIn(['storage', 'gluster', 'tls'], true));
  const refused = await site.attempt('setup');
  expect([refused.exitCode, refused.stderr]).toEqual([77, expect.stringContaining('cannot switch while it runs')]);

  await site.run('stop');
  await site.run('setup');
  for (const host of ['server1', 'server3', 'node001'])
    expect(await site.on(host, 'cat /mnt/glusterfs/private')).toBe('private');
  expect(await site.on('server1', 'gluster volume info')).toContain('server.ssl: on');
  const read = (account) =>
    site.on('node001', `runuser -u ${account} -- timeout 10 python3 - server2 data_volume /private || true`, client);
  expect(await Promise.all([read('root'), read('operator1')])).toEqual(['private', '']);

  await site.on('node001', 'cp -a /etc/hpcha-gluster /root/old-tls');
  expect((await site.attempt('rotate gluster-ca')).exitCode).not.toBe(0);
  for (const command of ['stop', 'rotate gluster-ca', 'start']) await site.run(command);
  for (const host of ['server1', 'server3', 'node001'])
    expect(await site.on(host, 'cat /mnt/glusterfs/private')).toBe('private');
  // A removed host still has the old key. It may trust the new CA, whose certificate is no secret.
  await site.on('node001', 'cp -a /etc/hpcha-gluster /root/new-tls; cp /root/old-tls/host.* /etc/hpcha-gluster');
  expect(await read('root')).toBe('');
  await site.on('node001', 'cp /root/new-tls/host.* /etc/hpcha-gluster');
  expect(await read('root')).toBe('private');
  await site.calm();
});
