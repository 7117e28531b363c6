// Sign-in through an OpenID Connect provider, using the authorization code flow with PKCE, state and nonce
// (RFC 9700 §2.1).

import type {FastifyRequest} from 'fastify';
import {
  AuthorizationResponseError,
  allowInsecureRequests,
  authorizationCodeGrant,
  buildAuthorizationUrl,
  type ClientAuth,
  ClientSecretBasic,
  ClientSecretPost,
  type Configuration,
  calculatePKCECodeChallenge,
  discovery,
  fetchUserInfo,
  None,
  ResponseBodyError,
  randomNonce,
  randomPKCECodeVerifier,
  randomState,
  WWWAuthenticateChallengeError,
} from 'openid-client';
import * as z from 'zod';
import type {Secret} from '../../base/core/secret.ts';
import type {WebApp} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {cookieAttributes, cookieNames} from '../session/cookies.ts';
import {ifGiven, type WebSettings} from '../settings.ts';
import type {AuthDeps} from './auth-deps.ts';
import type {Identity} from './identity.ts';
import {identityOf, needsUserInfo} from './oidc-claims.ts';
import {attemptSeconds, reasonOf, signInExternally, signInPage, targetSchema} from './outside-user.ts';

/** What the browser keeps in a cookie between the redirect to the provider and the callback. */
export type OidcAttempt = {readonly state: string; readonly nonce: string; readonly verifier: string};

export type OidcClient = {
  readonly begin: () => Promise<{readonly url: URL; readonly attempt: OidcAttempt}>;
  /** `url` is the callback URL that the provider redirected to. Every failure rejects with `oidc-failed`. */
  readonly finish: (url: URL, attempt: OidcAttempt) => Promise<Identity>;
};

const discoverySeconds = 5;

/** Discovery runs at the first sign-in, not at startup, so that Auth starts without the provider. */
export function makeOidcClient(
  oidc: NonNullable<WebSettings['oidc']>,
  redirectUri: string,
  secret: Secret | undefined,
  groupsClaim?: string,
): OidcClient {
  let found: Promise<Configuration> | undefined;
  const provider = async (): Promise<Configuration> => {
    found ??= discover(oidc, secret);
    try {
      return await found;
    } catch (cause) {
      found = undefined;
      throw new WebRefusal('oidc-failed', {}, {cause});
    }
  };
  return {
    begin: async () => {
      const attempt = {state: randomState(), nonce: randomNonce(), verifier: randomPKCECodeVerifier()};
      const url = buildAuthorizationUrl(await provider(), {
        redirect_uri: redirectUri,
        scope: [...new Set(['openid', ...(oidc.scopes ?? ['profile', 'email'])])].join(' '),
        state: attempt.state,
        nonce: attempt.nonce,
        code_challenge: await calculatePKCECodeChallenge(attempt.verifier),
        code_challenge_method: 'S256',
      });
      return {url, attempt};
    },
    finish: async (url, {state, nonce, verifier}) => {
      const configuration = await provider();
      try {
        const tokens = await authorizationCodeGrant(configuration, url, {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier,
          idTokenExpected: true,
        });
        const claims = tokens.claims();
        if (claims === undefined) throw new Error('there is no ID token');
        const wanted = {name: oidc.claim, groups: groupsClaim};
        const userInfo =
          needsUserInfo(claims, wanted) && configuration.serverMetadata().userinfo_endpoint !== undefined
            ? await fetchUserInfo(configuration, tokens.access_token, claims.sub)
            : {};
        return identityOf(claims, userInfo, wanted);
      } catch (thrown) {
        throw new WebRefusal('oidc-failed', {}, {cause: await withErrorCode(thrown)});
      }
    },
  };
}

const maxErrorLength = 300;

/** The library's messages omit the provider's own error code, such as `invalid_client`. */
async function withErrorCode(thrown: unknown): Promise<unknown> {
  const described = (text: string): Error =>
    new Error(`the provider responded: ${text.trim().slice(0, maxErrorLength)}`, {cause: thrown});
  if (thrown instanceof ResponseBodyError || thrown instanceof AuthorizationResponseError)
    return described(`${thrown.error} ${thrown.error_description ?? ''}`);
  if (!(thrown instanceof WWWAuthenticateChallengeError)) return thrown;
  // A refused HTTP Basic credential comes with a challenge, and then the library does not read the body.
  const body = await thrown.response.text().catch((error: unknown) => `unreadable body (${String(error)})`);
  return described(`HTTP ${thrown.status} ${thrown.cause[0]?.parameters.error ?? ''} ${body}`);
}

/**
 * Discovery lists what the provider supports, but not what this client is registered for, so the setting takes
 * precedence. A provider that lists nothing supports HTTP Basic (OpenID Connect Discovery 1.0, section 3).
 */
