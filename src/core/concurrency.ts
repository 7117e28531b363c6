// Limits how many hosts are contacted concurrently, so that clusters with thousands of nodes remain workable.

/** Enough to hide their latency, few enough for sshd on a jump host and for one processor's handshakes. */
export const hostsAtOnce = 32;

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
