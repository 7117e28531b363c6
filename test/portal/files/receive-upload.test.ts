// What counts as received when the storage fails in the middle of an upload.

import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import type {FileHandle} from 'node:fs/promises';
import {open} from 'node:fs/promises';
import {afterEach, beforeEach, expect, it, vi} from 'vitest';
import {appendUpload} from '../../../src/portal/helpers/user/files/receive-upload.ts';
import {createUpload, openUploads} from '../../../src/portal/helpers/user/files/upload-folders.ts';
import type {Location} from '../../../src/portal/helpers/user/files/walk.ts';

const id = 'a'.repeat(32);
const mebibyte = Buffer.alloc(1024 * 1024, 1);
const size = 70 * mebibyte.length;

let place: Location;
beforeEach(async () => {
  const mount = mkdtempSync('/dev/shm/hpcha-receive-');
  place = {mount, roots: [[]], node: 'server1', mustBeMounted: false};
  const folder = await openUploads(place);
  const createdAt = new Date(0).toISOString();
  const info = {version: 1, path: '/x', size, overwrite: false, sha256: null, modified: null, createdAt} as const;
  await createUpload(folder, id, {...info, phase: 'receiving'});
  await folder.close();
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(place.mount, {recursive: true});
});

const counted = (): string => readFileSync(`${place.mount}/.hpcha-uploads/${id}.offset`, 'utf8').trim();

async function* body(pieces: number, end?: Error): AsyncGenerator<Buffer> {
  for (let n = 0; n < pieces; n += 1) yield mebibyte;
  if (end !== undefined) throw end;
}

/** Every file that is opened has this prototype; Node gives it no name to import. */
async function handles(): Promise<FileHandle> {
  const handle = await open('/dev/null');
  await handle.close();
  return Object.getPrototypeOf(handle);
}

it('counts what came before the browser went away', async () => {
  const gone = new Error('the browser went away');
  await expect(appendUpload(place, {id, offset: 0}, body(3, gone))).rejects.toBe(gone);
  expect(counted()).toBe(String(3 * mebibyte.length));
});

it.each(['datasync', 'write'] as const)(
  'counts nothing after a %s that failed, although the next sync succeeds',
  async (call) => {
    const full = Object.assign(new Error('no space left on device'), {code: 'ENOSPC'});
    const prototype = await handles();
    const real = prototype[call];
    let calls = 0;
    vi.spyOn(prototype, call).mockImplementation(function (this: FileHandle, ...given: readonly unknown[]) {
      calls += 1;
      return calls === (call === 'write' ? 3 : 1) ? Promise.reject(full) : Reflect.apply(real, this, given);
    });
    await expect(appendUpload(place, {id, offset: 0}, body(70))).rejects.toBe(full);
    expect(counted()).toBe('0');
  },
);

it('goes on when the storage has room again, although the note of the offset was left half written', async () => {
  const full = Object.assign(new Error('no space left on device'), {code: 'ENOSPC'});
  vi.spyOn(await handles(), 'writeFile').mockRejectedValueOnce(full);
  await expect(appendUpload(place, {id, offset: 0}, body(3))).rejects.toBe(full);
  await expect(appendUpload(place, {id, offset: 0}, body(3))).resolves.toEqual({offset: 3 * mebibyte.length});
});
