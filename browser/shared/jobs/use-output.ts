// Follows a job's output. It fetches the tail first and then only new data, and keeps a bounded amount.

import {useCallback, useEffect, useRef, useState} from 'react';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';
import type {Job, OutputStream, OutputTail} from '../api/jobs.ts';
import {getOutput} from '../api/jobs.ts';

const chunkBytes = 64 * 1024;
const keptCharacters = 256 * 1024;
const everyMs = 3000;

export type Output = {readonly tail: OutputTail | null; readonly failure: Failure | null; readonly again: () => void};

export function useOutput(job: Job, stream: OutputStream): Output {
  const [tail, setTail] = useState<OutputTail | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  const latest = useRef<OutputTail | null>(null);
  latest.current = tail;
  const look = useCallback(
    async (signal: AbortSignal) => {
      const before = latest.current;
      const read = (from: number | null) => callApi({...getOutput(job.id, stream, from, chunkBytes), signal});
      const next = await read(before?.to ?? null);
      // If the output grows faster than it is fetched, the middle is skipped.
      const isBehind = next.kind === 'ok' && next.value.size - next.value.from > chunkBytes;
      const response = isBehind ? await read(null) : next;
      if (signal.aborted) return;
      setFailure(response.kind === 'failed' ? response.failure : null);
      if (response.kind === 'ok') setTail(joined(before, response.value));
    },
    [job.id, stream],
  );
  const [round, setRound] = useState(0);
  useEffect(() => {
    const abort = new AbortController();
    setTail(null);
    latest.current = null;
    const safely = (): void => void look(abort.signal).catch(() => undefined);
    safely();
    const timer = job.phase === 'running' ? setInterval(safely, everyMs) : undefined;
    return () => {
      abort.abort();
      clearInterval(timer);
    };
  }, [look, round, job.phase]);
  return {tail, failure, again: () => setRound((count) => count + 1)};
}

/** Starts over if the file has been rewritten, or a part of it was skipped. */
function joined(before: OutputTail | null, next: OutputTail): OutputTail {
  if (before === null || next.from !== before.to || next.path !== before.path) return next;
  const text = (before.text + next.text).slice(-keptCharacters);
  const dropped = before.text.length + next.text.length - text.length;
  return {...next, text, from: before.from + dropped};
}
