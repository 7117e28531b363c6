// Takes a whole lab down and removes its resources from the local machine.

import {type LabContext, labContext} from './context.ts';
import {setDiskHung} from './control-disk.ts';
import {withLock} from './file-lock.ts';
import {restoreLimits} from './kernel-limits.ts';
import {removeTree} from './mounts.ts';
import {anySwitch, removeSwitch} from './network.ts';
import {GLOBAL_LOCK, type LabRoot} from './paths.ts';
import {releaseResources, shutDown} from './power-off.ts';
import type {Progress} from './progress.ts';
import {assertRootOnLinux} from './requirements.ts';

const SHUTDOWN_MS = 30_000;

/** Shuts the hosts down and removes the lab's kernel resources. `wipe` kills the hosts and also deletes all files. */
export async function takeDown(root: LabRoot, name: string, wipe: boolean, progress: Progress): Promise<void> {
  assertRootOnLinux();
  const context = await labContext(root, name);
  await withLock(context.paths.lock, async () => {
    const fresh = await labContext(root, name);
    await Promise.all(fresh.store.get().machines.map((host) => stopForDown(fresh, host.name, wipe, progress)));
    await withLock(GLOBAL_LOCK, async () => {
      await removeSwitch(fresh.store.get().index);
      if (!(await anySwitch())) await restoreLimits();
    });
    progress(`lab ${name}: down`);
  });
  if (!wipe) return;
  await removeTree(context.paths.dir);
  progress(`lab ${name}: wiped`);
}

async function stopForDown(context: LabContext, name: string, wipe: boolean, progress: Progress): Promise<void> {
  await setDiskHung(context, name, false);
  const orderly = wipe || (await shutDown(context, name, SHUTDOWN_MS));
  if (!orderly) progress(`${name}: did not shut down within ${SHUTDOWN_MS / 1000} s, so it was powered off`);
  await releaseResources(context, name);
}
