// Sends one request for each entry of a dialog. It stops at the first failure, and a retry continues from there.

import type {ReactNode} from 'react';
import {useRef, useState} from 'react';
import {type ApiRequest, callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {Entry} from '../../shared/api/files.ts';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';

export type EntriesDialogProps = {
  readonly entries: readonly Entry[];
  readonly close: () => void;
  readonly done: () => void;
};

export function useEachEntry({entries, done}: EntriesDialogProps) {
  const t = useTranslate();
  const [busy, setBusy] = useState(false);
  const [stop, setStop] = useState<{readonly name: string; readonly failure: Failure} | null>(null);
  const finished = useRef(0);
  const forEach = async (requestFor: (entry: Entry) => ApiRequest<unknown>): Promise<void> => {
    setBusy(true);
    setStop(null);
    for (const entry of entries.slice(finished.current)) {
      const response = await callApi(requestFor(entry));
      if (response.kind === 'failed') {
        setBusy(false);
        return setStop({name: entry.name, failure: response.failure});
      }
      finished.current += 1;
    }
    done();
  };
  const failureNote: ReactNode = stop !== null && (
    <>
      {entries.length > 1 && (
        <p>{t('files.stopped', {name: stop.name, done: finished.current, total: entries.length})}</p>
      )}
      <FailureNote failure={stop.failure} />
    </>
  );
  return {busy, failureNote, forEach};
}

/** The name of a single entry, or the number of several. */
export function useSubject(entries: readonly Entry[]): string {
  const t = useTranslate();
  return entries.length === 1 ? (entries[0]?.name ?? '') : t('files.count', {total: entries.length});
}
