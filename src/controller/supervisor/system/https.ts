// HTTPS requests between controllers, authenticated in both directions by the cluster's own CA.

import {once} from 'node:events';
import {Agent, createServer, request} from 'node:https';
import {buffer} from 'node:stream/consumers';
import {errorText} from '../runtime.ts';
import type {Credentials, HttpClient, HttpHandler} from './system.ts';

export function createHttpsClient(credentials: Credentials): HttpClient {
  const agent = new Agent({...credentials, keepAlive: true, maxFreeSockets: 4});
  return ({address, port, method, path, body, timeoutMs}) =>
    new Promise((resolve, reject) => {
      const fail = (error: Error): void => {
        const reason = error.name === 'AbortError' ? 'timed out' : error.message;
        reject(new Error(`${address}:${port}: ${reason}`, {cause: error}));
      };
      const options = {agent, host: address, port, method, path, signal: AbortSignal.timeout(timeoutMs)};
      const sent = request(options, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('error', fail);
        response.on('end', () => resolve({status: response.statusCode ?? 0, body: Buffer.concat(chunks)}));
      });
      sent.on('error', fail);
      sent.end(body);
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
