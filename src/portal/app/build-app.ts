// Builds the Fastify app of a web service: what all eight services have in common, plus the service's own routes.

import {randomBytes} from 'node:crypto';
import cookie from '@fastify/cookie';
import helmet from '@fastify/helmet';
import rateLimit from '@fastify/rate-limit';
import swagger from '@fastify/swagger';
import {fastify} from 'fastify';
import {storedJson} from '../../base/core/json.ts';
import type {WebService} from '../../base/core/web/services.ts';
import {version} from '../../version.ts';
import {decorateCaller, makeGate} from '../session/gate.ts';
import {cachedStatus, makeVerifyToken, statusFromRedis} from '../session/verify-token.ts';
import type {WebSettings} from '../settings.ts';
import {makeErrorHandler} from './error-body.ts';
import {makeHealth} from './health.ts';
import {headersMs, keepAliveMs, limitsOf, slowCheckMs} from './listen.ts';
import {logRequests} from './request-log.ts';
import {securityHeaders} from './security-headers.ts';
import {boundSlowBodies} from './slow-bodies.ts';
import type {AppDeps, RegisterService, WebApp, WebContext, ZodTypes} from './web-app.ts';
import {serveHealth} from './web-app.ts';
import {errorFields, makeWebLog} from './web-log.ts';
import {WebRefusal} from './web-refusal.ts';
import {compileZod, documentedSchema} from './zod-schemas.ts';

/** Returns an app that is ready for `listen` or `inject`. Rejects if the service could not be set up. */
export async function buildApp(
  service: WebService,
  settings: WebSettings,
  deps: AppDeps,
  register: RegisterService,
): Promise<WebApp> {
  const app = bareApp(service, settings);
  const log = makeWebLog(deps.write, {service: service.name, node: settings.node, now: deps.now});
  const context = makeContext(app, service, settings, deps, log);
  app.setValidatorCompiler(compileZod);
  // Responses are typed, so they are not validated again. Only plans and runs contain bilingual phrases, so the long
  // lists of jobs and files skip the search for them.
  const toJson = service.name === 'metrics' ? storedJson : JSON.stringify;
  app.setSerializerCompiler(() => (data) => toJson(data));
  app.setErrorHandler(makeErrorHandler({service: service.name, node: settings.node, log}));
  app.setNotFoundHandler(() => {
    throw new WebRefusal('not-found');
  });
  decorateCaller(app);
  skipAbandoned(app);
  await addPlugins(app, service);
  app.addHook('onRequest', async (_request, reply) => void reply.header('x-hpcha-node', settings.node));
  app.addHook('onSend', async (_request, reply) => {
    if (service.kind !== 'pages' && !reply.hasHeader('cache-control')) void reply.header('cache-control', 'no-store');
  });
  boundSlowBodies(app, limitsOf(service.name));
  logRequests(app, log);
  // `/health` is kept for monitoring that was written for the replaced services.
  const names = service.kind === 'pages' ? ['healthz'] : ['healthz', 'health'];
  serveHealth(
    app,
    context.health,
    names.flatMap((name) => [`/${name}`, `${service.path}/${name}`]),
  );
  if (service.kind !== 'pages') serveOpenApi(app, service);
  await app.register(async (scope: WebApp) => register(scope, context), {prefix: service.path});
  await app.ready();
  return app;
}

/**
 * Drops a request whose client has already disconnected. For all others, reading the remote address here makes Node
 * cache it. The rate limiter reads it after the session lookup, and would throw if the client had left in between.
 */
function skipAbandoned(app: WebApp): void {
  app.addHook('onRequest', async ({raw}, reply) => {
    if (raw.socket.remoteAddress !== undefined) return;
    reply.hijack();
    raw.socket.destroy();
  });
}

function noDefaultCompiler(): never {
  throw new Error('a route was added before the schema compilers were set');
}

function bareApp(service: WebService, settings: WebSettings): WebApp {
  const limits = limitsOf(service.name);
  const app = fastify({
    logger: false,
    // Without these, Fastify loads Ajv and fast-json-stringify, although buildApp replaces both.
    schemaController: {compilersFactory: {buildValidator: noDefaultCompiler, buildSerializer: noDefaultCompiler}},
    // Auth waits for its tables and for Redis. After a total power outage, that exceeds the default of ten seconds.
    pluginTimeout: 120_000,
    bodyLimit: limits.bodyBytes,
    requestTimeout: limits.requestMs,
    connectionTimeout: limits.silentMs,
    keepAliveTimeout: keepAliveMs,
    forceCloseConnections: 'idle',
    return503OnClosing: true,
    // Only the nginx on this controller and on its peers may set the forwarding headers.
    trustProxy: ['127.0.0.1', '::1', ...settings.controllers.map(({address}) => address)],
    genReqId: () => randomBytes(8).toString('hex'),
    // A request ID chosen by the client would end up in our log.
    requestIdHeader: false,
    routerOptions: {maxParamLength: 512, ignoreTrailingSlash: true},
    http: {headersTimeout: headersMs, connectionsCheckingInterval: slowCheckMs, maxHeaderSize: 16 * 1024},
  });
  return app.withTypeProvider<ZodTypes>();
}

function makeContext(
  app: WebApp,
  service: WebService,
  settings: WebSettings,
  deps: AppDeps,
  log: WebContext['log'],
): WebContext {
  const {now} = deps;
  const verify = makeVerifyToken({tokenKey: settings.tokenKey, cluster: settings.cluster, now});
  const status =
    deps.sessionStatus ??
    cachedStatus(
      (claims) => statusFromRedis(deps.redis())(claims),
      now,
      (error) => log('warning', 'sessions-not-asked', errorFields(error)),
    );
  return {
    now,
    redis: deps.redis,
    credential: deps.credential,
    signal: deps.signal,
    service,
    settings,
    log,
    verify,
    sessionStatus: status,
    gate: makeGate({verify, sessionStatus: status, origins: settings.origins}),
    health: makeHealth({service: service.name, version, node: settings.node}, now),
    root: app,
  };
}

async function addPlugins(app: WebApp, service: WebService): Promise<void> {
  await app.register(helmet, securityHeaders(service.kind));
  await app.register(cookie);
  await app.register(rateLimit, {
    global: true,
    max: limitsOf(service.name).perTenSeconds,
    timeWindow: 10_000,
    cache: 5000,
    addHeaders: {'x-ratelimit-limit': false, 'x-ratelimit-remaining': false, 'x-ratelimit-reset': false},
    errorResponseBuilder: (_request, {ttl}) => {
      const seconds = Math.max(1, Math.ceil(ttl / 1000));
      return new WebRefusal('too-many-requests', {seconds}, {retryAfterSeconds: seconds});
    },
  });
  await app.register(swagger, {
    openapi: {
      openapi: '3.1.0',
      info: {title: `hpcha ${service.name}`, version},
      components: {
        securitySchemes: {bearer: {type: 'http', scheme: 'bearer', bearerFormat: 'JWT'}},
      },
    },
    transform: ({schema, url}) => ({schema: documentedSchema(schema), url}),
  });
}

function serveOpenApi(app: WebApp, service: WebService): void {
  app.get(`${service.path}/openapi.json`, {schema: {hide: true}}, async (_request, reply) =>
    reply.header('cache-control', 'public, max-age=300').send(app.swagger()),
  );
}
