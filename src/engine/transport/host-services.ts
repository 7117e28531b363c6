// The MariaDB and Redis clients of one host. Reads and changes use separate persistent connections.

import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {mariadbPort} from '../../base/core/ports.ts';
import {generatedSecretPath, Secret, type SecretValues} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {channelGraceMs, toOutput, withDeadline, withEnvironment} from './command.ts';
import {lastOutput} from './errors.ts';
import type {RedisReply, SqlRow} from './host.ts';
import type {Link} from './link.ts';
import type {Reads} from './read-commands.ts';
import {RedisClient} from './redis.ts';
import {assertReadOnlyRedis} from './redis-guard.ts';
import type {RootAccess} from './root-rights.ts';
import {mariadbSocket, SqlClient, type SqlLogin} from './sql.ts';
import {assertReadOnlySql} from './sql-guard.ts';
import {parseSqlXml} from './sql-xml.ts';

/** The default timeout for one query or command. */
export const queryMs = 5000;

/** The read-only account that a non-root login uses. MariaDB and Redis have it, and its password is in a root-only file. */
const monitorUser = 'hpcha_monitor';
const monitorSecretFile = generatedSecretPath('generated.monitor');

type RedisArgs = readonly [string, ...string[]];

export class HostServices {
  readonly #link: Link;
  readonly #rights: RootAccess;
  readonly #reads: Reads;
  readonly #secrets: SecretValues;
  readonly #readingSql: SqlClient;
  readonly #changingSql: SqlClient;
  readonly #redis = new Map<string, RedisClient>();

