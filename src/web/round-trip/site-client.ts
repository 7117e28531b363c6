// A minimal HTTPS client that talks to the portal at one address, as a browser would.

import {once} from 'node:events';
import type {IncomingMessage} from 'node:http';
import {type RequestOptions, request} from 'node:https';
import {isIP} from 'node:net';
import {type ConnectionOptions, checkServerIdentity, connect, type PeerCertificate, rootCertificates} from 'node:tls';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import {cookieNames, csrfHeader} from '../session/cookies.ts';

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
/** The largest response is a page's script. */
const maxResponseBytes = 8 * 2 ** 20;

/** Resolves for any HTTP status. Rejects with the HpchaError `unreachable`, `timeout` or `parse` (more than 8 MiB). */
export async function requestSite(
  site: Site,
  path: string,
  asked: SiteRequest,
  signal: AbortSignal,
): Promise<SiteResponse> {
  const body = asked.text ?? (asked.json === undefined ? undefined : JSON.stringify(asked.json));
  const options = optionsOf(site, path, {...asked.headers, ...headersOf(asked, body)}, signal);
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => reject(siteError(error, `${site.address}${path}`, options.signal));
    const asking = request({...options, method: asked.method ?? 'GET'}, (answer) => {
      const {statusCode: status = 0, headers} = answer;
      textOf(answer).then((text) => resolve({status, headers, body: text}), fail);
    });
    asking.once('error', fail);
    asking.end(body);
  });
}

function headersOf({method, json}: SiteRequest, body: string | undefined): Readonly<Record<string, string | number>> {
  const type = json === undefined ? {} : {'content-type': 'application/json'};
  // Without a length, the tus server treats the body as unbounded (RFC 9112 §6.3).
  if (body === undefined) return method === 'POST' || method === 'PATCH' ? {'content-length': 0} : {};
  return {...type, 'content-length': Buffer.byteLength(body)};
}

async function textOf(answer: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of answer) {
    const piece = Buffer.from(chunk);
    length += piece.length;
    if (length > maxResponseBytes) throw new HpchaError({code: 'parse', where: 'answer', what: 'larger than 8 MiB'});
    chunks.push(piece);
  }
  return Buffer.concat(chunks).toString('utf8');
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
  const ca = authority === '' ? [...rootCertificates] : [...rootCertificates, authority];
  return {host: address, port, ca, rejectUnauthorized: false, ...named};
}

/** Converts a connection error to an HpchaError. */
export function siteError(thrown: unknown, where: string, signal?: AbortSignal): HpchaError {
  if (isHpchaError(thrown)) return thrown;
  if (signal?.aborted === true)
    return new HpchaError({code: 'timeout', where, what: 'no response in time', cause: thrown});
  const what = thrown instanceof Error ? thrown.message : String(thrown);
  return new HpchaError({code: 'unreachable', where, what, cause: thrown});
}

export type Cookies = ReadonlyMap<string, string>;

export type Visitor = {
  readonly cookie: string;
  /** Rejects with the HpchaError `command` if the response has a different status. */
  readonly expect: (status: number, path: string, asked?: SiteRequest) => Promise<SiteResponse>;
};

export function visitorOf(site: Site, cookies: Cookies, signal: AbortSignal): Visitor {
  const cookie = headerOf(cookies);
  const own = {cookie, [csrfHeader]: cookies.get(cookieNames.csrf) ?? ''};
  return {
    cookie,
    expect: async (status, path, asked = {}) => {
      const answer = await requestSite(site, path, {...asked, headers: {...asked.headers, ...own}}, signal);
      expectStatus(answer, status, `${asked.method ?? 'GET'} ${path.replace(/\?.*/, '')}`);
      return answer;
    },
  };
}

export function cookiesOf({headers}: SiteResponse): Cookies {
  const pairs = (headers['set-cookie'] ?? []).flatMap((line) => {
    const [, name, value] = /^([^=;]+)=([^;]*)/.exec(line) ?? [];
    return name === undefined || value === undefined ? [] : [[name, value] as const];
  });
  return new Map(pairs);
}

function headerOf(cookies: Cookies): string {
  return [...cookies].map(([name, value]) => `${name}=${value}`).join('; ');
}

