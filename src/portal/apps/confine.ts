// Limits what an app learns from a request's headers, and what it can do with those of its response.

import type {IncomingHttpHeaders} from 'node:http';
import {cookieNames} from '../session/cookies.ts';

/** Cookies are not scoped by port, so the portal's cookies arrive here too. The app must neither read nor set them. */
const isApps = (cookie: string): boolean => !Object.values(cookieNames).some((name) => cookie.includes(name));

export function appCookiesIn(header: string | undefined): string {
  return (header ?? '').split(';').filter(isApps).join(';').trim();
}

/** These would affect the portal, or the next session at the same port. */
const lastingHeaders = ['clear-site-data', 'service-worker-allowed', 'strict-transport-security', 'alt-svc', 'nel'];

export function confineResponse(headers: IncomingHttpHeaders, isOriginReused: boolean): void {
  if (headers['set-cookie'] !== undefined) headers['set-cookie'] = headers['set-cookie'].filter(isApps);
  for (const name of lastingHeaders) delete headers[name];
  // The gate refuses other origins already. These also cover cached responses, and browsers without Fetch Metadata.
  headers['content-security-policy'] = [headers['content-security-policy'] ?? [], "frame-ancestors 'self'"]
    .flat()
    .join(', ');
  headers['cross-origin-resource-policy'] = 'same-origin';
  // Ports of one host name could otherwise join their origins with `document.domain`.
  headers['origin-agent-cluster'] = '?1';
  // A cached page could otherwise be opened after its session has ended, at the origin of the next one.
  if (isOriginReused)
    headers['cache-control'] = headers['cache-control']?.includes('no-store') ? 'no-store' : 'private, no-cache';
}
