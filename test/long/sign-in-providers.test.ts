// Signing in at real providers on loopback: oidc-provider, and Debian's SimpleSAMLphp.

import {once} from 'node:events';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import Provider from 'oidc-provider';
import {expect, it, onTestFinished} from 'vitest';
import {makeTestAuth, type TestAuth} from '../portal/support/test-auth.ts';
import {testOrigin} from '../portal/support/test-service.ts';

const groups = {claim: 'groups', roles: {staff: 'admin'}, bind_unix: false} as const;
const start = `${testOrigin}/api/auth/oidc/start`;

/** Keeps cookies and follows redirects between the service and the provider. */
function browserOf({app}: TestAuth) {
  const cookies = new Map<string, string>();
  return async function visit(url: string, form?: Record<string, string>): Promise<{url: string; text: string}> {
    const headers = {cookie: [...cookies.values()].join('; '), 'content-type': 'application/x-www-form-urlencoded'};
    const request = form ? ({method: 'POST', body: String(new URLSearchParams(form))} as const) : {};
    const answer = url.startsWith(testOrigin)
      ? await app
          .inject({
            ...request,
            url,
            headers: {
              ...headers,
              host: 'cluster.example',
              ...(form && {origin: 'https://provider.example', 'sec-fetch-site': 'cross-site'}),
            },
          })
          .then((got) => ({set: [got.headers['set-cookie'] ?? []].flat(), to: got.headers.location, text: got.body}))
      : await fetch(url, {...request, headers, redirect: 'manual'}).then(async (got) => ({
          set: got.headers.getSetCookie(),
          to: got.headers.get('location'),
          text: await got.text(),
        }));
    for (const line of answer.set) cookies.set(line.split('=')[0] ?? '', line.split(';')[0] ?? '');
    return answer.to ? visit(new URL(answer.to, url).href) : {url, text: answer.text};
  };
}

it('assigns a role from the OIDC groups, and refuses a user without a matching group', async () => {
  const issuer = 'http://127.0.0.1:18931';
  const server = new Provider(issuer, {
    clients: [
      {client_id: 'hpcha', token_endpoint_auth_method: 'none', redirect_uris: [`${testOrigin}/api/auth/oidc/callback`]},
    ],
    claims: {profile: ['preferred_username', 'groups'], email: ['email']},
    findAccount: (_context, sub) => ({
      accountId: sub,
      claims: () => ({sub, preferred_username: sub, groups: sub === 'lee' ? ['staff'] : []}),
    }),
  }).listen(18931, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const auth = await makeTestAuth({settings: {groups, oidc: {issuer, clientId: 'hpcha', claim: 'preferred_username'}}});
  for (const [login, role] of [
    ['lee', 'admin'],
    ['park', undefined],
  ] as const) {
    const visit = browserOf(auth);
    const consent = await visit((await visit(start)).url, {prompt: 'login', login, password: 'any'});
    await visit(consent.url, {prompt: 'consent'});
    expect((await auth.users.byName(login))?.role, auth.lines.join('')).toBe(role);
  }
});

it('accepts a SAML response only once, unmodified, and from the browser that requested it', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'hpcha-saml-'));
  onTestFinished(() => rmSync(cwd, {recursive: true}));
  // Unpacked, because installing it would start a web server on this machine.
  await execa(
    'sh',
    [
      '-ec',
      `apt-get -qq install --no-install-recommends php-cli php-xml php-mbstring; apt-get -qq download simplesamlphp; dpkg -x *.deb .
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=idp -keyout key.pem -out cert.pem`,
    ],
    {cwd},
  );
  const base = 'http://127.0.0.1:18932/';
  const callback = `${testOrigin}/api/auth/saml/callback`;
  const files = {
    config: {
      baseurlpath: base,
      certdir: cwd,
      metadatadir: cwd,
      tempdir: cwd,
      secretsalt: 'of this test',
      'logging.handler': 'errorlog',
      'enable.saml20-idp': true,
      'module.enable': {exampleauth: true},
      'session.phpsession.savepath': cwd,
    },
    authsources: {lee: {0: 'exampleauth:StaticSource', uid: ['lee'], groups: ['staff', 'other']}},
    'saml20-idp-hosted': {[base]: {host: '__DEFAULT__', privatekey: 'key.pem', certificate: 'cert.pem', auth: 'lee'}},
    'saml20-sp-remote': {[`${testOrigin}/api/auth/saml/metadata`]: {AssertionConsumerService: callback}},
  };
  for (const [name, value] of Object.entries(files))
    writeFileSync(
      join(cwd, `${name}.php`),
      `<?php $config = $metadata = json_decode('${JSON.stringify(value)}', true);`,
    );
  const php = execa('php', ['-S', '127.0.0.1:18932', '-t', 'usr/share/simplesamlphp/www'], {
    cwd,
    env: {SIMPLESAMLPHP_CONFIG_DIR: cwd},
    reject: false,
  });
  onTestFinished(() => void php.kill());
  const metadata_url = `${base}saml2/idp/metadata.php`;
  await expect.poll(async () => (await fetch(metadata_url)).text(), {timeout: 15_000}).toContain('IDPSSODescriptor');
  const keys = new Set<string>();
  const redis = () => ({set: (key: string) => keys.add(key), del: (key: string) => Number(keys.delete(key))}) as never;
  const auth = await makeTestAuth({redis, settings: {groups, saml: {metadata_url, attribute: 'uid'}}});
  auth.pass(Date.now() - auth.now());
  const visit = browserOf(auth);
  const answer = async (by = visit) => /name="SAMLResponse" value="([^"]+)/.exec((await by(start)).text)?.[1] ?? '';
  const back = async (SAMLResponse: string) => (await visit(callback, {SAMLResponse})).url;
  expect(await back(btoa(atob(await answer()).replace('>lee<', '>cho<')))).toContain('failed');
  await answer();
  expect(await back(await answer(browserOf(auth)))).toContain('failed');
  const own = await answer();
  expect(await back(own), auth.lines.join('')).toBe(callback);
  expect((await auth.users.byName('lee'))?.role).toBe('admin');
  expect(await back(own)).toContain('failed');
});
