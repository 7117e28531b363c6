// Decides whether to trust the key that a host presents, and explains what to do if it is not trusted.

import {mkdir, open} from 'node:fs/promises';
import {dirname} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {concat, type Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';
import type {HostKeyAlgorithm, HostKeyVerdict, KnownKey} from './known-hosts.ts';
import {
  fingerprint,
  judgeHostKey,
  keyType,
  knownHostsName,
  namesAuthorityFor,
  parseKnownHosts,
  preferredAlgorithms,
} from './known-hosts.ts';
import {readOptional} from './read-optional.ts';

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
  const hasAuthority = texts.some(({text}) => namesAuthorityFor(text, names));
  return {
    algorithms: preferredAlgorithms(known, names),
    verify: (offered) => decide(policy, judgeHostKey(known, names, offered), offered, hasAuthority),
  };
}

function namesOf(policy: HostKeyPolicy): readonly string[] {
  return [policy.address, ...policy.aliases].map((name) => knownHostsName(name, policy.port));
}

async function decide(
  policy: HostKeyPolicy,
  verdict: HostKeyVerdict,
  offered: Buffer,
  hasAuthority: boolean,
): Promise<void> {
  switch (verdict.kind) {
    case 'known':
      return;
    case 'unknown':
      if (policy.mode === 'accept-new') return appendKey(policy, offered);
      throw refusal(
        policy,
        t('the host key is not in known_hosts: {key}', {key: describe(offered)}),
        hasAuthority
          ? concat`${t('@cert-authority in known_hosts is not supported, so the key itself must be listed')}; ${unknownHint(policy)}`
          : unknownHint(policy),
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
export function isUnknownHostKey(error: HpchaError): boolean {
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
