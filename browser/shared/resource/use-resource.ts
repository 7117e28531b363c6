// Loads a resource and refreshes it periodically. After a failed refresh, the last value is kept with its age.

import {useCallback, useEffect, useRef, useState} from 'react';
import type {ApiRequest} from '../api/call-api.ts';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';

export type Resource<T> = {
  readonly value: T | null;
  /** When it was loaded, on the page's monotonic clock. */
  readonly at: number | null;
  /** The failure of the latest attempt, or null. */
  readonly failure: Failure | null;
  readonly loading: boolean;
  readonly again: () => void;
};

type Kept<T> = Pick<Resource<T>, 'value' | 'at' | 'failure' | 'loading'> & {readonly path: string | null};

/**
 * Loads nothing if the request is null. Reloads every `everySeconds` while the page is visible. A pending request is
 * never aborted for an identical one, or responses slower than the interval would never arrive.
 */
export function useResource<T>(request: ApiRequest<T> | null, everySeconds?: number): Resource<T> {
  const path = request?.path ?? null;
  const latest = useRef(request);
  latest.current = request;
  const [round, setRound] = useState(0);
  const underWay = useRef<AbortController | null>(null);
  const onceMore = useRef(false);
  const hasChanged = useRef(false);
  const [kept, setKept] = useState<Kept<T>>({path, value: null, at: null, failure: null, loading: path !== null});

  useEffect(() => {
    const requested = latest.current;
    if (requested === null) return;
    const abort = new AbortController();
    underWay.current = abort;
    onceMore.current = false;
    const more = hasChanged.current ? (requested.whenChanged ?? '') : '';
    hasChanged.current = false;
    const over = (): void => {
      if (underWay.current !== abort) return;
      underWay.current = null;
      if (onceMore.current) setRound((count) => count + 1);
    };
    setKept((before) =>
      before.path === path ? {...before, loading: true} : {path, value: null, at: null, failure: null, loading: true},
    );
    callApi({...requested, path: `${requested.path}${more}`, signal: abort.signal})
      .then(
        (response) => {
          setKept((before) => {
            const old = before.path === path ? before : {value: null, at: null};
            return response.kind === 'ok'
              ? {path, value: response.value, at: performance.now(), failure: null, loading: false}
              : {path, value: old.value, at: old.at, failure: response.failure, loading: false};
          });
        },
        () => undefined,
      )
      .finally(over);
    return () => {
      abort.abort();
      if (underWay.current === abort) underWay.current = null;
    };
  }, [path, round]);

  // A pending request may predate the change, so it is repeated once it finishes.
  const again = useCallback(() => {
    hasChanged.current = true;
    if (underWay.current === null) setRound((count) => count + 1);
    else onceMore.current = true;
  }, []);
  useEffect(() => {
    if (everySeconds === undefined || path === null) return;
    const timer = setInterval(() => {
      if (document.visibilityState === 'visible' && underWay.current === null) setRound((count) => count + 1);
    }, everySeconds * 1000);
    return () => clearInterval(timer);
  }, [everySeconds, path]);

  // When the path changes, the old path's data is not shown for the new one.
  const mine = kept.path === path ? kept : {value: null, at: null, failure: null, loading: true};
  return {value: mine.value, at: mine.at, failure: mine.failure, loading: mine.loading, again};
}
