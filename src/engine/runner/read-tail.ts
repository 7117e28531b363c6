// Reads the end of a file that may not exist yet.

import {open} from 'node:fs/promises';
import {systemCode} from '../../base/core/system-code.ts';

/** The last `bytes` bytes of the file, or '' if it is missing or empty. */
export async function readTail(path: string, bytes: number): Promise<string> {
  try {
    const file = await open(path, 'r');
    try {
      const {size} = await file.stat();
      const length = Math.min(size, bytes);
      const {buffer, bytesRead} = await file.read(Buffer.alloc(length), 0, length, size - length);
      return buffer.subarray(0, bytesRead).toString('utf8');
    } finally {
      await file.close();
    }
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return '';
    throw thrown;
  }
}
