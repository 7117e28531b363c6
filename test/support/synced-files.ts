// Tells whether a file's content would survive a power failure: it must have been synced since its last change.

import {createHash} from 'node:crypto';
import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import {open} from 'node:fs/promises';
import {onTestFinished, vi} from 'vitest';

/** The inode is recorded instead of the path, because a file is often synced before it is renamed into place. */
function identityOf(path: string): string {
  const stats = statSync(path);
  const content = stats.isDirectory() ? readdirSync(path).join('/') : readFileSync(path);
  return `${stats.ino} ${createHash('sha256').update(content).digest('hex')}`;
}

/** The code of a stand-in for `sync`, which appends the identity of each file among its arguments to `log`. */
export function syncStandIn(log: string): string {
  return `for file; do [ ! -f "$file" ] || echo "$(stat -c %i "$file") $(sha256sum <"$file" | cut -c-64)"; done >>${log}`;
}

export function isSynced(path: string, log: string): boolean {
  return existsSync(log) && readFileSync(log, 'utf8').split('\n').includes(identityOf(path));
}

/** Does the same for the files and directories that this process syncs until the test finishes. */
export async function watchOwnSyncs(): Promise<(path: string) => boolean> {
  const synced = new Set<string>();
  const sample = await open(import.meta.filename);
  await sample.close();
  const spy = vi.spyOn(Object.getPrototypeOf(sample), 'sync').mockImplementation(async function () {
    const path = `/proc/self/fd/${this.fd}`;
    synced.add(identityOf(path));
  });
  onTestFinished(() => spy.mockRestore());
  return (path) => synced.has(identityOf(path));
}
