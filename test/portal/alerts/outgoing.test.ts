// Outgoing connections trust the system's CAs and use the site's proxy, but never use it inside the cluster.

import {readFileSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:https';
import {connect} from 'node:net';
import {join} from 'node:path';
import {execa} from 'execa';
import {SMTPServer} from 'smtp-server';
import {describe, expect, it} from 'vitest';
import {baseFiles} from '../../../src/actions/web/deploy-files.ts';
import {unitFiles} from '../../../src/actions/web/deploy-units.ts';
import {settingsText} from '../../../src/actions/web/settings-file.ts';
import {maskContent, revealContent} from '../../../src/base/core/secret.ts';
import {secretValues} from '../../../src/engine/config/public-config.ts';
import {webSettingsSchema} from '../../../src/portal/settings.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {base64Of, entityXml} from '../support/test-saml.ts';
import {alert, temporaryDirectory} from './support/deployed.ts';
import {httpServer, listen} from './support/servers.ts';

const [peer, outside] = ['127.0.0.2', '127.0.0.3'];
const patiently = {timeout: 300_000};

function cluster(web: object) {
  const controllers = [peer, '127.0.0.4'].map((ip_address, index) => ({hostname: `server${index + 1}`, ip_address}));
  const config = configOf(2, {nodes: {controllers}, web: {jwt_secret: 'seed', ...web}});
  const [first] = config.nodes.controllers;
  if (first === undefined) throw new Error('the cluster has no controller');
  return {config, first};
}

/** A target is the URL of a webhook, or a mail channel. */
async function send(
  targets: readonly (string | object)[],
  {web = {}, environment = '', env = {}, provider = undefined} = {},
) {
  const {config, first} = cluster(web);
  const values = secretValues(config);
  const settings = webSettingsSchema.parse(JSON.parse(revealContent(settingsText(config, first), values)));
  const environmentFile = join(temporaryDirectory(), 'environment');
  writeFileSync(environmentFile, environment);
  const secrets = {
    proxy: values.get('web.proxy')?.reveal(),
    ...Object.fromEntries(
      targets.map((each, index) => [`alert_${index}`, typeof each === 'string' ? each : 'password']),
    ),
  };
  const channels = targets.map((each) => (typeof each === 'string' ? {type: 'webhook'} : each));
  const argument = JSON.stringify({settings, secrets, environmentFile, channels, alert, provider});
  const script = join(import.meta.dirname, 'support/connect.ts');
  return JSON.parse((await execa(process.execPath, [script, argument], {env, extendEnv: false})).stdout);
}

/** A webhook, a sign-in provider and a mail server whose certificate no public CA has signed. */
async function campus() {
  const directory = temporaryDirectory();
  const [keyFile, caFile] = [join(directory, 'key.pem'), join(directory, 'ca.pem')];
  const options = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=campus -addext subjectAltName=IP:${outside}`;
  await execa('openssl', [...options.split(' '), '-keyout', keyFile, '-out', caFile]);
  const pair = {key: readFileSync(keyFile), cert: readFileSync(caFile)};
  const port = await listen(
    createServer(pair, ({url, headers}, response) => {
      const issuer = `https://${headers.host}`;
      if (url === '/metadata') return response.end(entityXml([base64Of({certificate: String(pair.cert)})]));
      response.setHeader('content-type', 'application/json');
      return response.end(JSON.stringify({issuer, authorization_endpoint: `${issuer}/authorize`}));
    }),
    outside,
  );
  const senders: string[] = [];
  const smtp = new SMTPServer({
    ...pair,
    disableReverseLookup: true,
    onAuth: (_login, _session, done) => done(null, {user: 'u'}),
    onMailFrom: ({address}, _session, done) => {
      senders.push(address);
      done();
    },
    onData: (stream, _session, done) => stream.resume().on('end', () => done()),
  });
  const serverErrors: Error[] = [];
  smtp.on('error', (error) => serverErrors.push(error));
  const mail = {
    type: 'email',
    smtp_host: outside,
    smtp_port: await listen(smtp.server, outside),
    user: 'u',
    to: 'a@x.test',
  };
  return {caFile, webhook: `https://${outside}:${port}/`, provider: `https://${outside}:${port}`, mail, senders};
}

/** Records where it is asked to connect. It opens tunnels only to the loopback interface. */
async function proxyServer() {
  const asked: string[] = [];
  const logins = new Set<string | undefined>();
  const {origin, server} = await httpServer(({url, headers}) => {
    asked.push(new URL(url).hostname);
    logins.add(String(headers['proxy-authorization']));
    return [200, ''];
  });
  server.on('connect', ({url, headers}, client) => {
    const {hostname, port} = new URL(`http://${url}`);
    asked.push(hostname);
    logins.add(headers['proxy-authorization']);
    if (!hostname.startsWith('127.')) return void client.destroy();
    const upstream = connect(Number(port), hostname, () => client.write('HTTP/1.1 200 OK\r\n\r\n'));
    client
      .on('error', () => upstream.destroy())
      .pipe(upstream.on('error', () => client.destroy()))
      .pipe(client);
  });
  return {origin, asked, logins};
}

