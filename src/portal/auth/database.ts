// Runs SQL on auth_db, on the first Galera node that responds, starting with the local one. A transaction is retried
// after a certification conflict.

import {createPool, type Pool, type PoolConnection, type RowDataPacket} from 'mysql2/promise';
import type {Secret} from '../../base/core/secret.ts';
import {authSchema, authTables} from '../../base/core/web/auth-schema.ts';
import {retry} from '../../base/system/retry.ts';
import type {AppDeps} from '../app/web-app.ts';
import {errorFields, type WebLog} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {certificatesIn} from '../outgoing.ts';
import type {WebSettings} from '../settings.ts';

export type GaleraAddress = {
  /** In the order in which they are tried. */
  readonly hosts: readonly string[];
  readonly port: number;
  readonly database: string;
  readonly user: string;
  readonly password: Secret;
  /** The CAs that may sign the certificate of a server on another host, in PEM. */
  readonly authorities: readonly string[];
};

type Work<T> = (connection: PoolConnection) => Promise<T>;

export type GaleraPool = {
  /** Runs one transaction, and repeats all of it if Galera or InnoDB rolled it back. */
  readonly transaction: <T>(work: Work<T>) => Promise<T>;
  /** For a single read-only statement. A transaction would wait for the cluster twice and add three round trips. */
  readonly read: <T>(work: Work<T>) => Promise<T>;
  readonly end: () => Promise<void>;
};

const connectMs = 1500;
const statementSeconds = 3;
/** If a node loses power during a transaction, TCP would otherwise retransmit for about 15 minutes. */
const transactionMs = 10_000;
const maxWaiting = 100;
const maxAttempts = 5;
/** After falling back to a peer, keep using it this long before trying the local node again. */
const stickMs = 10_000;

/**
 * Errors after which nothing was written. A certification conflict is also reported as ER_LOCK_DEADLOCK
 * (docs/development/services.md#galera-facts).
 */
const conflicts = new Set([1213, 1205, 1020]);
/** The node is reachable, but is not in the Primary component or is shutting down. */
const notReady = new Set([1047, 1053, 1040, 1129, 1130, 1152, 1158, 1159, 1160, 1161, 1927, 1969]);

/** `log` receives the nodes that do not respond, and never statements or their values. */
export function openGalera(address: GaleraAddress, log: WebLog, now: () => number): GaleraPool {
  const pools = new Map<string, Pool>();
  const poolOf = (host: string): Pool => {
    const pool = pools.get(host) ?? newPool(address, host);
    pools.set(host, pool);
    return pool;
  };
  let stuck: {readonly host: string; readonly until: number} | undefined;
  const order = (): readonly string[] => {
    const first = stuck !== undefined && stuck.until > now() ? stuck.host : undefined;
    return first === undefined ? address.hosts : [first, ...address.hosts.filter((host) => host !== first)];
  };
  const onAny = async <T>(work: Work<T>): Promise<T> => {
    let last: unknown;
    for (const host of order()) {
      try {
        const result = await attempts(poolOf(host), work);
        if (host !== address.hosts[0] && stuck?.host !== host) log('warning', 'database-by-peer', {host});
        stuck = host === address.hosts[0] ? undefined : {host, until: now() + stickMs};
        return result;
      } catch (error) {
        if (!isUnreachable(error)) throw error;
        log('warning', 'database-does-not-answer', {host, ...errorFields(error), stack: undefined});
        if (stuck?.host === host) stuck = undefined;
        last = error;
      }
    }
    throw new WebRefusal('user-store-down', {}, {retryAfterSeconds: 3, cause: last});
  };
  return {
    transaction: (work) => onAny((connection) => inTransaction(connection, work)),
    read: (work) => onAny(work),
    end: async () => {
      await Promise.allSettled([...pools.values()].map((pool) => pool.end()));
    },
  };
}

function newPool(address: GaleraAddress, host: string): Pool {
  const pool = createPool({
    host,
    port: address.port,
    database: address.database,
    user: address.user,
    password: address.password.reveal(),
    // A certificate names the server's replication IP, which need not be `host`. So only its CA is verified.
    ...(!isLoopback(host) && {ssl: {ca: [...address.authorities]}}),
    connectTimeout: connectMs,
    connectionLimit: 4,
    maxIdle: 1,
    idleTimeout: 30_000,
    queueLimit: maxWaiting,
    charset: 'utf8mb4',
    timezone: 'Z',
    supportBigNumbers: true,
    bigNumberStrings: true,
    multipleStatements: false,
  });
  return pool;
}

function attempts<T>(pool: Pool, work: Work<T>): Promise<T> {
  const retryIf = (thrown: unknown): boolean => conflicts.has(numberOf(thrown));
  return retry(() => once(pool, work), {retryIf, attempts: maxAttempts, pauseMs: 20, maxPauseMs: 100, randomize: true});
}

