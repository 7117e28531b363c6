// What phase 6 left on this controller for the helpers: the configuration, which controller this is, the keys of root.

import {readFile} from 'node:fs/promises';
import {publicConfigPath, readPublicConfig} from '../../config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import {Secret} from '../../core/secret.ts';
import {t} from '../../text/phrases.ts';
import {isLocalAddress} from '../../transport/local-link.ts';

/** Rejects with HpchaError `config` where there is none or it cannot be read. */
export async function publicConfig(path = publicConfigPath, phase = 6): Promise<ClusterConfig> {
  try {
    return readPublicConfig(await readFile(path, 'utf8'), path);
  } catch (thrown) {
    if (thrown instanceof HpchaError) throw thrown;
    const hint = `hpcha-tui start --phase ${phase} writes it`;
    throw new HpchaError({code: 'config', where: path, what: t('it cannot be read'), hint, cause: thrown});
  }
}

// Which controller of the configuration this machine is: by its addresses alone, never by a name.

/** Throws HpchaError `config` where no controller has an address of this machine. */
export function localController(config: ClusterConfig): ControllerConfig {
  const found = config.nodes.controllers.find(({ip_address}) => isLocalAddress(ip_address));
  if (found !== undefined) return found;
  const what = `this machine has no address of a controller of ${config.cluster.name}`;
  throw new HpchaError({code: 'config', where: 'helper', what});
}

// The key by which helpers of this cluster know each other: a file of root's that no web service is given.

export const peerKeyPath = '/etc/hpcha/web/secrets/peer_key';

/** Rejects with HpchaError `config` where there is none, or one that is too short to be one. */
export async function readPeerKey(path = peerKeyPath, phase = 6): Promise<Secret> {
  let text: string;
  try {
    text = (await readFile(path, 'utf8')).trim();
  } catch (cause) {
    const hint = `hpcha-tui start --phase ${phase} makes it`;
    throw new HpchaError({code: 'config', where: path, what: t('it cannot be read'), hint, cause});
  }
  if (Buffer.from(text, 'base64url').length < 32)
    throw new HpchaError({code: 'config', where: path, what: 'it is no key of 32 bytes'});
  return new Secret(text);
}

// The password of Redis as phase 6 puts it on every controller with web services: root's alone.

export const redisSecretPath = '/etc/hpcha/web/secrets/redis';

/** Resolves to undefined where there is no such file. Blanks belong to the password; a line break at its end is an editor's. */
export async function readRedisSecret(path = redisSecretPath): Promise<Secret | undefined> {
  try {
    return new Secret((await readFile(path, 'utf8')).replace(/\r?\n$/, ''));
  } catch (thrown) {
    if (thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT') return undefined;
    throw thrown;
  }
}
