// `hpcha-tui helper look` serves one connection from systemd. It runs only the read commands in the catalog.

import type {Duplex} from 'node:stream';
import type {ClusterConfig} from '../../../config/schema.ts';
import type {ReadCommand} from '../../../core/argv.ts';
import {HpchaError, toHpchaError} from '../../../core/error.ts';
import type {Secret} from '../../../core/secret.ts';
import {patterns} from '../../../probes/catalogue.ts';
import {peerPingCommand} from '../../../probes/host/commands.ts';
import {galeraStatusQuery, galeraVariablesQuery} from '../../../probes/mariadb/commands.ts';
import {
  redisClusterInfoQuery,
  redisClusterNodesQuery,
  redisInfoQuery,
  redisPort,
  redisSecondPort,
  redisSettingQuery,
  redisSettings,
  sentinelInfoQuery,
  sentinelPort,
  sentinelQuery,
} from '../../../probes/redis/read.ts';
import {unitShowCommand, unitsOf} from '../../../probes/units.ts';
import {t} from '../../../text/phrases.ts';
import type {HostConnection} from '../../../transport/host.ts';
import {openFaces} from '../../../transport/host-connection.ts';
import {LocalLink} from '../../../transport/local-link.ts';
import {RootRights, SudoPasswords} from '../../../transport/root-rights.ts';
import {JsonLines, stdioStream, writeLine} from '../json-lines.ts';
import {localController, publicConfig, readRedisSecret, redisSecretPath} from '../this-controller.ts';
import {
  maxRequestBytes,
  type ReadFailure,
  type ReadRequest,
  type ReadResponse,
  readRequestSchema,
} from './look-client.ts';

/** The realtime service sends fewer than a dozen concurrent requests. */
const maxConcurrent = 64;

/**
 * Checks each request against the policy and responds as results arrive. Resolves when the client disconnects, and
 * aborts whatever is still running. Never rejects.
 */
export async function serveReads(
  stream: Duplex,
  connection: Pick<HostConnection, 'reader' | 'follow'>,
  policy: ReadPolicy,
): Promise<void> {
  const conversation = new ReadSession(stream, connection, policy);
  const lines = new JsonLines(maxRequestBytes);
  try {
    for await (const chunk of stream) {
      for (const value of lines.read(Buffer.from(chunk))) conversation.take(value);
    }
  } catch {
    // The client has disconnected or sent an invalid request, so the error cannot be reported to it.
    stream.destroy();
  } finally {
    conversation.close();
  }
}

class ReadSession {
  readonly #stream: Duplex;
  readonly #connection: Pick<HostConnection, 'reader' | 'follow'>;
  readonly #policy: ReadPolicy;
  readonly #running = new Map<number, AbortController>();

  constructor(stream: Duplex, connection: Pick<HostConnection, 'reader' | 'follow'>, policy: ReadPolicy) {
    this.#stream = stream;
    this.#connection = connection;
    this.#policy = policy;
  }

  close(): void {
    for (const each of this.#running.values()) each.abort();
    this.#running.clear();
  }

  /** Throws on a malformed request, which closes the connection. */
  take(value: unknown): void {
    const read = readRequestSchema.safeParse(value);
    if (!read.success) throw new HpchaError({code: 'parse', where: 'look helper', what: 'invalid request'});
    const question = read.data;
    if (question.ask === 'stop') {
      this.#running.get(question.id)?.abort();
      this.#running.delete(question.id);
      return;
    }
    if (this.#running.size >= maxConcurrent || this.#running.has(question.id)) {
      this.#fail(
        question.id,
        new HpchaError({code: 'refused', where: 'look helper', what: 'too many concurrent requests'}),
      );
      return;
    }
    const abort = new AbortController();
    this.#running.set(question.id, abort);
    if (question.ask === 'follow') this.#follow(question, abort.signal);
    else void this.#answer(question, abort.signal);
  }

