// A client for a host's MariaDB server, with one persistent connection through the host's link.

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

const readOnlyKeywords = ['select', 'show', 'describe', 'desc', 'explain', 'with'] as const;

/** Keywords that make a read statement write, lock, wait or access files. */
const forbidden =
  /\b(into\s+(outfile|dumpfile|@)|for\s+update|lock\s+in\s+share\s+mode|load_file|get_lock|release_lock|sleep|benchmark|master_gtid_wait|nextval|setval|lastval|insert|update|delete|replace\s+into|procedure\s+analyse|sys_exec|sys_eval)\b/i;

/**
 * Throws `refused` for anything but a single read-only statement. Quoted text is ignored, and comments are not allowed.
 */
export function assertReadOnlySql(sql: string, where: string): void {
  const why = refusalReason(sql);
  if (why === undefined) return;
  throw new HpchaError({
    code: 'refused',
    where,
    what: `not allowed on a read-only SQL connection: ${why}: ${sql.slice(0, 120)}`,
  });
}

function refusalReason(sql: string): string | undefined {
  const unquoted = withoutQuoted(sql);
  if (unquoted === undefined) return 'a quote is not closed';
  if (/;\s*\S/.test(unquoted)) return 'more than one statement';
  if (/--|#|\/\*/.test(unquoted)) return 'it contains a comment';
  const first = /^[\s(]*([a-z]+)\b/i.exec(unquoted)?.[1]?.toLowerCase();
  if (!readOnlyKeywords.some((word) => word === first)) return 'it does not begin with SELECT or SHOW';
  if (/:=/.test(unquoted)) return 'it assigns a variable';
  const found = forbidden.exec(unquoted)?.[0];
  return found === undefined ? undefined : `it contains ${found}`;
}

/**
 * Empties every quoted string. Returns undefined if a quote is not closed. Backslashes escape, as in the server's
 * default mode.
 */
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

const entities: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&apos;': "'",
};

/** Returns the rows of the last result set. Throws `parse` if the output is truncated. */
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
    [...fields].map(([, name = '', value]) => [decodeXmlText(name), value === undefined ? null : decodeXmlText(value)]),
  );
}

function decodeXmlText(text: string): string {
  return cleanText(text.replace(/&(lt|gt|amp|quot|apos);/g, (entity) => entities[entity] ?? entity));
}
