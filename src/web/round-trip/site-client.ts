// Speaks with the site as a browser does: TLS to one address, its certificate, requests, and the cookies of who is signed in.

import {once} from 'node:events';
import type {IncomingMessage} from 'node:http';
import {type RequestOptions, request} from 'node:https';
import {isIP} from 'node:net';
import {type ConnectionOptions, checkServerIdentity, connect, type PeerCertificate, rootCertificates} from 'node:tls';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import {cookieNames, csrfHeader} from '../session/cookies.ts';

export type Site = {
  /** Address that is asked: the virtual one, or a controller's own. */
  readonly address: string;
  readonly port: number;
  /** What browsers have in their address line: `https://name`. */
  readonly origin: string;
  /** The cluster's own authority, PEM; '' where it has none. */
  readonly authority: string;
};

export type SiteAnswer = {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
};

export type Asked = {
  readonly method?: 'GET' | 'POST' | 'HEAD' | 'PATCH' | 'DELETE';
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: object;
  /** Sent as it is, instead of `json`; its type is among the headers. */
  readonly text?: string;
};

const answerMs = 10_000;
/** A page's script is the longest thing that is asked for. */
const longestAnswer = 8 * 2 ** 20;

/** Rejects with HpchaError `unreachable`, `timeout` or `parse` (an answer of more than 8 MiB). Any HTTP status is an answer. */
export async function askSite(site: Site, path: string, asked: Asked, signal: AbortSignal): Promise<SiteAnswer> {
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

function headersOf({method, json}: Asked, body: string | undefined): Readonly<Record<string, string | number>> {
  const type = json === undefined ? {} : {'content-type': 'application/json'};
  // A tus server that is not told a length takes the body for one without an end (RFC 9112 §6.3).
  if (body === undefined) return method === 'POST' || method === 'PATCH' ? {'content-length': 0} : {};
  return {...type, 'content-length': Buffer.byteLength(body)};
}

async function textOf(answer: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of answer) {
    const piece = Buffer.from(chunk);
    length += piece.length;
    if (length > longestAnswer) throw new HpchaError({code: 'parse', where: 'answer', what: 'it is longer than 8 MiB'});
    chunks.push(piece);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** Options of one request; it ends with `signal`, or after ten seconds. */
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
    signal: AbortSignal.any([signal, AbortSignal.timeout(answerMs)]),
  };
}

/** The certificate is looked at by itself: here a wrong one must not hide what else holds. */
export function tlsOptionsOf({address, port, origin, authority}: Site): ConnectionOptions {
  const {hostname} = new URL(origin);
  // An address is no server name (RFC 6066 §3).
  const named = isIP(hostname.replace(/^\[|\]$/g, '')) === 0 ? {servername: hostname} : {};
  const ca = authority === '' ? [...rootCertificates] : [...rootCertificates, authority];
  return {host: address, port, ca, rejectUnauthorized: false, ...named};
}

/** What became of a connection, as the one error type. */
export function siteError(thrown: unknown, where: string, signal?: AbortSignal): HpchaError {
  if (isHpchaError(thrown)) return thrown;
  if (signal?.aborted === true)
    return new HpchaError({code: 'timeout', where, what: 'no answer in time', cause: thrown});
  const what = thrown instanceof Error ? thrown.message : String(thrown);
  return new HpchaError({code: 'unreachable', where, what, cause: thrown});
}

// Somebody who is signed in at the site: keeps the cookies, repeats the CSRF one as the pages do, and says what was wrong with an answer.

export type Cookies = ReadonlyMap<string, string>;

export type Visitor = {
  readonly cookie: string;
  /** Rejects with HpchaError `command` where the answer has another status; it says what came instead. */
  readonly expect: (status: number, path: string, asked?: Asked) => Promise<SiteAnswer>;
};

