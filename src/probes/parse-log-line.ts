// Parses a line of `journalctl -o json`.

import * as z from 'zod';
import type {LogLine} from '../base/core/facts/log-line.ts';
import {jsonOrUndefined} from '../base/core/json.ts';
import type {HostName} from '../base/core/service.ts';

/** Longer messages are truncated to bound memory use. */
export const maxLogTextLength = 2000;

const value = z.union([z.string(), z.array(z.number()), z.null()]);
/** A repeated field is a list of its values. A value above 4,096 bytes is null (journalctl(1), json output). */
const field = z.union([value, z.array(value).transform(([first = null]) => first)]).optional();
const label = field.transform((given) => (given === undefined || given === null ? undefined : journalText(given)));
const journalEntrySchema = z.looseObject({
  __REALTIME_TIMESTAMP: z.string(),
  __CURSOR: z.string().optional(),
  PRIORITY: label,
  MESSAGE: field,
  _SYSTEMD_UNIT: label,
  UNIT: label,
  SYSLOG_IDENTIFIER: label,
});

/** `micros` and `cursor` distinguish a new entry from one that is sent again after a reconnect. */
export type ReadLogLine = {readonly line: LogLine; readonly micros: number; readonly cursor: string};

/**
 * Returns null for a line that is not a journal entry, such as one truncated by a lost connection or the line limit.
 */
export function parseLogLine(text: string, host: HostName): ReadLogLine | null {
  const read = journalEntrySchema.safeParse(jsonOrUndefined(text));
  if (!read.success) return null;
  const entry = read.data;
  const micros = Number(entry.__REALTIME_TIMESTAMP);
  if (!Number.isFinite(micros)) return null;
  const priority = Number(entry.PRIORITY ?? '6');
  const unit = entry.UNIT ?? (entry._SYSTEMD_UNIT === 'init.scope' ? undefined : entry._SYSTEMD_UNIT);
  const line: LogLine = {
    at: Math.floor(micros / 1000),
    host,
    unit: unit ?? entry.SYSLOG_IDENTIFIER ?? '?',
    priority: priority >= 0 && priority <= 7 ? priority : 6,
    text: journalText(entry.MESSAGE),
  };
  return {line, micros, cursor: entry.__CURSOR ?? ''};
}

/** Decodes a message that journald wrote as a list of bytes, and replaces control characters with spaces. */
function journalText(message: z.output<typeof field>): string {
  if (message === null) return '[message too long; use journalctl --all]';
  const text = typeof message === 'string' ? message : new TextDecoder().decode(Uint8Array.from(message ?? []));
  return text.replace(/[\x00-\x1f\x7f-\x9f\ufffd]+/g, ' ').slice(0, maxLogTextLength);
}
