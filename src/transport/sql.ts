// Asks a host's SQL server through its link, over one warm connection.

import type {Duplex} from 'node:stream';
import type {Connection, QueryError} from 'mysql2';
import {HpchaError, isHpchaError} from '../core/error.ts';
import type {Secret} from '../core/secret.ts';
import {t} from '../text/phrases.ts';
import {bounded, lostError, messageOf, timeoutError} from './errors.ts';
import type {SqlRow} from './host.ts';
import type {Link, StreamTarget} from './link.ts';
import {cleanText} from './output.ts';
import {type OpenedClient, WarmConnection} from './warm-connection.ts';

export const mariadbSocket = '/run/mysqld/mysqld.sock';
export const mariadbPort = 3306;
const loginMs = 4000;

type Driver = Pick<typeof import('./sql-driver.ts'), 'createConnection'>;

/** Whom to log in as. No password: unix_socket authentication. */
export type SqlAccount = {readonly user: string; readonly password?: Secret};

export type SqlLogin = {
  readonly target: StreamTarget;
  /** Asked at every new connection, because the password may be looked up on the host. */
  account(signal: AbortSignal): Promise<SqlAccount>;
  /** Tried where this login cannot be had or is denied. */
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
   * Values are text as the server sends it (bigints and dates untouched), NULL is null.
   * Rejects with `timeout`, `missing`, `auth`, `unreachable`, or `command` (the server's own error).
   */
  query(sql: string, timeoutMs: number, signal: AbortSignal): Promise<readonly SqlRow[]> {
    return this.#warm.use(timeoutMs, signal, (connection, resolve, reject) => {
      send(connection, sql, (error, rows) => (error === null ? resolve(rows) : reject(this.#failure(error))));
    });
  }

  close(): void {
    this.#warm.close();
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
    // The driver takes 50 ms to load: that goes on while the host answers, and `status` without SQL never pays it.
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
      return {client: connection, stream, dispose};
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
    // The message alone: the driver's error object carries the whole statement, which may hold a password.
    if (error.errno !== undefined && error.sqlState !== undefined) {
      return new HpchaError({
        code: 'command',
        where,
        what: t('MariaDB error {code} ({name}): {what}', {
          code: error.errno,
          name: cleanText(error.sqlState),
          what: message,
        }),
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
    // Ours counts.
    connectTimeout: 0,
    // A server must never be able to ask for a file of this machine (LOAD DATA LOCAL).
    flags: ['-LOCAL_FILES'],
  });
  // Whoever waits for an answer is told by the stream's end; without a listener the process would die.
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

/** Rows as clean text. What is no row (an OK packet) is no row. */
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

// Lets only single statements that read pass to a reader's SQL connection. Defence in depth: the session is read-only as well.

const readingKeywords = ['select', 'show', 'describe', 'desc', 'explain', 'with'] as const;

/** Words that make a reading statement write, lock, wait or reach for files. */
const forbidden =
  /\b(into\s+(outfile|dumpfile|@)|for\s+update|lock\s+in\s+share\s+mode|load_file|get_lock|release_lock|sleep|benchmark|master_gtid_wait|nextval|setval|lastval|insert|update|delete|replace\s+into|procedure\s+analyse|sys_exec|sys_eval)\b/i;

/** Throws `refused` for anything but one reading statement. Text in quotes is not looked at; comments are not allowed at all. */
export function assertReadingSql(sql: string, where: string): void {
  const why = objection(sql);
  if (why === undefined) return;
  throw new HpchaError({
    code: 'refused',
    where,
    what: `not allowed on a read-only SQL connection: ${why}: ${sql.slice(0, 120)}`,
  });
}

function objection(sql: string): string | undefined {
  const bare = withoutQuoted(sql);
  if (bare === undefined) return 'a quote is not closed';
  if (/;\s*\S/.test(bare)) return 'more than one statement';
  if (/--|#|\/\*/.test(bare)) return 'it contains a comment';
  const first = /^[\s(]*([a-z]+)\b/i.exec(bare)?.[1]?.toLowerCase();
  if (!readingKeywords.some((word) => word === first)) return 'it does not begin with SELECT or SHOW';
  if (/:=/.test(bare)) return 'it assigns a variable';
  const found = forbidden.exec(bare)?.[0];
  return found === undefined ? undefined : `it contains ${found}`;
}

/** The statement with every quoted text emptied; undefined when a quote stays open. Backslashes escape as the server's default has it. */
function withoutQuoted(sql: string): string | undefined {
  let out = '';
  for (let at = 0; at < sql.length; at += 1) {
    const char = sql.charAt(at);
    out += char;
    if (char !== "'" && char !== '"' && char !== '`') continue;
    const end = closingQuote(sql, at + 1, char);
    if (end < 0) return undefined;
    out += char;
    at = end;
  }
  return out;
}

function closingQuote(sql: string, from: number, quote: string): number {
  for (let at = from; at < sql.length; at += 1) {
    const char = sql.charAt(at);
    if (char === '\\' && quote !== '`') at += 1;
    else if (char === quote && sql.charAt(at + 1) === quote) at += 1;
    else if (char === quote) return at;
  }
  return -1;
}

// Reads what `mariadb --xml` prints: the one output of the client in which NULL, tabs and newlines cannot be mistaken.

const entities: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&apos;': "'",
};

/** Rows of the last result set. Throws `parse` for output that is cut off. */
export function parseSqlXml(text: string, where: string): readonly SqlRow[] {
  const start = text.lastIndexOf('<resultset');
  if (start < 0) return [];
  if (!text.slice(start).includes('</resultset>')) {
    throw new HpchaError({code: 'parse', where, what: t('the output of the mariadb client is truncated')});
  }
  return [...text.slice(start).matchAll(/<row>(.*?)<\/row>/gs)].map(([, row = '']) => parseRow(row));
}

function parseRow(row: string): SqlRow {
  const fields = row.matchAll(/<field name="([^"]*)"(?: xsi:nil="true"\s*\/>|>(.*?)<\/field>)/gs);
  return Object.fromEntries(
    [...fields].map(([, name = '', value]) => [plain(name), value === undefined ? null : plain(value)]),
  );
}

function plain(text: string): string {
  return cleanText(text.replace(/&(lt|gt|amp|quot|apos);/g, (entity) => entities[entity] ?? entity));
}
