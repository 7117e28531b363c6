// Sends one HTTPS request to a Redfish service.

import {readFile} from 'node:fs/promises';
import {type HpchaError, isHpchaError} from '../../../base/core/error.ts';
import {HttpError, type HttpResponse, httpRequest} from '../../../base/system/http-request.ts';
import {t} from '../../../base/text/phrases.ts';
import type {BmcSettings} from '../../config/power.ts';
import {abortError, messageOf} from '../errors.ts';
import {bmcError, bmcTimeout, bmcTimeoutMs, quoteOutput} from './bmc.ts';

const maxResponseBytes = 1024 * 1024;
const maxRedirects = 3;

/** With `body`, this is a POST whose response is ignored. Otherwise it is a GET that resolves to the parsed JSON. */
export async function redfishRequest(
  settings: BmcSettings,
  path: string,
  signal: AbortSignal,
  body?: object,
): Promise<unknown> {
  const timeout = AbortSignal.timeout(bmcTimeoutMs);
  try {
    const response = await sendFollowingRedirects(settings, path, body, AbortSignal.any([signal, timeout]));
    const text = response.body.toString();
    const {status} = response;
    if (status === 401) throw bmcError(settings.host, 'auth', t('the user name or the password was rejected'));
    if (status >= 300) throw bmcError(settings.host, 'command', `HTTP ${status} ${quoteOutput(text)}`);
    return body === undefined ? JSON.parse(text) : undefined;
  } catch (thrown) {
    if (signal.aborted) throw abortError(signal, settings.host);
    if (timeout.aborted) throw bmcTimeout(settings.host);
    throw isHpchaError(thrown) ? thrown : describeFailure(settings.host, thrown);
  }
}

/** Some BMCs redirect to the same path with a trailing slash. The password is never sent to another address. */
async function sendFollowingRedirects(
  settings: BmcSettings,
  path: string,
  body: object | undefined,
  signal: AbortSignal,
): Promise<HttpResponse> {
  const {origin} = new URL(`https://${settings.address}:${settings.port ?? 443}`);
  let url = new URL(path, origin);
  for (let redirects = 0; url.origin === origin && redirects <= maxRedirects; redirects += 1) {
    const response = await send(settings, url, body, signal);
    const {location} = response.headers;
    if (location === undefined || ![301, 302, 307, 308].includes(response.status)) return response;
    url = new URL(location, url);
  }
  throw bmcError(settings.host, 'command', t('the link to {url} was not followed', {url: quoteOutput(url.href)}));
}

async function send(
  {user, password, ca_file, verify_certificate = true}: BmcSettings,
  url: URL,
  body: object | undefined,
  signal: AbortSignal,
): Promise<HttpResponse> {
  return httpRequest(url, {
    method: body === undefined ? 'GET' : 'POST',
    auth: `${user}:${password?.reveal()}`,
    headers: {accept: 'application/json', ...(body && {'content-type': 'application/json'})},
    rejectUnauthorized: verify_certificate,
    ...(ca_file !== undefined && {ca: await readFile(ca_file)}),
    agent: false,
    body: body && JSON.stringify(body),
    maxBytes: maxResponseBytes,
    timeoutMs: bmcTimeoutMs,
    signal,
  });
}

function describeFailure(host: string, thrown: unknown): HpchaError {
  if (thrown instanceof SyntaxError) return bmcError(host, 'parse', t('the response is not JSON'));
  if (thrown instanceof HttpError && thrown.kind === 'too-large')
    return bmcError(host, 'parse', t('the response exceeds 1 MiB'));
  const message = quoteOutput(messageOf(thrown));
  if (!/certificate/i.test(message)) return bmcError(host, 'unreachable', message);
  // Node appends advice about its own command line.
  const hint = t('set ca_file in the power section, or verify_certificate: false');
  return bmcError(host, 'command', message.replace(/; if the root CA.*/, ''), hint);
}
