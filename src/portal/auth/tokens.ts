// Issues access tokens, signed with Auth's private key, and numbered refresh tokens.

import {createHmac, createPrivateKey, createPublicKey, hkdfSync, randomBytes, timingSafeEqual} from 'node:crypto';
import {SignJWT} from 'jose';
import {HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {type Claims, tokenIssuer} from '../session/verify-token.ts';
import type {WebSettings} from '../settings.ts';

/** Short, because a stolen token works until it expires or is revoked. */
export const accessSeconds = 600;

export type SignToken = (
  claims: Omit<Claims, 'jti' | 'iat' | 'exp'>,
) => Promise<{readonly token: string; readonly expiresAt: number}>;

/** The prefix of a PKCS #8 Ed25519 private key (RFC 8410 §7). The 32 bytes of the seed follow. */
const pkcs8Head = Buffer.from('302e020100300506032b657004220420', 'hex');

/**
 * `seed` is the credential `jwt_seed`: 32 bytes in base64url. Throws `config` if it does not match the public key in
 * the settings, because every service would then reject the tokens.
 */
export function makeSignToken(seed: Secret, settings: WebSettings, now: () => number): SignToken {
  const bytes = Buffer.from(seed.reveal(), 'base64url');
  if (bytes.length !== 32) throw badSeed('is not 32 bytes in base64url');
  const key = createPrivateKey({key: Buffer.concat([pkcs8Head, bytes]), format: 'der', type: 'pkcs8'});
  if (createPublicKey(key).export({format: 'jwk'}).x !== settings.tokenKey) {
    throw badSeed('does not match tokenKey in the settings');
  }
  return async (claims) => {
    const issuedAt = Math.floor(now() / 1000);
    const token = await new SignJWT({...claims, jti: randomBytes(12).toString('base64url')})
      .setProtectedHeader({alg: 'EdDSA', typ: 'JWT'})
      .setIssuer(tokenIssuer)
      .setAudience(settings.cluster)
      .setIssuedAt(issuedAt)
      .setExpirationTime(issuedAt + accessSeconds)
      .sign(key);
    return {token, expiresAt: (issuedAt + accessSeconds) * 1000};
  };
}

function badSeed(what: string): HpchaError {
  return new HpchaError({
    code: 'config',
    where: 'credential jwt_seed',
    what: `the seed ${what}`,
    hint: 'run hpcha-tui start --phase 6 to write both',
  });
}

/**
 * Signed, so that only Auth can issue one, and numbered, so that reuse is detected
 * (docs/development/web-services.md#tokens).
 */
export type RefreshToken = {
  readonly sid: string;
  readonly userId: string;
  /** The user's epoch when the session started. A higher epoch revokes the session. */
  readonly epoch: number;
  /** Counts the refreshes of the session, starting with 1 at sign-in. */
  readonly generation: number;
  /** Seconds since 1970. */
  readonly issuedAt: number;
};

export type RefreshTokens = {
  /** Deterministic, so that two concurrent requests get the same successor. */
  readonly write: (token: RefreshToken) => string;
  /** Returns undefined if the token is malformed or its signature is wrong. */
  readonly read: (text: string) => RefreshToken | undefined;
};

const shape = /^v1\.([\w-]{22,64})\.([1-9]\d{0,18})\.(\d{1,9})\.(\d{1,9})\.(\d{1,12})\.([\w-]{43})$/;

export function refreshTokens(sessionKey: Secret, cluster: string): RefreshTokens {
  const key = Buffer.from(hkdfSync('sha256', sessionKey.reveal(), cluster, 'hpcha refresh token', 32));
  const mac = (body: string): string => createHmac('sha256', key).update(body).digest('base64url');
  return {
    write: ({sid, userId, epoch, generation, issuedAt}) => {
      const body = `v1.${sid}.${userId}.${epoch}.${generation}.${issuedAt}`;
      return `${body}.${mac(body)}`;
    },
    read: (text) => {
      const [, sid = '', userId = '', epoch, generation, issuedAt, given = ''] = shape.exec(text) ?? [];
      if (given === '') return undefined;
      const expected = mac(text.slice(0, -given.length - 1));
      if (!timingSafeEqual(Buffer.from(expected), Buffer.from(given))) return undefined;
      return {sid, userId, epoch: Number(epoch), generation: Number(generation), issuedAt: Number(issuedAt)};
    },
  };
}
