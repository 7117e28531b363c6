// Decides which commands and queries the look helper may run.

import {HpchaError} from '../../../base/core/error.ts';
import {redisPort, redisSecondPort, sentinelPort} from '../../../base/core/ports.ts';
import type {ReadCommand} from '../../../base/core/read-command.ts';
import {slurmClusterName} from '../../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {allReadCommands} from '../../../probes/catalogue.ts';
import {peerPingCommand} from '../../../probes/host/commands.ts';
import {galeraStatusQuery, galeraVariablesQuery} from '../../../probes/mariadb/commands.ts';
import {grepTargets} from '../../../probes/option-files.ts';
import {linesByFile} from '../../../probes/read-kit.ts';
import {
  redisClusterInfoQuery,
  redisClusterNodesQuery,
  redisInfoQuery,
  redisSettingQuery,
  redisSettings,
  sentinelInfoQuery,
  sentinelQuery,
} from '../../../probes/redis/commands.ts';
import {slurmConfCommand} from '../../../probes/slurm/commands.ts';
import {slurmInclude} from '../../../probes/slurm/conf.ts';
import {queriedUnits} from '../../../probes/unit-batching.ts';
import {unitShowCommand} from '../../../probes/units.ts';

/** The allowlist of the look helper: the exact commands, SQL queries and Redis commands of this cluster's probes. */
export type ReadPolicy = {
  /** Returns the catalog's command with these arguments, or throws `refused`. */
  look(argv: readonly [string, ...string[]]): ReadCommand;
  /** Takes the output of an allowed command. If that is Slurm's configuration, what it includes is allowed from now on. */
  followIncludes(command: ReadCommand, stdout: string): void;
  /** Throws `refused` for a query that no probe uses. */
  query(sql: string): void;
  redis(port: number, command: readonly [string, ...string[]]): void;
};

/** The monitoring account's password is available only over SSH, never through this socket. */
const withheld = 'monitor-secret';

/** The policy is built once per process. Only the host's own files can extend it, never a client. */
export function readPolicy(config: ClusterConfig): ReadPolicy {
  const peers = config.nodes.controllers.map(({ip_address}) => peerPingCommand(ip_address));
  const readCommands = [...peers, ...allReadCommands(config)].filter(({name}) => name !== withheld);
  const byWords = new Map(readCommands.map((command) => [keyOf(command.argv), command]));
  const units = new Set(readCommands.flatMap((command) => queriedUnits(command) ?? []));
  const queries = new Set([galeraStatusQuery, galeraVariablesQuery]);
  const commands = new Set(redisCommands(config).map(([port, command]) => keyOf([String(port), ...command])));
  return {
    look(argv) {
      const known = byWords.get(keyOf(argv)) ?? batchedUnitsCommand(argv, units);
      if (known === undefined) throw refused(argv.join(' '));
      return known;
    },
    followIncludes({name}, stdout) {
      if (name !== 'slurm-conf' && !name.startsWith('slurm-include-')) return;
      for (const command of includeCommands(config, stdout)) byWords.set(keyOf(command.argv), command);
    },
    query(sql) {
      if (!queries.has(sql)) throw refused(sql);
    },
    redis(port, command) {
      if (!commands.has(keyOf([String(port), ...command]))) throw refused(`${port} ${command.join(' ')}`);
    },
  };
}

/** The commands that read what the `file:line` lines of a Slurm configuration include. */
function includeCommands(config: ClusterConfig, stdout: string): readonly ReadCommand[] {
  const includeOf = slurmInclude(slurmClusterName(config));
  return [...linesByFile(stdout)]
    .flatMap(([file, lines]) => lines.flatMap((text) => includeOf({file, text}) ?? []))
    .map((path) => slurmConfCommand(config.slurm, grepTargets(path)));
}

/** Concurrent probes batch their units into one command. Any combination of the catalog's units is allowed. */
function batchedUnitsCommand(
  argv: readonly [string, ...string[]],
  known: ReadonlySet<string>,
): ReadCommand | undefined {
  const requested = queriedUnits({name: '', argv, privileged: false, timeoutMs: 0});
  const [first, ...more] = requested ?? [];
  if (first === undefined || requested === undefined || !requested.every((unit) => known.has(unit))) return undefined;
  return unitShowCommand('units', [first, ...more]);
}

function redisCommands(config: ClusterConfig): readonly (readonly [number, readonly string[]])[] {
  const data = [redisInfoQuery, redisClusterInfoQuery, redisClusterNodesQuery, ...redisSettings.map(redisSettingQuery)];
  const name = config.redis.sentinel.master_name;
  const sentinel = [
    sentinelInfoQuery,
    ...(['MASTER', 'SENTINELS', 'REPLICAS', 'CKQUORUM'] as const).map((word) => sentinelQuery(word, name)),
  ];
  return [
    ...[redisPort, redisSecondPort].flatMap((port) => data.map((command) => [port, command] as const)),
    ...sentinel.map((command) => [sentinelPort, command] as const),
  ];
}

function keyOf(args: readonly string[]): string {
  return args.join('\0');
}

function refused(what: string): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: 'look helper',
    what: `not an allowed read command: ${what.slice(0, 200)}`,
  });
}
