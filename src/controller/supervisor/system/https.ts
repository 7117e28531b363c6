// HTTPS requests between controllers, authenticated in both directions by the cluster's own CA.

import {once} from 'node:events';
import {Agent, createServer} from 'node:https';
import {buffer} from 'node:stream/consumers';
import {httpRequest} from '../../../base/system/http-request.ts';
import {errorText} from '../runtime.ts';
import type {Credentials, HttpClient, HttpHandler} from './system.ts';

export function createHttpsClient(credentials: Credentials): HttpClient {
  const agent = new Agent({...credentials, keepAlive: true, maxFreeSockets: 4});
  return ({address, port, method, path, body, timeoutMs}) =>
    httpRequest(`https://${address}:${port}${path}`, {
      agent,
      method,
      body,
      timeoutMs,
      maxBytes: Number.POSITIVE_INFINITY,
    }).catch((cause: unknown) => {
      throw new Error(`${address}:${port}: ${errorText(cause)}`, {cause});
    });
}

/** It listens on all addresses, so that it can start before the network is configured. */
export async function serveHttps(port: number, credentials: Credentials, handle: HttpHandler): Promise<void> {
  const server = createServer({...credentials, requestCert: true, rejectUnauthorized: true}, (received, response) => {
    buffer(received)
      .then((body) => handle({method: received.method ?? '', path: received.url ?? '', body}))
      .catch((thrown: unknown) => ({status: 500, body: Buffer.from(errorText(thrown))}))
      .then(({status, body}) => response.writeHead(status).end(body));
  });
  server.keepAliveTimeout = 120_000;
  await once(server.listen(port, '0.0.0.0'), 'listening');
}
