// The web canary: which responses count as success, and that a hanging request does not delay later ones.

import {createServer, type Server} from 'node:https';
import {afterEach, describe, expect, it} from 'vitest';
import {runWebCanary} from '../../../src/engine/runner/drill/network-canaries.ts';
import type {RecordedAttempt} from '../../../src/engine/runner/drill/stream.ts';
import {makeCertificate} from '../../support/test-certificate.ts';

const {key, cert} = makeCertificate('DNS:cluster.example');
const open: Server[] = [];
afterEach(() => {
  for (const server of open.splice(0)) {
    server.closeAllConnections();
    server.close();
  }
});

/** Answers the n-th request with that status; null: never. Resolves to its port. */
async function serve(statusOf: (seq: number) => number | null, seen: string[] = []): Promise<number> {
  let seq = 0;
  const server = createServer({key, cert}, (request, answer) => {
    seq += 1;
    seen.push(request.url ?? '');
    const status = statusOf(seq);
    if (status !== null) answer.writeHead(status).end();
  });
  open.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Until `isEnough` of the attempts that have ended. */
async function watchUntil(
  port: number,
  isEnough: (ended: readonly RecordedAttempt[]) => boolean,
  timeoutMs = 10_000,
): Promise<readonly RecordedAttempt[]> {
  const stop = new AbortController();
  const ended: RecordedAttempt[] = [];
  const record = (attempt: RecordedAttempt): void => {
    ended.push(attempt);
    if (isEnough(ended)) stop.abort();
  };
  await runWebCanary('127.0.0.1', {periodMs: 20, timeoutMs}, record, stop.signal, port);
  return ended;
}

async function watch(port: number, count: number): Promise<readonly RecordedAttempt[]> {
  return (await watchUntil(port, (ended) => ended.length >= count)).slice(0, count);
}

describe('the canary of the web services', () => {
  it('requests the health endpoint of the metrics service and counts 200 as success', async () => {
    const seen: string[] = [];
    const attempts = await watch(await serve(() => 200, seen), 3);
    expect(attempts.map(({result}) => result)).toEqual(['ok', 'ok', 'ok']);
    expect(new Set(seen)).toEqual(new Set(['/api/monitoring/healthz']));
  });

  it.each([503, 429])('counts %i as a failure and records the status', async (status) => {
    const [attempt] = await watch(await serve(() => status), 1);
    expect(attempt).toMatchObject({result: 'fail', why: String(status)});
  });

  it('counts a refused connection as a failure', async () => {
    expect((await watch(9, 1))[0]).toMatchObject({result: 'fail', why: 'ECONNREFUSED'});
  });

  it('continues past a hanging request and records it as timed out', async () => {
    const port = await serve((seq) => (seq === 1 ? null : 200));
    const attempts = await watchUntil(port, (ended) => ended.some(({result}) => result === 'fail'), 1_500);
    expect(attempts.slice(0, 3).map(({result}) => result)).toEqual(['ok', 'ok', 'ok']);
    const hung = attempts.find(({result}) => result === 'fail');
    expect(hung).toMatchObject({why: 'timeout'});
    expect(hung === undefined ? -1 : attempts.indexOf(hung)).toBeGreaterThan(2);
  });
});
