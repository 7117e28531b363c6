// Reads a person's name and groups from the claims of an OpenID Connect provider.

import type {Identity} from './identity.ts';

export type OidcClaims = Readonly<Record<string, unknown>>;

/** The names of the claims that contain the user name and the groups. */
export type WantedClaims = {readonly name: string; readonly groups: string | undefined};

/** Reads `a.b` from nested objects. A key may itself contain dots, as a URL does, and the whole key is tried first. */
export function claimAt(claims: unknown, path: string): unknown {
  if (typeof claims !== 'object' || claims === null) return undefined;
  if (Object.hasOwn(claims, path)) return Reflect.get(claims, path);
  return Object.entries(claims)
    .filter(([key]) => path.startsWith(`${key}.`))
    .map(([key, value]) => claimAt(value, path.slice(key.length + 1)))
    .find((value) => value !== undefined);
}

/** The standard puts these claims at the UserInfo endpoint, but many providers also put them into the ID token. */
export function needsUserInfo(token: OidcClaims, wanted: WantedClaims): boolean {
  const name = claimAt(token, wanted.name);
  if (name === undefined) return true;
  if (wanted.name === 'email' && token['email_verified'] === undefined && !verifies(token, name)) return true;
  return wanted.groups !== undefined && claimAt(token, wanted.groups) === undefined;
}

/** The ID token takes precedence over UserInfo. Throws if neither contains the user name. */
export function identityOf(
  token: OidcClaims & {readonly iss: string; readonly sub: string},
  userInfo: OidcClaims,
  wanted: WantedClaims,
): Identity {
  const read = (path: string): unknown => claimAt(token, path) ?? claimAt(userInfo, path);
  const received = Object.keys({...userInfo, ...token});
  const name = read(wanted.name);
  if (typeof name !== 'string') throw new Error(`the provider sent no ${wanted.name}, only: ${received.join(', ')}`);
  const groups = wanted.groups === undefined ? [] : read(wanted.groups);
  // Entra ID replaces a list that is too long with one of these two claims.
  const isOverflow = groups === undefined && (read('_claim_names.groups') !== undefined || read('hasgroups') === true);
  return {
    issuer: token.iss,
    subject: token.sub,
    name,
    isNameVerified: wanted.name !== 'email' || verifies(token, name) || verifies(userInfo, name),
    groups: isOverflow ? 'too-many' : [groups].flat().filter((group) => typeof group === 'string'),
    received,
  };
}

/** Entra ID sends `xms_edov` instead of `email_verified`, and some providers send the boolean as a string. */
function verifies(claims: OidcClaims, address: unknown): boolean {
  const verified = claims['email_verified'] ?? claims['xms_edov'];
  return claims['email'] === address && (verified === true || verified === 'true');
}
