// Proxies a browser to its user's session: terminals and desktops over a WebSocket, and an app's own pages over HTTP.

import type {EventEmitter} from 'node:events';
import {Agent, type IncomingMessage} from 'node:http';
import type {Socket} from 'node:net';
import type {WebSocket} from '@fastify/websocket';
import websocket from '@fastify/websocket';
import type {FastifyReply, FastifyRequest} from 'fastify';
import {createProxyServer} from 'http-proxy-3';
import * as z from 'zod';
import type {AppAddressing} from '../../base/core/web/app-ports.ts';
import {heartbeatMs} from '../../base/core/web/apps.ts';
import {retry} from '../../base/system/retry.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {callerOf} from '../session/gate.ts';
import type {Claims} from '../session/verify-token.ts';
import {type AppSite, admitToApp, appsPageFor} from './app-gate.ts';
import {appCookiesIn, confineResponse} from './confine.ts';
import {addEntryRoutes} from './entry.ts';
import {makeGrants} from './grants.ts';
import {randomIdSchema} from './requests.ts';
import {openTunnel, routeSchema, type SessionRoute} from './tunnel.ts';

/**
 * Routes are cached, because a page makes many requests and each lookup needs a helper. A stale route grants no access.
 */
const routeRetainedMs = 600_000;
const signOutPollMs = 2000;
/** After this time the browser must authenticate again. */
const maxLifetimeMs = 12 * 3_600_000;
const maxSocketsPerUser = 100;
const params = z.object({id: randomIdSchema});

export async function addSessionProxy(
  app: WebApp,
  context: WebContext,
  ask: AsHelper,
  apps: AppAddressing,
): Promise<void> {
  const site: AppSite = {context, apps, grants: apps.domain === undefined ? null : await makeGrants(context)};
  const routes = new Map<string, SessionRoute>();
  const routeFor = async (request: FastifyRequest, isHttp: boolean): Promise<SessionRoute> => {
    const id = sessionIdOf(request);
    const whose = ask.change(request);
    const key = `${whose.unix} ${callerOf(request).claims.role} ${id}`;
    const route = routes.get(key) ?? (await ask.client.ask(whose, {kind: 'session-route', id}, routeSchema));
    if (!routes.has(key)) setTimeout(() => routes.delete(key), routeRetainedMs).unref();
    routes.set(key, route);
    if ((route.serve === 'http') !== isHttp) throw new WebRefusal('session-unknown');
    return route;
  };
  const viewers = new Map<WebSocket, string>();
  await app.register(websocket, {options: {maxPayload: 1024 * 1024, perMessageDeflate: false}});
  app.get(
    '/sessions/:id/socket',
    {websocket: true, onRequest: context.gate.requireSocketUser, schema: {hide: true}},
    async (viewer, request) => {
      const {claims} = callerOf(request);
      const heartbeat = setInterval(() => viewer.send(Buffer.alloc(0)), heartbeatMs);
      viewers.set(viewer, claims.sub);
      viewer.once('close', () => {
        clearInterval(heartbeat);
        viewers.delete(viewer);
      });
      try {
        if ([...viewers.values()].filter((each) => each === claims.sub).length > maxSocketsPerUser)
          throw new WebRefusal('helper-busy');
        const [route] = await Promise.all([routeFor(request, false), untilSignedIn(context, claims, viewer)]);
        const tunnel = await openTunnel(route);
        closeOnSignOut(context, claims, tunnel);
        bridge(viewer, tunnel);
      } catch (thrown) {
        if (!(thrown instanceof WebRefusal)) throw thrown;
        viewer.close(4000 + thrown.status, thrown.refusal);
      }
    },
  );
  // Runs as a hook, so that the body and a protocol upgrade are forwarded before Fastify reads them.
  const forward = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply | undefined> => {
    const admission = await admitToApp(site, request, sessionIdOf(request));
    if ('redirect' in admission) return reply.redirect(admission.redirect, 307);
    const route = admission.route ?? (await routeFor(request, true));
    const tunnel = await openTunnel(route);
    closeOnSignOut(context, callerOf(request).claims, tunnel);
    request.raw.url = request.url.slice(context.service.path.length);
    if (route.stripPath) request.raw.url = request.url.replace(/^\/app\/\w+/, '');
    proxyRequest(request, reply.hijack(), tunnel, apps.domain === undefined);
    return undefined;
  };
  await app.register(async (pages: WebApp) => {
    pages.setErrorHandler((thrown, request, reply) => {
      const appsPage = appsPageFor(site, request, thrown);
      if (appsPage === undefined) throw thrown;
      return reply.redirect(appsPage, 303);
    });
    addEntryRoutes(pages, site, (request) => routeFor(request, true));
    for (const path of ['/app/:id', '/app/:id/*'])
      pages.all(path, {onRequest: forward, config: {streamsBody: true}, schema: {hide: true}}, () => undefined);
  });
}

