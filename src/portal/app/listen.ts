// Listens on every configured address with one HTTP server, and shuts it down gracefully.

import {createServer, type Server} from 'node:tls';
import {HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import type {WebServiceName} from '../../base/core/web/services.ts';
import {maxBodyBytes} from '../../base/core/web/services.ts';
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
  /** If `requestMs` is 0, the time limit for a body that is not a stream. Such a body is at most `bodyBytes`. */
  readonly bodyMs: number;
  /** An idle connection is closed after this time. 0 means never, for sockets that have their own pings. */
  readonly silentMs: number;
  /** Requests per client address in ten seconds. nginx has a lower limit, so this one is for clients that bypass it. */
  readonly perTenSeconds: number;
};

const defaultLimits: Omit<ServiceLimits, 'bodyBytes'> = {
  requestMs: 10_000,
  bodyMs: 10_000,
  silentMs: 120_000,
  perTenSeconds: 3000,
};

const limitOverrides: Readonly<Partial<Record<WebServiceName, Partial<typeof defaultLimits>>>> = {
  // nginx passes an upload to an app on as slowly as the browser sends it.
  jobs: {requestMs: 0, bodyMs: 30_000},
  files: {requestMs: 0},
  realtime: {silentMs: 0},
};

export function limitsOf(service: WebServiceName): ServiceLimits {
  return {bodyBytes: maxBodyBytes(service), ...defaultLimits, ...limitOverrides[service]};
}

/** The time limit for the headers, against slow-header attacks. */
export const headersMs = 5000;
/** Longer than nginx keeps its upstream connections (60 s), because the sending side must be the one that closes. */
export const keepAliveMs = 75_000;
/** How often Node checks for requests that have exceeded their time limit. */
export const slowCheckMs = 1000;
/** The grace period for requests in progress when the service stops. */
export const stopGraceMs = 8000;

/**
 * The first address is the loopback one. The others are for other controllers, and use TLS with `identity`. Resolves
 * once all are listening, and rejects with `config` if one cannot be bound.
 */
export async function listenOn(
  app: WebApp,
  addresses: readonly string[],
  port: number,
  identity: Secret,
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
    for (const host of others) doors.push(await openListener(app, host, port, identity));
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

function openListener(app: WebApp, host: string, port: number, identity: Secret): Promise<Server> {
  const pem = identity.reveal();
  const options = {key: pem, cert: pem, minVersion: 'TLSv1.3', handshakeTimeout: headersMs, noDelay: true} as const;
  return new Promise((resolve, reject) => {
    const door = createServer(options, (socket) => app.server.emit('connection', socket));
    // Node leaves the connection open after a handshake has timed out.
    door.on('tlsClientError', (_error, socket) => socket.destroy());
    door.once('error', reject);
    door.listen({host, port}, () => resolve(door));
  });
}
