// Decides whether to trust the key that a host presents, and explains what to do if it is not trusted.

import {createHash, createHmac, timingSafeEqual} from 'node:crypto';
import {mkdir, open, readFile} from 'node:fs/promises';
import {dirname} from 'node:path';
import {HpchaError} from '../core/error.ts';
import {matchesGlob} from '../core/glob.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {messageOf, systemCode} from './errors.ts';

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
export function keysOf(known: readonly KnownKey[], names: readonly string[]): readonly KnownKey[] {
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
  const candidates = keysOf(known, names);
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
  const types = new Set(keysOf(known, names).map((one) => one.type));
  const isKnown = (algorithm: HostKeyAlgorithm): boolean =>
    types.has(algorithm.startsWith('rsa-sha2-') ? 'ssh-rsa' : algorithm);
  return [...defaultAlgorithms.filter(isKnown), ...defaultAlgorithms.filter((one) => !isKnown(one))];
}

/** Returns the file's text, or undefined if it does not exist. Throws `config` if it cannot be read. */
export async function readOptional(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    const code = systemCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('cannot be read: {why}', {why: messageOf(error)}),
      cause: error,
    });
  }
}

export type HostKeyPolicy = {
  /** The host to name in messages. */
  readonly where: string;
  readonly address: string;
  readonly port: number;
  /** Other names under which the host may be listed (its host name, HostKeyAlias), without the port. */
  readonly aliases: readonly string[];
  /** New keys are appended to the first file. */
  readonly files: readonly string[];
  readonly mode: 'strict' | 'accept-new';
};

export type HostKeyCheck = {
  readonly algorithms: HostKeyAlgorithm[];
  /** Resolves if the key is trusted. Otherwise rejects with `host-key`. */
  verify(offered: Buffer): Promise<void>;
};

/** Reads the known_hosts files for one connection attempt. Throws `config` if one cannot be read. */
export async function openHostKeyCheck(policy: HostKeyPolicy): Promise<HostKeyCheck> {
  const texts = await Promise.all(policy.files.map(async (path) => ({path, text: (await readOptional(path)) ?? ''})));
  const names = namesOf(policy);
  const known = parseKnownHosts(texts, names);
  return {
    algorithms: preferredAlgorithms(known, names),
    verify: (offered) => decide(policy, judgeHostKey(known, names, offered), offered),
  };
}

function namesOf(policy: HostKeyPolicy): readonly string[] {
  return [policy.address, ...policy.aliases].map((name) => knownHostsName(name, policy.port));
}

async function decide(policy: HostKeyPolicy, verdict: HostKeyVerdict, offered: Buffer): Promise<void> {
  switch (verdict.kind) {
    case 'known':
      return;
    case 'unknown':
      if (policy.mode === 'accept-new') return appendKey(policy, offered);
      throw refusal(
        policy,
        t('the host key is not in known_hosts: {key}', {key: describe(offered)}),
        unknownHint(policy),
        unknownHostKey,
      );
    case 'changed':
      throw refusal(
        policy,
        t('HOST KEY CHANGED: the host presents {offered}, but {file} contains {known}', {
          offered: describe(offered),
          file: location(verdict.known),
          known: describe(verdict.known.key),
        }),
        t(
          'this may be a man-in-the-middle attack. If the host was reinstalled, remove the old key and connect again: {command}',
          {
            command: removeCommand(policy, verdict.known),
          },
        ),
      );
    case 'other-types':
      throw refusal(
        policy,
        t('the host presents {offered}, but known_hosts contains only {known}', {
          offered: describe(offered),
          known: verdict.known.map((one) => `${one.type} (${location(one)})`).join(', '),
        }),
        t(
          'verify the fingerprint on the server console (ssh-keygen -lf /etc/ssh/ssh_host_*.pub), then run: {command}',
          {
            command: scanCommand(policy),
          },
        ),
      );
    case 'revoked':
      throw refusal(
        policy,
        t('the host key {key} is marked @revoked in {file}', {key: describe(offered), file: location(verdict.by)}),
        t(
          'generate new host keys (remove /etc/ssh/ssh_host_*, then run ssh-keygen -A); do not remove the @revoked line',
        ),
      );
  }
}

/** The `cause` of a refusal for an unknown key. An operator may verify the fingerprint and then accept it. */
const unknownHostKey = new Error('no known_hosts file names this host');

/** Whether a login failed only because the host is not in known_hosts yet. */
export function isFirstSight(error: HpchaError): boolean {
  return error.cause === unknownHostKey;
}

function refusal(policy: HostKeyPolicy, what: Text, hint: Text, cause?: Error): HpchaError {
  return new HpchaError({code: 'host-key', where: policy.where, what, hint, ...(cause === undefined ? {} : {cause})});
}

function describe(key: Buffer): string {
  return `${keyType(key) ?? 'an unreadable key'} ${fingerprint(key)}`;
}

function location(key: KnownKey): string {
  return `${key.file}:${key.line}`;
}

function unknownHint(policy: HostKeyPolicy): Text {
  const port = policy.port === 22 ? '' : `-p ${policy.port} `;
  return t('log in once and verify the fingerprint ({command}), or run {scan}, or set host_key: accept-new', {
    command: `ssh ${port}${policy.address}`,
    scan: scanCommand(policy),
  });
}

function scanCommand(policy: HostKeyPolicy): string {
  const port = policy.port === 22 ? '' : `-p ${policy.port} `;
  return `ssh-keyscan ${port}${policy.address} >> ${policy.files[0] ?? '~/.ssh/known_hosts'}`;
}

function removeCommand(policy: HostKeyPolicy, known: KnownKey): string {
  return `ssh-keygen -f ${known.file} -R '${knownHostsName(policy.address, policy.port)}' (line ${known.line})`;
}

/**
 * Appends the line in one O_APPEND write, so concurrent connections cannot interleave. It is synced before it is
 * trusted.
 */
async function appendKey(policy: HostKeyPolicy, offered: Buffer): Promise<void> {
  const path = policy.files[0];
  if (path === undefined || path === '/dev/null') return;
  const line = `${knownHostsName(policy.address, policy.port)} ${keyType(offered) ?? ''} ${offered.toString('base64')}\n`;
  try {
    const text = await readOptional(path);
    const separator = text === undefined || text === '' || text.endsWith('\n') ? '' : '\n';
    await mkdir(dirname(path), {recursive: true, mode: 0o700});
    const file = await open(path, 'a', 0o600);
    try {
      await file.write(separator + line);
      await file.sync();
    } finally {
      await file.close();
    }
  } catch (error) {
    throw refusal(
      policy,
      t('the new host key cannot be written to {path}: {why}', {path, why: messageOf(error)}),
      t('make that file writable, or set ssh.known_hosts'),
    );
  }
}
