// Reads the existing setup of a host that hpcha-tui did not deploy. Only `discover` and `adopt` use it. Requires root.

import {posix} from 'node:path';
import type {Argv} from '../base/core/argv.ts';
import {unquoted} from '../base/core/config-syntax.ts';
import {HpchaError, isHpchaError} from '../base/core/error.ts';
import {adoptionDirectory, type InventoryFacts, type RedisFile} from '../base/core/facts/inventory.ts';
import type {ReadCommand} from '../base/core/read-command.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {HostReader} from '../engine/transport/host.ts';
import {keepalivedConfCommand} from './keepalived/commands.ts';
import {keepalivedInclude, vrrpInstances} from './keepalived/conf.ts';
import {completeStdout, type IncludeOf, inReadingOrder, withIncludes} from './option-files.ts';
import type {PerHostProbeDefinition} from './probe.ts';
import {defineCommand} from './read-kit.ts';
import {slurmConfPath} from './slurm/commands.ts';
import {expandedSlurmConf} from './slurm/conf.ts';

/** The unit names that distributions use for each service, with Debian's first. */
export const unitNames = {
  mariadb: ['mariadb', 'mysql', 'mysqld'],
  garb: ['garb', 'garbd'],
  'redis-server': ['redis-server', 'redis', 'valkey-server', 'valkey'],
  'redis-sentinel': ['redis-sentinel', 'valkey-sentinel'],
  chrony: ['chrony', 'chronyd'],
  ssh: ['ssh', 'sshd'],
} as const;

const inspectedPaths = [
  ...['/etc/systemd/system', '/etc/nginx/conf.d', '/etc/profile.d/slurm.sh', '/etc/hpcha-firewall.nft'],
  ...['/etc/mysql/mariadb.conf.d', '/etc/systemd/system/slurmctld.service.d', adoptionDirectory],
];

/** These run once and beside all other probes, so they get more time than a poll. */
function rootCommand(name: string, argv: Argv): ReadCommand {
  return defineCommand(`inventory-${name}`, argv, {privileged: true, acceptedExitCodes: [0, 1, 2], timeoutMs: 15_000});
}

/** Prints every non-comment line of the given files as `file:line`. */
export function settingsCommand(targets: readonly string[]): ReadCommand {
  return rootCommand('settings', ['grep', '-RHasvE', '^[[:space:]]*(#|$)', ...targets]);
}

/** Rejects if the output is truncated or access was denied. A partial inventory would hide what adoption overwrites. */
export async function readCompleteOutput(
  reader: HostReader,
  command: ReadCommand,
  signal: AbortSignal,
): Promise<string> {
  return requireComplete(reader, completeStdout({kind: 'output', command, output: await reader.read(command, signal)}));
}

function requireComplete<T>(reader: HostReader, read: T | null): T {
  if (read !== null) return read;
  throw new HpchaError({
    code: 'parse',
    where: reader.host,
    what: t('the configuration files of this host could not be read completely'),
    hint: t('log in as root, or as an account with full sudo privileges'),
  });
}

export const inventoryProbe: PerHostProbeDefinition<'inventory'> = {
  per: 'host',
  id: 'inventory',
  service: 'host',
  intervalMs: 0,
  timeoutMs: 30_000,
  read: (reader, {controller}, signal) => readInventory(reader, controller.hostname, signal),
};

export async function readInventory(
  reader: HostReader,
  hostname: HostName,
  signal: AbortSignal,
): Promise<InventoryFacts> {
  const runAsRoot = (name: string, ...argv: Argv): Promise<string> =>
    readCompleteOutput(reader, rootCommand(name, argv), signal);
  const names = [...Object.values(unitNames).flat(), 'slurmctld', 'slurmd', 'glusterd', 'keepalived', 'redis*.service'];
  const units = parseUnitCommands(
    await runAsRoot('units', 'systemctl', 'show', '--property=Id,ActiveState,UnitFileState,ExecStart', ...names),
  );
  const sockets = fieldsByLine(await runAsRoot('sockets', 'ss', '-Htan', '--cgroup'));
  const keepalived = await withIncludes(
    reader,
    await readCompleteOutput(reader, keepalivedConfCommand(), signal),
    {includeOf: keepalivedInclude, read: keepalivedConfCommand},
    signal,
  );
  const redisFile = async (program: RegExp): Promise<RedisFile | null> => {
    const [unit, words] = Object.entries(units).find(([, [command = '']]) => program.test(command)) ?? [];
    const path = words?.find((word) => word.endsWith('.conf'));
    if (unit === undefined || path === undefined) return null;
    return {unit, path, directives: (await readRedisConf(reader, path, signal)).map(withoutPassword)};
  };
  return {
    files: fieldsByLine(await runAsRoot('files', 'find', ...inspectedPaths, '-maxdepth', '1', '-type', 'f'))
      .map((words) => words.join(' '))
      .sort(),
    units,
    slurm: await readSlurm(reader, units, signal),
    vrrp: vrrpInstances(requireComplete(reader, keepalived), hostname),
    redis: await redisFile(/(redis|valkey)-server$/),
    sentinel: await redisFile(/-sentinel$/),
    listening: sockets
      .filter(([state]) => state === 'LISTEN')
      .map((words) => ({
        port: parseEndpoint(words[3]).port,
        unit: /([^/]+)\.service$/.exec(words.at(-1) ?? '')?.[1] ?? '?',
      })),
    connections: sockets
      .filter(([state]) => state === 'ESTAB')
      .map(([, , , own, other]) => ({
        port: parseEndpoint(own).port,
        peer: parseEndpoint(other).address,
        peerPort: parseEndpoint(other).port,
      })),
    accounts: await readAccounts(reader, signal),
    hosts: fieldsByLine(await runAsRoot('hosts', 'sed', 's/#.*//', '/etc/hosts')),
  };
}

