// The credential of a browser at a session's own host name, to which the portal's cookies are not sent. It contains the
// route, so that any controller can serve it, and it is encrypted, because the route contains the session's secret.

import {createHash} from 'node:crypto';
import {EncryptJWT, errors as joseErrors, jwtDecrypt} from 'jose';
import * as z from 'zod';
import type {WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {redisSessionStore} from '../auth/session-store.ts';
import {accessSeconds} from '../auth/tokens.ts';
import {cachedStatus, claimsSchema, type SessionStatusReader} from '../session/verify-token.ts';
import {routeSchema} from './tunnel.ts';

export const grantSeconds = 12 * 3600;

const grantSchema = z.object({id: z.string(), claims: claimsSchema, route: routeSchema});

export type Grant = z.output<typeof grantSchema>;

export type Grants = {
  readonly seal: (grant: Grant, origin: string) => Promise<string>;
  /** Resolves to undefined if the text is forged, has expired, or was sealed for another origin. */
  readonly open: (text: string, origin: string) => Promise<Grant | undefined>;
  readonly signInStatus: SessionStatusReader;
};

export async function makeGrants(context: WebContext): Promise<Grants> {
  const secret = await context.credential('app_key');
  const key = createHash('sha256').update(secret.reveal()).digest();
  return {
    seal: (grant, origin) =>
      new EncryptJWT(grant)
        .setProtectedHeader({alg: 'dir', enc: 'A256GCM'})
        .setAudience(origin)
        .setExpirationTime(Math.floor(context.now() / 1000) + grantSeconds)
        .encrypt(key),
    open: async (text, origin) => {
      try {
        const {payload} = await jwtDecrypt(text, key, {
          audience: origin,
          currentDate: new Date(context.now()),
          keyManagementAlgorithms: ['dir'],
          contentEncryptionAlgorithms: ['A256GCM'],
        });
        return grantSchema.safeParse(payload).data;
      } catch (thrown) {
        if (thrown instanceof joseErrors.JOSEError) return undefined;
        throw thrown;
      }
    },
    signInStatus: makeSignInStatus(context),
  };
}

/**
 * Redis remembers a revocation only for a little longer than an access token lasts. After the token from which a grant
 * was made has expired, the grant therefore counts only while the portal keeps refreshing that sign-in.
 */
function makeSignInStatus({sessionStatus, redis, now, log}: WebContext): SessionStatusReader {
  const refreshStatus = cachedStatus(
    async ({sid}) => {
      const session = await redisSessionStore(redis).read(sid);
      return typeof session === 'object' && now() - session.rotatedAt < accessSeconds * 1000 ? 'valid' : 'ended';
    },
    now,
    (error) => log('warning', 'sessions-not-asked', errorFields(error)),
  );
  return async (claims) => {
    const status = await sessionStatus(claims);
    if (claims.exp * 1000 > now()) return status;
    const confirmed = status === 'valid' ? await refreshStatus(claims) : status;
    // A sign-out cannot delete the cookie, so an unconfirmed grant does not even allow reading.
    if (confirmed === 'unknown') throw new WebRefusal('sessions-unknown', {}, {retryAfterSeconds: 3});
    return confirmed;
  };
}
