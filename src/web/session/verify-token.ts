// Access tokens as every web service and helper reads them: verified with the public key alone, their claims, who may operate.

import {importJWK, errors as joseErrors, jwtVerify} from 'jose';
import * as z from 'zod';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import {includesRole, roles} from '../../core/web/accounts.ts';
import {t} from '../../text/phrases.ts';
import {expects} from '../../text/web/field-rules.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {WebRedis} from '../redis.ts';
import {loadWebSettings, settingsPath} from '../settings.ts';

// What an access token says about the one who asks (docs/architecture.md#tokens).

/** A Unix account's name as useradd(8) takes it; nothing else may ever reach a helper or an argv. */
export const unixNameSchema = z.string().regex(/^[a-z_][a-z0-9_-]{0,31}$/, expects('unix-account'));

export const claimsSchema = z.object({
  /** User id. */
  sub: z.string().regex(/^[1-9]\d{0,18}$/),
  name: z.string().min(1).max(64),
  /** The Unix account of the controllers that the user acts as; null: no jobs and no files. */
  unix: unixNameSchema.nullable(),
  role: z.enum(roles),
  /** Session id. */
  sid: z.string().regex(/^[\w-]{22,64}$/),
  jti: z.string().min(8).max(64),
  /** How often everything that the user held was revoked: a token with a lower number than Redis knows is over. */
  epoch: z.int().nonnegative(),
  /** The password must be changed first: such a token opens nothing but `password`, `me` and `logout` of Auth. */
  change: z.boolean().default(false),
  /** Seconds since 1970. */
  iat: z.int(),
  exp: z.int(),
});

export type Claims = z.output<typeof claimsSchema>;

export type TokenRules = {
  /** base64url of the 32 bytes of the Ed25519 public key: `tokenKey` of the settings. */
  readonly tokenKey: string;
  /** Name of the cluster: a token of another cluster is no token. */
  readonly cluster: string;
  /** Milliseconds since 1970. */
  readonly now: () => number;
};

export type VerifyToken = (token: string) => Promise<Claims>;

export const tokenIssuer = 'hpcha';

/** Clocks of the controllers may differ by this much: chrony keeps them within milliseconds, a token lives ten minutes. */
const clockToleranceSeconds = 5;
const longestToken = 4096;
/** Tokens that were found good and are remembered; the oldest goes first. A browser sends the same one for ten minutes. */
const mostRetained = 5_000;

/**
 * Makes the verifier. It takes EdDSA with our one key and nothing else: `none`, HMAC with the public key as its secret and foreign keys
 * end in `token-invalid`; a token that is over ends in `token-expired`. It does not know about revocation (the gate asks Redis), nor
 * does it refuse a token whose `change` is set: who lets somebody do something asks `requireSettled` first.
 *
 * What was found good is remembered by the whole token until it is over: nothing about it can change, and a signature costs more than
 * everything else that is done for a look.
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
    if (cached.size > mostRetained && oldest !== undefined) cached.delete(oldest);
    return claims;
  };
}

function verifier(rules: TokenRules): VerifyToken {
  const key = importJWK({kty: 'OKP', crv: 'Ed25519', x: rules.tokenKey}, 'EdDSA');
  // Awaited with the first token; until then a bad key must not end the process as an unhandled rejection.
  key.catch(() => undefined);
  return async (token) => {
    if (token.length > longestToken) throw new WebRefusal('token-invalid');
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

/** Refuses somebody who has to choose a password first (`password-change-required`). */
export function requireSettled(claims: Claims): void {
  if (claims.change) throw new WebRefusal('password-change-required');
}

// Who may act: the helper looks at the token itself, whatever the web service that passed it on believes.

/** The claims of an operator or admin whose token holds now. Rejects with `auth` or `refused`. */
export async function verifyOperator(token: string, settingsFile = settingsPath): Promise<Claims> {
  const {tokenKey, cluster} = await loadWebSettings(settingsFile);
  const claims = await makeVerifyToken({tokenKey, cluster, now: () => Date.now()})(token);
  requireSettled(claims);
  if (includesRole(claims.role, 'operator')) return claims;
  throw new HpchaError({
    code: 'refused',
    where: 'helper',
    what: t('this needs the role operator; {user} has {role}', {user: claims.name, role: claims.role}),
    hint: t('ask an administrator for the role'),
  });
}

// Whether a session was ended: asked of Redis, trusted for five seconds, never guessed (docs/architecture.md#tokens).

/** `unknown`: Redis did not answer in time. */
export type Presence = 'valid' | 'ended' | 'unknown';
export type AskSessionStatus = (claims: Claims) => Promise<Presence>;

const trustMs = 5000;
/** Sessions whose standing is kept in memory; the oldest goes first. */
const mostSessionsRetained = 10_000;

export const revokedKey = (sid: string): string => `hpcha:web:revoked:{${sid}}`;
export const epochKey = (userId: string): string => `hpcha:web:epoch:{${userId}}`;

/** Asks Redis about the session and about the user. Rejects when Redis does not answer. */
export function statusFromRedis(redis: WebRedis): (claims: Claims) => Promise<'valid' | 'ended'> {
  return async ({sid, sub, epoch}) => {
    const [revoked, newest] = await Promise.all([redis.exists(revokedKey(sid)), redis.get(epochKey(sub))]);
    return revoked > 0 || (newest !== null && Number(newest) > epoch) ? 'ended' : 'valid';
  };
}

/**
 * Remembers answers for five seconds and asks once for requests that come together. An end that was seen once is never forgotten while
 * the token lives, also while Redis is away.
 */
export function trustedStatus(
  ask: (claims: Claims) => Promise<'valid' | 'ended'>,
  now: () => number,
  onFailure: (error: unknown) => void = () => undefined,
): AskSessionStatus {
  const cached = new Map<string, {readonly sessionStatus: 'valid' | 'ended'; readonly until: number}>();
  const asking = new Map<string, Promise<Presence>>();
  const keep = (id: string, claims: Claims, sessionStatus: 'valid' | 'ended'): void => {
    cached.delete(id);
    cached.set(id, {sessionStatus, until: sessionStatus === 'ended' ? claims.exp * 1000 : now() + trustMs});
    const [oldest] = cached.keys();
    if (cached.size > mostSessionsRetained && oldest !== undefined) cached.delete(oldest);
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
    // The epoch belongs to the question: after a change of the password the same session goes on with a newer one.
    const id = `${claims.sid}/${claims.epoch}`;
    const known = cached.get(id);
    if (known !== undefined && known.until > now()) return Promise.resolve(known.sessionStatus);
    const under = asking.get(id);
    if (under !== undefined) return under;
    const asked = askNow(id, claims);
    asking.set(id, asked);
    return asked;
  };
}
