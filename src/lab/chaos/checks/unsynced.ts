// Data that were written without fsync survive the power failure of one controller, and all hosts read the same.

import {
  APPEND_BYTES,
  acknowledged,
  type FinalState,
  type History,
  type Operation,
  timeOf,
  UNSYNCED_FILE_BYTES,
} from '../history.ts';
import {unreadable, type Violation, violationOf} from './violation.ts';

/** A controller flushes its brick once a minute. The rest allows for a slow lab. */
const FLUSH_MS = 120_000;
/** Another host may see the old size of a file for this long. */
const CACHE_MS = 5_000;

/** The writes that must survive: all but those that more than one controller may have had only in memory. */
function promisedWrites(history: History): readonly Operation[] {
  return acknowledged(history, 'unsynced-file', 'append').filter(({start, end}) => {
    const failures = history.faults.filter(({from, until}) => until >= start && from <= end + FLUSH_MS);
    return new Set(failures.flatMap(({controllersLosingPower = []}) => controllersLosingPower)).size < 2;
  });
}

export function checkUnsynced(history: History, final: FinalState): readonly Violation[] {
  const promised = promisedWrites(history);
  const atEnd = final.unsynced.flatMap((read) => {
    if ('error' in read) return [unreadable('the unsynced files', read)];
    const intact = new Set(read.items.flatMap((item) => ('key' in item ? [item.key] : [])));
    const lost = promised.filter(({key}) => !intact.has(key)).map(({key, end}) => `${key} (${timeOf(history, end)})`);
    return violationOf('lost-write', `unsynced writes are missing or damaged on ${read.host}`, lost);
  });
  return [
    ...violationOf('damaged-read', 'a host read less than had been written', damagedReads(history, promised)),
    ...atEnd,
    ...violationOf('hosts-differ', 'the hosts read different contents', differingFiles(final)),
  ];
}

function damagedReads(history: History, promised: readonly Operation[]): readonly string[] {
  const byFile = Map.groupBy(promised, ({kind, host, key}) => (kind === 'append' ? `log-${host}` : key));
  const reads = acknowledged(history, 'read-back');
  return reads.flatMap(({host, start, intactBytes = {}}) => {
    return Object.entries(intactBytes).flatMap(([file, bytes]) => {
      const written = (byFile.get(file) ?? [])
        .filter((write) => write.end < start - CACHE_MS)
        .reduce((sum, {kind}) => sum + (kind === 'append' ? APPEND_BYTES : UNSYNCED_FILE_BYTES), 0);
      return bytes < written ? [`${bytes} of ${written} bytes of ${file} on ${host} (${timeOf(history, start)})`] : [];
    });
  });
}

function differingFiles({unsynced}: FinalState): readonly string[] {
  const byHost = unsynced.flatMap((read) =>
    'error' in read ? [] : [new Map(read.items.flatMap((item) => ('file' in item ? [[item.file, item.digest]] : [])))],
  );
  const files = new Set(byHost.flatMap((digests) => [...digests.keys()]));
  return [...files].filter((file) => new Set(byHost.map((digests) => digests.get(file))).size > 1);
}
