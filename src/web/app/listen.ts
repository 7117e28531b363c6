// The server below an app: listens on every address of the settings, bounds requests and slow bodies, ends in order.

import {createServer, type Server, Socket} from 'node:net';
import type {FastifyRequest} from 'fastify';
import {HpchaError} from '../../core/error.ts';
import type {WebServiceName} from '../../core/web/services.ts';
import {bodyBytesOf} from '../../core/web/services.ts';
import type {WebApp} from './web-app.ts';

// How much and how long a request may be, by service: what is not bounded here is bounded by nobody.

export type ServiceLimits = {
  /** Bytes of a body that is parsed; streams of uploads have limits of their own. */
  readonly bodyBytes: number;
  /** Within this a request has to have arrived in full; 0: no limit (an upload of 50 GB), silence is bounded instead. */
  readonly requestMs: number;
  /** A connection on which nothing moves for so long is ended; 0: never (sockets with pings of their own). */
  readonly silentMs: number;
  /** Requests of one address in ten seconds. nginx limits sooner; this bounds who reaches the port without it. */
  readonly perTenSeconds: number;
};

const ordinary: Omit<ServiceLimits, 'bodyBytes'> = {requestMs: 10_000, silentMs: 120_000, perTenSeconds: 3000};

const special: Readonly<Partial<Record<WebServiceName, Partial<typeof ordinary>>>> = {
  jobs: {requestMs: 30_000},
  files: {requestMs: 0},
  realtime: {silentMs: 0},
};

export function limitsOf(service: WebServiceName): ServiceLimits {
  return {bodyBytes: bodyBytesOf(service), ...ordinary, ...special[service]};
}

/** Until the headers are there: slow-header attacks hold a connection, nothing else. */
export const headersMs = 5000;
/** Longer than nginx keeps its connections to upstreams (60 s): the side that sends must be the one that closes. */
export const keepAliveMs = 75_000;
/** How often Node looks for requests that are too slow. */
export const slowCheckMs = 1000;
/** Requests that are under way when the service is told to stop get this long. */
export const stopGraceMs = 8000;

/** Resolves once all addresses listen. Rejects with `config` naming the address that cannot be had. */
export async function listenOn(
  app: WebApp,
  addresses: readonly string[],
  port: number,
): Promise<{readonly stop: () => Promise<void>}> {
  const [first, ...others] = addresses;
  const doors: Server[] = [];
  const stop = async (): Promise<void> => {
    for (const door of doors) door.close();
    const hard = setTimeout(() => app.server.closeAllConnections(), stopGraceMs);
    await app.close();
    clearTimeout(hard);
  };
  try {
    await app.listen({host: first ?? '127.0.0.1', port});
    // One HTTP server with several doors: its time limits, upgrades and its end hold for all of them.
    for (const host of others) doors.push(await openDoor(app, host, port));
  } catch (cause) {
    await stop();
    throw new HpchaError({
      code: 'config',
      where: `port ${port}`,
      what: `cannot listen: ${cause instanceof Error ? cause.message : String(cause)}`,
      hint: 'another process has the port, or the address is not on this controller',
      cause,
    });
  }
  return {stop};
}

function openDoor(app: WebApp, host: string, port: number): Promise<Server> {
  return new Promise((resolve, reject) => {
    const door = createServer((socket) => app.server.emit('connection', socket));
    door.once('error', reject);
    door.listen({host, port}, () => resolve(door));
  });
}

// Bodies that do not come: of requests that were refused already, of services whose uploads may take as long as they take.

/** Long enough to read the refusal; whoever goes on sending after it is cut off. */
const refusedMs = 1000;
/** A body that is no upload is some kilobytes. */
const ordinaryMs = 10_000;
/** An upload that brings less than this in so long is none: it would hold its process and its place for ever (tus goes on later). */
const uploadWindowMs = 60_000;
const uploadBytes = 32 * 1024;
const uploadType = 'application/offset+octet-stream';

/**
 * Ends connections whose body nobody needs any more, and, where the service has no limit of its own for whole requests, those whose body
 * comes too slowly. Node's own limit is one for all routes of a server, so it cannot tell an upload from a form.
 */
export function boundSlowBodies(app: WebApp, limits: ServiceLimits): void {
  app.addHook('onRequest', async (request) => {
    if (limits.requestMs !== 0 || !hasBody(request)) return;
    if (request.headers['content-type'] === uploadType) watchUpload(request);
    else endUnlessComplete(request, ordinaryMs);
  });
  app.addHook('onResponse', async (request) => {
    if (hasBody(request) && !request.raw.complete) endUnlessComplete(request, refusedMs);
  });
}

/** Of a request that was injected there is no connection to end. */
function hasBody({headers, raw}: FastifyRequest): boolean {
  if (!(raw.socket instanceof Socket)) return false;
  return headers['transfer-encoding'] !== undefined || (headers['content-length'] ?? '0') !== '0';
}

function endUnlessComplete({raw}: FastifyRequest, ms: number): void {
  const timer = setTimeout(() => {
    if (!raw.complete) raw.socket.destroy();
  }, ms);
  atItsEnd(raw, () => clearTimeout(timer));
}

function watchUpload({raw}: FastifyRequest): void {
  const {socket} = raw;
  let before = socket.bytesRead;
  const timer = setInterval(() => {
    if (raw.complete) clearInterval(timer);
    else if (socket.bytesRead - before < uploadBytes) socket.destroy();
    before = socket.bytesRead;
  }, uploadWindowMs);
  atItsEnd(raw, () => clearInterval(timer));
}

/** Listens at the request, not at its connection: nginx sends thousands of requests over one, and each would leave its listener there. */
function atItsEnd(raw: FastifyRequest['raw'], act: () => void): void {
  raw.once('end', act);
  raw.once('close', act);
}
