// The table of restic snapshots that `backup list` and the plan of `restore` show.

import type {EvidenceTable} from '../../base/core/plan.ts';
import type {ResticSnapshot} from '../../base/core/restic-snapshot.ts';
import {t} from '../../base/text/phrases.ts';

export function snapshotTable(snapshots: readonly ResticSnapshot[]): EvidenceTable {
  return {
    head: [t('snapshot'), t('time'), t('content')],
    rows: snapshots.map(({id, time, isPartial}) => [id, time, isPartial ? t('partial') : t('whole')]),
  };
}
