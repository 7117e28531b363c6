// Sign-in with SAML, for the forms in which providers send attributes, certificates and metadata.

import {once} from 'node:events';
import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';
import {describe, expect, it, onTestFinished} from 'vitest';
import type {WebSettings} from '../../src/portal/settings.ts';
import {makeTestAuth} from './support/test-auth.ts';
import {
  type Attribute,
  base64Of,
  entityXml,
  makeKeyPair,
  type ResponseOptions,
  samlIssuer,
  samlResponse,
} from './support/test-saml.ts';

const [signer, other] = [makeKeyPair(), makeKeyPair()];
const uid = (...values: string[]): Attribute => ({name: 'uid', values});
const groups = (...values: string[]): Attribute => ({name: 'groups', values});

async function makePortal(saml: Partial<NonNullable<WebSettings['saml']>> = {}, samlKey?: string) {
  const keys = new Set<string>();
  const auth = await makeTestAuth({
    redis: () => ({set: (key: string) => keys.add(key), del: (key: string) => Number(keys.delete(key))}) as never,
    ...(samlKey === undefined ? {} : {samlKey}),
    settings: {
      saml: {sso_url: 'https://idp.example/sso', certificate: signer.certificate, attribute: 'uid', ...saml},
      groups: {claim: 'groups', roles: {admins: 'admin', users: 'user'}, bind_unix: false},
    },
  });
  // The library compares the time of the request with the real clock.
  auth.pass(Date.now() - auth.now());
  /** Resolves to `signed-in`, the reason for the sign-in page, or an HTTP status. */
  const signIn = async (options: Partial<ResponseOptions> = {}) => {
    const start = await auth.app.inject({url: '/api/auth/oidc/start', headers: {host: 'cluster.example'}});
    const [attempt] = start.cookies;
    if (attempt === undefined) return start.headers.location?.replace('/?sign-in=', '');
    const attributes = [uid('lee'), groups('users')];
    const SAMLResponse = await samlResponse(attempt.value.split(':')[0] ?? '', {signer, attributes, ...options});
    const response = await auth.app.inject({
      method: 'POST',
      url: '/api/auth/saml/callback',
      cookies: {[attempt.name]: attempt.value},
      headers: {'content-type': 'application/x-www-form-urlencoded'},
      payload: String(new URLSearchParams({SAMLResponse})),
    });
    if (response.statusCode === 200) return 'signed-in';
    return response.headers.location?.replace('/?sign-in=', '') ?? response.statusCode;
  };
  return {...auth, signIn, log: () => auth.lines.join('')};
}

