// No acknowledged database or file write is lost.

import {acknowledged, type FinalState, type History, type ReadBack, timeOf} from '../history.ts';
import {unreadable, type Violation, violationOf} from './violation.ts';

export function checkWrites(history: History, final: FinalState): readonly Violation[] {
  return [
    ...final.rows.flatMap((read) => missingFrom(history, 'row', read)),
    ...final.files.flatMap((read) => missingFrom(history, 'file', read)),
    ...checkTablesEqual(final.unequalTables),
  ];
}

function checkTablesEqual(read: ReadBack<string>): readonly Violation[] {
  if ('error' in read) return [unreadable('the checksums of the tables', read)];
  return violationOf('lost-write', 'the database servers have different data', read.items);
}

function missingFrom(history: History, kind: 'row' | 'file', read: ReadBack<string>): readonly Violation[] {
  if ('error' in read) return [unreadable(`the ${kind}s`, read)];
  const present = new Set(read.items);
  const lost = acknowledged(history, kind).filter(({key}) => !present.has(key));
  return violationOf(
    'lost-write',
    `acknowledged ${kind}s are missing on ${read.host}`,
    lost.map(({key, end}) => `${key} (${timeOf(history, end)})`),
  );
}
