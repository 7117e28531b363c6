// A pack: files of Slurm's state in one compressed blob, named by its SHA-256
// (docs/development/formats.md#slurm-state).

import type {System} from '../system/system.ts';

/** Contents by path relative to StateSaveLocation. */
export type StateFiles = ReadonlyMap<string, Buffer>;

export type Pack = {readonly id: string; readonly bytes: Buffer};

export function isPackId(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(text);
}

export function packIdOf(system: System, bytes: Buffer): Promise<string> {
  return system.sha256(bytes);
}

export async function encodePack(system: System, files: StateFiles): Promise<Pack> {
  const index = JSON.stringify([...files].map(([path, content]) => [path, content.length]));
  const bytes = await system.compress([Buffer.from(`${index}\n`), ...files.values()]);
  return {id: await packIdOf(system, bytes), bytes};
}

export async function decodePack(system: System, bytes: Buffer): Promise<StateFiles> {
  const plain = await system.decompress(bytes);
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
