// A single `status` tells a stalled Galera server from a busy one, and waits only for the stalled one.

import {readFileSync} from 'node:fs';
import {expect, it} from 'vitest';
import {readTwice} from '../../src/monitor/read-twice.ts';
import {pause} from '../../src/probes/pause.ts';
import {labConfig} from '../support/lab-config.ts';
import {replay} from '../support/transcript.ts';

/** The other servers are at seqno 500. `seqnoAt` gets the number of the reading of server2. */
async function status(seqnoAt) {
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
  const {judgement} = await readTwice(['reach', 'mariadb'], deps, new AbortController().signal);
  return {reads, isReported: judgement.findings.some(({code}) => code === 'GaleraNotApplying')};
}

it('reads once if all servers are at one seqno', async () => {
  expect(await status(() => 500)).toEqual({reads: 1, isReported: false});
});

it('stops reading as soon as the server moves on, even if it is still behind', async () => {
  expect(await status((read) => (read < 3 ? 400 : 401))).toEqual({reads: 3, isReported: false});
});

it('does not wait for a server that is too slow to be read again', async () => {
  const slow = (read, signal) => (read === 1 ? 400 : pause(60_000, signal));
  expect(await status(slow)).toEqual({reads: 2, isReported: false});
});

it('reports a server that stays at its seqno', {timeout: 30_000}, async () => {
  expect((await status(() => 499)).isReported).toBe(true);
});
