// Finds a browser's refresh token among its cookies, some of which a script on another port may have set.

import type {FastifyRequest} from 'fastify';
import {cookieValues} from '../session/cookies.ts';
import type {RefreshToken, RefreshTokens} from './tokens.ts';

function validTokens(tokens: RefreshTokens, texts: readonly string[]): readonly RefreshToken[] {
  return texts.flatMap((text) => tokens.read(text) ?? []);
}

/** Every validly signed refresh token that the browser holds. This is for revoking sessions, never for granting one. */
export function allRefreshTokens(tokens: RefreshTokens, request: FastifyRequest): readonly RefreshToken[] {
  return validTokens(tokens, [...cookieValues(request, 'refresh'), ...cookieValues(request, 'oldRefresh')]);
}

/**
 * The `__Host-` cookie decides the session, and the old cookie does so only for a session that an older version
 * started. If the deciding cookie is there twice, neither counts.
 */
export function refreshTokenIn(tokens: RefreshTokens, request: FastifyRequest): RefreshToken | undefined {
  const current = cookieValues(request, 'refresh');
  const deciding = current.length > 0 ? current : cookieValues(request, 'oldRefresh');
  const [token] = deciding.length === 1 ? validTokens(tokens, deciding) : [];
  if (token === undefined) return undefined;
  // An older controller rotates only the old cookie. Presenting the stale token would then look like a theft.
  return allRefreshTokens(tokens, request)
    .filter(({sid}) => sid === token.sid)
    .reduce((newest, each) => (each.generation > newest.generation ? each : newest), token);
}
