// The SQL and Redis servers of one host: one warm connection each for looking, another one for changing.

import {HpchaError, isHpchaError} from '../core/error.ts';
import {Secret, type SecretValues} from '../core/secret.ts';
import {t} from '../text/phrases.ts';
import {channelGraceMs, toOutput, withDeadline, withEnvironment} from './command.ts';
import {lastOutput} from './errors.ts';
import type {RedisReply, SqlRow} from './host.ts';
import type {Link} from './link.ts';
import type {Reads} from './read-commands.ts';
import {assertReadingRedis, RedisClient} from './redis.ts';
import type {RootRights} from './root-rights.ts';
import {assertReadingSql, mariadbPort, mariadbSocket, parseSqlXml, SqlClient, type SqlLogin} from './sql.ts';

/** Default time for one query or command. */
export const queryMs = 5000;

/** The account that a plain login looks with; phase 2 makes it, its password lies in a file of root's. */
const monitorUser = 'hpcha_monitor';
const monitorSecretFile = '/etc/hpcha/secrets/monitor';

type RedisArgs = readonly [string, ...string[]];

export class HostServices {
  readonly #link: Link;
  readonly #rights: RootRights;
  readonly #secrets: SecretValues;
  readonly #readingSql: SqlClient;
  readonly #changingSql: SqlClient;
  readonly #redis = new Map<string, RedisClient>();

  constructor(link: Link, rights: RootRights, reads: Reads, secrets: SecretValues) {
    this.#link = link;
    this.#rights = rights;
    this.#secrets = secrets;
    // The server itself refuses to change anything in such a session. SET is answered in every state of Galera, SELECT is not.
    const prepare = ['SET SESSION TRANSACTION READ ONLY'];
    const redact = redactor(secrets);
    // On a cluster that others built root may have a password instead of the socket's trust, and there is no monitoring account.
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

  /** A reader's question. As root over the unix socket, else with the monitoring account. */
  query(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    assertReadingSql(sql, this.#link.host);
    const asked = this.#readingSql.query(sql, timeoutMs, signal);
    if (this.#isRootLogin()) return asked;
    // Neither account lets us in: root by the socket is what a server has that nobody has set up otherwise.
    return orElse(
      asked,
      ({code, what}) => code === 'auth' || String(what).includes(monitorSecretFile),
      () => this.#byClient(sql, timeoutMs, signal),
    );
  }

  /** The same question with root's eyes: accounts and grants are not for the monitoring account. */
  queryAsRoot(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    assertReadingSql(sql, this.#link.host);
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
    assertReadingRedis(command, this.#link.host);
    return this.#redisOn(port, 'look').command(command, timeoutMs, signal);
  }

  changeRedis(port: number, command: RedisArgs, timeoutMs: number, signal: AbortSignal): Promise<RedisReply> {
    return this.#redisOn(port, 'change').command(command, timeoutMs, signal);
  }

  close(): void {
    this.#readingSql.close();
    this.#changingSql.close();
    for (const client of this.#redis.values()) client.close();
    this.#redis.clear();
  }

  /** unix_socket authentication goes by the account of the process that opens the socket: sshd's or our own. */
  #isRootLogin(): boolean {
    return this.#link.user === 'root';
  }

  /** Two connections a port: a change that hangs must not stop the looking. */
  #redisOn(port: number, use: 'look' | 'change'): RedisClient {
    const key = `${use} ${port}`;
    const known = this.#redis.get(key);
    if (known !== undefined) return known;
    const client = new RedisClient(this.#link, port, this.#secrets.get('redis.password'));
    this.#redis.set(key, client);
    return client;
  }

  #throughSudo(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    return orElse(
      this.#byClient(sql, timeoutMs, signal),
      ({what}) => String(what).includes('ERROR 1045'),
      () => this.#changingSql.query(sql, timeoutMs, signal),
    );
  }

  /** Through sudo and the mariadb client, with the statement on stdin: it may hold a password. */
  async #byClient(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    const where = this.#link.host;
    const raw = await this.#rights.run(
      {
        argv: ['mariadb', '--xml', '--default-character-set=utf8mb4'],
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
  return new HpchaError({code: 'command', where, what: t('MariaDB returned an error: {said}', {said: output})});
}

const rootLogin: Omit<SqlLogin, 'prepare'> = {
  target: {kind: 'unix', path: mariadbSocket},
  account: async () => ({user: 'root'}),
};

function monitorLogin(reads: Reads): Omit<SqlLogin, 'prepare'> {
  return {
    target: {kind: 'tcp', port: mariadbPort},
    account: async (signal) => {
      const command = {
        name: 'monitor-secret',
        argv: ['cat', monitorSecretFile],
        privileged: true,
        timeoutMs: queryMs,
      } as const;
      const {stdout} = await reads.one(command, signal);
      return {user: monitorUser, password: new Secret(stdout.trim())};
    },
  };
}

/** Takes known secrets out of an error's words: a server quotes the statement that it could not parse. */
function redactor(secrets: SecretValues): (text: string) => string {
  const values = [...secrets.values()].map((secret) => secret.reveal()).filter((value) => value.length >= 4);
  return (text) => values.reduce((masked, value) => masked.replaceAll(value, '•••'), text);
}

async function orElse<T>(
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