export function fieldsByLine(text: string): readonly (readonly string[])[] {
  return text.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.trim().split(/\s+/)]));
}

function parseEndpoint(socket = ''): {readonly address: string; readonly port: number} {
  const colon = socket.lastIndexOf(':');
  return {address: socket.slice(0, colon).replace(/^\[::ffff:(.*)\]$/, '$1'), port: Number(socket.slice(colon + 1))};
}

/** Keeps only the paths of each ExecStart line, because any other argument may be a password. */
function parseUnitCommands(text: string): InventoryFacts['units'] {
  return Object.fromEntries(
    text.split('\n\n').flatMap((block) => {
      const name = /^Id=(.*)\.service$/m.exec(block)?.[1];
      const words =
        /argv\[\]=([^;]*)/
          .exec(block)?.[1]
          ?.split(' ')
          .filter((word) => word.startsWith('/')) ?? [];
      return name !== undefined && /^(ActiveState=activ|UnitFileState=(enabled|masked-runtime))/m.test(block)
        ? [[name, words]]
        : [];
    }),
  );
}

async function readSlurm(
  reader: HostReader,
  units: InventoryFacts['units'],
  signal: AbortSignal,
): Promise<InventoryFacts['slurm']> {
  const [daemon = ''] = units['slurmctld'] ?? units['slurmd'] ?? [];
  const prefix = /^(?!\/usr\/sbin)(.+)\/sbin\/slurm\w+$/.exec(daemon)?.[1];
  const path = slurmConfPath({prefix});
  const read = async (file: string): Promise<string> => {
    const first = await readCompleteOutput(reader, settingsCommand([file]), signal);
    const text = requireComplete(reader, await expandedSlurmConf(reader, file, first, settingsCommand, signal));
    return withoutSlurmPasswords(text);
  };
  return {
    prefix: prefix ?? null,
    conf: await read(path),
    accountingConf: await read(posix.join(posix.dirname(path), 'slurmdbd.conf')),
  };
}

/**
 * Returns the directives of a Redis or sentinel configuration with includes expanded. The result contains passwords.
 */
export async function readRedisConf(
  reader: HostReader,
  path: string,
  signal: AbortSignal,
): Promise<RedisFile['directives']> {
  const includeOf: IncludeOf = ({text}) => {
    const [name, file] = splitRedisLine(text);
    return name === 'include' ? file : undefined;
  };
  const files = await withIncludes(
    reader,
    await readCompleteOutput(reader, settingsCommand([path]), signal),
    {includeOf, read: settingsCommand},
    signal,
  );
  return inReadingOrder(requireComplete(reader, files), path, includeOf).map(({text}) => splitRedisLine(text));
}

/** Splits a line as Redis does (sdssplitargs). CONFIG REWRITE writes every non-ASCII byte as \xHH. */
function splitRedisLine(line: string): readonly string[] {
  return (line.match(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g) ?? []).map((word) =>
    word.startsWith('"')
      ? unquoted(word).replaceAll(
          /(?:\\x[0-9a-f]{2})+|\\(.)/gi,
          (bytes, plain?: string) => plain ?? Buffer.from(bytes.replaceAll('\\x', ''), 'hex').toString(),
        )
      : unquoted(word),
  );
}

function withoutPassword(words: readonly string[]): readonly string[] {
  const secret = words.slice(0, 2).findIndex((word) => /pass$|auth$|^user$/i.test(word));
  return secret < 0 ? words : words.slice(0, secret + 1);
}

async function readAccounts(reader: HostReader, signal: AbortSignal): Promise<InventoryFacts['accounts']> {
  try {
    const rows = await reader.query('SELECT User, Host FROM mysql.global_priv ORDER BY 1, 2', signal);
    return rows.map((row) => ({user: row['User'] ?? '', host: row['Host'] ?? ''}));
  } catch (thrown) {
    // The MariaDB probe reports why a server does not respond.
    if (isHpchaError(thrown) && thrown.code !== 'cancelled') return null;
    throw thrown;
  }
}

/** With slurmdbd, AccountingStoragePass is not a password, but the path of a second munge socket. */
export function withoutSlurmPasswords(conf: string): string {
  // A comment after the path is dropped, because it may contain an earlier password.
  const mungeSocket = /^\s*AccountingStoragePass\s*=\s*(socket=)?\/[\w./-]+(?=\s*(#|$))/i;
  return conf.replaceAll(/^.*$/gm, (line) => mungeSocket.exec(line)?.[0] ?? line.replace(/(Pass\s*=).*/i, '$1'));
}
