// The buttons that cancel, hold or release a job. Cancelling requires confirmation.

import {Button, Group, Modal} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {isHeld} from '../../../src/base/core/slurm-job.ts';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';
import type {Job, JobControl} from '../api/jobs.ts';
import {controlJob, hasPendingPart, pendingHetJobId} from '../api/jobs.ts';
import {FailureNote} from '../kit/failure-note.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {JobChange} from './job-change.tsx';

type JobOrdersProps = {readonly job: Job; readonly done: () => void; readonly small?: boolean};

export function JobOrders({job, done, small}: JobOrdersProps): ReactNode {
  const t = useTranslate();
  const [asking, setAsking] = useState(false);
  const [busy, setBusy] = useState<JobControl | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  const order = async (which: JobControl): Promise<void> => {
    setBusy(which);
    const response = await callApi(controlJob(job.id, which));
    setBusy(null);
    setAsking(false);
    setFailure(response.kind === 'failed' ? response.failure : null);
    done();
  };
  if (job.phase === 'ended') return failure === null ? null : <FailureNote failure={failure} />;
  const held = isHeld(job.reason);
  const whole = pendingHetJobId(job);
  const size = small === true ? 'compact-xs' : 'sm';
  return (
    <>
      <Group gap="xs" justify="flex-end" wrap={small === true ? 'nowrap' : 'wrap'}>
        {small !== true && <JobChange job={job} order="limit" done={done} />}
        {small !== true && job.phase === 'running' && job.array === null && (
          <JobChange job={job} order="requeue" done={done} />
        )}
        {hasPendingPart(job) && (
          <Button
            variant="default"
            size={size}
            loading={busy === 'hold' || busy === 'release'}
            onClick={() => void order(held ? 'release' : 'hold')}
          >
            {t(held ? 'job.release' : 'job.hold')}
          </Button>
        )}
        <Button variant="default" size={size} onClick={() => setAsking(true)}>
          {t('frame.cancel')}
        </Button>
      </Group>
      {failure !== null && <FailureNote failure={failure} />}
      <Modal
        opened={asking}
        onClose={() => setAsking(false)}
        title={t('job.cancel')}
        closeButtonProps={{'aria-label': t('frame.close')}}
      >
        <p>{t('job.cancel-ask', {id: whole ?? job.id, name: job.name})}</p>
        {job.array !== null && <p>{t('array.cancel-all')}</p>}
        {whole !== null && <p>{t('job.whole')}</p>}
        <Group justify="flex-end" mt="md">
          <Button variant="default" onClick={() => setAsking(false)}>
            {t('job.keep')}
          </Button>
          <Button color="red" loading={busy === 'cancel'} onClick={() => void order('cancel')}>
            {t('job.cancel')}
          </Button>
        </Group>
      </Modal>
    </>
  );
}
