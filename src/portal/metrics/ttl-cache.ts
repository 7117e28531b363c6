// Caches the result of a request for a few seconds, so that many clients with the same page open cause one request.

import {LRUCache} from 'lru-cache';

export type TtlCacheOptions = {
  /** Counted from the start of the request, so that a slow response does not extend the age of its data. */
  readonly ttlMs: number;
  readonly maxEntries: number;
  /** The clock, in milliseconds. */
  readonly now: () => number;
};

export type TtlCache<T> = (key: string, load: () => Promise<T>) => Promise<T>;

/** Concurrent calls with the same key share one `load`. A failure goes to its callers and is not cached. */
export function createTtlCache<T>({ttlMs, maxEntries, now}: TtlCacheOptions): TtlCache<T> {
  const cache = new LRUCache<string, Promise<T>>({max: maxEntries, ttl: ttlMs, ttlResolution: 0, perf: {now}});
  return (key, load) => {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const loading = load();
    cache.set(key, loading);
    loading.catch(() => {
      if (cache.peek(key) === loading) cache.delete(key);
    });
    return loading;
  };
}