async function once<T>(pool: Pool, work: Work<T>): Promise<T> {
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(() => late.reject(timeoutError()), transactionMs);
  const taken = takeConnection(pool);
  let connection: PoolConnection | undefined;
  let whole = false;
  try {
    connection = await Promise.race([taken, late.promise]);
    const result = await Promise.race([settle(connection).then(work), late.promise]);
    whole = true;
    return result;
  } finally {
    clearTimeout(timer);
    if (connection === undefined) taken.then((unused) => unused.release()).catch(() => undefined);
    else if (whole) connection.release();
    // The state of a connection that failed is unknown, so it is not reused.
    else connection.destroy();
  }
}

/** The pooled connections whose session variables have been set. */
const settled = new WeakSet<object>();

async function settle(connection: PoolConnection): Promise<PoolConnection> {
  if (settled.has(connection.connection)) return connection;
  // wsrep_sync_wait makes reads see every write that another node has acknowledged, such as a revoked role.
  await connection.query(
    `SET SESSION wsrep_sync_wait = 1, max_statement_time = ${statementSeconds}, time_zone = '+00:00'`,
  );
  settled.add(connection.connection);
  return connection;
}

async function inTransaction<T>(connection: PoolConnection, work: Work<T>): Promise<T> {
  await connection.beginTransaction();
  const result = await work(connection);
  await connection.commit();
  return result;
}

/** If the queue is full, refuses immediately and does not try another node. */
async function takeConnection(pool: Pool): Promise<PoolConnection> {
  try {
    return await pool.getConnection();
  } catch (error) {
    // mysql2 has no code for this error (lib/base/pool.js).
    if (error instanceof Error && error.message === 'Queue limit reached.') {
      throw new WebRefusal('user-store-busy', {}, {retryAfterSeconds: 2, cause: error});
    }
    throw error;
  }
}

function timeoutError(): Error {
  return Object.assign(new Error(`no response within ${transactionMs / 1000} s`), {
    code: 'ETIMEDOUT',
  });
}

function isUnreachable(error: unknown): boolean {
  if (error instanceof WebRefusal) return false;
  if (typeof error !== 'object' || error === null) return false;
  if ('fatal' in error && error.fatal === true) return true;
  return notReady.has(numberOf(error)) || ('code' in error && networkCodes.has(String(error.code)));
}

const networkCodes = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'EPIPE',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'PROTOCOL_CONNECTION_LOST',
  'PROTOCOL_SEQUENCE_TIMEOUT',
]);

/** The server's error number, or 0 if the error did not come from the server. */
export function numberOf(error: unknown): number {
  return typeof error === 'object' && error !== null && 'errno' in error && typeof error.errno === 'number'
    ? error.errno
    : 0;
}

/** The database hosts for Auth: the configured address first, then the node of each controller. */
export async function databaseAddress(
  settings: WebSettings,
  credential: AppDeps['credential'],
  log: WebLog,
): Promise<GaleraAddress> {
  const {host, port, name, user} = settings.database;
  const own = settings.controllers.find(({hostname}) => hostname === settings.node)?.address;
  const peers = settings.controllers.map(({address}) => address);
  // If the configured host is the loopback address, this controller's own address would be the same node again.
  const hosts = [host, ...peers.filter((address) => address !== host && !(isLoopback(host) && address === own))];
  const authorities = [(await credential('db_ca')).reveal(), ...(await siteAuthorities(settings, log))];
  return {hosts, port, database: name, user, password: await credential('db_auth'), authorities};
}

function isLoopback(host: string): boolean {
  return host === '127.0.0.1' || host === '::1' || host === 'localhost';
}

/** Needed only if the site has given MariaDB a certificate of its own, so a faulty file must not stop the service. */
async function siteAuthorities({outgoing}: WebSettings, log: WebLog): Promise<readonly string[]> {
  try {
    return outgoing?.caFile === undefined ? [] : await certificatesIn(outgoing.caFile);
  } catch (error) {
    log('error', 'outgoing-setting-ignored', errorFields(error));
    return [];
  }
}

/**
 * Creates the missing tables of auth_db, and resolves to whether there were any. DDL runs in total order on all nodes
 * (TOI), so it is sent only if needed.
 */
export async function ensureSchema(galera: GaleraPool): Promise<boolean> {
  return galera.transaction(async (sql) => {
    const [rows] = await sql.query<RowDataPacket[]>('SHOW TABLES');
    const there = new Set(rows.flatMap((row) => Object.values(row).map(String)));
    if (authTables.every((table) => there.has(table))) return false;
    for (const statement of authSchema) await sql.query(statement);
    return true;
  });
}

const noSuchTable = 1146;

/** A table is missing if the database was down when Auth started, or if an older backup has been restored since. */
export async function withTables<T>(galera: GaleraPool, run: 'read' | 'transaction', work: Work<T>): Promise<T> {
  try {
    return await galera[run](work);
  } catch (error) {
    if (numberOf(error) !== noSuchTable) throw error;
    await ensureSchema(galera);
    return galera[run](work);
  }
}
