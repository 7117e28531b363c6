// The button that runs a finished job, or the failed tasks of an array, again after showing what it submits.

import {Button, Group, Stack} from '@mantine/core';
import {type ReactNode, useState} from 'react';
import {formFields} from '../../../src/base/core/slurm/submit-form.ts';
import {getDraft, submitJob} from '../../shared/api/jobs.ts';
import {Dialog} from '../../shared/kit/dialog.tsx';
import {RawText} from '../../shared/kit/raw-text.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link, useRoute} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {DraftNotes} from '../submit/draft-notes.tsx';
import {SubmissionFailure, useSubmission} from '../submit/use-submission.tsx';

type Selection = {readonly id: string; readonly onlyFailed?: boolean};

export function CopyLink({id, onlyFailed = false}: Selection): ReactNode {
  const t = useTranslate();
  return <Link to={`submit?job=${encodeURIComponent(id)}${onlyFailed ? '&tasks=failed' : ''}`}>{t('again.copy')}</Link>;
}

export function RunAgain(selection: Selection): ReactNode {
  const t = useTranslate();
  const [isOpen, setOpen] = useState(false);
  const title = t(selection.onlyFailed === true ? 'again.failed' : 'again.all');
  return (
    <>
      <Button variant="default" onClick={() => setOpen(true)}>
        {title}
      </Button>
      {isOpen && (
        <Dialog title={title} size="lg" close={() => setOpen(false)}>
          <Preview {...selection} />
        </Dialog>
      )}
    </>
  );
}

function Preview({id, onlyFailed = false}: Selection): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const resource = useResource(getDraft(id, onlyFailed));
  const {busy, failure, submit} = useSubmission();
  return (
    <ResourceView resource={resource}>
      {(draft) => {
        const options = formFields.flatMap((field) =>
          field in draft.fields ? `${t(`submit.field.${field}`)}: ${draft.fields[field]}` : [],
        );
        return (
          <Stack gap="xs">
            <DraftNotes draft={draft} />
            {options.length > 0 && <RawText title={t('submit.options')} text={options.join('\n')} />}
            <RawText title={t('submit.script')} text={draft.script} />
            <span className="quiet">{t('again.overwrites')}</span>
            <SubmissionFailure failure={failure} />
            <Group justify="flex-end">
              <CopyLink id={id} onlyFailed={onlyFailed} />
              <Button loading={busy} onClick={() => void submit(submitJob(draft), (job) => go(`jobs/${job.id}`))}>
                {t('submit.button')}
              </Button>
            </Group>
          </Stack>
        );
      }}
    </ResourceView>
  );
}
