// Finds where the copies of a file differ, while users may be writing to it.

import {constants, type FileHandle, open} from 'node:fs/promises';
import type {Sample} from './decide.ts';
import {type Copy, pathIn, unlessAbsent} from './walk.ts';

export type CopySample = Sample & {readonly copy: Copy};

export type Pace = {
  /** Waits until a write that has reached one brick has reached all. */
  awaitWrites(): Promise<void>;
  /** Called after each block, so that a comparison can leave the disks to users. */
  rest(): Promise<void>;
};

/** A user may have replaced the file with a link or a pipe since it was listed. */
export const readFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

const blockBytes = 1024 * 1024;

/** Returns what each copy has at the first lasting difference. Returns null if there is none, or if the file is deleted. */
export async function firstDifference(
  copies: readonly Copy[],
  path: string,
  pace: Pace,
): Promise<readonly CopySample[] | null> {
  const files: {readonly copy: Copy; readonly handle: FileHandle}[] = [];
  try {
    for (const copy of copies) {
      const handle = await unlessAbsent(open(pathIn(copy.root, path), readFlags));
      if (handle === undefined) return null;
      files.push({copy, handle});
    }
    const stats = await Promise.all(files.map(({handle}) => handle.stat()));
    if (!stats.every((each) => each.isFile())) return null;
    const end = Math.max(...stats.map(({size}) => size));
    const readAll = (offset: number, length: number) =>
      Promise.all(files.map(({handle}) => readBlock(handle, offset, length)));
    for (let offset = 0; offset < end; offset += blockBytes) {
      const length = Math.min(blockBytes, end - offset);
      let blocks = await readAll(offset, length);
      await pace.rest();
      // A write in progress differs for a moment. Damage is still there at the same offset afterwards.
      for (let tries = 0, at = differingIndex(blocks); at !== undefined && tries < 3; tries += 1) {
        const [before, index] = [blocks, at];
        await pace.awaitWrites();
        blocks = await readAll(offset, length);
        if (blocks.every((block, each) => block[index] === before[each]?.[index]))
          return files.map(({copy}, each) => ({copy, byte: before[each]?.[index], mtimeMs: stats[each]?.mtimeMs ?? 0}));
        at = differingIndex(blocks);
      }
    }
    return null;
  } finally {
    await Promise.all(files.map(({handle}) => handle.close()));
  }
}

async function readBlock(handle: FileHandle, offset: number, length: number): Promise<Buffer> {
  const block = Buffer.allocUnsafe(length);
  let filled = 0;
  while (filled < length) {
    const {bytesRead} = await handle.read(block, filled, length - filled, offset + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return block.subarray(0, filled);
}

function differingIndex([first, ...others]: readonly Buffer[]): number | undefined {
  if (first === undefined || others.every((other) => other.equals(first))) return undefined;
  const index = first.findIndex((byte, at) => others.some((other) => other[at] !== byte));
  return index === -1 ? first.length : index;
}
