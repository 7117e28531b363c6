// Reads a host's services and the peers that they list. It reads files, so it works while a service is down.

import {posix} from 'node:path';
import {unquoted, withoutComment} from '../../base/core/config-syntax.ts';
import {type InventoryFacts, redisDirective} from '../../base/core/facts/inventory.ts';
import type {AccountIds} from '../../base/core/facts/survey.ts';
import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {slurmGlobals, slurmValue} from '../../base/core/slurm-conf.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {glusterVolumeFilesCommand} from '../../probes/glusterfs/commands.ts';
import {parseVolumeFiles, type VolumeInfo} from '../../probes/glusterfs/parse.ts';
import {isAddress, parseResolved, resolveCommand} from '../../probes/host-names.ts';
import {
  fieldsByLine,
  readCompleteOutput,
  readInventory,
  readRedisConf,
  settingsCommand,
} from '../../probes/inventory.ts';
import {galeraOptionsCommand} from '../../probes/mariadb/commands.ts';
import {galeraSettings, mariadbInclude} from '../../probes/mariadb/conf.ts';
import {completeStdout, withIncludes} from '../../probes/option-files.ts';
import {linesByFile} from '../../probes/read-kit.ts';
import {slurmConfPath} from '../../probes/slurm/commands.ts';
import {parseSlurmConf} from '../../probes/slurm/conf.ts';
import {surveyAccountsCommand, surveyAddressesCommand, surveyGroupsCommand} from '../../probes/survey/commands.ts';
import {parseAccounts, parseAddresses} from '../../probes/survey/parse.ts';

/** The services that discovery can recognise. */
export type MemberService = 'glusterfs' | 'mariadb' | 'redis' | 'slurm' | 'web' | 'keepalived';

/** A peer that a service lists. `name` may be an address. `address` is what it resolves to on the listing host. */
export type Mention = {readonly service: MemberService; readonly name: string; readonly address: string};

export type DiscoveredHost = {
  readonly hostname: HostName;
  readonly addresses: readonly string[];
  readonly services: Readonly<Record<MemberService, boolean>>;
  readonly mentions: readonly Mention[];
  readonly inventory: InventoryFacts;
  readonly galeraName: string | null;
  readonly volumes: readonly VolumeInfo[];
  /** Maps each volume to its current mount point, or to the one in fstab. */
  readonly mounts: ReadonlyMap<string, string>;
  /** The mount points of shared file systems other than GlusterFS. */
  readonly siteMounts: readonly string[];
  readonly accounts: Readonly<Record<string, AccountIds>>;
  readonly passwords: Readonly<Record<'redis' | 'accounting' | 'databaseRoot', string | undefined>>;
};

/** Rejects with the connection's error, or with `parse` if the SSH account may not read a service's files. */
export async function readDiscoveredHost(reader: HostReader, signal: AbortSignal): Promise<DiscoveredHost> {
  const read = (command: ReadCommand): Promise<string> => readCompleteOutput(reader, command, signal);
  const lines = async (...paths: string[]): Promise<string> =>
    [...linesByFile(await read(settingsCommand(paths))).values()].flat().join('\n');
  const hostname = shortName(await lines('/proc/sys/kernel/hostname'));
  const inventory = await readInventory(reader, hostname, signal);
  const {units, redis, slurm, vrrp, files} = inventory;
  const options = await withIncludes(
    reader,
    await read(galeraOptionsCommand()),
    {includeOf: mariadbInclude, read: galeraOptionsCommand},
    signal,
  );
  const galera = galeraSettings(options ?? new Map());
  const redisNodes = posix.resolve(
    redisDirective(redis, 'dir')?.[0] ?? '/',
    redisDirective(redis, 'cluster-config-file')?.[0] ?? 'nodes.conf',
  );
  const listed: ListedHosts = [
    ...hostsListedIn(inventory),
    ...listedBy('glusterfs', (await lines('/var/lib/glusterd/peers')).match(/(?<=^hostname1=).+/gm)),
    ...listedBy(
      'mariadb',
      /gcomm:\/\/([^?]+)/
        .exec(galera.address ?? '')?.[1]
        ?.split(',')
        .map((each) => each.trim().replace(/:\d+$/, '')),
    ),
    ...listedBy('redis', (await lines(redisNodes)).match(/(?<= )[\d.]+(?=:\d+@)/g)),
  ];
  const directives = redis === null ? [] : await readRedisConf(reader, redis.path, signal);
  const accountingFile = posix.join(posix.dirname(slurmConfPath({prefix: slurm.prefix ?? undefined})), 'slurmdbd.conf');
  const rootPassword = /^\s*password\s*=(.+)/m.exec(await lines('/root/.my.cnf'))?.[1];
  const mountTable = fieldsByLine(await lines('/etc/fstab', '/proc/mounts'));
  return {
    hostname,
    inventory,
    galeraName: galera.name,
    addresses: parseAddresses(await read(surveyAddressesCommand()), hostname).flatMap(({addresses}) =>
      addresses.map((each) => each.split('/')[0] ?? ''),
    ),
    services: {
      glusterfs: 'glusterd' in units,
      mariadb: galera.on === true,
      redis: redis !== null,
      slurm: 'slurmctld' in units && slurm.conf !== '',
      web: files.some((path) => path.endsWith('/hpcha-web.target')),
      keepalived: vrrp.length > 0,
    },
    mentions: await Promise.all(
      listed.map(async ([service, name, at = name]) => ({
        service,
        name,
        address: (await addressOf(reader, inventory, at, signal)) ?? at,
      })),
    ),
    volumes: withBrickPaths(
      parseVolumeFiles(await read(glusterVolumeFilesCommand())),
      await read(settingsCommand(['-h', '--include=*:*', '/var/lib/glusterd/vols'])),
    ),
    mounts: new Map(
      mountTable.flatMap(([source = '', path = '', type = '']) =>
        type.endsWith('glusterfs') && !/^\/(var\/)?(run|tmp)\//.test(path)
          ? [[source.replace(/^.*:\/?/, ''), path]]
          : [],
      ),
    ),
    siteMounts: mountTable.flatMap(([, path = '', type = '']) =>
      isSharedFileSystem(type) && !type.endsWith('glusterfs') && path.startsWith('/') ? path.replace(/\/+$/, '') : [],
    ),
    accounts: parseAccounts(await read(surveyAccountsCommand()), await read(surveyGroupsCommand())),
    passwords: {
      redis: directives.findLast(([name]) => name === 'requirepass')?.[1],
      accounting: slurmValue(slurmGlobals(await lines(accountingFile)), 'StoragePass'),
      databaseRoot: rootPassword && unquoted(withoutComment(rootPassword, '#').trim()),
    },
  };
}