describe('a private CA', patiently, () => {
  it('is trusted for webhooks and mail if it is in the system store or in web.ca_file', async () => {
    const {caFile, webhook, mail} = await campus();
    const trusted = {errors: [], results: ['ok', 'ok']};
    expect(await send([webhook, mail], {env: {SSL_CERT_FILE: caFile}})).toEqual(trusted);
    expect(await send([webhook, mail], {web: {ca_file: caFile}})).toEqual(trusted);
  });

  it('is refused otherwise', async () => {
    const {webhook, mail} = await campus();
    expect((await send([webhook, mail])).results).toEqual(Array(2).fill(expect.stringContaining('self-signed')));
  });

  it('in the system store stays trusted if web.ca_file is not a certificate', async () => {
    const {caFile, webhook} = await campus();
    const web = {ca_file: caFile.replace('ca.pem', 'key.pem')};
    expect(await send([webhook], {web, env: {SSL_CERT_FILE: caFile}})).toEqual({
      errors: [expect.stringContaining('web.ca_file is not a readable PEM certificate')],
      results: ['ok'],
    });
  });
});

describe('OIDC discovery and SAML metadata', patiently, () => {
  it('are fetched through web.proxy and trusted through web.ca_file', async () => {
    const [proxy, {caFile, provider}] = [await proxyServer(), await campus()];
    const web = {ca_file: caFile, proxy: proxy.origin};
    expect(await send([], {web, provider})).toEqual({errors: [], results: ['ok', 'ok']});
    expect([...new Set(proxy.asked)]).toEqual([outside]);
  });

  it('are refused if the CA is unknown', async () => {
    const {provider} = await campus();
    expect((await send([], {provider})).results).toEqual(Array(2).fill(expect.stringContaining('self-signed')));
  });
});

it('a mail without `from` is sent by the authenticated user', patiently, async () => {
  const {caFile, mail, senders} = await campus();
  await send([{...mail, user: 'hpc@x.test'}], {web: {ca_file: caFile}});
  expect(senders).toEqual(['hpc@x.test']);
});

describe('a proxy', patiently, () => {
  it('from web.proxy is used with its password, but not for localhost or a controller', async () => {
    const [proxy, {caFile, webhook}] = [await proxyServer(), await campus()];
    const [local, controller] = [await httpServer(), await httpServer(undefined, peer)];
    const targets = [webhook, local.origin, local.origin.replace('127.0.0.1', 'localhost'), controller.origin];
    const web = {ca_file: caFile, proxy: proxy.origin.replace('//', '//u:p@')};
    expect(await send(targets, {web})).toEqual({errors: [], results: ['ok', 'ok', 'ok', 'ok']});
    expect(proxy.asked).toEqual([outside]);
    expect([...proxy.logins]).toEqual([`Basic ${btoa('u:p')}`]);
  });

  it.each([
    ['http_proxy="PROXY"', {}, [outside]],
    ['export HTTP_PROXY=PROXY', {}, [outside]],
    [`http_proxy=PROXY\nno_proxy=.example.org,${outside}`, {}, []],
    ['http_proxy=PROXY', {no_proxy: [outside]}, []],
    ['http_proxy=PROXY', {no_proxy: ['*']}, []],
  ])('from the system environment %j with %j is asked for %j', async (lines, web, asked) => {
    const proxy = await proxyServer();
    const targets = [(await httpServer(undefined, outside)).origin, (await httpServer(undefined, peer)).origin];
    const {results} = await send(targets, {
      web,
      environment: lines.replace('PROXY"', `${proxy.origin}"`).replace('=PROXY', `=${proxy.origin}`),
    });
    expect([results, proxy.asked]).toEqual([['ok', 'ok'], asked]);
  });

  it('that is not an HTTP proxy is reported without its password', async () => {
    const {errors} = await send([], {environment: 'https_proxy=socks5://u:hidden@127.0.0.1:1'});
    expect(errors).toEqual([expect.stringContaining('expected an http:// or https:// URL')]);
    expect(errors.join()).not.toContain('hidden');
  });

  it('reaches the services as a credential, and appears in no file that others can read', () => {
    const {config, first} = cluster({proxy: 'http://u:hidden@proxy.example.org:3128'});
    const files = [...baseFiles(config, first), ...unitFiles(config, first)];
    const loading = files.filter(({content}) => maskContent(content).includes('LoadCredential=proxy:'));
    expect(loading.map(({path}) => /@(\w+)/.exec(path)?.[1])).toEqual(['auth', 'jobs', 'files', 'metrics', 'realtime']);
    expect(files.find(({path}) => path.endsWith('/secrets/proxy'))).toMatchObject({
      mode: '0600',
      content: [{secret: 'web.proxy'}],
    });
    expect(JSON.stringify(files)).not.toContain('hidden');
  });
});