  constructor(link: Link, rights: RootAccess, reads: Reads, secrets: SecretValues) {
    this.#link = link;
    this.#rights = rights;
    this.#reads = reads;
    this.#secrets = secrets;
    // The server itself refuses changes in such a session. SET works in every Galera state, unlike SELECT.
    const prepare = ['SET SESSION TRANSACTION READ ONLY'];
    const redact = redactor(secrets);
    // On a cluster that hpcha-tui did not deploy, root may have a password instead of socket authentication, and there
    // is no monitoring account.
    const password = secrets.get('database.password');
    const byPassword =
      password === undefined ? {} : {otherwise: {...rootLogin, account: async () => ({user: 'root', password})}};
    this.#readingSql = new SqlClient(
      link,
      {...(this.#isRootLogin() ? rootLogin : monitorLogin(reads)), ...byPassword, prepare},
      redact,
    );
    this.#changingSql = new SqlClient(link, {...rootLogin, ...byPassword, prepare: []}, redact);
  }

  /** Runs a read-only query: as root over the unix socket, or otherwise with the monitoring account. */
  query(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    assertReadOnlySql(sql, this.#link.host);
    const result = this.#readingSql.query(sql, timeoutMs, signal);
    if (this.#isRootLogin()) return result;
    // If neither account can log in, use the mariadb client through sudo. Root by socket is MariaDB's default setup.
    return withFallback(
      result,
      ({code, what}) => code === 'auth' || String(what).includes(monitorSecretFile),
      () => this.#viaMariadbClient(sql, timeoutMs, signal),
    );
  }

  /** Runs a read-only query as root. The monitoring account cannot read accounts and grants. */
  queryAsRoot(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    assertReadOnlySql(sql, this.#link.host);
    return this.#isRootLogin()
      ? this.#readingSql.query(sql, timeoutMs, signal)
      : this.#throughSudo(sql, timeoutMs, signal);
  }

  change(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    return this.#isRootLogin()
      ? this.#changingSql.query(sql, timeoutMs, signal)
      : this.#throughSudo(sql, timeoutMs, signal);
  }

  redis(port: number, command: RedisArgs, timeoutMs: number, signal: AbortSignal): Promise<RedisReply> {
    assertReadOnlyRedis(command, this.#link.host);
    return this.#redisOn(port, 'read').command(command, timeoutMs, signal);
  }

  changeRedis(port: number, command: RedisArgs, timeoutMs: number, signal: AbortSignal): Promise<RedisReply> {
    return this.#redisOn(port, 'change').command(command, timeoutMs, signal);
  }

  async close(): Promise<void> {
    for (const client of this.#redis.values()) client.close();
    this.#redis.clear();
    await Promise.all([this.#readingSql.close(), this.#changingSql.close()]);
  }

  /** unix_socket authentication uses the account of the process that opens the socket, which is sshd's or our own. */
  #isRootLogin(): boolean {
    return this.#link.user === 'root';
  }

  /** Each port has two connections, so that a hung change does not block the probes. */
  #redisOn(port: number, use: 'read' | 'change'): RedisClient {
    const key = `${use} ${port}`;
    const known = this.#redis.get(key);
    if (known !== undefined) return known;
    // The file of a read-only account lacks the real password, which would permit writes.
    const fallback = use === 'read' && !this.#isRootLogin() ? monitorAccount(this.#reads) : undefined;
    const client = new RedisClient(this.#link, port, this.#secrets.get('redis.password'), fallback);
    this.#redis.set(key, client);
    return client;
  }

  #throughSudo(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    return withFallback(
      this.#viaMariadbClient(sql, timeoutMs, signal),
      ({what}) => String(what).includes('ERROR 1045'),
      () => this.#changingSql.query(sql, timeoutMs, signal),
    );
  }

  /** Runs the mariadb client through sudo. The statement goes to stdin, because it may contain a password. */
  async #viaMariadbClient(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    const where = this.#link.host;
    const raw = await this.#rights.run(
      {
        argv: ['mariadb', '--skip-ssl', '--xml', '--default-character-set=utf8mb4'],
        as: 'any',
        stdin: `${sql.replace(/;\s*$/, '')};\n`,
        timeoutMs: timeoutMs + channelGraceMs,
      },
      signal,
      (argv) => withEnvironment(withDeadline(argv, timeoutMs)),
    );
    const output = toOutput(raw);
    if (output.exitCode === 0 && !output.truncated) return parseSqlXml(output.stdout, where);
    throw clientFailure(output.exitCode, redactor(this.#secrets)(lastOutput(output.stderr)), where);
  }
}

function clientFailure(exitCode: number, output: string, where: string): HpchaError {
  if (exitCode === 0)
    return new HpchaError({
      code: 'parse',
      where,
      what: t('the output of the mariadb client exceeds the size limit'),
    });
  if (exitCode === 124) return new HpchaError({code: 'timeout', where, what: t('MariaDB did not respond in time')});
  if (exitCode === 127)
    return new HpchaError({code: 'missing', where, what: t('command not found: {name}', {name: 'mariadb'})});
  if (/ERROR 2002|Can't connect/.test(output))
    return new HpchaError({
      code: 'missing',
      where,
      what: t('MariaDB is not accepting connections: {said}', {said: output}),
    });
  const what = t('MariaDB returned an error: {said}', {said: output});
  return new HpchaError({code: 'command', where, what, programCode: /\bERROR (\d+)/.exec(output)?.[1]});
}

const rootLogin: Omit<SqlLogin, 'prepare'> = {
  target: {kind: 'unix', path: mariadbSocket},
  account: async () => ({user: 'root'}),
};

function monitorLogin(reads: Reads): Omit<SqlLogin, 'prepare'> {
  return {target: {kind: 'tcp', port: mariadbPort}, account: monitorAccount(reads)};
}

function monitorAccount(reads: Reads): (signal: AbortSignal) => Promise<{user: string; password: Secret}> {
  const command = {
    name: 'monitor-secret',
    argv: ['cat', monitorSecretFile],
    privileged: true,
    timeoutMs: queryMs,
  } as const;
  return async (signal) => ({
    user: monitorUser,
    password: new Secret((await reads.one(command, signal)).stdout.trim()),
  });
}

/** Masks known secrets in an error message. The server quotes any statement that it cannot parse. */
function redactor(secrets: SecretValues): (text: string) => string {
  const values = [...secrets.values()].map((secret) => secret.reveal()).filter((value) => value.length >= 4);
  return (text) => values.reduce((masked, value) => masked.replaceAll(value, '•••'), text);
}

async function withFallback<T>(
  first: Promise<T>,
  isDenied: (error: HpchaError) => boolean,
  second: () => Promise<T>,
): Promise<T> {
  try {
    return await first;
  } catch (thrown) {
    if (!isHpchaError(thrown) || !isDenied(thrown)) throw thrown;
    return second();
  }
}
