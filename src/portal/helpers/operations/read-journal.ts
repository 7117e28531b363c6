// Reads one page of this controller's systemd journal. journalctl applies the filters, so they cover the whole period.

import {createInterface} from 'node:readline';
import {text as readText} from 'node:stream/consumers';
import {HpchaError} from '../../../base/core/error.ts';
import type {HostName} from '../../../base/core/service.ts';
import {streamProcess} from '../../../base/system/run-process.ts';
import {t} from '../../../base/text/phrases.ts';
import {parseLogLine} from '../../../probes/parse-log-line.ts';
import {logSpans} from '../../../probes/streams.ts';
import {type Journal, type JournalLine, type JournalQuery, linesPerPage} from '../../metrics/journal-query.ts';

const searchMs = 20_000;
/** An entry without a priority counts as `info`, but `--priority` would omit it. */
const info = 6;

/** There is no `--lines`, whose meaning together with `--since` and `--grep` differs between versions of systemd. */
export function journalArguments({span, unit, priority = info, text = '', before}: JournalQuery): readonly string[] {
  const {ms} = logSpans[span];
  const literal = text
    .trim()
    .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    .replaceAll('\0', '');
  const units = unit === undefined ? [] : [unit, `${unit}.service`];
  const matches = units.flatMap((name) =>
    ['_SYSTEMD_UNIT', 'UNIT', 'SYSLOG_IDENTIFIER'].map((key) => `${key}=${name}`),
  );
  return [
    ...['--no-pager', '--quiet', '--reverse', '--output=json'],
    '--output-fields=MESSAGE,PRIORITY,_SYSTEMD_UNIT,UNIT,SYSLOG_IDENTIFIER',
    ...(ms === null ? [] : [`--since=-${ms / 1000}s`]),
    ...(before === undefined ? [] : [`--until=@${Math.ceil(before / 1000)}`]),
    ...(priority < info ? [`--priority=${priority}`] : []),
    ...(literal === '' ? [] : [`--grep=${literal}`, '--case-sensitive=false']),
    ...matches.flatMap((match) => ['+', match]).slice(1),
  ];
}

/** Rejects with `timeout` or `command`, so that an unfinished search never looks like one without matches. */
export async function readJournal(host: HostName, query: JournalQuery, program = 'journalctl'): Promise<Journal> {
  const {priority = 7, before = Number.POSITIVE_INFINITY} = query;
  const child = streamProcess([program, ...journalArguments(query)]);
  const errors = readText(child.stderr);
  const timer = setTimeout(() => child.kill(), searchMs);
  const lines: JournalLine[] = [];
  try {
    for await (const entry of createInterface({input: child.stdout})) {
      const line = parseLogLine(entry, host)?.line;
      if (line === undefined || line.at >= before || line.priority > priority) continue;
      if (lines.length >= linesPerPage && line.at !== lines.at(-1)?.at) return {lines, cut: true};
      lines.push(line);
    }
    const {exitCode, isTerminated, shortMessage} = await child;
    // journalctl exits with 1, and prints nothing, if the pattern matches no entry.
    if (exitCode === 0 || (exitCode === 1 && (await errors) === '')) return {lines, cut: false};
    if (!isTerminated) throw new HpchaError({code: 'command', where: host, what: (await errors) || `${shortMessage}`});
    if (lines.length > 0) return {lines, cut: true};
    throw new HpchaError({code: 'timeout', where: host, what: t('the search took too long; choose a shorter period')});
  } finally {
    clearTimeout(timer);
    child.kill();
    child.stdout.resume();
    await child;
  }
}
