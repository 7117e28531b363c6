// Tracks the progress and failure of a request that a button sends.

import {useState} from 'react';
import type {ApiRequest} from '../api/ask.ts';
import {callApi} from '../api/ask.ts';
import type {Failure} from '../api/failure.ts';

export function useMutation() {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const order = async <T>(question: ApiRequest<T>, done: (value: T) => void): Promise<void> => {
    setBusy(true);
    setFailure(null);
    const answer = await callApi(question);
    setBusy(false);
    if (answer.kind === 'ok') done(answer.value);
    else setFailure(answer.failure);
  };
  return {busy, failure, order};
}
