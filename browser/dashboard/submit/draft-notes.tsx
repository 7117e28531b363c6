// Warns of what a copy of a job cannot reproduce.

import type {ReactNode} from 'react';
import type {JobDraft} from '../../shared/api/jobs.ts';
import {Note} from '../../shared/kit/failure-note.tsx';
import {useSay} from '../../shared/words/use-words.tsx';

export function DraftNotes({draft}: {readonly draft: JobDraft}): ReactNode {
  const say = useSay();
  return (
    <>
      {draft.origin !== 'portal' && <Note level="warning">{say(`again.origin.${draft.origin}`)}</Note>}
      {draft.arguments !== null && <Note level="warning">{say('again.arguments', {arguments: draft.arguments})}</Note>}
    </>
  );
}
