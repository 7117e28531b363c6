// The look helper and its client, on a controller that is too busy to finish a command.

import {once} from 'node:events';
import {mkdtempSync, rmSync} from 'node:fs';
import {createServer} from 'node:net';
import {tmpdir, userInfo} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {HpchaError} from '../../../src/base/core/error.ts';
import {lookClient} from '../../../src/portal/helpers/probes/look-client.ts';
import {serveReads} from '../../../src/portal/helpers/probes/serve-reads.ts';

it('a controller whose commands time out is still reachable', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-look-'));
  const path = join(directory, 'look.sock');
  const timeOut = () => Promise.reject(new HpchaError({code: 'timeout', where: 'server1', what: 'too slow'}));
  const command = {name: 'uptime', argv: ['uptime'], privileged: false, timeoutMs: 30_000};
  const server = createServer((socket) =>
    serveReads(socket, {reader: {read: timeOut, ping: timeOut}}, {look: () => command}),
  );
  await once(server.listen(path), 'listening');
  const client = lookClient('server1', '10.0.0.1', path);
  onTestFinished(() => {
    client.close();
    server.close();
    rmSync(directory, {recursive: true});
  });
  const {signal} = new AbortController();

  await expect(client.reader.read(command, signal)).rejects.toMatchObject({code: 'timeout'});
  expect(await client.reader.ping(signal)).toMatchObject({user: userInfo().username, clockOffsetMs: 0});
});
