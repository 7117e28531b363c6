// A storage of a test's own, for what needs no user of its own: the functions of the helper are called in this process.

import {mkdtempSync, rmSync} from 'node:fs';
import type {Location} from '../../../src/portal/helpers/user/files/walk.ts';

/** One root, which is the mount itself. */
export function makeStorage(): {readonly place: Location; readonly mount: string; readonly remove: () => void} {
  const mount = mkdtempSync('/dev/shm/hpcha-storage-');
  const names = mount.split('/').filter((name) => name !== '');
  const place = {mount, roots: [names], node: 'server1', mustBeMounted: false};
  return {place, mount, remove: () => rmSync(mount, {recursive: true})};
}
