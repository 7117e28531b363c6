// The page for submitting a job, with a typed or uploaded script, or a copy of a job, and the most common options.

import {Button} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {conflictsOf, formFields} from '../../../src/base/core/slurm/submit-form.ts';
import {getDraft, submitJob} from '../../shared/api/jobs.ts';
import {Note} from '../../shared/kit/failure-note.tsx';
import {fieldFaults} from '../../shared/kit/field-faults.ts';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {ConflictDialog} from './conflict-dialog.tsx';
import {type Draft, readDraft, writeDraft} from './draft.ts';
import {DraftNotes} from './draft-notes.tsx';
import {OptionFields, trimmed} from './option-fields.tsx';
import {ScriptField} from './script-field.tsx';
import style from './submit-page.module.css';
import {SubmissionFailure, useSubmission} from './use-submission.tsx';

export function SubmitPage(): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  // The form removes the job from the address at the first edit, so that a reload keeps the edit.
  const [query] = useState(useRoute().query);
  const job = query.get('job');
  const copy = useResource(job === null ? null : getDraft(job, query.get('tasks') === 'failed'));
  if (account.unix === null) return <Note level="warning">{t('profile.no-unix')}</Note>;
  return (
    <>
      <PageHead title={t('submit.title')} lead={t('submit.lead')} />
      {job === null ? (
        <SubmitForm />
      ) : (
        <ResourceView resource={copy}>
          {(draft) => (
            <>
              <DraftNotes draft={draft} />
              <SubmitForm copy={draft} />
            </>
          )}
        </ResourceView>
      )}
    </>
  );
}

function SubmitForm({copy}: {readonly copy?: Draft}): ReactNode {
  const t = useTranslate();
  const {go, query} = useRoute();
  const [draft, setDraft] = useState(() => copy ?? readDraft());
  const [lacksShebang, setLacksShebang] = useState(false);
  const [isAsking, setAsking] = useState(false);
  const {busy, failure, submit} = useSubmission();
  const faults = fieldFaults(failure, formFields);
  const conflicts = conflictsOf(trimmed(draft.fields), draft.script);

  const change = (changed: Partial<Draft>): void => {
    const next = {script: draft.script, fields: draft.fields, ...changed};
    setDraft(next);
    writeDraft(next);
    if (query.has('job')) go('submit', {replace: true});
  };
  const send = (fields: Draft['fields']): void => {
    setAsking(false);
    change({fields});
    void submit(submitJob({script: draft.script, fields: trimmed(fields)}), ({id}) => go(`jobs/${id}`));
  };
  const check = (event: FormEvent): void => {
    event.preventDefault();
    setLacksShebang(!draft.script.startsWith('#!'));
    if (!draft.script.startsWith('#!')) return;
    if (conflicts.length > 0) setAsking(true);
    else send(draft.fields);
  };

  return (
    <>
      <form className={style['columns']} onSubmit={check} noValidate>
        <Panel title={t('submit.script')}>
          <ScriptField
            script={draft.script}
            fault={lacksShebang ? t('submit.no-shebang') : null}
            change={(script) => change({script})}
          />
        </Panel>
        <Panel title={t('submit.options')}>
          <OptionFields {...draft} change={(fields) => change({fields})} faultAt={faults.at} />
          <SubmissionFailure failure={faults.rest} />
          <Button type="submit" loading={busy} mt="md" fullWidth>
            {t('submit.button')}
          </Button>
        </Panel>
      </form>
      {isAsking && (
        <ConflictDialog conflicts={conflicts} fields={draft.fields} send={send} close={() => setAsking(false)} />
      )}
    </>
  );
}
