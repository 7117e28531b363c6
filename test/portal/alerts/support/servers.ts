// A mail server and an HTTP server on the loopback interface, which stop when the test finishes.

import {once} from 'node:events';
import {createServer as createHttpServer, type IncomingHttpHeaders} from 'node:http';
import {createServer, type Server, type Socket} from 'node:net';
import {createInterface} from 'node:readline';
import {text} from 'node:stream/consumers';
import {onTestFinished} from 'vitest';

/** Resolves to the port. */
export async function listen(server: Server, address = '127.0.0.1'): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  await once(server.listen(0, address), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('the server has no port');
  return bound.port;
}

export type Request = {method: string; url: string; headers: IncomingHttpHeaders; body: string};

export async function httpServer(
  respond: (request: Request) => readonly [status: number, body: string] = () => [200, 'ok'],
  address = '127.0.0.1',
) {
  const requests: Request[] = [];
  const server = createHttpServer(async (incoming, response) => {
    const {method = '', url = '', headers} = incoming;
    const request = {method, url, headers, body: await text(incoming)};
    requests.push(request);
    const [status, body] = respond(request);
    response.writeHead(status).end(body);
  });
  return {origin: `http://${address}:${await listen(server, address)}`, requests, server};
}

/** Offers STARTTLS and then refuses it. `replies` overrides the reply to a command line. */
export async function mailServer({
  replies = {} as Record<string, string>,
  offersTls = true,
  greetAfterMs = 0,
  confirmAfterMs = 0,
} = {}) {
  const commands: string[] = [];
  const mails: string[] = [];
  const server = createServer((socket) => {
    let data: string | undefined;
    const reply = (line: string): void => void socket.write(`${line}\r\n`);
    const standard: Record<string, string> = {
      EHLO: offersTls ? '250-mock\r\n250 STARTTLS' : '250 mock',
      STARTTLS: '454 TLS not available',
      DATA: '354 go on',
    };
    setTimeout(() => reply('220 mock'), greetAfterMs);
    const lines = createInterface({input: socket, crlfDelay: Number.POSITIVE_INFINITY});
    lines.on('error', () => socket.destroy());
    lines.on('line', (line) => {
      if (data === undefined) {
        commands.push(line);
        if (line === 'DATA') data = '';
        reply(replies[line] ?? standard[line.split(' ')[0] ?? ''] ?? '250 ok');
      } else if (line === '.') {
        mails.push(data);
        data = undefined;
        setTimeout(() => reply('250 queued'), confirmAfterMs);
      } else data += `${line}\n`;
    });
  });
  return {smtp: {type: 'email', smtp_host: '127.0.0.1', smtp_port: await listen(server)}, commands, mails};
}
