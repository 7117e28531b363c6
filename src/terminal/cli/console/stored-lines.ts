// Append-only text files of bounded size in the state directory, readable only by their owner.

import {appendFile, mkdir, readFile} from 'node:fs/promises';
import {dirname} from 'node:path';
import {systemCode} from '../../../base/core/system-code.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';

export type StoredLines = {
  /** The newest lines, oldest first. Empty if the file does not exist. */
  read(): Promise<readonly string[]>;
  append(line: string): Promise<void>;
};

/**
 * When the file exceeds twice `limit` lines, it is rewritten with the newest `limit`. Otherwise it is only appended to,
 * so concurrent consoles can share it.
 */
export function storedLines(path: string, limit: number): StoredLines {
  let written = Promise.resolve();
  const read = async (): Promise<readonly string[]> => {
    const text = await readIfExists(path);
    return text
      .split('\n')
      .filter((line) => line !== '')
      .slice(-limit);
  };
  const append = async (line: string): Promise<void> => {
    await mkdir(dirname(path), {recursive: true, mode: 0o700});
    await appendFile(path, `${line.replaceAll('\n', ' ')}\n`, {mode: 0o600});
    const text = await readIfExists(path);
    if (text.split('\n').length <= limit * 2) return;
    await writeDurably(path, `${(await read()).join('\n')}\n`);
  };
  return {
    read,
    append(line) {
      // Appends are serialised, so that none overlaps a rewrite of the file.
      const next = written.then(() => append(line));
      written = next.catch(() => undefined);
      return next;
    },
  };
}

async function readIfExists(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8');
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return '';
    throw thrown;
  }
}
