// What keeps work on thousands of machines linear: making a thing once for all, and reaching a few at a time.

/** Enough to hide their latency, few enough for sshd on a jump host and for one processor's handshakes. */
export const hostsAtOnce = 32;

/** `make` is asked once for each object, which must not change afterwards. */
export function memoized<K extends object, V extends object>(make: (key: K) => V): (key: K) => V {
  const made = new WeakMap<K, V>();
  return (key) => {
    const value = made.get(key) ?? make(key);
    made.set(key, value);
    return value;
  };
}

/** Begun and answered in the order of the items. */
export async function fewAtATime<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
  atOnce = hostsAtOnce,
): Promise<R[]> {
  const results: R[] = [];
  const waiting = items.entries();
  await Promise.all(
    Array.from({length: Math.min(atOnce, items.length)}, async () => {
      for (const [index, item] of waiting) results[index] = await work(item);
    }),
  );
  return results;
}
