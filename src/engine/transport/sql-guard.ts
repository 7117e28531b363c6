// Allows only single read-only statements on a reader's SQL connection. The session is read-only as well.

import {HpchaError} from '../../base/core/error.ts';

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