function sessionIdOf(request: FastifyRequest): string {
  const id = params.safeParse(request.params).data?.id;
  if (id === undefined) throw new WebRefusal('session-unknown');
  return id;
}

/** A shell is not read-only access, so during a Redis failover it waits until the session is confirmed to be valid. */
async function untilSignedIn({sessionStatus}: WebContext, claims: Claims, viewer: WebSocket): Promise<void> {
  const status = await retry(() => sessionStatus(claims), {
    until: (now) => now === 'valid' || now === 'ended' || viewer.readyState !== viewer.OPEN,
    pauseMs: 250,
  });
  if (status !== 'valid') throw new WebRefusal('session-ended');
}

function closeOnSignOut({sessionStatus, now, signal}: WebContext, claims: Claims, tunnel: Socket): void {
  const since = now();
  const timer = setInterval(async () => {
    if (signal.aborted || now() - since > maxLifetimeMs || (await sessionStatus(claims)) === 'ended') tunnel.destroy();
  }, signOutPollMs);
  tunnel.once('close', () => clearInterval(timer));
}

/** Connects both sides with backpressure in each direction. */
function bridge(viewer: WebSocket, tunnel: Socket): void {
  tunnel.on('data', (data: Buffer) => {
    tunnel.pause();
    viewer.send(data, () => tunnel.resume());
  });
  viewer.on('message', (data: Buffer) => {
    if (data.length > 0 && !tunnel.write(data)) viewer.pause();
  });
  tunnel
    .on('drain', () => viewer.resume())
    .once('close', () => viewer.close())
    .resume();
  viewer.once('close', () => tunnel.destroy());
  if (viewer.readyState !== viewer.OPEN) tunnel.destroy();
}

function proxyRequest(
  request: FastifyRequest,
  {raw: response}: FastifyReply,
  tunnel: Socket,
  isOriginReused: boolean,
): void {
  const {raw, ws} = request;
  const confine = ({headers}: IncomingMessage): void => confineResponse(headers, isOriginReused);
  raw.headers.cookie = appCookiesIn(raw.headers.cookie);
  if (callerOf(request).via === 'bearer') delete raw.headers.authorization;
  for (const name of response.getHeaderNames()) response.removeHeader(name);
  // The peer is our own nginx, and an app may take a long time to respond.
  raw.socket.setTimeout(0);
  const agent = Object.assign(new Agent(), {createConnection: () => tunnel});
  const proxy = createProxyServer({target: 'http://session', agent});
  proxy.on('proxyRes', confine);
  proxy.on('proxyReqWs', (sent) => sent.prependListener('upgrade', confine).prependListener('response', confine));
  proxy.on('error', () => (ws || response.headersSent ? raw.socket.destroy() : response.writeHead(502).end()));
  const browser: EventEmitter = ws ? raw.socket : response;
  browser.once('close', () => tunnel.destroy());
  if (raw.socket.destroyed) tunnel.destroy();
  else if (ws) {
    tunnel.once('close', () => raw.socket.destroySoon());
    proxy.ws(raw, raw.socket, Buffer.alloc(0));
  } else proxy.web(raw, response);
}
