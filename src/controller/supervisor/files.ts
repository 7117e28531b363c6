// Helpers for file operations: telling "does not exist" from "cannot be read", and limiting concurrency.

import {systemCode} from '../../base/core/system-code.ts';

/**
 * Resolves to null only for ENOENT. Every other error is passed on, because an unreadable state is not an absent one.
 */
export async function unlessMissing<T>(operation: Promise<T>): Promise<T | null> {
  try {
    return await operation;
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return null;
    throw thrown;
  }
}

/** Like Promise.all over `items.map(work)`, with at most `limit` running concurrently. */
export async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  limit: number,
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const queue = items.entries();
  const worker = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await work(item);
  };
  await Promise.all(Array.from({length: Math.min(limit, items.length)}, worker));
  return results;
}
