// Sign-in through a SAML 2.0 provider, with the redirect and POST bindings. A response is accepted only once, and only
// for a request that this same browser started.

import {createPrivateKey, randomBytes, X509Certificate} from 'node:crypto';
import {generateServiceProviderMetadata, SAML, ValidateInResponseTo} from '@node-saml/node-saml';
import type {WebApp} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {cookieAttributes, cookieNames} from '../session/cookies.ts';
import type {AuthDeps} from './auth-deps.ts';
import type {Identity} from './identity.ts';
import {attemptSeconds, reasonOf, signInExternally, signInPage, targetSchema} from './outside-user.ts';
import {identityOf} from './saml-attributes.ts';
import {providerOf, type SamlSettings} from './saml-provider.ts';

const pending = (id: string): string => `hpcha:web:saml:${id}`;

/** The sign-in page uses the /oidc routes for either kind of provider. */
export async function addSamlRoutes(app: WebApp, deps: AuthDeps, saml: SamlSettings): Promise<void> {
  const {settings, redis, now} = deps.context;
  const home = new URL(settings.origins[0] ?? '').origin;
  const encryption = await readEncryptionKeys(deps, saml);
  const ours = {
    issuer: saml.entity_id ?? `${home}/api/auth/saml/metadata`,
    callbackUrl: `${home}/api/auth/saml/callback`,
    identifierFormat: null,
    ...(encryption && {decryptionPvk: encryption.key}),
  };
  const client = async (id: string): Promise<SAML> =>
    new SAML({
      ...ours,
      ...(await providerOf(saml)),
      // Providers sign either the response or the assertion. The library always requires one of the two.
      wantAuthnResponseSigned: false,
      wantAssertionsSigned: false,
      disableRequestedAuthnContext: true,
      acceptedClockSkewMs: 60_000,
      generateUniqueId: () => id,
      validateInResponseTo: ValidateInResponseTo.always,
      cacheProvider: {
        saveAsync: async () => null,
        removeAsync: async () => null,
        getAsync: async (key) => (key === id ? new Date(now()).toISOString() : null),
      },
    });
  const identify = async (id: string, SAMLResponse: string): Promise<Identity> => {
    if ((await redis().del(pending(id))) !== 1)
      throw new Error('the sign-in was not started in this browser, or was already used');
    const {profile} = await (await client(id)).validatePostResponseAsync({SAMLResponse});
    // The response around a signed assertion may be forged, so check the assertion itself.
    if (profile?.getAssertionXml?.().includes(`InResponseTo="${id}"`) !== true)
      throw new Error('the assertion belongs to another request');
    return identityOf(profile, {name: saml.attribute, groups: settings.groups?.claim ?? 'groups'});
  };
  app.get('/oidc', async () => ({enabled: true, ready: true}));
  app.get('/saml/metadata', async (_request, reply) =>
    reply
      .type('application/xml')
      .send(generateServiceProviderMetadata({...ours, decryptionCert: encryption?.certificate ?? null})),
  );
  app.get('/oidc/start', {schema: {querystring: targetSchema}}, async (request, reply) => {
    const {to} = request.query;
    if (request.host !== new URL(home).host)
      return reply.redirect(`${home}/api/auth/oidc/start?to=${encodeURIComponent(to)}`, 302);
    const id = `_${randomBytes(20).toString('hex')}`;
    try {
      const url = await (await client(id)).getAuthorizeUrlAsync('', undefined, {});
      await redis().set(pending(id), '1', 'EX', attemptSeconds);
      return reply
        .setCookie(cookieNames.saml, `${id}:${to}`, cookieAttributes('saml', attemptSeconds))
        .redirect(url, 302);
    } catch (cause) {
      return reply.redirect(signInPage(to, reasonOf(deps, request, new WebRefusal('oidc-failed', {}, {cause}))), 302);
    }
  });
  // A separate scope, because no other route may accept a form, which any site can submit.
  await app.register(async (scope) => {
    scope.addContentTypeParser('application/x-www-form-urlencoded', {parseAs: 'string'}, (_request, body, done) =>
      done(null, body),
    );
    scope.post('/saml/callback', async (request, reply) => {
      const [id = '', to] = (request.cookies[cookieNames.saml] ?? '').split(':');
      void reply.clearCookie(cookieNames.saml, cookieAttributes('saml', 0));
      const response = new URLSearchParams(String(request.body)).get('SAMLResponse') ?? '';
      return signInExternally(deps, request, reply, targetSchema.safeParse({to}).data?.to ?? '/', () =>
        identify(id, response).catch((cause: unknown) => {
          throw new WebRefusal('oidc-failed', {}, {cause});
        }),
      );
    });
  });
}

/**
 * Resolves to the key pair for encrypted assertions, if one is configured. An unusable key is reported in the health
 * check and the log, and does not stop the service, so that sign-in by password still works.
 */
async function readEncryptionKeys({context}: AuthDeps, {encryption_certificate: certificate}: SamlSettings) {
  if (certificate === undefined) return undefined;
  try {
    const key = (await context.credential('saml_key')).reveal();
    if (!new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key)))
      throw new Error('web.saml.encryption_key does not belong to web.saml.encryption_certificate');
    return {key, certificate};
  } catch (thrown) {
    context.log('error', 'saml-key-unusable', errorFields(thrown));
    context.health.add('saml', {essential: false, check: () => Promise.reject(thrown)});
    return undefined;
  }
}
