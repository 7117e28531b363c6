// How requests reach etcd's JSON gateway when members are down or old.

import {expect, test} from 'vitest';
import {connectEtcd} from '../../src/controller/supervisor/lease/etcd.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';

const json = (body: object, status = 200) => ({status, body: Buffer.from(JSON.stringify(body))});

test('a member that hangs does not hold a request up, and the one that responded is tried first next time', async () => {
  const asked: string[] = [];
  const etcd = connectEtcd(
    linux,
    async ({address}) => {
      asked.push(address);
      return address === 'a' ? new Promise(() => undefined) : json({ID: '7'});
    },
    ['a', 'b', 'c'],
  );
  expect([await etcd.grantLease(4), await etcd.grantLease(4)]).toEqual(['7', '7']);
  expect(asked).toEqual(['a', 'b', 'b']);
});

test('errors of all members reject the request, and never read as an empty list or an expired lease', async () => {
  const etcd = connectEtcd(
    linux,
    async ({address}) => (address === 'a' ? json({message: 'no leader'}, 503) : json({error: {message: 'timed out'}})),
    ['a', 'b'],
  );
  await expect(etcd.list('/x/')).rejects.toThrow('a: no leader; b: timed out');
  await expect(etcd.renewLease('7')).rejects.toThrow('no leader');
});

test('a lease that has already ended counts as revoked, and one that may still exist does not', async () => {
  const failingWith = (error) => connectEtcd(linux, async () => json({error}, 404), ['a']);
  await expect(failingWith('etcdserver: requested lease not found').revokeLease('7')).resolves.toBeUndefined();
  await expect(failingWith('etcdserver: no leader').revokeLease('7')).rejects.toThrow('no leader');
});

test('etcd 3.3 is reached under /v3beta, and a renewal without a TTL means that the lease has expired', async () => {
  const etcd = connectEtcd(
    linux,
    async ({path}) =>
      path.startsWith('/v3beta/') ? json({result: {ID: '7'}}) : {status: 404, body: Buffer.from('404')},
    ['a'],
  );
  expect(await etcd.renewLease('7')).toBe(false);
});
