// Reads the controllers' Unix accounts for `user`, and chooses the UID of a new person.

import type {LoadedConfig} from '../../engine/config/load.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {defineCommand} from '../../probes/read-kit.ts';
import type {CliIo} from './io.ts';
import type {CommandOptions} from './options.ts';
import {withSession} from './run/session.ts';

export type HostAccounts = {
  /** The UID that a controller has for the name, also from a directory. */
  readonly uidOfName: number | undefined;
  readonly localUids: readonly number[];
  readonly localGids: readonly number[];
};

/** The installer's accounts begin at 1000, and Debian reserves the numbers from 60000. */
const uidRange = {first: 2001, last: 59_999};

/** Rejects if no controller can be read. The plan checks the chosen UID again, on every host. */
export function readHostAccounts(
  io: CliIo,
  options: CommandOptions,
  loaded: LoadedConfig,
  name: string,
): Promise<HostAccounts> {
  return withSession(
    io,
    options,
    async ({transport}) => {
      const readOn = (host: string) => {
        const numbers = async (...words: readonly string[]): Promise<readonly number[]> => {
          const command = defineCommand('user-accounts', ['getent', ...words], {acceptedExitCodes: [0, 2]});
          const {stdout} = await transport.connection(host).reader.read(command, io.signal);
          return [...stdout.matchAll(/^[^:\n]+:[^:\n]*:(\d+):/gm)].map(([, number]) => Number(number));
        };
        return Promise.all([
          numbers('passwd', name),
          numbers('-s', 'files', 'passwd'),
          numbers('-s', 'files', 'group'),
        ]);
      };
      const {controllers, witness} = loaded.config.nodes;
      const hosts = controllers.map(({hostname}) => hostname).filter((host) => host !== witness?.hostname);
      const [[uidOfName], localUids, localGids] = await Promise.any(hosts.map(readOn)).catch(
        ({errors}: AggregateError) => {
          throw errors[0];
        },
      );
      return {uidOfName, localUids, localGids};
    },
    {loaded},
  );
}

/** The UID is above all that are or were in use, and is also free as the GID of the person's own group. */
export function nextUid({users = [], groups = {}}: ClusterConfig, hosts: HostAccounts): number | undefined {
  const uids = [...users.flatMap(({uid}) => uid ?? []), ...hosts.localUids].filter((uid) => uid <= uidRange.last);
  const gids = new Set([...users.flatMap(({gid}) => gid ?? []), ...Object.values(groups), ...hosts.localGids]);
  let uid = uids.reduce((next, each) => Math.max(next, each + 1), uidRange.first);
  while (gids.has(uid)) uid += 1;
  return uid <= uidRange.last ? uid : undefined;
}
