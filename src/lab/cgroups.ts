// Gives every lab host its own cgroup in every mounted hierarchy. Otherwise the hosts share one tree, and their units
// fail with 219/CGROUP.

import {mkdir, readdir, readFile, rmdir, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {systemCode} from '../base/core/system-code.ts';
import {fileExists, isMissing} from './missing.ts';
import type {Mount} from './mounts.ts';
import {waitUntil} from './wait-until.ts';

export type Hierarchy = {readonly path: string; readonly version: 1 | 2; readonly cpuset: boolean};

const PARENT = 'hpcha-lab';

/** There is one hierarchy with cgroup v2. A hybrid system has the named, controller and unified ones. */
export function hierarchies(mounts: readonly Mount[]): readonly Hierarchy[] {
  const seen = new Map<string, Hierarchy>();
  for (const mount of mounts) {
    if (mount.type !== 'cgroup' && mount.type !== 'cgroup2') continue;
    if (!mount.target.startsWith('/sys/fs/cgroup')) continue;
    seen.set(mount.target, {
      path: mount.target,
      version: mount.type === 'cgroup2' ? 2 : 1,
      cpuset: mount.options.includes('cpuset'),
    });
  }
  return [...seen.values()];
}

/** The cgroups of one host, one per hierarchy. They are recorded in state.json before they are created. */
export function hostCgroups(mounted: readonly Hierarchy[], lab: string, host: string): readonly string[] {
  return mounted.map((hierarchy) => join(hierarchy.path, PARENT, lab, host));
}

/** Creates the cgroups. An empty v1 cpuset accepts no process, so it inherits the values of its parent. */
export async function makeCgroups(mounted: readonly Hierarchy[], groups: readonly string[]): Promise<void> {
  for (const group of groups) {
    const hierarchy = mounted.find((one) => group.startsWith(`${one.path}/`));
    await mkdir(group, {recursive: true});
    const chain = [dirname(dirname(group)), dirname(group), group];
    if (hierarchy?.cpuset === true) for (const one of chain) await inheritCpuset(one);
    if (hierarchy?.version === 2) for (const one of [hierarchy.path, ...chain.slice(0, 2)]) await delegate(one);
    for (const one of chain.slice(0, 2)) await setWeight(one);
  }
}

/** The scheduler weight of a process at nice 5. A process at nice 0 has 1024 (sched(7)). */
const HOST_SHARES = 335;

/**
 * A cgroup is scheduled like one process, however many hosts it contains. Under load, all labs together would get the
 * CPU share of a single compiler and miss their deadlines. So the weight grows with the number of hosts.
 */
async function setWeight(group: string): Promise<void> {
  const hosts = (await groupsBelow(group, 2)).filter((path) => path.split('/').at(-3) === PARENT).length;
  const shares = HOST_SHARES * Math.max(1, hosts);
  await writeIfThere(join(group, 'cpu.shares'), shares);
  await writeIfThere(join(group, 'cpu.weight'), Math.min(10_000, Math.ceil((shares * 100) / 1024)));
}

/** Hierarchies without the cpu controller have neither file. */
async function writeIfThere(file: string, value: number): Promise<void> {
  if (await fileExists(file)) await writeFile(file, String(value));
}

async function inheritCpuset(group: string): Promise<void> {
  for (const file of ['cpuset.cpus', 'cpuset.mems']) {
    await writeFile(join(group, file), await readFile(join(dirname(group), file), 'utf8'));
  }
}

/**
 * Delegates the v2 controllers of a cgroup to its children. If the kernel refuses one (realtime processes, a threaded
 * domain), the host runs without that controller.
 */
async function delegate(group: string): Promise<void> {
  const own = (await readFile(join(group, 'cgroup.controllers'), 'utf8')).split(/\s+/).filter((name) => name !== '');
  const handed = (await readFile(join(group, 'cgroup.subtree_control'), 'utf8')).split(/\s+/);
  for (const controller of own.filter((name) => !handed.includes(name))) {
    await writeFile(join(group, 'cgroup.subtree_control'), `+${controller}`).catch(refusedByKernel);
  }
}

function refusedByKernel(error: unknown): void {
  const code = systemCode(error);
  if (code !== 'EBUSY' && code !== 'EINVAL' && code !== 'EOPNOTSUPP' && code !== 'ENOENT') throw error;
}

/** The cgroup and its descendants, deepest first, at most `levels` deep. */
async function groupsBelow(group: string, levels: number = Number.POSITIVE_INFINITY): Promise<readonly string[]> {
  if (levels < 0) return [];
  const entries = await readdir(group, {withFileTypes: true}).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  const nested = await Promise.all(
    entries.filter((entry) => entry.isDirectory()).map((entry) => groupsBelow(join(group, entry.name), levels - 1)),
  );
  return [...nested.flat(), group];
}

async function processesIn(group: string): Promise<readonly number[]> {
  const lists = await Promise.all(
    (await groupsBelow(group)).map(async (one) => {
      const text = await readFile(join(one, 'cgroup.procs'), 'utf8').catch((error: unknown) => {
        if (isMissing(error)) return '';
        throw error;
      });
      return text
        .split('\n')
        .filter((line) => line !== '')
        .map(Number);
    }),
  );
  // A process in a PID namespace that we cannot see is listed as 0.
  return lists.flat().filter((pid) => pid > 0);
}

/** Kills all processes in the cgroups and waits until each cgroup can be removed. */
export async function removeCgroups(groups: readonly string[]): Promise<void> {
  for (const group of groups) {
    await waitUntil(() => emptied(group), {
      what: `the processes in ${group} to exit`,
      where: 'cgroup',
      timeoutMs: 30_000,
    });
    await waitUntil(() => removed(group), {what: `${group} to be removable`, where: 'cgroup', timeoutMs: 10_000});
  }
  for (const lab of new Set(groups.map(dirname))) {
    await removeIfEmpty(lab);
    await removeIfEmpty(dirname(lab));
  }
}

async function emptied(group: string): Promise<boolean> {
  const pids = await processesIn(group);
  for (const pid of pids) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }
  return pids.length === 0;
}

async function removed(group: string): Promise<boolean> {
  for (const one of await groupsBelow(group)) await removeIfEmpty(one);
  return (await groupsBelow(group)).length <= 1 && !(await exists(group));
}

async function exists(group: string): Promise<boolean> {
  return readdir(group).then(
    () => true,
    (error: unknown) => {
      if (isMissing(error)) return false;
      throw error;
    },
  );
}

async function removeIfEmpty(group: string): Promise<void> {
  await rmdir(group).catch((error: unknown) => {
    const code = systemCode(error);
    if (!isMissing(error) && code !== 'EBUSY' && code !== 'ENOTEMPTY') throw error;
  });
}
