// `hpcha-tui helper look` serves one connection from systemd. It runs only the read commands in the catalog.

import {HpchaError} from '../../../base/core/error.ts';
import type {Secret} from '../../../base/core/secret.ts';
import {stdioStream} from '../../../base/system/json-lines.ts';
import {keepHeapSmall} from '../../../base/system/keep-heap-small.ts';
import {t} from '../../../base/text/phrases.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {openBmc} from '../../../engine/transport/bmc/open-bmc.ts';
import {openHostConnection} from '../../../engine/transport/host-connection.ts';
import {LocalLink} from '../../../engine/transport/local-link.ts';
import {RootAccess} from '../../../engine/transport/root-rights.ts';
import {SudoPasswords} from '../../../engine/transport/sudo-passwords.ts';
import {
  localController,
  publicConfig,
  readRedisSecret,
  redisSecretPath,
} from '../../../engine/transport/this-controller.ts';
import {readPolicy} from './read-policy.ts';
import {serveReads} from './serve-reads.ts';

/** Resolves to 0 when the client disconnects. Rejects with `config` if the controller has not been set up. */
export async function runLookHelper(): Promise<number> {
  keepHeapSmall();
  const config = await publicConfig();
  const {hostname, ip_address} = localController(config);
  const link = new LocalLink(hostname, ip_address, true);
  // The helper already runs as root and needs no sudo password.
  const rights = new RootAccess(link, 'none', new SudoPasswords(undefined));
  const connection = openHostConnection(link, rights, await redisSecret(config), openBmc(hostname, undefined));
  try {
    await serveReads(stdioStream(), connection, readPolicy(config));
    return 0;
  } finally {
    await connection.close();
  }
}

/** Redis has a single password, which is used only for commands in the catalog. */
async function redisSecret(config: ClusterConfig): Promise<ReadonlyMap<string, Secret>> {
  const cannotRead = (cause?: unknown): HpchaError =>
    new HpchaError({code: 'config', where: redisSecretPath, what: t('cannot read the file'), cause});
  const password = await readRedisSecret().catch((thrown: unknown) => {
    throw cannotRead(thrown);
  });
  if (password !== undefined) return new Map([['redis.password', password]]);
  if (config.nodes.controllers.some(({services}) => services.redis)) throw cannotRead();
  return new Map();
}
