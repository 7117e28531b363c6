// `redis-cli --rdb` appears as a replica with port 0. The replies have the fields that Redis 7.4 gives in that case.

import {expect, it} from 'vitest';
import {redisChecks} from '../../../src/probes/redis/checks.ts';
import {parseInfo, parseSentinelPeers} from '../../../src/probes/redis/parse.ts';

const entry = (port, flags, priority) => ['ip', '10.0.0.2', 'port', port, 'flags', flags, 'slave-priority', priority];
const replicas = [entry('0', 's_down,slave,disconnected', '100'), entry('6379', 'slave', '1')];
const replies = {
  REPLICAS: replicas,
  MASTER: ['ip', '10.0.0.1', 'flags', 'master', 'num-other-sentinels', '2', 'num-slaves', '2'],
  CKQUORUM: 'OK 3 usable Sentinels. Quorum and failover authorization can be reached',
};
const context = {host: 'server1', reader: () => ({redis: async (_port, [, word]) => replies[word]})};
const check = (name, args) => redisChecks[name](context, {name: 'hpcha', ...args}, new AbortController().signal);

it('is not a replica of the master', () => {
  const replica = 'ip=10.0.0.2,port=6379,state=online,offset=0,lag=1';
  const info = `connected_slaves:2\r\nslave0:ip=10.0.0.2,port=0,state=wait_bgsave,offset=0,lag=0\r\nslave1:${replica}`;
  expect(parseInfo(info, 'server1')).toEqual({connected_slaves: '1', slave1: replica});
});

it('is not a failed replica of a sentinel', () => {
  expect(parseSentinelPeers(replicas, 'server1')).toMatchObject([{port: 6379, flags: ['slave']}]);
});

it('does not hide the priority of the replica on the same controller from a switchover', async () => {
  expect(await check('sentinel-sees-priority', {address: '10.0.0.2', priority: 1})).toMatchObject({holds: 'yes'});
});

it('does not stand in for a replica that a sentinel has not found yet', async () => {
  expect(await check('sentinel-agrees', {others: 2})).toMatchObject({holds: 'no'});
});
