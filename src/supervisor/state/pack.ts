// A pack: files of Slurm's state in one compressed blob, named by its SHA-256
// (docs/development/formats.md#slurm-state).

import {subtle} from 'node:crypto';
import {promisify} from 'node:util';
import {gunzip, gzip} from 'node:zlib';

/** Contents by path relative to StateSaveLocation. */
export type StateFiles = ReadonlyMap<string, Buffer>;

export type Pack = {readonly id: string; readonly bytes: Buffer};

export function isPackId(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(text);
}

export async function packIdOf(bytes: Buffer): Promise<string> {
  return Buffer.from(await subtle.digest('SHA-256', new Uint8Array(bytes))).toString('hex');
}

export async function encodePack(files: StateFiles): Promise<Pack> {
  const index = JSON.stringify([...files].map(([path, content]) => [path, content.length]));
  const bytes = await promisify(gzip)(Buffer.concat([Buffer.from(`${index}\n`), ...files.values()]), {level: 1});
  return {id: await packIdOf(bytes), bytes};
}

export async function decodePack(bytes: Buffer): Promise<StateFiles> {
  const plain = await promisify(gunzip)(bytes);
  let offset = plain.indexOf('\n') + 1;
  const index: readonly (readonly [string, number])[] = JSON.parse(plain.subarray(0, offset).toString());
  const files = new Map<string, Buffer>();
  for (const [path, size] of index) {
    if (path.split('/').some((part) => part === '' || part === '..')) throw new Error(`a pack holds the path ${path}`);
    files.set(path, plain.subarray(offset, offset + size));
    offset += size;
  }
  if (offset !== plain.length) throw new Error(`a pack has ${plain.length} bytes, but its index describes ${offset}`);
  return files;
}
