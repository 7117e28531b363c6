// Sends a request that creates a job, so that a second press or a lost response creates no second job.

import {type ReactNode, useRef, useState} from 'react';
import {type ApiRequest, callApi} from '../../shared/api/call-api.ts';
import {codeOf, type Failure} from '../../shared/api/failure.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';

/** The idempotency key of a submission whose result has not arrived. It survives a reload. */
const storageKey = 'hpcha:submission-key';

export function useSubmission() {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  // A second key press can arrive before the next render.
  const isSending = useRef(false);
  const submit = async <T,>(request: ApiRequest<T>, done: (value: T) => void): Promise<void> => {
    if (isSending.current) return;
    const key = window.sessionStorage.getItem(storageKey) ?? crypto.randomUUID();
    window.sessionStorage.setItem(storageKey, key);
    isSending.current = true;
    setBusy(true);
    setFailure(null);
    const response = await callApi({...request, headers: {'Idempotency-Key': key}});
    isSending.current = false;
    setBusy(false);
    // After `submit-unknown` the user checks the job list, and may then want a new job.
    if (response.kind === 'ok' || codeOf(response.failure) === 'submit-unknown')
      window.sessionStorage.removeItem(storageKey);
    if (response.kind === 'ok') done(response.value);
    else setFailure(response.failure);
  };
  return {busy, failure, submit};
}

export function SubmissionFailure({failure}: {readonly failure: Failure | null}): ReactNode {
  const t = useTranslate();
  if (failure === null) return null;
  const isUnanswered = failure.kind === 'network' || failure.kind === 'timeout' || codeOf(failure) === 'unavailable';
  return isUnanswered ? <Note level="warning">{t('submit.unanswered')}</Note> : <FailureNote failure={failure} />;
}
