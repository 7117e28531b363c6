// httpRequest against a server on loopback.

import {once} from 'node:events';
import {createServer} from 'node:http';
import {afterAll, expect, it} from 'vitest';
import {httpRequest} from '../../src/base/system/http-request.ts';

const routes = {
  '/echo': (request, response) => request.pipe(response.writeHead(201, {'x-method': request.method})),
  '/moved': (_, response) => response.writeHead(302, {location: '/echo'}).end(),
  '/long': (_, response) => response.end('x'.repeat(2000)),
  '/stalls': (_, response) => response.write('start'),
};
const server = createServer((request, response) => routes[request.url](request, response)).listen(0, '127.0.0.1');
await once(server, 'listening');
afterAll(() => server.close().closeAllConnections());
const send = (path, options) =>
  httpRequest(`http://127.0.0.1:${server.address().port}${path}`, {timeoutMs: 10_000, ...options});

it('returns the status, the headers and the body, and follows no redirect', async () => {
  const {status, headers, body} = await send('/echo', {method: 'POST', body: '한글'});
  expect([status, headers['x-method'], body.toString()]).toEqual([201, 'POST', '한글']);
  expect((await send('/moved')).status).toBe(302);
});

it('rejects a response that is too long or stalls, unless its start is enough', async () => {
  await expect(send('/long', {maxBytes: 1000})).rejects.toMatchObject({kind: 'too-large'});
  await expect(send('/stalls', {timeoutMs: 300})).rejects.toMatchObject({kind: 'timeout'});
  expect((await send('/stalls', {maxBytes: 2, acceptsPartialBody: true})).body.toString()).toBe('start');
});
