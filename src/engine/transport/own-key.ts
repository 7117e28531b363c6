// Finds or generates the operator's SSH key, for installing it on the hosts.

import {mkdir, writeFile} from 'node:fs/promises';
import {hostname, userInfo} from 'node:os';
import {basename, dirname, join} from 'node:path';
import ssh2 from 'ssh2';
import {HpchaError} from '../../base/core/error.ts';
import {joinTexts} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';
import {generateEd25519Pair, type KeyPair} from './generate-ed25519-pair.ts';
import {findIdentities, offeredKeys} from './identities.ts';
import {keyType} from './known-hosts.ts';
import {localSshEnvironment} from './open-transport.ts';
import {identitySettings} from './ssh-connect.ts';
import type {SshNode} from './ssh-routes.ts';
import {SshRoutes} from './ssh-routes.ts';

export type OwnKey = {
  /** One line of an authorized_keys file. */
  readonly publicKey: string;
  /** Present for a newly generated key: its path, and the function that writes it there. */
  readonly generated?: {readonly path: string; write(): Promise<void>};
};

/**
 * Returns the key that a login to this host offers first, or a new one if there is none. A new key has no passphrase,
 * because later runs need it unattended. Nothing is written until `write` is called. Throws `auth` if a key exists but
 * cannot be used, because an additional key would not be offered.
 */
export async function ownKey(node: SshNode): Promise<OwnKey> {
  const environment = localSshEnvironment();
  const settings = new SshRoutes(environment).settings(node);
  const identities = await findIdentities(identitySettings(settings));
  const [first] = await offeredKeys(identities);
  const comment = `${userInfo().username}@${hostname()}`;
  if (first !== undefined) return {publicKey: `${keyType(first) ?? ''} ${first.toString('base64')} ${comment}`};
  const configuredPath = settings.identityFiles.find((file) => file.isExplicit)?.path;
  const path = configuredPath ?? join(environment.home, '.ssh', 'id_ed25519');
  const unusable = identities.skipped.filter(
    (problem) => String(problem) !== String(t('{path} does not exist', {path})),
  );
  if (unusable.length > 0) {
    const hint = t('load the key into ssh-agent (ssh-add), or set ssh.identity_file to another key');
    throw new HpchaError({code: 'auth', where: 'ssh', what: joinTexts(unusable, '; '), hint});
  }
  // Configurations of the legacy scripts name ~/.ssh/id_rsa, and other programs infer the key type from that name.
  const pair = basename(path).includes('rsa')
    ? ssh2.utils.generateKeyPairSync('rsa', {bits: 3072, comment})
    : generateEd25519Pair(comment);
  return {publicKey: pair.public.trim(), generated: {path, write: () => writePair(path, pair)}};
}

async function writePair(path: string, pair: KeyPair): Promise<void> {
  try {
    await mkdir(dirname(path), {recursive: true, mode: 0o700});
    // Never overwrite a key that was created in the meantime.
    await writeFile(path, pair.private, {mode: 0o600, flag: 'wx', flush: true});
    await writeFile(`${path}.pub`, `${pair.public.trim()}\n`, {mode: 0o644, flush: true});
  } catch (cause) {
    const what = t('the new key cannot be written to {path}: {why}', {path, why: messageOf(cause)});
    throw new HpchaError({code: 'config', where: 'ssh', what, hint: t('set ssh.identity_file'), cause});
  }
}
