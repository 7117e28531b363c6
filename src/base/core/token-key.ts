// Derives the key pair for the web services' access tokens from one secret, so that it is the same on every controller.
// Only the Auth service receives the private key.

import {createPrivateKey, createPublicKey, hkdfSync} from 'node:crypto';

/** The header of an Ed25519 private key in PKCS #8 (RFC 8410 §7). The 32 bytes of the key follow it. */
const pkcs8Header = Buffer.from('302e020100300506032b657004220420', 'hex');

/**
 * The 32 bytes of the private key in base64url. `secret` is web.jwt_secret, and `cluster` is the cluster's name
 * (docs/development/web-services.md#tokens).
 */
export function tokenSeed(secret: string, cluster: string): string {
  return Buffer.from(hkdfSync('sha256', secret, cluster, 'hpcha access token', 32)).toString('base64url');
}

/** The 32 bytes of the matching public key in base64url. */
export function tokenKey(secret: string, cluster: string): string {
  const seed = Buffer.from(tokenSeed(secret, cluster), 'base64url');
  const key = createPrivateKey({key: Buffer.concat([pkcs8Header, seed]), format: 'der', type: 'pkcs8'});
  const {x} = createPublicKey(key).export({format: 'jwk'});
  if (typeof x !== 'string') throw new Error('the public key has no x');
  return x;
}