  async #answer(question: ReadRequest, signal: AbortSignal): Promise<void> {
    const {id} = question;
    try {
      const answer = await this.#ask(question, signal);
      if (!signal.aborted) this.#send(answer);
    } catch (thrown) {
      if (!signal.aborted) this.#fail(id, thrown);
    } finally {
      this.#running.delete(id);
    }
  }

  async #ask(question: ReadRequest, signal: AbortSignal): Promise<ReadResponse> {
    const {reader} = this.#connection;
    const {id} = question;
    switch (question.ask) {
      case 'look':
        return {id, kind: 'output', output: await reader.read(this.#policy.look(question.argv), signal)};
      case 'query':
        this.#policy.query(question.sql);
        return {id, kind: 'rows', rows: await reader.query(question.sql, signal)};
      case 'redis':
        this.#policy.redis(question.port, question.command);
        return {id, kind: 'reply', reply: await reader.redis(question.port, question.command, signal)};
      case 'ping': {
        const {user, clockOffsetMs} = await reader.ping(signal);
        return {id, kind: 'pong', user, clockOffsetMs};
      }
      case 'follow':
      case 'stop':
        throw new HpchaError({code: 'bug', where: 'look helper', what: 'this request has no single response'});
    }
  }

  #follow({id, argv}: Extract<ReadRequest, {ask: 'follow'}>, signal: AbortSignal): void {
    try {
      const sink = {
        onLine: (line: string) => this.#send({id, kind: 'line', line}),
        onState: (state: {kind: 'open'} | {kind: 'lost'; error: HpchaError; retryMs: number}) =>
          this.#send(
            state.kind === 'open'
              ? {id, kind: 'open'}
              : {id, kind: 'lost', error: failureOf(state.error), retryMs: state.retryMs},
          ),
      };
      this.#connection.follow(this.#policy.look(argv), sink, signal);
    } catch (thrown) {
      this.#running.delete(id);
      this.#fail(id, thrown);
    }
  }

  #fail(id: number, thrown: unknown): void {
    this.#send({id, kind: 'error', error: failureOf(toHpchaError(thrown, 'look helper'))});
  }

  #send(answer: ReadResponse): void {
    writeLine(this.#stream, answer);
  }
}

function failureOf({code, where, what, hint}: HpchaError): ReadFailure {
  return {code, where, what, ...(hint === undefined ? {} : {hint})};
}

/** The allowlist of the look helper: the exact commands, SQL queries and Redis commands of this cluster's probes. */
export type ReadPolicy = {
  /** Returns the catalog's command with these arguments, or throws `refused`. */
  look(argv: readonly [string, ...string[]]): ReadCommand;
  /** Throws `refused` for a query that no probe uses. */
  query(sql: string): void;
  redis(port: number, command: readonly [string, ...string[]]): void;
};

/** The monitoring account's password is available only over SSH, never through this socket. */
const withheld = 'monitor-secret';

/** The policy depends only on the configuration, so it is built once per process. */
export function readPolicy(config: ClusterConfig): ReadPolicy {
  const peers = config.nodes.controllers.map(({ip_address}) => peerPingCommand(ip_address));
  const readCommands = [...patterns(config), ...peers].filter(({name}) => name !== withheld);
  const byWords = new Map(readCommands.map((command) => [keyOf(command.argv), command]));
  const units = new Set(readCommands.flatMap((command) => unitsOf(command) ?? []));
  const queries = new Set([galeraStatusQuery, galeraVariablesQuery]);
  const commands = new Set(redisCommands(config).map(([port, command]) => keyOf([String(port), ...command])));
  return {
    look(argv) {
      const known = byWords.get(keyOf(argv)) ?? batchedUnitsCommand(argv, units);
      if (known === undefined) throw refused(argv.join(' '));
      return known;
    },
    query(sql) {
      if (!queries.has(sql)) throw refused(sql);
    },
    redis(port, command) {
      if (!commands.has(keyOf([String(port), ...command]))) throw refused(`${port} ${command.join(' ')}`);
    },
  };
}

/** Concurrent probes batch their units into one command. Any combination of the catalog's units is allowed. */
function batchedUnitsCommand(
  argv: readonly [string, ...string[]],
  known: ReadonlySet<string>,
): ReadCommand | undefined {
  const asked = unitsOf({name: '', argv, privileged: false, timeoutMs: 0});
  const [first, ...more] = asked ?? [];
  if (first === undefined || asked === undefined || !asked.every((unit) => known.has(unit))) return undefined;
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

/** Resolves to 0 when the client disconnects. Rejects with `config` if the controller has not been set up. */
export async function runLookHelper(): Promise<number> {
  const config = await publicConfig();
  const {hostname, ip_address} = localController(config);
  const link = new LocalLink(hostname, ip_address, true);
  // The helper already runs as root and needs no sudo password.
  const rights = new RootRights(link, 'none', new SudoPasswords(undefined));
  const connection = openFaces(link, rights, await redisSecret(config));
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