function clientAuthentication(secret: Secret | undefined, configured: 'basic' | 'post' | undefined): ClientAuth {
  if (secret === undefined) return None();
  return (server, ...request) => {
    const offersPost = server.token_endpoint_auth_methods_supported?.includes('client_secret_post') === true;
    const method = configured ?? (offersPost ? 'post' : 'basic');
    return (method === 'post' ? ClientSecretPost : ClientSecretBasic)(secret.reveal())(server, ...request);
  };
}

async function discover(oidc: NonNullable<WebSettings['oidc']>, secret: Secret | undefined): Promise<Configuration> {
  const issuer = new URL(oidc.issuer);
  // Plain HTTP is allowed only on the loopback address, for the provider in tests.
  const local = issuer.protocol === 'http:' && issuer.hostname === '127.0.0.1';
  return discovery(issuer, oidc.clientId, undefined, clientAuthentication(secret, oidc.clientAuth), {
    timeout: discoverySeconds,
    ...(local ? {execute: [allowInsecureRequests]} : {}),
  });
}

/** `ready` is false if a provider is configured but cannot be used now. */
const offerSchema = z.object({enabled: z.boolean(), ready: z.boolean()});

const attemptSchema = z.object({state: z.string(), nonce: z.string(), verifier: z.string(), to: targetSchema.shape.to});

export async function addOidcRoutes(app: WebApp, deps: AuthDeps): Promise<void> {
  const {oidc, origins} = deps.context.settings;
  // Browsers write host names in lower case, and a provider compares the redirect URI exactly.
  const home = origins[0] === undefined ? undefined : new URL(origins[0]).origin;
  const secret = oidc === null ? undefined : await readSecret(deps);
  const shown = {enabled: oidc !== null, ready: secret !== 'unreadable'};
  app.get('/oidc', {schema: {response: {200: offerSchema}}}, async () => shown);
  if (oidc === null || home === undefined) return;
  if (secret === 'unreadable') {
    // The sign-in page itself reports that the provider is unavailable.
    for (const path of ['/oidc/start', '/oidc/callback'])
      app.get(path, {schema: {hide: true}}, async (_request, reply) => reply.redirect('/', 302));
    return;
  }
  const client = makeOidcClient(oidc, `${home}/api/auth/oidc/callback`, secret, deps.context.settings.groups?.claim);
  app.get('/oidc/start', {schema: {querystring: targetSchema}}, async (request, reply) => {
    const {to} = request.query;
    // The provider redirects to the canonical host name, so the cookie must be set there.
    if (request.host !== new URL(home).host) {
      return reply.redirect(`${home}/api/auth/oidc/start?to=${encodeURIComponent(to)}`, 302);
    }
    try {
      const {url, attempt} = await client.begin();
      const encoded = Buffer.from(JSON.stringify({...attempt, to})).toString('base64url');
      return reply
        .setCookie(cookieNames.oidc, encoded, cookieAttributes('oidc', attemptSeconds))
        .redirect(url.href, 302);
    } catch (thrown) {
      return reply.redirect(signInPage(to, reasonOf(deps, request, thrown)), 302);
    }
  });
  app.get('/oidc/callback', {schema: {hide: true}}, async (request, reply) => {
    const found = attemptOf(request);
    void reply.clearCookie(cookieNames.oidc, cookieAttributes('oidc', 0));
    return signInExternally(deps, request, reply, found?.to ?? '/', async () => {
      if (found === undefined)
        throw new WebRefusal('oidc-failed', {}, {cause: new Error('the sign-in was not started in this browser')});
      return client.finish(new URL(request.url, home), found);
    });
  });
}

/**
 * Without its secret, the provider would refuse with an unhelpful error. An unreadable secret is therefore reported in
 * the health check, the log and the sign-in page. Sign-in by password still works.
 */
async function readSecret({context}: AuthDeps): Promise<Secret | undefined | 'unreadable'> {
  try {
    return await ifGiven(context.credential('oidc_secret'));
  } catch (thrown) {
    context.log('error', 'oidc-secret-unreadable', errorFields(thrown));
    context.health.add('oidc', {essential: false, check: () => Promise.reject(thrown)});
    return 'unreadable';
  }
}

/** Returns undefined if this browser did not start a sign-in, or started it too long ago. */
function attemptOf(request: FastifyRequest): z.output<typeof attemptSchema> | undefined {
  const text = request.cookies[cookieNames.oidc] ?? '';
  try {
    return attemptSchema.parse(JSON.parse(Buffer.from(text, 'base64url').toString('utf8')));
  } catch {
    return undefined;
  }
}
