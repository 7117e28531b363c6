// Finds a browser's refresh token among its cookies, some of which a script on another port may have set.

import type {FastifyRequest} from 'fastify';
import {cookieValues} from '../session/cookies.ts';
import type {RefreshToken, RefreshTokens} from './tokens.ts';

/** Every validly signed refresh token that the browser holds. This is for revoking sessions, never for granting one. */
export function allRefreshTokens(tokens: RefreshTokens, request: FastifyRequest): readonly RefreshToken[] {
  return cookieValues(request, 'refresh').flatMap((text) => tokens.read(text) ?? []);
}

/** If the cookie is there twice, neither counts. */
export function refreshTokenIn(tokens: RefreshTokens, request: FastifyRequest): RefreshToken | undefined {
  const [text, ...duplicates] = cookieValues(request, 'refresh');
  return text === undefined || duplicates.length > 0 ? undefined : tokens.read(text);
}
