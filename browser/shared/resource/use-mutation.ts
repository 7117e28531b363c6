// Tracks the progress and failure of a request that a button sends.

import {useState} from 'react';
import type {ApiRequest} from '../api/call-api.ts';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';

export function useMutation() {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const order = async <T>(request: ApiRequest<T>, done: (value: T) => void): Promise<void> => {
    setBusy(true);
    setFailure(null);
    const response = await callApi(request);
    setBusy(false);
    if (response.kind === 'ok') done(response.value);
    else setFailure(response.failure);
  };
  return {busy, failure, order};
}
