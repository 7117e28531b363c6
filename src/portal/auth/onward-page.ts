// The page that ends a sign-in at an identity provider. It stores the CSRF token and continues to the portal. A redirect
// would count as cross-site, so SameSite=Strict cookies would not be sent.

import {createHash} from 'node:crypto';
import type {FastifyReply} from 'fastify';
import {csrfStorageKey} from '../../base/core/web/csrf-storage.ts';

const script = `localStorage.setItem('${csrfStorageKey}', document.currentScript.dataset.csrf)`;
const scriptHash = createHash('sha256').update(script).digest('base64');
const policy = `default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; script-src 'sha256-${scriptHash}'`;

/** `to` has passed `targetSchema`, and the token is base64url, so neither needs escaping. */
export function sendOnwardPage(reply: FastifyReply, to: string, csrf: string): FastifyReply {
  return reply
    .type('text/html; charset=utf-8')
    .header('content-security-policy', policy)
    .send(
      `<!doctype html><meta charset="utf-8"><script data-csrf="${csrf}">${script}</script>` +
        `<meta http-equiv="refresh" content="0;url=${to}"><a href="${to}">${to}</a>\n`,
    );
}
