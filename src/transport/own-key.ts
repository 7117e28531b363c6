// The key of whoever runs this program: the one that the next login offers first, or a new one where there is none.

import {mkdir, writeFile} from 'node:fs/promises';
import {hostname, userInfo} from 'node:os';
import {basename, dirname, join} from 'node:path';
import ssh2 from 'ssh2';
import {HpchaError} from '../core/error.ts';
import {messageOf} from './errors.ts';
import {keyType} from './host-keys.ts';
import {findIdentities, offeredKeys} from './identities.ts';
import {sshSurroundings} from './open-transport.ts';
import {identitiesOf} from './ssh-connect.ts';
import {type SshNode, SshRoutes} from './ssh-routes.ts';

export type OwnKey = {
  /** One line of an authorized_keys file. */
  readonly publicKey: string;
  /** Not on the disk yet: where it will lie, and the function that writes it there. */
  readonly made?: {readonly path: string; write(): Promise<void>};
};

/**
 * For a login to that host. A new key has no passphrase, for every later run needs it unattended; nothing is written before `write`.
 * HpchaError `auth` where there is a key that cannot be used: another one beside it would not be offered.
 */
export async function ownKey(node: SshNode): Promise<OwnKey> {
  const around = sshSurroundings();
  const settings = new SshRoutes(around).settings(node);
  const identities = await findIdentities(identitiesOf(settings));
  const [first] = await offeredKeys(identities);
  const comment = `${userInfo().username}@${hostname()}`;
  if (first !== undefined) return {publicKey: `${keyType(first) ?? ''} ${first.toString('base64')} ${comment}`};
  const asked = settings.identityFiles.find((file) => file.asked)?.path;
  const path = asked ?? join(around.home, '.ssh', 'id_ed25519');
  const unusable = identities.skipped.filter((problem) => problem !== `${path} does not exist`);
  if (unusable.length > 0) {
    const hint = 'load it into an agent (ssh-add), or name another one: ssh.identity_file';
    throw new HpchaError({code: 'auth', where: 'ssh', what: unusable.join('; '), hint});
  }
  // Files of the replaced scripts name ~/.ssh/id_rsa, and other programs go by that name.
  const pair = basename(path).includes('rsa')
    ? ssh2.utils.generateKeyPairSync('rsa', {bits: 3072, comment})
    : ssh2.utils.generateKeyPairSync('ed25519', {comment});
  return {publicKey: pair.public.trim(), made: {path, write: () => writePair(path, pair)}};
}

async function writePair(path: string, pair: {readonly private: string; readonly public: string}): Promise<void> {
  try {
    await mkdir(dirname(path), {recursive: true, mode: 0o700});
    // Never over a key that came to lie there meanwhile.
    await writeFile(path, pair.private, {mode: 0o600, flag: 'wx'});
    await writeFile(`${path}.pub`, `${pair.public.trim()}\n`, {mode: 0o644});
  } catch (cause) {
    const what = `the new key cannot be written to ${path}: ${messageOf(cause)}`;
    throw new HpchaError({code: 'config', where: 'ssh', what, hint: 'set ssh.identity_file', cause});
  }
}
