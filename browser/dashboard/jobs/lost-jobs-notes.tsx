// Tells the user about their jobs that Slurm acknowledged and then lost, until an operator has acknowledged the loss.

import type {ReactNode} from 'react';
import * as z from 'zod/mini';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';

const schema = z.array(z.object({at: z.number(), count: z.number(), ids: z.array(z.number())}));

/** The list of jobs below these notes reports a failure of the service. */
export function LostJobsNotes(): ReactNode {
  const t = useTranslate();
  const losses = useResource({path: '/api/jobs/lost', schema, seconds: 30}, 60).value ?? [];
  return losses.map(({at, count, ids}) => (
    <Note key={`${at} ${ids[0]}`} level="warning">
      {t('jobs.lost', {
        time: momentText(at * 1000),
        count,
        ids: `${ids.join(', ')}${count > ids.length ? ', …' : ''}`,
      })}
    </Note>
  ));
}
