// Verifies access tokens with the public key alone, for every web service and helper
// (docs/development/web-services.md#tokens).

import {importJWK, errors as joseErrors, jwtVerify} from 'jose';
import * as z from 'zod';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {unixNamePattern} from '../../base/core/unix-name.ts';
import {includesRole, roles} from '../../base/core/web/accounts.ts';
import {t} from '../../base/text/phrases.ts';
import {expects} from '../../base/text/web/field-rules.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {WebRedis} from '../redis.ts';
import {loadWebSettings, settingsPath} from '../settings.ts';

/** A Unix account name as useradd(8) accepts it. Nothing else may reach a helper or an argv. */
export const unixNameSchema = z.string().regex(unixNamePattern, expects('unix-account'));

export const claimsSchema = z.object({
  /** User id. */
  sub: z.string().regex(/^[1-9]\d{0,18}$/),
  name: z.string().min(1).max(64),
  /** The Unix account that the user acts as. Null means no access to jobs and files. */
  unix: unixNameSchema.nullable(),
  role: z.enum(roles),
  /** Session id. */
  sid: z.string().regex(/^[\w-]{22,64}$/),
  jti: z.string().min(8).max(64),
  /**
   * Counts how often all of the user's tokens were revoked. A token with a lower epoch than the one in Redis is
   * invalid.
   */
  epoch: z.int().nonnegative(),
  /** The password must be changed first. Such a token works only for Auth's `password`, `me` and `logout`. */
  change: z.boolean().default(false),
  /** Seconds since 1970. */
  iat: z.int(),
  exp: z.int(),
});

export type Claims = z.output<typeof claimsSchema>;

export type TokenRules = {
  /** base64url of the 32 bytes of the Ed25519 public key: `tokenKey` of the settings. */
  readonly tokenKey: string;
  /** The cluster's name, which must be the token's audience. */
  readonly cluster: string;
  /** Milliseconds since 1970. */
  readonly now: () => number;
};

export type VerifyToken = (token: string) => Promise<Claims>;

export const tokenIssuer = 'hpcha';

/** The allowed clock skew between controllers. chrony keeps it within milliseconds, and a token lives ten minutes. */
const clockToleranceSeconds = 5;
const maxTokenLength = 4096;
/** The size of the cache of verified tokens. A browser sends the same token for ten minutes. */
const maxCachedTokens = 5_000;

/**
 * Creates the verifier, which accepts only EdDSA with our key. `none`, HMAC keyed with the public key, and foreign keys
 * give `token-invalid`, and an expired token gives `token-expired`. It checks neither revocation, for which the gate
 * queries Redis, nor the `change` claim, for which callers use `requirePasswordChanged`.
 *
 * Valid tokens are cached until they expire, because verifying a signature costs more than the rest of a read request.
 */
export function makeVerifyToken(rules: TokenRules): VerifyToken {
  const cached = new Map<string, Claims>();
  const verify = verifier(rules);
  return async (token) => {
    const known = cached.get(token);
    if (known !== undefined && known.exp + clockToleranceSeconds > rules.now() / 1000) return known;
    cached.delete(token);
    const claims = await verify(token);
    cached.set(token, claims);
    const [oldest] = cached.keys();
    if (cached.size > maxCachedTokens && oldest !== undefined) cached.delete(oldest);
    return claims;
  };
}

function verifier(rules: TokenRules): VerifyToken {
  const key = importJWK({kty: 'OKP', crv: 'Ed25519', x: rules.tokenKey}, 'EdDSA');
  // The key is awaited with the first token. Until then, a bad key must not crash the process as an unhandled
  // rejection.
  key.catch(() => undefined);
  return async (token) => {
    if (token.length > maxTokenLength) throw new WebRefusal('token-invalid');
    try {
      const {payload} = await jwtVerify(token, await key, {
        algorithms: ['EdDSA'],
        issuer: tokenIssuer,
        audience: rules.cluster,
        requiredClaims: ['sub', 'sid', 'jti', 'iat', 'exp'],
        clockTolerance: clockToleranceSeconds,
        currentDate: new Date(rules.now()),
      });
      return claimsSchema.parse(payload);
    } catch (cause) {
      if (isHpchaError(cause)) throw cause;
      throw new WebRefusal(cause instanceof joseErrors.JWTExpired ? 'token-expired' : 'token-invalid', {}, {cause});
    }
  };
}