async function serveMetadata(xml: string, status = 200): Promise<string> {
  const server = createServer((_request, response) => response.writeHead(status).end(xml)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

describe('attributes', () => {
  it('of the same name are all read', async () => {
    const portal = await makePortal();
    await portal.signIn({attributes: [uid('lee'), groups('offline_access'), groups('admins'), groups('users')]});
    expect((await portal.users.byName('lee'))?.role).toBe('admin');
  });

  it('are found by their FriendlyName', async () => {
    const portal = await makePortal();
    const attributes = [
      {name: 'urn:oid:0.9.2342.19200300.100.1.1', friendlyName: 'uid', values: ['lee']},
      {name: 'urn:oid:1.3.6.1.4.1.5923.1.5.1.1', friendlyName: 'groups', values: ['users']},
    ];
    expect(await portal.signIn({attributes})).toBe('signed-in');
  });

  it('with a matching Name hide those that match only by FriendlyName', async () => {
    const portal = await makePortal();
    const alias = {name: 'other', friendlyName: 'groups', values: ['admins']};
    await portal.signIn({attributes: [uid('lee'), alias, groups('users')]});
    expect((await portal.users.byName('lee'))?.role).toBe('user');
  });

  it('are listed in the log if the user name is missing', async () => {
    const portal = await makePortal();
    const attributes = [{name: 'urn:oid:2.5.4.3', friendlyName: 'cn', values: ['Lee']}];
    expect(await portal.signIn({attributes})).toBe('failed');
    expect(portal.log()).toContain('urn:oid:2.5.4.3 (cn)');
  });

  it('with two different user names are refused', async () => {
    const portal = await makePortal();
    expect(await portal.signIn({attributes: [uid('lee'), uid('park'), groups('users')]})).toBe('failed');
  });

  it('may be replaced by the NameID', async () => {
    const portal = await makePortal({attribute: 'nameID'});
    await portal.signIn({persistentId: 'park'});
    expect(await portal.users.byName('park')).toBeDefined();
  });

  it('may hold 500 long group names', async () => {
    const many = Array.from({length: 500}, (_, index) => `CN=${'department-'.repeat(12)}${index},DC=example,DC=org`);
    expect(await (await makePortal()).signIn({attributes: [uid('lee'), groups(...many, 'users')]})).toBe('signed-in');
  });

  it('that only link to the groups are reported as too many groups', async () => {
    const link = {name: 'http://schemas.microsoft.com/claims/groups.link', values: ['https://graph.example/groups']};
    expect(await (await makePortal()).signIn({attributes: [uid('lee'), link]})).toBe('too-many-groups');
  });
});

describe('the person', () => {
  it('is the same in upper and lower case if there is no persistent NameID', async () => {
    const portal = await makePortal();
    for (const name of ['Lee', 'lee', 'LEE'])
      expect(await portal.signIn({attributes: [uid(name), groups('users')]})).toBe('signed-in');
    // Controllers with an older version compare this value exactly.
    expect((await portal.users.byName('lee'))?.oidcSubject).toBe(`${samlIssuer} Lee`);
  });

  it('is another one if the persistent NameID differs in case', async () => {
    const portal = await makePortal();
    expect(await portal.signIn({persistentId: 'aBc'})).toBe('signed-in');
    expect(await portal.signIn({persistentId: 'abc'})).toBe('no-user');
  });

  it("is not found by a user name that equals another person's persistent NameID", async () => {
    const portal = await makePortal();
    await portal.signIn({persistentId: 'abc'});
    expect(await portal.signIn({attributes: [uid('abc'), groups('users')]})).toBe('no-user');
  });
});

describe('certificates', () => {
  it('in the configuration all count', async () => {
    const portal = await makePortal({certificate: other.certificate + signer.certificate});
    expect([await portal.signIn(), await portal.signIn({signer: other})]).toEqual(['signed-in', 'signed-in']);
  });

  it('may be given without the PEM lines', async () => {
    expect(await (await makePortal({certificate: base64Of(signer)})).signIn()).toBe('signed-in');
  });

  it('of another key admit no one', async () => {
    expect(await (await makePortal()).signIn({signer: other})).toBe('failed');
  });
});

describe('metadata', () => {
  const own = entityXml([base64Of(signer)]);
  const foreign = entityXml([base64Of(other)], 'https://other.example');
  const wrap = (xml: string): string => `<EntitiesDescriptor>${xml}</EntitiesDescriptor>`;

  it.each([
    ['as one entity', own],
    ['inside EntitiesDescriptor', wrap(wrap(`<EntityDescriptor><SPSSODescriptor/></EntityDescriptor>${own}`))],
    ['with two certificates in one X509Data', entityXml([base64Of(other), base64Of(signer)])],
    ['with character references', entityXml([base64Of(signer).replaceAll(/.{64}/g, '$&&#13;\n')])],
  ])('is accepted %s', async (_form, xml) => {
    const portal = await makePortal({metadata_url: await serveMetadata(xml)});
    expect(await portal.signIn(), portal.log()).toBe('signed-in');
  });

  it('of several providers trusts only the configured one', async () => {
    const metadata_url = await serveMetadata(wrap(foreign + own));
    const undecided = await makePortal({metadata_url});
    expect(await undecided.signIn()).toBe('failed');
    expect(undecided.log()).toContain('idp_entity_id');
    const portal = await makePortal({metadata_url, idp_entity_id: samlIssuer});
    expect([await portal.signIn(), await portal.signIn({signer: other})]).toEqual(['signed-in', 'failed']);
  });

  it('that cannot be fetched logs the HTTP status', async () => {
    const portal = await makePortal({metadata_url: await serveMetadata('', 404)});
    expect(await portal.signIn()).toBe('failed');
    expect(portal.log()).toContain('HTTP 404');
  });
});

describe('encryption', () => {
  it('publishes the certificate, and accepts an encrypted assertion only if the provider signed it', async () => {
    const portal = await makePortal({encryption_certificate: other.certificate}, other.key);
    const {body} = await portal.app.inject('/api/auth/saml/metadata');
    expect(body).toContain('use="encryption"');
    expect(body.replaceAll(/\s/g, '')).toContain(base64Of(other));
    expect(await portal.signIn({encryptFor: other.certificate}), portal.log()).toBe('signed-in');
    expect(await portal.signIn({encryptFor: other.certificate, signer: other})).toBe('failed');
  });

  it.each([
    ['is missing', undefined],
    ['belongs to another certificate', signer.key],
  ])('with a key that %s degrades the service, which still starts', async (_fault, key) => {
    const portal = await makePortal({encryption_certificate: other.certificate}, key);
    expect((await portal.app.inject('/api/auth/healthz')).json()).toMatchObject({status: 'degraded'});
    expect(portal.log()).toContain('saml-key-unusable');
    expect((await portal.app.inject('/api/auth/saml/metadata')).body).not.toContain('use="encryption"');
  });
});
