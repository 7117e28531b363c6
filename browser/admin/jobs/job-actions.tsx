// The operator's buttons that hold, release or cancel any job through the `slurm-job` action.

import type {ReactNode} from 'react';
import {isHeld} from '../../../src/base/core/slurm-job.ts';
import type {Job} from '../../shared/api/jobs.ts';
import {hasPendingPart, pendingHetJobId} from '../../shared/api/jobs.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {ActionButton} from '../nodes/action-button.tsx';

export function JobActions({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  if (job.phase === 'ended') return null;
  const held = isHeld(job.reason);
  const id = pendingHetJobId(job) ?? job.id;
  const order = held ? 'release' : 'hold';
  return (
    <>
      {hasPendingPart(job) && (
        <ActionButton action="slurm-job" input={{job: id, mode: order}} label={`${t(`job.${order}`)} ${id}`}>
          {t(`job.${order}`)}
        </ActionButton>
      )}
      {(job.phase === 'running' && job.array === null ? (['limit', 'requeue'] as const) : (['limit'] as const)).map(
        (mode) => (
          <ActionButton
            key={mode}
            action="slurm-job"
            input={{job: job.id, mode}}
            label={`${t(`job.${mode}`)} ${job.id}`}
          >
            {t(`job.${mode}`)}
          </ActionButton>
        ),
      )}
      <ActionButton action="slurm-job" input={{job: id, mode: 'cancel'}} label={`${t('job.cancel')} ${id}`}>
        {t('frame.cancel')}
      </ActionButton>
    </>
  );
}
