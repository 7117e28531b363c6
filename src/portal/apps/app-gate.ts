// Decides whether a request may reach a session's pages (docs/decisions/0033-one-origin-per-app-session.md).

import {unescape as decodePercents} from 'node:querystring';
import type {FastifyRequest} from 'fastify';
import {type AppAddressing, appPortsOf} from '../../base/core/web/app-ports.ts';
import {sessionsDirectoryName} from '../../base/core/web/apps.ts';
import type {WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {cookieValues} from '../session/cookies.ts';
import {admitCaller, bearerTokenIn, callerOf, changesApp} from '../session/gate.ts';
import type {Grants} from './grants.ts';
import {isSessionHostName, openingPath, originOfSession} from './session-origin.ts';
import type {SessionRoute} from './tunnel.ts';

/** `grants` is null unless sessions have host names. */
export type AppSite = {readonly context: WebContext; readonly apps: AppAddressing; readonly grants: Grants | null};

/** If `route` is null, the helper looks it up as the caller. */
export type Admission = {readonly redirect: string} | {readonly route: SessionRoute | null};

/** The origin that was requested. nginx takes the port from its own socket. Throws `not-found` on the portal's port. */
export function appOriginOf(request: FastifyRequest, apps: AppAddressing): URL {
  const url = URL.parse(`https://${request.headers.host}`);
  if (url === null || !appPortsOf(apps).includes(Number(url.port))) throw new WebRefusal('not-found');
  return url;
}

/** Whether the browser says that a page of another origin caused the request. Scripts cannot set this header. */
export function isStartedElsewhere({headers}: FastifyRequest): boolean {
  const site = headers['sec-fetch-site'];
  return site !== undefined && site !== 'same-origin' && site !== 'none';
}

/** Browsers send `Origin` with every change and every WebSocket, but `Sec-Fetch-Site` not with WebSockets. */
export function isForeign(request: FastifyRequest, own: URL): boolean {
  const {origin} = request.headers;
  if (isStartedElsewhere(request)) return true;
  if (origin !== undefined) return origin !== own.origin;
  return changesApp(request) && bearerTokenIn(request) === undefined;
}

const opensTab = ({method, headers}: FastifyRequest): boolean =>
  method === 'GET' && headers['sec-fetch-dest'] === 'document';

/** The portal under the host name that the browser uses, because its cookies belong to that name. */
function portalOrigin({settings: {origins}}: WebContext, own: URL): string {
  return origins.find((each) => new URL(each).hostname === own.hostname) ?? origins[0] ?? '';
}

/** Where to send a browser that opens a session although it is signed out, or although the session is over. */
export function appsPageFor({context}: AppSite, request: FastifyRequest, thrown: unknown): string | undefined {
  if (!(thrown instanceof WebRefusal) || !opensTab(request)) return undefined;
  if (thrown.status !== 401 && !['session-unknown', 'session-away'].includes(thrown.refusal)) return undefined;
  return `${portalOrigin(context, new URL(`https://${request.host}`))}/apps`;
}

/** Throws a refusal. Nothing is looked up or forwarded for a request from another origin. */
export async function admitToApp(site: AppSite, request: FastifyRequest, id: string): Promise<Admission> {
  const {context, apps, grants} = site;
  const own = appOriginOf(request, apps);
  const path = request.url.slice(context.service.path.length);
  if (isForeign(request, own)) {
    // Even a link may change something in an app, so the user has to open the session from the portal.
    if (opensTab(request)) return {redirect: `${portalOrigin(context, own)}/apps`};
    throw new WebRefusal('origin-foreign');
  }
  // This protects apps that serve the user's whole directory. A session's secret is enough to connect to it.
  if (decodePercents(path).includes(sessionsDirectoryName)) throw new WebRefusal('not-found');
  if (grants === null) return admitAtPort(site, request, own, id, path);
  const opening = {redirect: portalOrigin(context, own) + openingPath(id, path)};
  if (!isSessionHostName(apps, own.hostname)) {
    if (bearerTokenIn(request) === undefined) return opening;
    await context.gate.requireAppUser(request);
    return {route: null};
  }
  try {
    return {route: await routeByGrant(grants, request, own, id)};
  } catch (thrown) {
    if (thrown instanceof WebRefusal && thrown.status === 401 && opensTab(request)) return opening;
    throw thrown;
  }
}

async function admitAtPort(
  {context, apps}: AppSite,
  request: FastifyRequest,
  own: URL,
  id: string,
  path: string,
): Promise<Admission> {
  // A service worker would outlive its session, and could use the next session at this port.
  if (request.headers['service-worker'] !== undefined) throw new WebRefusal('service-worker-refused');
  await context.gate.requireAppUser(request);
  const {claims, via} = callerOf(request);
  if (claims.unix === null) throw new WebRefusal('no-unix-account', {name: claims.name});
  const origin = originOfSession(apps, claims.unix, id, own.hostname);
  if (origin === own.origin) return {route: null};
  if (Number(own.port) !== apps.port) throw new WebRefusal('session-unknown');
  // A browser never adds a bearer token, so a client that sends one needs no separate origin.
  return via === 'bearer' ? {route: null} : {redirect: origin + path};
}

async function routeByGrant(grants: Grants, request: FastifyRequest, own: URL, id: string): Promise<SessionRoute> {
  const [text, ...duplicates] = cookieValues(request, 'app');
  const grant = text === undefined || duplicates.length > 0 ? undefined : await grants.open(text, own.origin);
  if (grant === undefined) throw new WebRefusal('not-signed-in');
  if (grant.id !== id) throw new WebRefusal('session-unknown');
  // A grant contains no access token, so no helper can be called with it.
  await admitCaller(request, {claims: grant.claims, token: '', via: 'cookie'}, grants.signInStatus);
  return grant.route;
}