/** Returns the session ID from the access token, or null if there is no readable token. */
export function sessionIdIn(cookies: Cookies): string | null {
  const payload = cookies.get(cookieNames.access)?.split('.')[1];
  if (payload === undefined) return null;
  const sid = fieldOf(Buffer.from(payload, 'base64url').toString('utf8'), 'sid');
  return typeof sid === 'string' ? sid : null;
}

export function expectStatus({status, body}: SiteResponse, wanted: number, where: string): void {
  if (status === wanted) return;
  const text = status >= 400 ? `: ${body.slice(0, 200).replaceAll('\n', ' ')}` : '';
  throw checkFailed(where, `HTTP ${status}, expected ${wanted}${text}`);
}

/** Returns a field of a JSON text, or undefined if the text is invalid or the field is missing. */
export function fieldOf(text: string, ...path: readonly (string | number)[]): unknown {
  try {
    let value: unknown = JSON.parse(text);
    for (const key of path) value = typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
    return value;
  } catch {
    // The caller reports the missing field.
    return undefined;
  }
}

export function checkFailed(where: string, what: string): HpchaError {
  return new HpchaError({code: 'command', where, what});
}

const dayMs = 24 * 3600 * 1000;
const handshakeMs = 10_000;
/** OpenSSL's errors for an unknown issuer. They are expected when the certificate comes from a corporate CA. */
const unknownIssuerCodes = new Set([
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
]);

export type CertificateReport = {
  readonly saw: string;
  /** What could not be verified from this host, if anything. */
  readonly unchecked: string | null;
};

/**
 * Rejects with the HpchaError `command` if a browser would reject the certificate, or with `unreachable` or `timeout`.
 */
export async function inspectCertificate(site: Site, now: number, signal: AbortSignal): Promise<CertificateReport> {
  const {certificate, protocol, chainFault} = await handshake(site, signal);
  const {hostname} = new URL(site.origin);
  const [from, until] = [Date.parse(certificate.valid_from), Date.parse(certificate.valid_to)];
  const shown = `${protocol}, for ${hostname}, until ${certificate.valid_to}`;
  if (Number.isNaN(from) || Number.isNaN(until)) throw badCertificate(site, 'invalid validity dates');
  if (until <= now) throw badCertificate(site, `expired on ${certificate.valid_to}`);
  if (from > now) throw badCertificate(site, `not valid before ${certificate.valid_from}`);
  const misnamed = checkServerIdentity(hostname, certificate);
  if (misnamed !== undefined) throw badCertificate(site, misnamed.message);
  const saw = `${shown} (${Math.floor((until - now) / dayMs)} days)`;
  if (chainFault === null) return {saw, unchecked: null};
  if (unknownIssuerCodes.has(chainFault)) return {saw, unchecked: 'its CA is not trusted on this controller'};
  throw badCertificate(site, `verification failed: ${chainFault}`);
}

type Handshake = {
  readonly certificate: PeerCertificate;
  readonly protocol: string;
  readonly chainFault: string | null;
};

async function handshake(site: Site, signal: AbortSignal): Promise<Handshake> {
  const socket = connect(tlsOptionsOf(site));
  const timeout = AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]);
  try {
    await once(socket, 'secureConnect', {signal: timeout});
    // This is typed as Error, but at run time it is OpenSSL's error code (tls.TLSSocket, authorizationError).
    const fault: unknown = socket.authorizationError;
    const chainFault =
      fault == null ? null : fault instanceof Error ? (errorCode(fault) ?? fault.message) : String(fault);
    return {certificate: socket.getPeerCertificate(), protocol: socket.getProtocol() ?? 'TLS', chainFault};
  } catch (thrown) {
    throw siteError(thrown, `TLS at ${site.address}:${site.port}`, timeout);
  } finally {
    socket.destroy();
  }
}

function errorCode(error: Error): string | null {
  const code: unknown = Reflect.get(error, 'code');
  return typeof code === 'string' ? code : null;
}

function badCertificate({address}: Site, what: string): HpchaError {
  return new HpchaError({code: 'command', where: `certificate at ${address}`, what});
}
