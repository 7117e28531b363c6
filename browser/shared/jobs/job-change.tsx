// Lets a job's owner requeue it or change its limits.

import {Button, Group, Stack, TextInput} from '@mantine/core';
import {type FormEvent, type ReactNode, useState} from 'react';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';
import {controlJob, type Job} from '../api/jobs.ts';
import {Dialog} from '../kit/dialog.tsx';
import {FailureNote} from '../kit/failure-note.tsx';
import {fieldFaults} from '../kit/field-faults.ts';
import {useTranslate} from '../words/use-words.tsx';

type JobChangeProps = {readonly job: Job; readonly order: 'requeue' | 'limit'; readonly done: () => void};

export function JobChange({job, order, done}: JobChangeProps): ReactNode {
  const t = useTranslate();
  const [open, setOpen] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const faults = fieldFaults(failure, ['timeLimit', 'partition']);
  const send = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const response = await callApi(
      controlJob(job.id, order, Object.fromEntries([...form].filter(([, value]) => value !== ''))),
    );
    setFailure(response.kind === 'failed' ? response.failure : null);
    setOpen(response.kind === 'failed');
    done();
  };
  return (
    <>
      <Button variant="default" onClick={() => setOpen(true)}>
        {t(`job.${order}`)}
      </Button>
      {open && (
        <Dialog title={t(`job.${order}`)} close={() => setOpen(false)}>
          <form onSubmit={(event) => void send(event)}>
            <Stack>
              <p>{t(`job.${order}-note`)}</p>
              {order === 'limit' && (
                <TextInput
                  name="timeLimit"
                  label={t('job.time-limit')}
                  placeholder="2h"
                  error={faults.at('timeLimit')}
                  data-autofocus
                />
              )}
              {order === 'limit' && job.phase === 'waiting' && (
                <TextInput
                  name="partition"
                  label={t('job.partition')}
                  placeholder={job.partition ?? ''}
                  error={faults.at('partition')}
                />
              )}
              {faults.rest !== null && <FailureNote failure={faults.rest} />}
              <Group justify="flex-end">
                <Button type="submit">{t(`job.${order}`)}</Button>
              </Group>
            </Stack>
          </form>
        </Dialog>
      )}
    </>
  );
}
