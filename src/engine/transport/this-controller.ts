// Reads what phase 6 installs for the helpers: the configuration and root's keys. Also identifies the local controller.

import {readFile} from 'node:fs/promises';
import {HpchaError} from '../../base/core/error.ts';
import {Secret} from '../../base/core/secret.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {publicConfigPath, readPublicConfig} from '../config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import {isLocalAddress} from './local-link.ts';

/** Rejects with the HpchaError `config` if the file is missing or unreadable. */
export async function publicConfig(path = publicConfigPath, phase = 6): Promise<ClusterConfig> {
  try {
    return readPublicConfig(await readFile(path, 'utf8'), path);
  } catch (thrown) {
    if (thrown instanceof HpchaError) throw thrown;
    const hint = `hpcha-tui start --phase ${phase} writes it`;
    throw new HpchaError({code: 'config', where: path, what: t('cannot read the file'), hint, cause: thrown});
  }
}

/** Finds the local controller by IP address, never by name. Throws the HpchaError `config` if none matches. */
export function localController(config: ClusterConfig): ControllerConfig {
  const found = config.nodes.controllers.find(({ip_address}) => isLocalAddress(ip_address));
  if (found !== undefined) return found;
  const what = `this host has no controller address of cluster ${config.cluster.name}`;
  throw new HpchaError({code: 'config', where: 'helper', what});
}

/** The key with which the cluster's helpers authenticate each other. No web service can read it. */
export const peerKeyPath = '/etc/hpcha/web/secrets/peer_key';

/** Rejects with the HpchaError `config` if the key is missing or too short. */
export async function readPeerKey(path = peerKeyPath, phase = 6): Promise<Secret> {
  let text: string;
  try {
    text = (await readFile(path, 'utf8')).trim();
  } catch (cause) {
    const hint = `hpcha-tui start --phase ${phase} creates it`;
    throw new HpchaError({code: 'config', where: path, what: t('cannot read the file'), hint, cause});
  }
  if (Buffer.from(text, 'base64url').length < 32)
    throw new HpchaError({code: 'config', where: path, what: 'the key is shorter than 32 bytes'});
  return new Secret(text);
}

/** The Redis password, which phase 6 installs on every controller with web services. Only root can read it. */
export const redisSecretPath = '/etc/hpcha/web/secrets/redis';

/** Resolves to undefined if the file is missing. Spaces are part of the password, but a trailing newline is not. */
export async function readRedisSecret(path = redisSecretPath): Promise<Secret | undefined> {
  try {
    return new Secret((await readFile(path, 'utf8')).replace(/\r?\n$/, ''));
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
}
