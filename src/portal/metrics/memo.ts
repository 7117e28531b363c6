// Caches responses that are derived from one snapshot, so that each is serialized once for all clients.

/** Memoizes values per source object and key, for as long as the source object lives. The set of keys must be small. */
export function createMemo<From extends object, Made>(): (from: From, key: string, make: () => Made) => Made {
  const cache = new WeakMap<From, Map<string, Made>>();
  return (from, key, make) => {
    const made = cache.get(from) ?? new Map<string, Made>();
    cache.set(from, made);
    const known = made.get(key);
    if (known !== undefined) return known;
    const fresh = make();
    made.set(key, fresh);
    return fresh;
  };
}
