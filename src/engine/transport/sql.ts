// A client for a host's MariaDB server, with one persistent connection through the host's link.

import type {Duplex} from 'node:stream';
import type {Connection, QueryError} from 'mysql2';
import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {bounded} from './deadlines.ts';
import {lostError, messageOf, timeoutError} from './errors.ts';
import type {SqlRow} from './host.ts';
import type {Link, StreamTarget} from './link.ts';
import type {OpenedClient} from './warm-connection.ts';
import {WarmConnection} from './warm-connection.ts';

export const mariadbSocket = '/run/mysqld/mysqld.sock';
const loginMs = 4000;

type Driver = Pick<typeof import('./sql-driver.ts'), 'createConnection'>;

/** The account to log in with. Without a password, unix_socket authentication applies. */
export type SqlAccount = {readonly user: string; readonly password?: Secret};

export type SqlLogin = {
  readonly target: StreamTarget;
  /** Called for every new connection, because the password may have to be read from the host. */
  account(signal: AbortSignal): Promise<SqlAccount>;
  /** The fallback if this login is unavailable or denied. */
  readonly otherwise?: Omit<SqlLogin, 'prepare'>;
  /** Statements that prepare the session. */
  readonly prepare: readonly string[];
};

export class SqlClient {
  readonly #link: Link;
  readonly #login: SqlLogin;
  readonly #redact: (text: string) => string;
  readonly #warm: WarmConnection<Connection>;

  constructor(link: Link, login: SqlLogin, redact: (text: string) => string = (text) => text) {
    this.#link = link;
    this.#login = login;
    this.#redact = redact;
    this.#warm = new WarmConnection(link.host, 'MariaDB', (signal) => this.#open(signal));
  }

  /**
   * Values are returned as the server's text, including bigints and dates, and NULL as null. Rejects with `timeout`,
   * `missing`, `auth`, `unreachable`, or `command` for a server error.
   */
  query(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    return this.#warm.use(timeoutMs, signal, (connection, resolve, reject) => {
      send(connection, sql, (error, rows) => (error === null ? resolve(rows) : reject(this.#failure(error))));
    });
  }

  close(): Promise<void> {
    return this.#warm.close();
  }

  async #open(signal: AbortSignal, login: Omit<SqlLogin, 'prepare'> = this.#login): Promise<OpenedClient<Connection>> {
    try {
      return await this.#logIn(login, signal);
    } catch (thrown) {
      if (login.otherwise === undefined || !isHpchaError(thrown) || !['auth', 'command'].includes(thrown.code))
        throw thrown;
      return this.#open(signal, login.otherwise);
    }
  }

  async #logIn(login: Omit<SqlLogin, 'prepare'>, signal: AbortSignal): Promise<OpenedClient<Connection>> {
    // The driver takes 50 ms to load. It loads while the stream opens, and only if SQL is used at all.
    const driver = import('./sql-driver.ts');
    const account = await login.account(signal);
    const stream = await this.#link.openStream(login.target, signal);
    const connection = newConnection(await driver, stream, account);
    const dispose = (): void => {
      connection.destroy();
      stream.destroy();
    };
    try {
      await this.#step(signal, (done) => connection.connect((error) => done(error)));
      for (const sql of this.#login.prepare)
        await this.#step(signal, (done) => send(connection, sql, (error) => done(error)));
      return {client: connection, stream, dispose, quit: () => connection.end()};
    } catch (error) {
      dispose();
      throw error;
    }
  }

  #step(signal: AbortSignal, act: (done: (error: QueryError | null) => void) => void): Promise<void> {
    const onTimeout = (): HpchaError => timeoutError(this.#link.host, t('logging in to MariaDB'), loginMs);
    return bounded<void>({signal, timeoutMs: loginMs, where: this.#link.host, onTimeout}, (resolve, reject) => {
      act((error) => (error === null ? resolve() : reject(this.#failure(error))));
      return () => undefined;
    });
  }

  #failure(error: QueryError): HpchaError {
    const where = this.#link.host;
    const message = this.#redact(messageOf(error));
    if (error.errno === 1045 || error.errno === 1698) {
      return new HpchaError({code: 'auth', where, what: t('MariaDB rejected the login: {why}', {why: message})});
    }
    // Keep only the message. The driver's error object contains the whole statement, which may include a password.
    if (error.errno !== undefined && error.sqlState !== undefined) {
      return new HpchaError({
        code: 'command',
        where,
        what: t('MariaDB error {code} ({name}): {what}', {
          code: error.errno,
          name: cleanText(error.sqlState),
          what: message,
        }),
        programCode: String(error.errno),
      });
    }
    return lostError(where, `SQL: ${message}`);
  }
}

function newConnection(mysql: Driver, stream: Duplex, account: SqlAccount): Connection {
  const connection = mysql.createConnection({
    stream,
    user: account.user,
    ...(account.password === undefined ? {} : {password: account.password.reveal()}),
    charset: 'utf8mb4',
    multipleStatements: false,
    // Our own login timeout applies instead.
    connectTimeout: 0,
    // A server must never be able to request a local file (LOAD DATA LOCAL).
    flags: ['-LOCAL_FILES'],
  });
  // Callers are notified when the stream closes. Without a listener, the error would crash the process.
  connection.on('error', () => stream.destroy());
  return connection;
}

function send(
  connection: Connection,
  sql: string,
  done: (error: QueryError | null, rows: readonly SqlRow[]) => void,
): void {
  connection.query({sql, typeCast: (field) => field.string()}, (error, rows) =>
    done(error, error === null ? toRows(rows) : []),
  );
}

/** Converts rows to sanitised text. A result without rows, such as an OK packet, gives an empty list. */
function toRows(rows: unknown): readonly SqlRow[] {
  if (!Array.isArray(rows)) return [];
  return rows.map((row: unknown) =>
    Object.fromEntries(
      Object.entries(typeof row === 'object' && row !== null ? row : {}).map(([name, value]) => [
        cleanText(name),
        value === null || value === undefined ? null : cleanText(String(value)),
      ]),
    ),
  );
}
