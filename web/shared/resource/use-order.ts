// Something that a button asks a service to do: under way, done, or failed.

import {useState} from 'react';
import type {Question} from '../api/ask.ts';
import {ask} from '../api/ask.ts';
import type {Failure} from '../api/failure.ts';

export function useOrder() {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const order = async <T>(question: Question<T>, done: (value: T) => void): Promise<void> => {
    setBusy(true);
    setFailure(null);
    const answer = await ask(question);
    setBusy(false);
    if (answer.kind === 'ok') done(answer.value);
    else setFailure(answer.failure);
  };
  return {busy, failure, order};
}
