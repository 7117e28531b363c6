// HTTPS requests between controllers, authenticated in both directions by the cluster's own CA.

import {Agent, request} from 'node:https';
import type {Credentials} from './runtime.ts';

export type HttpRequest = {
  readonly address: string;
  readonly port: number;
  readonly method: 'GET' | 'PUT' | 'POST';
  readonly path: string;
  readonly body?: Buffer | string;
  readonly timeoutMs: number;
};

export type HttpResponse = {readonly status: number; readonly body: Buffer};

export type HttpClient = (request: HttpRequest) => Promise<HttpResponse>;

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
