// No acknowledged database, Redis or file write is lost.

import {acknowledged, type FinalState, type History, type Operation, type ReadBack, timeOf} from '../history.ts';
import {unreadable, type Violation, violationOf} from './violation.ts';

export function checkWrites(history: History, final: FinalState): readonly Violation[] {
  return [
    ...final.rows.flatMap((read) => missingFrom(history, 'row', read)),
    ...final.files.flatMap((read) => missingFrom(history, 'file', read)),
    ...final.redisKeys.flatMap((read) => missingFrom(history, 'redis-key', read)),
    ...checkTablesEqual(final.unequalTables),
  ];
}

function checkTablesEqual(read: ReadBack<string>): readonly Violation[] {
  if ('error' in read) return [unreadable('the checksums of the tables', read)];
  return violationOf('lost-write', 'the database servers have different data', read.items);
}

/**
 * Redis replicates asynchronously, so a failover can lose the last writes. A master accepts writes until its replicas
 * lag by 10 s (min-replicas-max-lag), both before a fault and after it. A switchover must lose nothing.
 */
const REDIS_WINDOW_MS = 15_000;

function isInRedisWindow({faults}: History, {kind, start, end}: Operation): boolean {
  return (
    kind === 'redis-key' &&
    faults.some(
      ({hosts, from, until}) => hosts.length > 0 && end >= from - REDIS_WINDOW_MS && start <= until + REDIS_WINDOW_MS,
    )
  );
}

function missingFrom(
  history: History,
  kind: 'row' | 'file' | 'redis-key',
  read: ReadBack<string>,
): readonly Violation[] {
  if ('error' in read) return [unreadable(`the ${kind}s`, read)];
  const present = new Set(read.items);
  const lost = acknowledged(history, kind).filter((each) => !present.has(each.key) && !isInRedisWindow(history, each));
  return violationOf(
    'lost-write',
    `acknowledged ${kind}s are missing on ${read.host}`,
    lost.map(({key, end}) => `${key} (${timeOf(history, end)})`),
  );
}
