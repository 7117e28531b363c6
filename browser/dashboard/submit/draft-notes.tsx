// Warns of what a copy of a job cannot reproduce.

import type {ReactNode} from 'react';
import type {JobDraft} from '../../shared/api/jobs.ts';
import {Note} from '../../shared/kit/failure-note.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';

export function DraftNotes({draft}: {readonly draft: JobDraft}): ReactNode {
  const t = useTranslate();
  return (
    <>
      {draft.origin !== 'portal' && <Note level="warning">{t(`again.origin.${draft.origin}`)}</Note>}
      {draft.arguments !== null && <Note level="warning">{t('again.arguments', {arguments: draft.arguments})}</Note>}
    </>
  );
}