type ListedHosts = readonly (readonly [service: MemberService, name: string, address?: string | undefined])[];

function listedBy(service: MemberService, names: readonly string[] | null | undefined): ListedHosts {
  return (names ?? []).map((name) => [service, name]);
}

/** Slurm's controllers come first, because slurm.conf has their names, their addresses and the failover order. */
function hostsListedIn({slurm, sentinel, vrrp, connections}: InventoryFacts): ListedHosts {
  const addresses = new Map(
    slurmGlobals(slurm.conf).map(([, value]) => [value.split('(')[0], /\((.+)\)$/.exec(value)?.[1]]),
  );
  const {controllers, movedBetween = []} = parseSlurmConf(slurm.conf);
  return [
    ...[...controllers, ...movedBetween].map(
      (name) => ['slurm', name, movedBetween.includes(name) ? name : addresses.get(name)] as const,
    ),
    // A server that was started with an empty gcomm:// lists no peers, but it has connections to all of them.
    ...listedBy(
      'mariadb',
      connections.filter(({port, peerPort}) => port === 4567 || peerPort === 4567).map(({peer}) => peer),
    ),
    ...listedBy(
      'redis',
      sentinel?.directives.flatMap(([, kind = '', , host]) => (/^(monitor|known-)/.test(kind) ? (host ?? []) : [])),
    ),
    ...listedBy(
      'keepalived',
      vrrp.flatMap(({unicastPeers}) => unicastPeers),
    ),
  ];
}

/**
 * Resolves a name on that host. /etc/hosts is tried first, so that a thousand nodes do not need a thousand commands.
 */
export async function addressOf(
  reader: HostReader,
  {hosts}: InventoryFacts,
  name: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (isAddress(name)) return name;
  const listed = hosts.find(([address = '', ...names]) => names.includes(name) && !/^127\.|:/.test(address))?.[0];
  if (listed !== undefined || !/^\w[\w.-]*$/.test(name)) return listed;
  return parseResolved(completeStdout((await reader.readAll([resolveCommand(name)], signal))[0]) ?? '')[0];
}

/** The volume's file has dashes in place of slashes. The brick files have the real paths. */
function withBrickPaths(volumes: readonly VolumeInfo[], brickFiles: string): readonly VolumeInfo[] {
  const paths = brickFiles.match(/(?<=^path=).+/gm) ?? [];
  const pathOf = (written: string): string =>
    paths.find((path) => path.replaceAll('/', '-') === written.replaceAll('/', '-')) ?? written;
  return volumes.map((volume) => ({
    ...volume,
    bricks: volume.bricks.map((brick) => brick.replace(/(?<=:).*/, pathOf)),
  }));
}
