// A single command tells a stalled Galera server from a busy one, and waits only for the stalled one.

import {readFileSync} from 'node:fs';
import {expect, it} from 'vitest';
import {sleep, throwIfCancelled} from '../../src/base/system/sleep.ts';
import {collect} from '../../src/engine/monitor/collect.ts';
import {withStalledDatabases} from '../../src/engine/monitor/follow-galera.ts';
import {readTwice} from '../../src/engine/monitor/read-twice.ts';
import {galeraChecks} from '../../src/probes/mariadb/checks.ts';
import {labConfig} from '../support/lab-config.ts';
import {replay} from '../support/transcript.ts';

/** The other servers are at seqno 500. `seqnoAt` gets the number of the reading of server2. */
function cluster(seqnoAt) {
  const text = readFileSync(new URL('../fixtures/look/healthy.json', import.meta.url), 'utf8');
  const recorded = replay(JSON.parse(text.replaceAll('10.77.7.', '10.77.1.'))).transport;
  let reads = 0;
  const connection = (host: string) => {
    const {reader} = recorded.connection(host);
    const query = async (sql, signal) => {
      const rows = await reader.query(sql, signal);
      if (!sql.includes('STATUS')) return rows;
      const seqno = host === 'server2' ? await seqnoAt(++reads, signal) : 500;
      return rows.map((row) => (row.Variable_name === 'wsrep_last_committed' ? {...row, Value: String(seqno)} : row));
    };
    return {reader: {...reader, query}};
  };
  const deps = {config: labConfig(), transport: {connection}, now: () => Date.now()};
  return {deps, reads: () => reads};
}

const {signal} = new AbortController();

async function status(seqnoAt) {
  const {deps, reads} = cluster(seqnoAt);
  const {judgement} = await readTwice(['reach', 'mariadb'], deps, signal);
  return {reads: reads(), isReported: judgement.findings.some(({code}) => code === 'GaleraNotApplying')};
}

it('reads once if all servers are at one seqno', async () => {
  expect(await status(() => 500)).toEqual({reads: 1, isReported: false});
});

it('stops reading as soon as the server moves on, even if it is still behind', async () => {
  expect(await status((read) => (read < 3 ? 400 : 401))).toEqual({reads: 3, isReported: false});
});

it('does not wait for a server that is too slow to be read again', async () => {
  const slow = (read, signal) =>
    read === 1 ? 400 : sleep(60_000, signal).then(() => throwIfCancelled(signal, 'probe'));
  expect(await status(slow)).toEqual({reads: 2, isReported: false});
});

it('reports a server that stays at its seqno', {timeout: 30_000}, async () => {
  expect((await status(() => 499)).isReported).toBe(true);
});

it.each([
  ['stays at its seqno', ['server2'], () => 499],
  ['moves on', [], (read) => 400 + read],
  [
    'is too slow to be read again',
    [],
    (read, limit) => (read === 1 ? 400 : sleep(60_000, limit).then(() => throwIfCancelled(limit, 'probe'))),
  ],
])('if a server %s, a plan gets the stalled servers %j', async (_, expected, seqnoAt) => {
  const {deps} = cluster(seqnoAt);
  const snapshot = await withStalledDatabases(await collect(['reach', 'mariadb'], deps, signal), deps, signal);
  expect(snapshot.stalledDatabases).toEqual(expected);
});

it('a step waits for a server that catches up, and names the next step for one that does not', async () => {
  const check = (seqnoAt) => {
    const {transport} = cluster(seqnoAt).deps;
    const context = {host: 'server2', inspector: (host) => transport.connection(host).reader};
    return galeraChecks['galera-caught-up'](context, {with: 'server1'}, signal);
  };
  expect(await check((read) => 497 + read)).toMatchObject({holds: 'yes'});
  const stalled = await check(() => 499);
  expect(stalled.holds).toBe('no');
  expect(JSON.stringify(stalled.saw)).toContain('hpcha-tui status');
});
