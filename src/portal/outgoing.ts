// Applies the site's CAs and HTTP proxy to all outgoing connections of this process.
//
// Node by default trusts only its built-in CAs and ignores proxies. This is done in code and not by variables of the
// unit, so that `test-alerts`, which runs outside the unit, connects exactly as the services do.

import {X509Certificate} from 'node:crypto';
import {readFile} from 'node:fs/promises';
import {setGlobalProxyFromEnv} from 'node:http';
import {getCACertificates, setDefaultCACertificates} from 'node:tls';
import {parseEnv} from 'node:util';
import {HpchaError} from '../base/core/error.ts';
import {systemCode} from '../base/core/system-code.ts';
import {t} from '../base/text/phrases.ts';
import type {AppDeps} from './app/web-app.ts';
import type {WebSettings} from './settings.ts';

type Outgoing = Pick<WebSettings, 'controllers' | 'vip' | 'origins' | 'outgoing'>;

const loopback = ['localhost', '127.0.0.1', '::1'];

/** Resolves to the errors of the settings that could not be applied. The other settings are in effect. */
export async function configureOutgoing(
  settings: Outgoing,
  credential: AppDeps['credential'],
  environmentFile = '/etc/environment',
): Promise<readonly unknown[]> {
  const results = await Promise.allSettled([
    trustCertificates(settings.outgoing?.caFile),
    applyProxy(settings, credential, environmentFile),
  ]);
  return results.flatMap((result) => (result.status === 'rejected' ? [result.reason] : []));
}

export async function trustCertificates(caFile: string | undefined): Promise<void> {
  const trusted = [...getCACertificates('default'), ...getCACertificates('system')];
  try {
    if (caFile !== undefined) trusted.push(...(await certificatesIn(caFile)));
  } finally {
    setDefaultCACertificates(trusted);
  }
}

export async function certificatesIn(file: string): Promise<readonly string[]> {
  try {
    const text = await readFile(file, 'utf8');
    // A file without any PEM block is parsed as a whole, which fails with OpenSSL's reason.
    const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [text];
    return blocks.map((block) => new X509Certificate(block).toString());
  } catch (cause) {
    const what = t('web.ca_file is not a readable PEM certificate: {why}', {why: String(cause)});
    throw new HpchaError({code: 'config', where: file, what, cause});
  }
}

async function applyProxy(
  settings: Outgoing,
  credential: AppDeps['credential'],
  environmentFile: string,
): Promise<void> {
  const {outgoing, controllers, vip, origins} = settings;
  const configured = outgoing?.hasProxy ? (await credential('proxy')).reveal() : undefined;
  const system = configured === undefined ? await readEnvironment(environmentFile) : {};
  const variable = (name: string): string => system[name] || system[name.toUpperCase()] || '';
  const [http_proxy, https_proxy] = [configured ?? variable('http_proxy'), configured ?? variable('https_proxy')];
  const direct = [
    ...loopback,
    vip,
    ...controllers.flatMap(({hostname, address}) => [hostname, address]),
    ...origins.map((origin) => new URL(origin).hostname),
    ...(outgoing?.noProxy ?? []),
    ...variable('no_proxy').split(/[\s,]+/),
  ].filter((host) => host !== '');
  // fetch understands * only as the whole list.
  if ((http_proxy === '' && https_proxy === '') || direct.includes('*')) return;
  // As with curl, a name also stands for its subdomains. node:http needs a leading dot for that.
  const no_proxy = direct.flatMap((host) => (/^[a-z]/i.test(host) ? [host, `.${host}`] : [host])).join(',');
  const variables = {http_proxy: asUrl(http_proxy), https_proxy: asUrl(https_proxy), no_proxy};
  // Node's own error would repeat the URL, which may contain a password.
  if ([variables.http_proxy, variables.https_proxy].some((url) => url !== '' && !isHttpUrl(url)))
    throw new HpchaError({code: 'config', where: environmentFile, what: t('expected an http:// or https:// URL')});
  setGlobalProxyFromEnv(variables);
  // Alert commands get their proxy from here.
  Object.assign(process.env, variables);
}

/** Like curl, takes a proxy without a scheme for an HTTP proxy. */
function asUrl(proxy: string): string {
  return proxy === '' || proxy.includes('://') ? proxy : `http://${proxy}`;
}

function isHttpUrl(text: string): boolean {
  return /^https?:$/.test(URL.parse(text)?.protocol ?? '');
}

async function readEnvironment(file: string): Promise<NodeJS.Dict<string>> {
  try {
    return parseEnv(await readFile(file, 'utf8'));
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return {};
    throw thrown;
  }
}
