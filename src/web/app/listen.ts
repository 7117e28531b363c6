// Listens on every configured address with one HTTP server, and shuts it down gracefully.

import {createServer, type Server, Socket} from 'node:net';
import type {FastifyRequest} from 'fastify';
import {HpchaError} from '../../core/error.ts';
import type {WebServiceName} from '../../core/web/services.ts';
import {bodyBytesOf} from '../../core/web/services.ts';
import type {WebApp} from './web-app.ts';

/** The size and time limits of a service's requests. */
export type ServiceLimits = {
  /** The maximum size of a parsed body. Upload streams have their own limits. */
  readonly bodyBytes: number;
  /**
   * The time in which a request must arrive completely. 0 means no limit, for a 50 GB upload, and `silentMs` still
   * applies.
   */
  readonly requestMs: number;
  /** An idle connection is closed after this time. 0 means never, for sockets that have their own pings. */
  readonly silentMs: number;
  /** Requests per client address in ten seconds. nginx has a lower limit, so this one is for clients that bypass it. */
  readonly perTenSeconds: number;
};

const defaultLimits: Omit<ServiceLimits, 'bodyBytes'> = {requestMs: 10_000, silentMs: 120_000, perTenSeconds: 3000};

const limitOverrides: Readonly<Partial<Record<WebServiceName, Partial<typeof defaultLimits>>>> = {
  jobs: {requestMs: 30_000},
  files: {requestMs: 0},
  realtime: {silentMs: 0},
};

export function limitsOf(service: WebServiceName): ServiceLimits {
  return {bodyBytes: bodyBytesOf(service), ...defaultLimits, ...limitOverrides[service]};
}

/** The time limit for the headers, against slow-header attacks. */
export const headersMs = 5000;
/** Longer than nginx keeps its upstream connections (60 s), because the sending side must be the one that closes. */
export const keepAliveMs = 75_000;
/** How often Node checks for requests that have exceeded their time limit. */
export const slowCheckMs = 1000;
/** The grace period for requests in progress when the service stops. */
export const stopGraceMs = 8000;

/** Resolves once all addresses are listening. Rejects with `config` if one cannot be bound. */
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
    // All listeners feed one HTTP server, so its timeouts, upgrades and shutdown apply to all of them.
    for (const host of others) doors.push(await openListener(app, host, port));
  } catch (cause) {
    await stop();
    throw new HpchaError({
      code: 'config',
      where: `port ${port}`,
      what: `cannot listen: ${cause instanceof Error ? cause.message : String(cause)}`,
      hint: 'check whether another process uses the port, and whether the address is configured on this controller',
      cause,
    });
  }
  return {stop};
}

function openListener(app: WebApp, host: string, port: number): Promise<Server> {
  return new Promise((resolve, reject) => {
    const door = createServer((socket) => app.server.emit('connection', socket));
    door.once('error', reject);
    door.listen({host, port}, () => resolve(door));
  });
}

/** The time a client has to read a refusal. If it is still sending its body after that, it is disconnected. */
const refusedMs = 1000;
/** The time limit for a body that is not an upload, which is only a few kilobytes. */
const bodyTimeoutMs = 10_000;
/**
 * An upload slower than `uploadBytes` per window is closed, or it could hold its helper process forever. tus can resume
 * it later.
 */
const uploadWindowMs = 60_000;
const uploadBytes = 32 * 1024;
const uploadType = 'application/offset+octet-stream';

/**
 * Closes connections that keep sending the body of a refused request. If the service has no limit for whole requests,
 * also closes those whose body arrives too slowly. Node's own limit applies to all routes of a server, so it cannot
 * distinguish an upload from a form.
 */
export function boundSlowBodies(app: WebApp, limits: ServiceLimits): void {
  app.addHook('onRequest', async (request) => {
    if (limits.requestMs !== 0 || !hasBody(request)) return;
    if (request.headers['content-type'] === uploadType) watchUpload(request);
    else closeIfIncomplete(request, bodyTimeoutMs);
  });
  app.addHook('onResponse', async (request) => {
    if (hasBody(request) && !request.raw.complete) closeIfIncomplete(request, refusedMs);
  });
}

/** An injected request has no connection to close. */
function hasBody({headers, raw}: FastifyRequest): boolean {
  if (!(raw.socket instanceof Socket)) return false;
  return headers['transfer-encoding'] !== undefined || (headers['content-length'] ?? '0') !== '0';
}

function closeIfIncomplete({raw}: FastifyRequest, ms: number): void {
  const timer = setTimeout(() => {
    if (!raw.complete) raw.socket.destroy();
  }, ms);
  onFinished(raw, () => clearTimeout(timer));
}

function watchUpload({raw}: FastifyRequest): void {
  const {socket} = raw;
  let before = socket.bytesRead;
  const timer = setInterval(() => {
    if (raw.complete) clearInterval(timer);
    else if (socket.bytesRead - before < uploadBytes) socket.destroy();
    before = socket.bytesRead;
  }, uploadWindowMs);
  onFinished(raw, () => clearInterval(timer));
}

/**
 * Listens on the request, not on its connection: nginx sends thousands of requests over one connection, and each would
 * leave a listener there.
 */
function onFinished(raw: FastifyRequest['raw'], act: () => void): void {
  raw.once('end', act);
  raw.once('close', act);
}
