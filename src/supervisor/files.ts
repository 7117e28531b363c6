// File operations that keep "does not exist" apart from "cannot be read", and writes that survive a power failure.

import {randomUUID} from 'node:crypto';
import {open, rename, rm, writeFile} from 'node:fs/promises';
import {dirname} from 'node:path';

/**
 * Resolves to null only for ENOENT. Every other error is passed on, because an unreadable state is not an absent one.
 */
export async function unlessMissing<T>(operation: Promise<T>): Promise<T | null> {
  try {
    return await operation;
  } catch (thrown) {
    if (thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT') return null;
    throw thrown;
  }
}

/** After it resolves the file is complete on disk. Before that, the path has its old content or none. */
export async function writeDurably(path: string, content: Buffer | string): Promise<void> {
  const partial = `${path}.${randomUUID()}.partial`;
  try {
    await writeFile(partial, content, {flag: 'wx', mode: 0o600, flush: true});
    await rename(partial, path);
  } catch (thrown) {
    await rm(partial, {force: true});
    throw thrown;
  }
  const directory = await open(dirname(path));
  await directory.sync().finally(() => directory.close());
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
  await Promise.all(Array.from({length: limit}, worker));
  return results;
}
