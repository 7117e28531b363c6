// The merged log of all controllers, sorted by time and bounded in memory.

import type {LogLine} from '../../base/core/facts/log-line.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';

/** Above either limit, the oldest lines are dropped. */
export const logLimit = {lines: 10_000, characters: 3_000_000} as const;

/** The periods that a log can cover. probes/streams.ts has one fixed command for each. */
export const logSpans = ['recent', '10min', '1h', '6h', '1d'] as const;
export type LogSpan = (typeof logSpans)[number];

export type LogSource = {readonly open: boolean; readonly why: Text | null};

export type Logs = {
  readonly span: LogSpan;
  /** Oldest first. */
  readonly lines: readonly LogLine[];
  readonly characters: number;
  /** The number of dropped lines. */
  readonly gone: number;
  readonly sources: Readonly<Record<HostName, LogSource>>;
};

export const noLogs: Logs = {span: 'recent', lines: [], characters: 0, gone: 0, sources: {}};

/** A late line is sorted into its place among at most this many of the newest lines. */
const reorderLines = 2000;

export function addLines(logs: Logs, batch: readonly LogLine[]): Logs {
  if (batch.length === 0) return logs;
  const added = batch.length > logLimit.lines ? batch.slice(-logLimit.lines) : batch;
  const oldest = Math.min(...added.map((line) => line.at));
  const settled = firstUnsortedIndex(logs.lines, oldest);
  const tail = [...logs.lines.slice(settled), ...added].sort((a, b) => a.at - b.at);
  const lines = [...logs.lines.slice(0, settled), ...tail];
  const characters = logs.characters + countCharacters(added);
  return trimmed({...logs, lines, characters, gone: logs.gone + batch.length - added.length});
}

/** The index before which no line moves: those lines are older than the new batch, or outside the reorder window. */
function firstUnsortedIndex(lines: readonly LogLine[], oldest: number): number {
  let index = lines.length;
  const stop = Math.max(0, lines.length - reorderLines);
  while (index > stop && (lines[index - 1]?.at ?? 0) > oldest) index -= 1;
  return index;
}

function trimmed(logs: Logs): Logs {
  let {characters} = logs;
  let drop = 0;
  while (logs.lines.length - drop > logLimit.lines || characters > logLimit.characters) {
    const line = logs.lines[drop];
    if (line === undefined) break;
    characters -= line.text.length;
    drop += 1;
  }
  return drop === 0 ? logs : {...logs, lines: logs.lines.slice(drop), characters, gone: logs.gone + drop};
}

function countCharacters(lines: readonly LogLine[]): number {
  return lines.reduce((sum, line) => sum + line.text.length, 0);
}
