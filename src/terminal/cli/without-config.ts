// Connects to a host for the commands that run before there is a configuration file.

import {resolve} from 'node:path';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {type Language, mapText, type Text} from '../../base/core/message.ts';
import type {Secret} from '../../base/core/secret.ts';
import {discoverText} from '../../base/text/commands.ts';
import {secretValues} from '../../engine/config/public-config.ts';
import {resolveConfig} from '../../engine/config/resolve.ts';
import {clusterSchema, type SshConfig} from '../../engine/config/schema.ts';
import type {HostConnection} from '../../engine/transport/host.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import type {CliIo} from './io.ts';
import {sudoAnswer} from './sudo-answer.ts';

export type LoginOptions = Readonly<Record<'identity' | 'knownHosts', string | undefined>> & {
  readonly acceptNew: boolean;
  readonly language: Language;
};

export type Location = {readonly hostname: string; readonly address: string};

/** Opens a connection for the duration of `use`. */
type Connect = <T>(
  location: Location,
  use: (connection: Pick<HostConnection, 'reader' | 'inspector'>) => Promise<T>,
  databasePassword?: string,
) => Promise<T>;

/** Parses `[USER@]HOST[:PORT]`. */
export function parseTarget(
  command: string,
  target: string,
  io: CliIo,
  {identity, knownHosts, language}: LoginOptions,
): {readonly host: string; readonly ssh: Partial<SshConfig>} {
  const [, user = 'root', host, port = '22'] = /^(?:(\w[\w.-]*)@)?(\w[\w.-]*)(?::([1-9]\d*))?$/.exec(target) ?? [];
  if (host === undefined || Number(port) > 65_535)
    throw new HpchaError({code: 'usage', where: `${command} ${target}`, what: discoverText(language, 'target')});
  return {
    host,
    ssh: {
      user,
      port: Number(port),
      ...(identity && {identity_file: resolve(io.cwd, identity)}),
      ...(knownHosts && {known_hosts: resolve(io.cwd, knownHosts)}),
    },
  };
}

export function connector(io: CliIo, ssh: Partial<SshConfig>, {acceptNew, language}: LoginOptions): Connect {
  let sudo: Secret | null = null;
  const askPassword = async (prompt: Text, isFirstTry: boolean): Promise<Secret> => {
    sudo = await sudoAnswer(io, language, {}, sudo)(prompt, isFirstTry);
    return sudo;
  };
  return async ({hostname, address}, use, password) => {
    const any = '0.0.0.0';
    const minimalConfig = resolveConfig(
      clusterSchema.parse({
        cluster: {name: 'unknown'},
        ssh,
        database: {password},
        network: {vip: any},
        nodes: {controllers: [{hostname: 'unknown', ip_address: any}]},
      }),
      {},
    );
    // This bypasses the schema, because only the name of the first host may be known.
    const controllers = minimalConfig.nodes.controllers.map((each) => ({...each, hostname, ip_address: address}));
    const transport = openTransport(
      {...minimalConfig, nodes: {...minimalConfig.nodes, controllers}},
      {
        secrets: secretValues(minimalConfig),
        signal: io.signal,
        askPassword,
        hostKey: acceptNew ? 'accept-new' : 'strict',
      },
    );
    try {
      return await use(transport.connection(hostname));
    } catch (thrown) {
      if (!isHpchaError(thrown) || thrown.hint === undefined) throw thrown;
      // No configuration file exists yet, so the hint must name options instead of keys.
      const hint = mapText(thrown.hint, (text) =>
        text
          .replace('set host_key: accept-new', 'give --accept-new')
          .replace('host_key: accept-new', '--accept-new')
          .replace(/(ssh\.)?identity_file/, '--identity'),
      );
      throw new HpchaError({code: thrown.code, where: thrown.where, what: thrown.what, hint, cause: thrown});
    } finally {
      await transport.close();
    }
  };
}
