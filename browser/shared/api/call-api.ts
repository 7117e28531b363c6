// Sends API requests with the CSRF header, the language and a timeout. It renews the session once if necessary, and
// validates the response.

import type {ApiResult, Failure} from './failure.ts';
import {codeOf, serviceFailure, statusOf} from './failure.ts';
import {ignoredBody, parseResponse, type Schema, UnexpectedResponse} from './schema.ts';
import {accountHeaders, sessionMark, storeSessionMark} from './session-account.ts';

export type ApiRequest<T> = {
  readonly path: string;
  readonly schema: Schema<T>;
  /** Appended to `path` when reloading after a change, to bypass the server's cache. */
  readonly whenChanged?: string;
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly body?: unknown;
  /** Extra headers, for example those of the tus protocol. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  readonly seconds?: number;
  /** Sends the request as whichever user is signed in, instead of as the owner of this tab. */
  readonly asAnybody?: boolean;
};

/** `over` means that the session cannot be renewed. `changed` means that another user has signed in in this browser. */
export type SessionEnd = 'over' | 'changed';

const listeners = new Set<(end: SessionEnd) => void>();

export function onSessionEnd(listener: (end: SessionEnd) => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function notifySessionEnd(end: SessionEnd): void {
  for (const listener of listeners) listener(end);
}

/**
 * Sends a request, and retries it once after renewing the session. Throws only if `signal` is aborted. If the renewal
 * gets no response, for example during a failover, the session is kept and that failure is returned.
 */
export async function callApi<T>(request: ApiRequest<T>): Promise<ApiResult<T>> {
  const first = await sendPatiently(request);
  if (first.kind === 'ok' || !isUnauthenticated(first.failure) || request.path.startsWith('/api/auth/log')) {
    return first;
  }
  const renewed = await renewSession(request.asAnybody);
  if (renewed.kind === 'renewed') return sendPatiently(request);
  if (renewed.kind === 'away') return {kind: 'failed', failure: renewed.failure};
  if (request.asAnybody !== true) notifySessionEnd('over');
  return first;
}

/** The requests of the previous page can occupy the user's helpers for some seconds, which is no failure of this page. */
async function sendPatiently<T>(request: ApiRequest<T>, repeatsLeft = 3): Promise<ApiResult<T>> {
  const result = await send(request);
  const failure = result.kind === 'failed' ? result.failure : undefined;
  const isRead = (request.method ?? 'GET') === 'GET';
  if (!isRead || repeatsLeft === 0 || failure?.kind !== 'told' || failure.code !== 'helper-busy') return result;
  await new Promise((resolve) => setTimeout(resolve, (failure.retryAfter ?? 1) * 1000));
  return sendPatiently(request, repeatsLeft - 1);
}

export type Renewal =
  | {readonly kind: 'renewed'}
  | {readonly kind: 'over'}
  /** The renewal got no definite response. */
  | {readonly kind: 'away'; readonly failure: Failure};

let renewal: Promise<Renewal> | null = null;

/** A rotating refresh token must not be used twice, so concurrent callers share one renewal. */
export function renewSession(asAnybody = false): Promise<Renewal> {
  renewal ??= send({path: '/api/auth/refresh', method: 'POST', schema: ignoredBody, asAnybody})
    .then(renewalOf)
    .finally(() => {
      renewal = null;
    });
  return renewal;
}

function renewalOf(answer: ApiResult<null>): Renewal {
  if (answer.kind === 'ok') return {kind: 'renewed'};
  const {failure} = answer;
  // 403 means that the page's CSRF token no longer matches the session.
  return [401, 403].includes(statusOf(failure) ?? 0) ? {kind: 'over'} : {kind: 'away', failure};
}

/** The headers that every mutating request needs, including uploads. */
export function changeHeaders(): Record<string, string> {
  return {...csrfHeaders(), ...accountHeaders()};
}

function csrfHeaders(): Record<string, string> {
  const csrf = sessionMark();
  return csrf === null ? {} : {'X-Hpcha-Csrf': csrf};
}

async function send<T>(request: ApiRequest<T>): Promise<ApiResult<T>> {
  const seconds = request.seconds ?? 20;
  const deadline = AbortSignal.timeout(seconds * 1000);
  const signal = request.signal === undefined ? deadline : AbortSignal.any([request.signal, deadline]);
  try {
    const sentMark = sessionMark();
    return await read(request, await fetch(request.path, requestOf(request, signal)), sentMark);
  } catch (thrown) {
    if (request.signal?.aborted === true) throw thrown;
    return {kind: 'failed', failure: failureOf(thrown, deadline.aborted, seconds)};
  }
}

function requestOf({method = 'GET', body, headers, asAnybody}: ApiRequest<unknown>, signal: AbortSignal): RequestInit {
  const json = body !== undefined && !(body instanceof FormData);
  return {
    method,
    signal,
    credentials: 'same-origin',
    cache: 'no-store',
    headers: {
      Accept: 'application/json',
      'Accept-Language': document.documentElement.lang,
      ...(json ? {'Content-Type': 'application/json'} : {}),
      ...(method === 'GET' ? {} : csrfHeaders()),
      ...(asAnybody === true ? {} : accountHeaders()),
      ...headers,
    },
    ...(body === undefined ? {} : {body: body instanceof FormData ? body : JSON.stringify(body)}),
  };
}

async function read<T>(
  {path, schema}: ApiRequest<T>,
  response: Response,
  sentMark: string | null,
): Promise<ApiResult<T>> {
  const text = await response.text();
  const body = text === '' ? null : parsed(text);
  followSession(path, response, body, sentMark);
  if (!response.ok) {
    const failure = serviceFailure(response.status, body, response.headers.get('Retry-After'));
    if (codeOf(failure) === 'account-changed') notifySessionEnd('changed');
    // The cookies belong to a session that no page of this browser started. Only a new sign-in gives a valid token.
    if (codeOf(failure) === 'csrf-missing' && sentMark === sessionMark()) notifySessionEnd('over');
    return {kind: 'failed', failure};
  }
  return {kind: 'ok', value: parseResponse(schema, body, path)};
}

/** Stores the CSRF token when a session starts or is renewed, and removes it when the session is over. */
function followSession(path: string, response: Response, body: unknown, sentMark: string | null): void {
  if (!path.startsWith('/api/auth/')) return;
  const csrf = typeof body === 'object' && body !== null && 'csrf' in body ? body.csrf : undefined;
  const isOver = path === '/api/auth/logout' ? response.ok : path === '/api/auth/refresh' && response.status === 401;
  if (response.ok && typeof csrf === 'string') storeSessionMark(csrf);
  // Another tab may have signed in while this request was under way.
  else if (isOver && sentMark === sessionMark()) storeSessionMark(null);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The schema or the status code reports the problem.
    return text;
  }
}

function failureOf(thrown: unknown, late: boolean, seconds: number): Failure {
  if (thrown instanceof UnexpectedResponse) return {kind: 'shape', where: thrown.message};
  return late ? {kind: 'timeout', seconds} : {kind: 'network'};
}

function isUnauthenticated(failure: Failure): boolean {
  return statusOf(failure) === 401;
}
