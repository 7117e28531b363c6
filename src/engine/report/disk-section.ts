// The report's table of the disk usage.

import {type Language, translate} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import type {DiskFigures} from '../workload/read-disks.ts';
import type {Section} from './tables.ts';

export function diskSections(disks: readonly DiskFigures[] | null | undefined, language: Language): readonly Section[] {
  if (!disks?.length) return [];
  const inGiB = (bytes: number | null): number | null => (bytes === null ? null : bytes / 2 ** 30);
  const columns = [
    {title: t('owner')},
    {title: t('owner type')},
    {title: t('usage (GiB)'), decimals: 2, isCharted: true},
    {title: t('quota (GiB)'), decimals: 2},
    {title: t('files'), decimals: 0},
  ];
  return [
    {
      title: translate(t('Disk usage'), language),
      note: translate(t('These are the latest measurements, whatever the period of the report.'), language),
      columns: columns.map((column) => ({...column, title: translate(column.title, language)})),
      rows: disks.map(({name, kind, usedBytes, quotaBytes, files}) => [
        name,
        translate(t(kind), language),
        inGiB(usedBytes),
        inGiB(quotaBytes),
        files,
      ]),
    },
  ];
}
