// Runs one web service in this process until it is stopped.

import {HpchaError} from '../base/core/error.ts';
import {type WebService, type WebServiceName, webServices} from '../base/core/web/services.ts';
import {keepHeapSmall} from '../base/system/keep-heap-small.ts';
import {t} from '../base/text/phrases.ts';
import {buildApp} from './app/build-app.ts';
import {listenOn} from './app/listen.ts';
import type {AppDeps, RegisterService} from './app/web-app.ts';
import {errorFields, makeWebLog} from './app/web-log.ts';
import {configureOutgoing} from './outgoing.ts';
import {serviceRedis} from './redis.ts';
import {loadWebSettings, readCredentialsFrom} from './settings.ts';

/** Each process loads only its own service, so Jobs has no SQL code and Auth has no upload code. */
export type ServiceLoaders = Readonly<Partial<Record<WebServiceName, () => Promise<RegisterService>>>>;

export type ServeIo = {
  readonly stdout: (text: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly signal: AbortSignal;
};

/**
 * Resolves to 0 after a graceful stop. If the service cannot work, rejects with `usage` or `config` before it listens.
 */
export async function serve(loaders: ServiceLoaders, name: string, settingsFile: string, io: ServeIo): Promise<number> {
  const service = serviceNamed(name);
  // The other services are idle between requests, and V8 then shrinks their heaps.
  if (service.name === 'realtime') keepHeapSmall();
  const settings = await loadWebSettings(settingsFile);
  const register = await loaders[service.name]?.();
  if (register === undefined) {
    throw new HpchaError({code: 'missing', where: `serve ${name}`, what: 'this build does not include that service'});
  }
  const now = (): number => Date.now();
  const log = makeWebLog(io.stdout, {service: service.name, node: settings.node, now});
  const credential = readCredentialsFrom(io.env['CREDENTIALS_DIRECTORY']);
  // The services that only serve pages open no outgoing connections.
  if (service.kind !== 'pages')
    for (const error of await configureOutgoing(settings, credential))
      log('error', 'outgoing-setting-ignored', errorFields(error));
  const redis = await serviceRedis(settings.redis, credential, log);
  const deps: AppDeps = {now, write: io.stdout, redis: redis.open, credential, signal: io.signal};
  // An uncaught exception is a bug. It is logged, and systemd restarts the service.
  process.on('uncaughtException', (error) => {
    log('error', 'bug', errorFields(error));
    process.exit(70);
  });
  try {
    const app = await buildApp(service, settings, deps, register);
    const {stop} = await listenOn(app, settings.listen, service.port, await credential('internal_tls'));
    log('info', 'listening', {addresses: settings.listen, port: service.port});
    await aborted(io.signal);
    log('info', 'stopping');
    await stop();
    log('info', 'stopped');
    return 0;
  } finally {
    redis.end();
  }
}

function serviceNamed(name: string): WebService {
  const found = webServices.find((one) => one.name === name);
  if (found !== undefined) return found;
  throw new HpchaError({
    code: 'usage',
    where: 'serve',
    what: t('unknown web service {name}', {name}),
    hint: t('one of {names}', {names: webServices.map((one) => one.name).join(', ')}),
  });
}

function aborted(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), {once: true}));
}
