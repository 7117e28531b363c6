// A sentinel closes the client connections of a server that it reconfigures. Only commands that may be sent twice are sent again.

import {once} from 'node:events';
import {createServer} from 'node:net';
import {expect, it, onTestFinished} from 'vitest';
import {LocalLink} from '../../src/engine/transport/local-link.ts';
import {RedisClient} from '../../src/engine/transport/redis.ts';

/** A server that hangs up on the first `closes` commands and answers OK to the others. */
async function closingServer(closes: number) {
  const counts = {commands: 0};
  const server = createServer((socket) =>
    socket.on('data', () => {
      counts.commands += 1;
      if (counts.commands <= closes) socket.end();
      else socket.write('+OK\r\n');
    }),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  const client = new RedisClient(new LocalLink('here', '127.0.0.1'), address.port, undefined);
  onTestFinished(() => {
    client.close();
    server.close();
  });
  return {counts, send: (...argv: [string, ...string[]]) => client.command(argv, 5000, AbortSignal.timeout(10_000))};
}

it('sends CONFIG SET again when the server has closed the connection', async () => {
  const {send} = await closingServer(2);
  expect(await send('CONFIG', 'SET', 'replica-priority', '0')).toBe('OK');
});

it('gives up when the server closes every connection', async () => {
  const {send} = await closingServer(Number.POSITIVE_INFINITY);
  await expect(send('CONFIG', 'REWRITE')).rejects.toMatchObject({code: 'unreachable'});
});

it('does not send INCR again', async () => {
  const {send, counts} = await closingServer(1);
  await expect(send('INCR', 'counter')).rejects.toMatchObject({code: 'unreachable'});
  expect(counts.commands).toBe(1);
});