export function visitorOf(site: Site, cookies: Cookies, signal: AbortSignal): Visitor {
  const cookie = headerOf(cookies);
  const own = {cookie, [csrfHeader]: cookies.get(cookieNames.csrf) ?? ''};
  return {
    cookie,
    expect: async (status, path, asked = {}) => {
      const answer = await askSite(site, path, {...asked, headers: {...asked.headers, ...own}}, signal);
      expectStatus(answer, status, `${asked.method ?? 'GET'} ${path.replace(/\?.*/, '')}`);
      return answer;
    },
  };
}

export function cookiesOf({headers}: SiteAnswer): Cookies {
  const pairs = (headers['set-cookie'] ?? []).flatMap((line) => {
    const [, name, value] = /^([^=;]+)=([^;]*)/.exec(line) ?? [];
    return name === undefined || value === undefined ? [] : [[name, value] as const];
  });
  return new Map(pairs);
}

function headerOf(cookies: Cookies): string {
  return [...cookies].map(([name, value]) => `${name}=${value}`).join('; ');
}

/** The session's id as the access token says it; null where there is no token that could be read. */
export function sessionIdIn(cookies: Cookies): string | null {
  const payload = cookies.get(cookieNames.access)?.split('.')[1];
  if (payload === undefined) return null;
  const sid = fieldOf(Buffer.from(payload, 'base64url').toString('utf8'), 'sid');
  return typeof sid === 'string' ? sid : null;
}

export function expectStatus({status, body}: SiteAnswer, wanted: number, where: string): void {
  if (status === wanted) return;
  const text = status >= 400 ? `: ${body.slice(0, 200).replaceAll('\n', ' ')}` : '';
  throw wrong(where, `it answered ${status}, not ${wanted}${text}`);
}

/** A field of a JSON text; undefined where it is none, or has no such field. */
export function fieldOf(text: string, ...path: readonly (string | number)[]): unknown {
  try {
    let value: unknown = JSON.parse(text);
    for (const key of path) value = typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
    return value;
  } catch {
    // Not JSON: whoever wanted the field says what is wrong.
    return undefined;
  }
}

export function wrong(where: string, what: string): HpchaError {
  return new HpchaError({code: 'command', where, what});
}

// Looks at the certificate that the site shows: whose it is, from when until when, for which names, and who vouches for it.

const dayMs = 24 * 3600 * 1000;
const handshakeMs = 10_000;
/** What OpenSSL calls a chain that ends in nobody known: with a company's authority that is how it has to look from here. */
const unknownAuthority = new Set([
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
]);

export type CertificateWord = {
  readonly saw: string;
  /** What could not be told from here; null: nothing. */
  readonly unchecked: string | null;
};

/** Rejects with HpchaError `command` where a browser would refuse it, `unreachable` or `timeout` where there is none. */
export async function inspectCertificate(site: Site, now: number, signal: AbortSignal): Promise<CertificateWord> {
  const {certificate, protocol, chainFault} = await handshake(site, signal);
  const {hostname} = new URL(site.origin);
  const [from, until] = [Date.parse(certificate.valid_from), Date.parse(certificate.valid_to)];
  const shown = `${protocol}, for ${hostname}, until ${certificate.valid_to}`;
  if (Number.isNaN(from) || Number.isNaN(until)) throw badCertificate(site, 'its dates cannot be read');
  if (until <= now) throw badCertificate(site, `it ended on ${certificate.valid_to}`);
  if (from > now) throw badCertificate(site, `it begins only on ${certificate.valid_from}`);
  const misnamed = checkServerIdentity(hostname, certificate);
  if (misnamed !== undefined) throw badCertificate(site, misnamed.message);
  const saw = `${shown} (${Math.floor((until - now) / dayMs)} days)`;
  if (chainFault === null) return {saw, unchecked: null};
  if (unknownAuthority.has(chainFault)) return {saw, unchecked: 'its authority is not known on this controller'};
  throw badCertificate(site, `it does not hold: ${chainFault}`);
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
    // Typed as Error, but it is OpenSSL's word for it (tls.TLSSocket, authorizationError).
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
