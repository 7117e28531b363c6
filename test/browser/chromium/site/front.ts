// One loopback port in front of all services, as nginx shows them, and what can go wrong on the way: nobody answers, an answer is lost, a socket is cut.

import {createServer, type IncomingMessage, type ServerResponse} from 'node:http';
import type {AddressInfo, Socket} from 'node:net';
import {type WebServiceName, webServices} from '../../../../src/base/core/web/services.ts';
import type {WebApp} from '../../../../src/portal/app/web-app.ts';

export type Seen = {readonly method: string; readonly path: string; readonly status: number};

/** `refused`: the service never hears of it; `unanswered`: it is carried out, and nobody learns of it. */
export type Fault = {
  readonly method: string;
  readonly path: RegExp;
  readonly how: 'refused' | 'unanswered';
  times: number;
};

export type Front = {
  readonly origin: string;
  readonly port: number;
  /** Every request to a service of the API, in the order in which they were answered. */
  readonly seen: Seen[];
  /** These services answer on no controller. */
  readonly away: Set<WebServiceName>;
  readonly faults: Fault[];
  /** So long passes before a service of the API hears of a request. */
  delayMs: number;
  readonly live: {
    /** All connections end, and none is let in until `false`. */
    readonly cut: (isCut: boolean) => void;
    /** Nothing more comes, connections stay open. */
    readonly silence: (isSilent: boolean) => void;
    /** So long passes before whoever connects is heard. */
    readonly slow: (ms: number) => void;
    /** Connections that were let in since the start. */
    readonly opened: () => number;
  };
  readonly serve: (services: ReadonlyMap<WebServiceName, WebApp>) => void;
  readonly close: () => Promise<void>;
};

/** What nginx says where no controller answers (templates/web/nginx.conf.eta). */
const unavailable = {code: 'unavailable', where: 'nginx', what: 'this service does not respond on any controller'};

export async function openFront(port = 0): Promise<Front> {
  let services: ReadonlyMap<WebServiceName, WebApp> = new Map();
  const sockets = new Set<Socket>();
  const live = {isCut: false, isSilent: false, slowMs: 0, opened: 0};
  const server = createServer({requestTimeout: 0}, (request, response) => void pass(request, response));
  const pass = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const path = (request.url ?? '/').split('?')[0] ?? '/';
    const name = serviceAt(path);
    const app = services.get(name);
    const method = request.method ?? 'GET';
    if (path.startsWith('/api/')) {
      response.once('finish', () => front.seen.push({method, path, status: response.statusCode}));
      if (front.delayMs > 0) await new Promise((resolve) => setTimeout(resolve, front.delayMs));
    }
    const fault = front.faults.find((one) => one.times > 0 && one.method === method && one.path.test(path));
    if (fault !== undefined) fault.times -= 1;
    if (app === undefined || path.startsWith('/internal') || front.away.has(name) || fault?.how === 'refused') {
      request.resume();
      response.writeHead(503, {'content-type': 'application/json', 'retry-after': '2'});
      response.end(JSON.stringify({error: unavailable}));
      return;
    }
    if (fault?.how === 'unanswered') muffle(response);
    request.headers['x-forwarded-for'] = request.socket.remoteAddress ?? '';
    app.server.emit('request', request, response);
  };
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    if (serviceAt(request.url ?? '/') === 'jobs')
      return services.get('jobs')?.server.emit('upgrade', request, socket, head);
    const realtime = services.get('realtime');
    if (live.isCut || realtime === undefined || front.away.has('realtime')) return socket.destroy();
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    hearUnless(socket, () => live.isSilent);
    request.headers['x-forwarded-for'] = request.socket.remoteAddress ?? '';
    setTimeout(() => {
      live.opened += 1;
      realtime.server.emit('upgrade', request, socket, head);
    }, live.slowMs);
    return undefined;
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const used = (server.address() as AddressInfo).port;
  const front: Front = {
    // Browsers take `localhost` for a safe place: the session's cookies are kept without TLS.
    origin: `http://localhost:${used}`,
    port: used,
    seen: [],
    away: new Set(),
    faults: [],
    delayMs: 0,
    live: {
      cut: (isCut) => {
        live.isCut = isCut;
        if (isCut) for (const socket of sockets) socket.destroy();
      },
      silence: (isSilent) => {
        live.isSilent = isSilent;
      },
      slow: (ms) => {
        live.slowMs = ms;
      },
      opened: () => live.opened,
    },
    serve: (given) => {
      services = given;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const socket of sockets) socket.destroy();
        server.closeAllConnections();
      }),
  };
  return front;
}

function serviceAt(path: string): WebServiceName {
  const fits = webServices.filter((service) => path === service.path || path.startsWith(`${service.path}/`));
  const [longest] = fits.sort((a, b) => b.path.length - a.path.length);
  return longest?.name ?? 'dashboard';
}

/** The service does its work and writes its answer; nothing of it leaves. */
function muffle(response: ServerResponse): void {
  response.write = () => true;
  response.writeHead = () => response;
  response.end = () => response;
}

function hearUnless(socket: Socket, isSilent: () => boolean): void {
  const write = socket.write.bind(socket) as (...words: unknown[]) => boolean;
  socket.write = (...words: unknown[]): boolean => (isSilent() ? true : write(...words));
}
