// Starts a lab: checks the local machine, builds what is missing, and boots all hosts concurrently.

import {HpchaError} from '../base/core/error.ts';
import {throwIfCancelled} from '../base/system/sleep.ts';
import {powerOn} from './boot.ts';
import {isOn, type LabContext} from './context.ts';
import {withLock} from './file-lock.ts';
import {writeKnownHosts} from './identity.ts';
import {prepareLocalMachine} from './install-requirements.ts';
import {raiseLimits} from './kernel-limits.ts';
import {assertLabName, MAX_COMPUTE, MAX_CONTROLLERS} from './naming.ts';
import {localNetworks, makeSwitch, removeSwitch} from './network.ts';
import {GLOBAL_LOCK, labPaths} from './paths.ts';
import {releaseResources} from './power-off.ts';
import type {Progress} from './progress.ts';
import {register} from './register.ts';
import {buildShared} from './shared-images.ts';
import type {LabState} from './state.ts';
import {isTaken} from './subnet.ts';
import {protectSystemClock} from './system-clock.ts';
import type {UpOptions} from './up-options.ts';

/** Builds what is missing, removes the leftovers of dead hosts, and boots every host that is not running. */
export async function bringUp(options: UpOptions): Promise<LabState> {
  assertLabName(options.name);
  assertCounts(options);
  await prepareLocalMachine(options);
  const paths = labPaths(options.root, options.name);
  return withLock(paths.lock, async () => {
    const built = await withLock(options.root.buildLock, () => buildShared(options), BUILD_WAIT_S);
    const context = await register(options, paths, built);
    await bootAll(context, options.progress);
    return context.store.get();
  });
}

/** Another lab may be building the base image, which takes minutes. */
const BUILD_WAIT_S = 1800;

function assertCounts(options: UpOptions): void {
  const wrong = (count: number | undefined, min: number, max: number): boolean =>
    count !== undefined && (!Number.isInteger(count) || count < min || count > max);
  if (wrong(options.controllers, 1, MAX_CONTROLLERS))
    throw new HpchaError({
      code: 'usage',
      where: '--controllers',
      what: `must be a number from 1 to ${MAX_CONTROLLERS}`,
    });
  if (wrong(options.compute, 0, MAX_COMPUTE))
    throw new HpchaError({code: 'usage', where: '--compute', what: `must be a number from 0 to ${MAX_COMPUTE}`});
}

async function bootAll(context: LabContext, progress: Progress): Promise<void> {
  const {store, signal} = context;
  const index = store.get().index;
  await withLock(GLOBAL_LOCK, async () => {
    await raiseLimits(progress);
    await protectSystemClock(progress);
    await openSwitch(context);
  });
  progress(`network: 10.77.${index}.0/24 is up`);
  const names = store.get().machines.map((host) => host.name);
  // Wait for every boot, so that one failure does not leave the other hosts half-started.
  const results = await Promise.allSettled(
    names.map(async (name) => {
      await powerOn(context, name);
      progress(`${name}: ready`);
    }),
  );
  await writeKnownHosts(context.paths, store.get());
  const failed = results.find((result) => result.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
  throwIfCancelled(signal, `lab ${store.get().name}`);
}

/** If no host is running, the old switch is removed first, so that a foreign network on the same subnet is detected. */
async function openSwitch(context: LabContext): Promise<void> {
  const {store} = context;
  const {machines, index, name} = store.get();
  const alive = await Promise.all(machines.map((host) => isOn(host)));
  if (!alive.includes(true)) {
    for (const host of machines) await releaseResources(context, host.name);
    await removeSwitch(index);
    if (isTaken(index, await localNetworks())) {
      throw new HpchaError({
        code: 'refused',
        where: `lab ${name}`,
        what: `its network 10.77.${index}.0/24 is now in use elsewhere on this machine`,
        hint: `check ip route and ip link, or delete the lab and create it again: hpcha-tui lab down --wipe --name ${name}`,
      });
    }
  }
  await makeSwitch(index);
}
