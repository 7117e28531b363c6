// Parses known_hosts files (sshd(8), SSH_KNOWN_HOSTS FILE FORMAT) and compares a host's key with them.

import {createHash, createHmac, timingSafeEqual} from 'node:crypto';
import {matchesGlob} from '../../base/core/glob.ts';

export type KnownHostsFile = {readonly path: string; readonly text: string};

export type KnownKey = {
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  readonly revoked: boolean;
  readonly names: string;
  readonly type: string;
  readonly key: Buffer;
};

export type HostKeyVerdict =
  | {readonly kind: 'known'; readonly by: KnownKey}
  /** There is no entry for this host. */
  | {readonly kind: 'unknown'}
  /** Another key of the same type is known. */
  | {readonly kind: 'changed'; readonly known: KnownKey}
  /** Only keys of other types are known. */
  | {readonly kind: 'other-types'; readonly known: readonly KnownKey[]}
  | {readonly kind: 'revoked'; readonly by: KnownKey};

/** Returns every usable line. Certificate authorities are skipped, because ssh2 cannot verify host certificates. */
export function parseKnownHosts(
  files: readonly KnownHostsFile[],
  about: readonly string[] = [''],
): readonly KnownKey[] {
  // A file may have ten thousand lines. Only those with one of these names, a pattern or a hash can match.
  const mayMatch = new RegExp(['[*?|]', ...about.map((name) => name.replaceAll(/\W/g, '\\$&'))].join('|'), 'i');
  return files.flatMap(({path, text}) =>
    text.split('\n').flatMap((line, index) => {
      const key = mayMatch.test(line) ? parseLine(line, path, index + 1) : undefined;
      return key === undefined ? [] : [key];
    }),
  );
}

export function namesAuthorityFor(text: string, names: readonly string[]): boolean {
  const authorities = [...text.matchAll(/^@cert-authority\s+(\S+)/gm)];
  return authorities.some(([, patterns = '']) => names.some((name) => namesMatch(patterns, name)));
}

function parseLine(line: string, file: string, number: number): KnownKey | undefined {
  const words = line.trim().split(/\s+/);
  const marker = words[0]?.startsWith('@') === true ? words.shift() : undefined;
  const [names, type, blob] = words;
  if (names === undefined || names === '' || names.startsWith('#') || type === undefined || blob === undefined)
    return undefined;
  if (marker !== undefined && marker !== '@revoked') return undefined;
  const key = Buffer.from(blob, 'base64');
  if (keyType(key) !== type) return undefined;
  return {file, line: number, revoked: marker === '@revoked', names, type, key};
}

/** Returns the key type in a public key blob (RFC 4253 §6.6), or undefined if the blob is not a key. */
export function keyType(blob: Buffer): string | undefined {
  if (blob.length < 8) return undefined;
  const length = blob.readUInt32BE(0);
  return length === 0 || length > 64 || blob.length < 4 + length ? undefined : blob.toString('latin1', 4, 4 + length);
}

/** Formats the fingerprint as `ssh-keygen -l` does. */
export function fingerprint(blob: Buffer): string {
  return `SHA256:${createHash('sha256').update(blob).digest('base64').replace(/=+$/, '')}`;
}

/** Formats an address as in known_hosts: plain for port 22, `[address]:port` otherwise. */
export function knownHostsName(host: string, port: number): string {
  return port === 22 ? host : `[${host}]:${port}`;
}

/** Whether a line's host field matches the name. Patterns may use * and ?, `!` negates and wins, and |1| is a hash. */
export function namesMatch(names: string, name: string): boolean {
  if (names.startsWith('|1|')) return hashMatches(names, name);
  const patterns = names.toLowerCase().split(',');
  const wanted = name.toLowerCase();
  const hit = (pattern: string): boolean => matchesGlob(wanted, pattern);
  if (patterns.some((pattern) => pattern.startsWith('!') && hit(pattern.slice(1)))) return false;
  return patterns.some((pattern) => !pattern.startsWith('!') && hit(pattern));
}

/** HashKnownHosts: |1|salt|HMAC-SHA1(salt, name), both base64. */
function hashMatches(field: string, name: string): boolean {
  const [, , salt, hash] = field.split('|');
  if (salt === undefined || hash === undefined) return false;
  const expected = Buffer.from(hash, 'base64');
  const actual = createHmac('sha1', Buffer.from(salt, 'base64')).update(name.toLowerCase()).digest();
  return expected.length === actual.length && timingSafeEqual(expected, actual);
}

/**
 * Returns the entries for the first of these names that has any. So an entry for the address outranks the host name.
 */
export function keysForHost(known: readonly KnownKey[], names: readonly string[]): readonly KnownKey[] {
  for (const name of names) {
    const found = known.filter((one) => !one.revoked && namesMatch(one.names, name));
    if (found.length > 0) return found;
  }
  return [];
}

/**
 * Evaluates a presented key. `names` are in known_hosts form, in order of priority. A key revoked for any is refused.
 */
export function judgeHostKey(known: readonly KnownKey[], names: readonly string[], offered: Buffer): HostKeyVerdict {
  const revoked = known.find(
    (one) => one.revoked && one.key.equals(offered) && names.some((name) => namesMatch(one.names, name)),
  );
  if (revoked !== undefined) return {kind: 'revoked', by: revoked};
  const candidates = keysForHost(known, names);
  if (candidates.length === 0) return {kind: 'unknown'};
  const same = candidates.find((one) => one.key.equals(offered));
  if (same !== undefined) return {kind: 'known', by: same};
  const sameType = candidates.find((one) => one.type === keyType(offered));
  return sameType === undefined ? {kind: 'other-types', known: candidates} : {kind: 'changed', known: sameType};
}

/** The default algorithms of ssh2, in its order. */
const defaultAlgorithms = [
  'ssh-ed25519',
  'ecdsa-sha2-nistp256',
  'ecdsa-sha2-nistp384',
  'ecdsa-sha2-nistp521',
  'rsa-sha2-512',
  'rsa-sha2-256',
] as const;

export type HostKeyAlgorithm = (typeof defaultAlgorithms)[number];

/**
 * Orders the host key algorithms so that those with a known key come first, like OpenSSH's order_hostkeyalgs. Otherwise
 * a host known by its ed25519 key could be refused because another type was negotiated.
 */
export function preferredAlgorithms(known: readonly KnownKey[], names: readonly string[]): HostKeyAlgorithm[] {
  const types = new Set(keysForHost(known, names).map((one) => one.type));
  const isKnown = (algorithm: HostKeyAlgorithm): boolean =>
    types.has(algorithm.startsWith('rsa-sha2-') ? 'ssh-rsa' : algorithm);
  return [...defaultAlgorithms.filter(isKnown), ...defaultAlgorithms.filter((one) => !isKnown(one))];
}