/** Throws `password-change-required` if the user must choose a password first. */
export function requirePasswordChanged(claims: Claims): void {
  if (claims.change) throw new WebRefusal('password-change-required');
}

/**
 * Returns the claims of an operator or administrator, or rejects with `auth` or `refused`. Helpers call this themselves
 * and do not trust the web service that passed the token on.
 */
export async function verifyOperator(token: string, settingsFile = settingsPath): Promise<Claims> {
  const {tokenKey, cluster} = await loadWebSettings(settingsFile);
  const claims = await makeVerifyToken({tokenKey, cluster, now: () => Date.now()})(token);
  requirePasswordChanged(claims);
  if (includesRole(claims.role, 'operator')) return claims;
  throw new HpchaError({
    code: 'refused',
    where: 'helper',
    what: t('this requires the operator role; {user} has the role {role}', {user: claims.name, role: claims.role}),
    hint: t('ask an administrator for the role'),
  });
}

/** `unknown` means that Redis did not respond in time. */
export type Presence = 'valid' | 'ended' | 'unknown';
export type SessionStatusReader = (claims: Claims) => Promise<Presence>;

const statusCacheMs = 5000;
/** The size of the cache of session statuses. The oldest entry is evicted first. */
const maxCachedSessions = 10_000;

export const revokedKey = (sid: string): string => `hpcha:web:revoked:{${sid}}`;
export const epochKey = (userId: string): string => `hpcha:web:epoch:{${userId}}`;

/** Checks in Redis whether the session or all of the user's tokens were revoked. Rejects if Redis is down. */
export function statusFromRedis(redis: WebRedis): (claims: Claims) => Promise<'valid' | 'ended'> {
  return async ({sid, sub, epoch}) => {
    const [revoked, newest] = await Promise.all([redis.exists(revokedKey(sid)), redis.get(epochKey(sub))]);
    return revoked > 0 || (newest !== null && Number(newest) > epoch) ? 'ended' : 'valid';
  };
}

/**
 * Caches each status for five seconds, and shares one query between concurrent requests. A revocation stays cached
 * until the token expires, even while Redis is down.
 */
export function cachedStatus(
  ask: (claims: Claims) => Promise<'valid' | 'ended'>,
  now: () => number,
  onFailure: (error: unknown) => void = () => undefined,
): SessionStatusReader {
  const cached = new Map<string, {readonly sessionStatus: 'valid' | 'ended'; readonly until: number}>();
  const asking = new Map<string, Promise<Presence>>();
  const keep = (id: string, claims: Claims, sessionStatus: 'valid' | 'ended'): void => {
    cached.delete(id);
    cached.set(id, {sessionStatus, until: sessionStatus === 'ended' ? claims.exp * 1000 : now() + statusCacheMs});
    const [oldest] = cached.keys();
    if (cached.size > maxCachedSessions && oldest !== undefined) cached.delete(oldest);
  };
  const askNow = async (id: string, claims: Claims): Promise<Presence> => {
    try {
      const sessionStatus = await ask(claims);
      keep(id, claims, sessionStatus);
      return sessionStatus;
    } catch (error) {
      onFailure(error);
      return 'unknown';
    } finally {
      asking.delete(id);
    }
  };
  return (claims) => {
    // The epoch is part of the key, because after a password change the same session continues with a higher one.
    const id = `${claims.sid}/${claims.epoch}`;
    const known = cached.get(id);
    if (known !== undefined && known.until > now()) return Promise.resolve(known.sessionStatus);
    const under = asking.get(id);
    if (under !== undefined) return under;
    const requested = askNow(id, claims);
    asking.set(id, requested);
    return requested;
  };
}
