// Follows the systemd journals of all controllers. Lines are delivered in batches, so a burst causes at most four
// events per second.

import type {LogLine} from '../../base/core/facts/log-line.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import type {StreamState, Transport} from '../../engine/transport/host.ts';
import {parseLogLine} from '../../probes/parse-log-line.ts';
import {logCommand} from '../../probes/streams.ts';
import type {Stop} from '../state/console-deps.ts';
import type {LogSpan} from '../state/logs.ts';

const batchMs = 250;

export type LogListener = {
  onLines(lines: readonly LogLine[]): void;
  readonly onSource: (host: HostName, open: boolean, why: Text | null) => void;
};

export function followLogs(
  transport: Pick<Transport, 'connection'>,
  hosts: readonly HostName[],
  span: LogSpan,
  listener: LogListener,
): Stop {
  const abort = new AbortController();
  let batch: LogLine[] = [];
  let timer: NodeJS.Timeout | undefined;
  const flush = (): void => {
    timer = undefined;
    const lines = batch;
    batch = [];
    listener.onLines(lines);
  };
  for (const host of hosts) {
    const isNew = createDuplicateFilter();
    const sink = {
      onLine(text: string) {
        const read = parseLogLine(text, host);
        if (read === null || !isNew(read)) return;
        batch.push(read.line);
        timer ??= setTimeout(flush, batchMs);
      },
      onState(state: StreamState) {
        listener.onSource(host, state.kind === 'open', state.kind === 'open' ? null : state.error.what);
      },
    };
    transport.connection(host).follow(logCommand(span, true), sink, abort.signal);
  }
  return () => {
    abort.abort();
    clearTimeout(timer);
  };
}

/** Filters duplicates: a restarted stream repeats its last lines. */
export function createDuplicateFilter(): (read: {readonly micros: number; readonly cursor: string}) => boolean {
  let latest = 0;
  let cursors = new Set<string>();
  return ({micros, cursor}) => {
    if (micros < latest || (micros === latest && cursors.has(cursor))) return false;
    if (micros > latest) cursors = new Set();
    latest = micros;
    cursors.add(cursor);
    return true;
  };
}
