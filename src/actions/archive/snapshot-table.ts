// The tables of restic snapshots that `backup list` and the plan of `restore` show.

import type {EvidenceTable} from '../../base/core/plan.ts';
import {formatBytes} from '../../base/core/quantity.ts';
import type {ResticSnapshot} from '../../base/core/restic-snapshot.ts';
import {t} from '../../base/text/phrases.ts';

export function snapshotTable(snapshots: readonly ResticSnapshot[]): EvidenceTable {
  return {
    head: [t('snapshot'), t('time'), t('content')],
    rows: snapshots.map(snapshotRow),
  };
}

/** Each version of a file has one row, with the newest snapshot that has it. A directory has one for each snapshot. */
export function versionTable(oldestFirst: readonly ResticSnapshot[]): EvidenceTable {
  const holders = oldestFirst.flatMap((snapshot) => (snapshot.entry ? [{snapshot, ...snapshot.entry}] : []));
  const versions = holders.filter(({isDirectory, bytes, modified}, index) => {
    const next = holders[index + 1];
    return isDirectory || next?.bytes !== bytes || next.modified !== modified;
  });
  return {
    head: [...snapshotTable([]).head, t('file size'), t('modified')],
    rows: versions.map(({snapshot, isDirectory, bytes, modified}) => [
      ...snapshotRow(snapshot),
      isDirectory ? '-' : formatBytes(bytes),
      modified.slice(0, 19).replace('T', ' '),
    ]),
  };
}

function snapshotRow({id, time, isPartial}: ResticSnapshot): EvidenceTable['rows'][number] {
  return [id, time, isPartial ? t('partial') : t('whole')];
}
