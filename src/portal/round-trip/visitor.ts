// A signed-in client of the portal. It sends the session cookies and the CSRF header, and checks each response.

import {HpchaError} from '../../base/core/error.ts';
import {cookieNames, csrfHeader, csrfTokenOf} from '../session/cookies.ts';
import {requestSite, type Site, type SiteRequest, type SiteResponse} from './site-client.ts';

export type Cookies = ReadonlyMap<string, string>;

export type Visitor = {
  readonly cookie: string;
  /** Rejects with the HpchaError `command` if the response has a different status. */
  readonly expect: (status: number, path: string, requested?: SiteRequest) => Promise<SiteResponse>;
};

export function visitorOf(site: Site, cookies: Cookies, signal: AbortSignal): Visitor {
  const cookie = headerOf(cookies);
  const own = {cookie, [csrfHeader]: csrfTokenOf(sessionIdIn(cookies) ?? '')};
  return {
    cookie,
    expect: async (status, path, requested = {}) => {
      const response = await requestSite(site, path, {...requested, headers: {...requested.headers, ...own}}, signal);
      expectStatus(response, status, `${requested.method ?? 'GET'} ${path.replace(/\?.*/, '')}`);
      return response;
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
