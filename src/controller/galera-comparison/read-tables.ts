// Lists the replicated tables of one server, and reads the checksums of a table.

import {HpchaError} from '../../base/core/error.ts';
import type {TableCopy} from '../../base/core/galera-comparison.ts';
import type {HostName} from '../../base/core/service.ts';
import type {HostInspector, Output} from '../../engine/transport/host.ts';

/** `DATABASE.TABLE` with both names in hexadecimal, so that any name passes through SQL and the client's output. */
export type TableId = string;

export type TableChecksums = {
  readonly host: HostName;
  readonly copy: TableCopy;
  /** Rows fall into 256 buckets by their hash. Each has the sum of its hashes, and one more covers the columns. */
  readonly buckets: ReadonlyMap<string, bigint>;
  readonly error?: string;
};

const maxTableSeconds = 3600;

/** The server's own limit is longer than ours, so that a slow table is never reported as an unreadable one. */
const sessionSettings = `SET wsrep_sync_wait = 1, time_zone = '+00:00', sql_mode = '', group_concat_max_len = 1048576,
  max_statement_time = ${maxTableSeconds + 60};`;

/**
 * Galera replicates only InnoDB tables. A table with a damaged definition has no engine. `#mysql50#` marks a directory
 * that an administrator has put into the data directory, such as a copy of a database.
 */
const tablesQuery = `SELECT CONCAT(HEX(TABLE_SCHEMA), '.', HEX(TABLE_NAME)) FROM information_schema.TABLES
  WHERE TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') AND IFNULL(ENGINE, 'InnoDB') = 'InnoDB'
  AND TABLE_SCHEMA NOT IN ('mysql', 'sys', 'performance_schema') AND TABLE_SCHEMA NOT LIKE '#mysql50#%'`;

export async function listTables(server: HostInspector): Promise<readonly TableId[]> {
  const {exitCode, stdout, stderr, truncated} = await runSql(server, tablesQuery);
  if (exitCode === 0 && !truncated) return stdout.split('\n').filter((line) => line !== '');
  const what = truncated ? 'the list of tables exceeds 1 MiB' : stderr.trim();
  throw new HpchaError({code: 'command', where: server.host, what});
}

/** The name for people, without control characters. */
export function tableName(table: TableId): string {
  const names = table.split('.').map((hex) => Buffer.from(hex, 'hex').toString());
  return names.join('.').replaceAll(/\p{Cc}/gu, '?');
}

export async function readChecksums(server: HostInspector, table: TableId): Promise<TableChecksums> {
  const {host} = server;
  const {exitCode, stdout, stderr} = await runSql(server, checksumQuery(table));
  if (exitCode !== 0) {
    const error = /^ERROR .*/m.exec(stderr)?.[0] ?? stderr.trim();
    return {host, copy: error.startsWith('ERROR 1146 ') ? 'missing' : 'unreadable', buckets: new Map(), error};
  }
  const rows = stdout
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));
  return {
    host,
    copy: rows.reduce((total, [, count]) => total + Number(count), 0),
    buckets: new Map(rows.map(([bucket = '', , sum = '']) => [bucket, BigInt(sum)])),
  };
}

/** Generated columns are left out, because a virtual one may depend on the time or the server. */
function checksumQuery(table: TableId): string {
  const [database, name] = table.split('.');
  const quoted = (identifier: string): string => `'\`', REPLACE(${identifier}, '\`', '\`\`'), '\`'`;
  const hash = `'CRC32(CONCAT_WS(",", ', IFNULL(@values, 0), '))'`;
  return `SET @database = _utf8 x'${database}', @name = _utf8 x'${name}';
    SELECT GROUP_CONCAT('IFNULL(CRC32(BINARY ', ${quoted('COLUMN_NAME')}, '), -1)' ORDER BY ORDINAL_POSITION),
      GROUP_CONCAT(COLUMN_NAME, ' ', DATA_TYPE ORDER BY ORDINAL_POSITION) INTO @values, @columns
      FROM information_schema.COLUMNS
      WHERE TABLE_SCHEMA = _utf8 x'${database}' AND TABLE_NAME = _utf8 x'${name}' AND IS_GENERATED = 'NEVER';
    SELECT 'columns', 0, IFNULL(CRC32(@columns), 0);
    EXECUTE IMMEDIATE CONCAT('SELECT ', ${hash}, ' % 256, COUNT(*), SUM(', ${hash}, ') FROM ',
      ${quoted('@database')}, '.', ${quoted('@name')}, ' GROUP BY 1')`;
}

function runSql(server: HostInspector, sql: string): Promise<Output> {
  return server.inspect(
    [
      'mariadb',
      '--skip-ssl',
      '--default-character-set=utf8mb4',
      '--batch',
      '--skip-column-names',
      '-e',
      sessionSettings + sql,
    ],
    {timeoutMs: maxTableSeconds * 1000},
    new AbortController().signal,
  );
}
