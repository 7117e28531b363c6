// Renders a front end's index page with its Content Security Policy.

import {randomBytes} from 'node:crypto';

/** The build writes this placeholder into the page (scripts/build/web.ts). */
const nonceMark = /__HPCHA_NONCE__/g;

export type IndexPage = {readonly body: string; readonly policy: string};

/** Returns the index page and its Content Security Policy, with a new nonce for each response (CSP3 §7.1). */
export function indexPage(html: string, showsSession = false): IndexPage {
  const nonce = randomBytes(16).toString('base64');
  return {body: html.replace(nonceMark, nonce), policy: policyWith(nonce, showsSession)};
}

/** `showsSession` relaxes the policy, because xterm.js writes styles without a nonce and noVNC uses data: URLs. */
function policyWith(nonce: string, showsSession: boolean): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    // The component library writes its variables into style elements and is given the nonce.
    `style-src 'self' '${showsSession ? 'unsafe-inline' : `nonce-${nonce}`}'`,
    `img-src 'self'${showsSession ? ' data:' : ''}`,
    "font-src 'self'",
    "connect-src 'self'",
    // The file viewer embeds a PDF. Every other response of the portal refuses to be framed.
    "frame-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; ');
}
