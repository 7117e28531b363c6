// A minimal HTTPS client that talks to the portal at one address, as a browser would.

import type {IncomingMessage} from 'node:http';
import type {RequestOptions} from 'node:https';
import {isIP} from 'node:net';
import {type ConnectionOptions, createSecureContext, rootCertificates, type SecureContext} from 'node:tls';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {httpRequest} from '../../base/system/http-request.ts';

export type Site = {
  /** The address to connect to: the VIP or a controller's own address. */
  readonly address: string;
  readonly port: number;
  /** The origin that browsers use, such as `https://name`. */
  readonly origin: string;
  /** The cluster's CA certificate in PEM format, or '' if it has none. */
  readonly authority: string;
};

export type SiteResponse = {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
};

export type SiteRequest = {
  readonly method?: 'GET' | 'POST' | 'HEAD' | 'PATCH' | 'DELETE';
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: object;
  /** A raw body, used instead of `json`. The caller sets its content type. */
  readonly text?: string;
};

const responseTimeoutMs = 10_000;

/** Resolves for any HTTP status. Rejects with the HpchaError `unreachable` or `timeout`. */
export async function requestSite(
  site: Site,
  path: string,
  requested: SiteRequest,
  signal: AbortSignal,
): Promise<SiteResponse> {
  const body = requested.text ?? (requested.json === undefined ? undefined : JSON.stringify(requested.json));
  const options = optionsOf(site, path, {...requested.headers, ...headersOf(requested, body)}, signal);
  const sent = {...options, method: requested.method ?? 'GET', body, timeoutMs: responseTimeoutMs};
  const response = await httpRequest(`https://${site.address}:${site.port}`, sent).catch((thrown: unknown) => {
    throw siteError(thrown, `${site.address}${path}`, options.signal);
  });
  return {...response, body: response.body.toString()};
}

function headersOf({method, json}: SiteRequest, body: string | undefined): Readonly<Record<string, string | number>> {
  const type = json === undefined ? {} : {'content-type': 'application/json'};
  // Without a length, the tus server treats the body as unbounded (RFC 9112 §6.3).
  if (body === undefined) return method === 'POST' || method === 'PATCH' ? {'content-length': 0} : {};
  return {...type, 'content-length': Buffer.byteLength(body)};
}

/** Builds the options of one request, which is aborted by `signal` or after ten seconds. */
export function optionsOf(
  site: Site,
  path: string,
  headers: Readonly<Record<string, string | number>>,
  signal: AbortSignal,
): RequestOptions & {readonly signal: AbortSignal} {
  const {host} = new URL(site.origin);
  return {
    ...tlsOptionsOf(site),
    ...{path, agent: false, headers: {host, 'accept-language': 'en', ...headers}},
    signal: AbortSignal.any([signal, AbortSignal.timeout(responseTimeoutMs)]),
  };
}

/** The certificate is verified separately, so that an invalid one does not hide the other results. */
export function tlsOptionsOf({address, port, origin, authority}: Site): ConnectionOptions {
  const {hostname} = new URL(origin);
  // An IP address is not a valid server name (RFC 6066 §3).
  const named = isIP(hostname.replace(/^\[|\]$/g, '')) === 0 ? {servername: hostname} : {};
  return {host: address, port, secureContext: contextOf(authority), rejectUnauthorized: false, ...named};
}

let lastContext: {readonly authority: string; readonly context: SecureContext} | undefined;

/** Parsing the root certificates takes far more CPU time than a request. */
function contextOf(authority: string): SecureContext {
  if (lastContext?.authority === authority) return lastContext.context;
  const ca = authority === '' ? [...rootCertificates] : [...rootCertificates, authority];
  lastContext = {authority, context: createSecureContext({ca})};
  return lastContext.context;
}

/** Converts a connection error to an HpchaError. */
export function siteError(thrown: unknown, where: string, signal?: AbortSignal): HpchaError {
  if (isHpchaError(thrown)) return thrown;
  if (signal?.aborted === true)
    return new HpchaError({code: 'timeout', where, what: 'no response in time', cause: thrown});
  const what = thrown instanceof Error ? thrown.message : String(thrown);
  return new HpchaError({code: 'unreachable', where, what, cause: thrown});
}
