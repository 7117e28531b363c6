// Sign-in through a SAML 2.0 provider, with the redirect and POST bindings. A response is accepted only once, and only
// for a request that this same browser started.

import {randomBytes} from 'node:crypto';
import {generateServiceProviderMetadata, SAML, ValidateInResponseTo} from '@node-saml/node-saml';
import {XMLParser} from 'fast-xml-parser';
import * as z from 'zod';
import type {WebApp} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {cookieAttributes, cookieNames} from '../session/cookies.ts';
import type {WebSettings} from '../settings.ts';
import type {AuthDeps} from './browser-session.ts';
import {attemptSeconds, type Identity, reasonOf, signInExternally, signInPage, targetSchema} from './outside-user.ts';

type Settings = NonNullable<WebSettings['saml']>;
type Provider = {readonly entryPoint: string; readonly idpCert: string[]};

const pending = (id: string): string => `hpcha:web:saml:${id}`;

/** The sign-in page uses the /oidc routes for either kind of provider. */
export async function addSamlRoutes(app: WebApp, parts: AuthDeps, saml: Settings): Promise<void> {
  const {settings, redis, now} = parts.context;
  const home = new URL(settings.origins[0] ?? '').origin;
  const ours = {
    issuer: saml.entity_id ?? `${home}/api/auth/saml/metadata`,
    callbackUrl: `${home}/api/auth/saml/callback`,
    identifierFormat: null,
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
    const name = profile[saml.attribute];
    if (typeof name !== 'string') throw new Error(`the assertion has no ${saml.attribute}`);
    const lasting = profile.nameIDFormat?.endsWith(':persistent') ? profile.nameID : name;
    return {subject: `${profile.issuer} ${lasting}`, name, groups: profile[settings.groups?.claim ?? '']};
  };
  app.get('/oidc', async () => ({enabled: true, ready: true}));
  app.get('/saml/metadata', async (_request, reply) =>
    reply.type('application/xml').send(generateServiceProviderMetadata(ours)),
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
      return reply.redirect(signInPage(to, reasonOf(parts, request, new WebRefusal('oidc-failed', {}, {cause}))), 302);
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
      return signInExternally(parts, request, reply, targetSchema.safeParse({to}).data?.to ?? '/', () =>
        identify(id, response).catch((cause: unknown) => {
          throw new WebRefusal('oidc-failed', {}, {cause});
        }),
      );
    });
  });
}

const metadataSchema = z.object({
  EntityDescriptor: z.object({
    IDPSSODescriptor: z.object({
      KeyDescriptor: z.array(
        z.object({use: z.string().optional(), KeyInfo: z.object({X509Data: z.object({X509Certificate: z.string()})})}),
      ),
      SingleSignOnService: z.array(z.object({Binding: z.string(), Location: z.string()})),
    }),
  }),
});

/** Metadata is fetched for each sign-in, so that a new certificate takes effect immediately. */
async function providerOf({metadata_url, sso_url = '', certificate = ''}: Settings): Promise<Provider> {
  if (metadata_url === undefined) return {entryPoint: sso_url, idpCert: [certificate.trim()]};
  const text = await (await fetch(metadata_url, {signal: AbortSignal.timeout(5_000), redirect: 'error'})).text();
  const parser = new XMLParser({
    removeNSPrefix: true,
    ignoreAttributes: false,
    attributeNamePrefix: '',
    isArray: (name) => ['KeyDescriptor', 'SingleSignOnService'].includes(name),
  });
  const {KeyDescriptor, SingleSignOnService} = metadataSchema.parse(parser.parse(text)).EntityDescriptor
    .IDPSSODescriptor;
  return {
    entryPoint: SingleSignOnService.find(({Binding}) => Binding.endsWith('HTTP-Redirect'))?.Location ?? '',
    idpCert: KeyDescriptor.filter(({use}) => use !== 'encryption').map(({KeyInfo}) =>
      KeyInfo.X509Data.X509Certificate.replaceAll(/\s/g, ''),
    ),
  };
}
