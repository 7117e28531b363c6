// Takes a browser from the portal to a session's origin, which refuses every other link to it. The portal's page posts a
// form, whose `Origin` no other page can imitate. The response is a page of the session's origin, and opens the app.

import {createHash} from 'node:crypto';
import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import type {WebApp} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {checkOrigin, cookieAttributes, cookieNames} from '../session/cookies.ts';
import {callerOf} from '../session/gate.ts';
import {type AppSite, appOriginOf, isForeign, isStartedElsewhere} from './app-gate.ts';
import {grantSeconds} from './grants.ts';
import {randomIdSchema} from './requests.ts';
import {originOfSession} from './session-origin.ts';
import type {SessionRoute} from './tunnel.ts';

const params = z.object({id: randomIdSchema});
const querystring = z.object({to: z.string().regex(/^\/app\/[0-9a-f]{16}\/[!-~]*$/)});
const maxFormBytes = 4096;

const submitScript = 'document.forms[0].submit()';

/** An earlier session at the same port may have left data in the browser. It is deleted at the first visit. */
const enterScript = `(async ({id, to}) => {
  if (localStorage.getItem('hpcha:session') !== id) {
    const {ok} = await fetch('/app-entry/' + id + '/reset', {method: 'POST'});
    if (ok) localStorage.setItem('hpcha:session', id);
  }
  location.replace(decodeURIComponent(to));
})(document.currentScript.dataset)`;

export function addEntryRoutes(
  app: WebApp,
  site: AppSite,
  routeFor: (request: FastifyRequest) => Promise<SessionRoute>,
): void {
  const {context, apps, grants} = site;
  app.get('/sessions/:id/open', {schema: {hide: true, params, querystring}}, async (request, reply) => {
    if (isStartedElsewhere(request) || !(await isSignedIn(site, request))) return reply.redirect('/apps', 303);
    const {id} = request.params;
    const {claims} = callerOf(request);
    const route = await routeFor(request);
    const portal = context.settings.origins.find((each) => new URL(each).hostname === request.hostname.toLowerCase());
    if (portal === undefined) throw new WebRefusal('origin-foreign');
    const origin = originOfSession(apps, claims.unix ?? '', id, new URL(portal).hostname);
    const grant = (await grants?.seal({id, claims, route}, origin)) ?? '';
    const action = `${origin}/app-entry/${id}/?to=${encodeURIComponent(request.query.to)}`;
    // With the portal's usual policy, the browser would send `Origin: null`.
    void reply.header('referrer-policy', 'strict-origin');
    return sendPage(reply, {
      allowed: `form-action ${origin}`,
      html: `<form method="post" enctype="text/plain" action="${action}"><input type="hidden" name="grant" value="${grant}"></form>`,
      script: submitScript,
    });
  });
  // These paths are outside of `/app/ID/`, where a service worker of the app could read the grant.
  app.post(
    '/app-entry/:id',
    {
      onRequest: async ({headers}) => checkOrigin(headers.origin ?? 'null', context.settings.origins),
      bodyLimit: maxFormBytes,
      schema: {hide: true, params, querystring, body: z.string()},
    },
    async (request, reply) => {
      const {id} = request.params;
      const {origin} = appOriginOf(request, apps);
      if (grants !== null) {
        const text = request.body.trim().replace(/^grant=/, '');
        if ((await grants.open(text, origin))?.id !== id) throw new WebRefusal('not-signed-in');
        void reply.setCookie(cookieNames.app, text, cookieAttributes('app', grantSeconds));
      }
      return sendPage(reply, {
        allowed: "form-action 'none'; connect-src 'self'",
        attributes: ` data-id="${id}" data-to="${encodeURIComponent(request.query.to)}"`,
        script: enterScript,
      });
    },
  );
  app.post(
    '/app-entry/:id/reset',
    {
      onRequest: async (request) => {
        if (isForeign(request, appOriginOf(request, apps))) throw new WebRefusal('origin-foreign');
      },
      bodyLimit: maxFormBytes,
      schema: {hide: true, params},
    },
    (_request, reply) => reply.header('clear-site-data', '"storage"').status(204).send(),
  );
}

async function isSignedIn({context}: AppSite, request: FastifyRequest): Promise<boolean> {
  try {
    await context.gate.requireUnixAccount(request);
    return true;
  } catch (thrown) {
    if (thrown instanceof WebRefusal && thrown.status === 401) return false;
    throw thrown;
  }
}

type ScriptPage = {
  /** Directives for the content security policy. */
  readonly allowed: string;
  readonly html?: string;
  readonly attributes?: string;
  readonly script: string;
};

function sendPage(reply: FastifyReply, {allowed, html = '', attributes = '', script}: ScriptPage): FastifyReply {
  const hash = createHash('sha256').update(script).digest('base64');
  const policy = `default-src 'none'; base-uri 'none'; frame-ancestors 'none'; script-src 'sha256-${hash}'; ${allowed}`;
  return reply
    .type('text/html; charset=utf-8')
    .header('content-security-policy', policy)
    .send(`<!doctype html><meta charset="utf-8">${html}<script${attributes}>${script}</script>\n`);
}
