// The table shared by the run list and the audit log: time, title, result, operator, duration and reason.

import type {ReactNode} from 'react';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {capitalize} from '../../shared/words/capitalize.ts';
import {useTimeWords, useTranslate} from '../../shared/words/use-words.tsx';

export type RunLine = {
  readonly key: string;
  readonly at: number;
  /** The title, as text or as a link. */
  readonly what: ReactNode;
  readonly result: ReactNode;
  readonly who: string;
  readonly tookMs: number | null;
  readonly reason: string | null;
  /** The affected hosts, if the table shows them. */
  readonly targets?: readonly string[];
};

export function RunTable({lines}: {readonly lines: readonly RunLine[]}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const withTargets = lines.some(({targets}) => targets !== undefined);
  const columns: readonly Column<RunLine>[] = [
    {title: capitalize(t('runs.when')), nowrap: true, cell: ({at}) => momentText(at)},
    {title: capitalize(t('runs.what')), cell: ({what}) => what},
    {title: capitalize(t('runs.result')), cell: ({result}) => result},
    {title: capitalize(t('runs.who')), cell: ({who}) => who},
    ...(withTargets
      ? [{title: capitalize(t('runs.targets')), cell: ({targets}: RunLine) => targets?.join(', ') || '–'}]
      : []),
    {
      title: capitalize(t('runs.took')),
      nowrap: true,
      cell: ({tookMs}) => (tookMs === null ? '–' : time.duration(tookMs)),
    },
    {title: capitalize(t('confirm.reason')), cell: ({reason}) => reason ?? '–'},
  ];
  return <DataTable columns={columns} rows={lines} keyOf={({key}) => key} />;
}
