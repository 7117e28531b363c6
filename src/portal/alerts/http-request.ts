// Requests a secret URL. Errors contain the start of the server's response, but none of the secrets.

import type {Secret} from '../../base/core/secret.ts';
import {httpRequest, isSuccess} from '../../base/system/http-request.ts';

export type HttpRequest = {
  readonly method: 'GET' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Further values that an error must not repeat. */
  readonly secrets?: readonly string[];
  /** Recognises a failure in the text of a 2xx response. */
  readonly reportsFailure?: (text: string) => boolean;
};

const timeoutMs = 60_000;
const maxResponseBytes = 16 * 1024;
/** Shorter values are ordinary words, and masking them would make the response unreadable. */
const minSecretLength = 6;

/** A user name and password in the URL are sent as basic authentication. Redirects are not followed. */
export async function requestUrl(secretUrl: Secret, request: HttpRequest): Promise<void> {
  const url = new URL(secretUrl.reveal());
  const password = percentDecoded(url.password);
  const login = Buffer.from(`${percentDecoded(url.username)}:${password}`).toString('base64');
  const secrets = [
    login,
    password,
    ...url.pathname.split('/'),
    ...url.searchParams.values(),
    ...(request.secrets ?? []),
  ];
  const failure = (what: string): Error => new Error(`${url.host}: ${masked(what, secrets)}`);
  const response = await httpRequest(url.origin + url.pathname + url.search, {
    method: request.method,
    // Some services reject a request without a user agent.
    headers: {'user-agent': 'hpcha-tui', ...(url.username && {authorization: `Basic ${login}`}), ...request.headers},
    body: request.body,
    timeoutMs,
    maxBytes: maxResponseBytes,
    // A body that breaks off must not turn a delivery into a failure.
    acceptsPartialBody: true,
  }).catch((error: Error) => {
    throw failure(error.message);
  });
  const text = response.body.toString();
  if (!isSuccess(response) || request.reportsFailure?.(text)) throw failure(`HTTP ${response.status} ${text}`);
}

/** A % that starts no escape sequence stands for itself. */
function percentDecoded(text: string): string {
  return text.replaceAll(/(%[0-9a-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString());
}

/** One short line without secrets. */
function masked(text: string, secrets: readonly string[]): string {
  return secrets
    .filter(({length}) => length >= minSecretLength)
    .sort((a, b) => b.length - a.length)
    .reduce((rest, secret) => rest.replaceAll(secret, '•••'), text)
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, 300);
}
