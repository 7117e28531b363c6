// Saves the disk images of a whole lab under a tag, and restores them.

import {mkdir, readdir, readFile, rename, stat, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {powerOn} from './boot.ts';
import {hostOf, isOn, type LabContext, pathsOfHost} from './context.ts';
import {assertRoomFor} from './disk-space.ts';
import {fileExists, isMissing} from './missing.ts';
import {removeTree} from './mounts.ts';
import {switchNamespace} from './naming.ts';
import {namespaceNames} from './network.ts';
import {haltAll, shutDown} from './power-off.ts';
import type {Progress} from './progress.ts';
import {run} from './run-program.ts';

const COPY_MS = 600_000;
const SHUTDOWN_MS = 60_000;

function assertTag(tag: string): void {
  if (/^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$/.test(tag)) return;
  throw new HpchaError({
    code: 'usage',
    where: 'TAG',
    what: `"${tag}" is not a valid tag: use up to 64 letters, digits, dots, dashes and underscores`,
  });
}

/** The tags of a lab. */
export async function savedTags(context: LabContext): Promise<readonly string[]> {
  const names = await readdir(context.paths.saves).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  return names.filter((name) => !name.startsWith('.')).sort();
}

/**
 * Copies the disk of every host. Running hosts are stopped first and booted again afterwards. An existing save with the
 * same tag is replaced only when the new one is complete.
 *
 * By default all hosts stop simultaneously without losing unsynced data. A healthy cluster then recovers automatically,
 * because Galera finds its Primary component in gvwstate.dat (docs/development/services.md#galera-facts). With
 * `orderly` they shut down instead, and the controllers need about a minute to recover Galera after each restore.
 */
export async function saveLab(context: LabContext, tag: string, orderly: boolean, progress: Progress): Promise<void> {
  assertTag(tag);
  const running = await runningNames(context);
  // A virtual machine cannot be halted without losing its unsynced data.
  const shuttingDown = running.filter((name) => orderly || hostOf(context, name).vm === true);
  await shutDownAll(context, shuttingDown, progress);
  await haltAll(context, running);
  try {
    await saveDisks(context, tag);
    progress(`saved as ${tag}`);
  } finally {
    // Boot again even after Ctrl-C: interrupting a save must not leave the cluster powered off.
    await startAll({...context, signal: undefined}, running);
  }
  if (running.length > 0) progress(`${running.join(', ')}: running again`);
}

async function saveDisks(context: LabContext, tag: string): Promise<void> {
  const target = join(context.paths.saves, tag);
  const partial = join(context.paths.saves, `.partial-${tag}`);
  await removeTree(partial);
  await mkdir(partial, {recursive: true});
  const {machines, base} = context.store.get();
  await assertRoomFor(partial, `a copy of ${machines.length} disks`, await writtenBytes(context));
  for (const host of machines) {
    const {image} = pathsOfHost(context, host);
    if (await fileExists(image)) await copy(image, join(partial, `${host.name}.img`), context.signal);
  }
  await writeFile(join(partial, 'base'), base);
  await removeTree(target);
  await rename(partial, target);
}

/** The space that the sparse images occupy, which is far less than their size. */
async function writtenBytes(context: LabContext): Promise<number> {
  const images = context.store.get().machines.map((host) => pathsOfHost(context, host).image);
  const present = await Promise.all(
    images.map(async (image) => ((await fileExists(image)) ? (await stat(image)).blocks * 512 : 0)),
  );
  return present.reduce((sum, bytes) => sum + bytes, 0);
}

/** Halts the running hosts, restores the saved disks and boots all hosts. */
export async function restoreLab(context: LabContext, tag: string, progress: Progress): Promise<void> {
  assertTag(tag);
  const source = join(context.paths.saves, tag);
  if (!(await fileExists(source))) {
    const tags = await savedTags(context);
    throw new HpchaError({
      code: 'usage',
      where: `lab ${context.store.get().name}`,
      what: `has no save "${tag}"`,
      hint: `its saves: ${tags.length === 0 ? 'none' : tags.join(', ')}`,
    });
  }
  await assertSameBase(context, source);
  const {name: lab, index} = context.store.get();
  if (!(await namespaceNames()).includes(switchNamespace(index)))
    throw new HpchaError({
      code: 'refused',
      where: `lab ${lab}`,
      what: 'is down',
      hint: `start it first: hpcha-tui lab up --name ${lab}`,
    });
  const names = context.store.get().machines.map((host) => host.name);
  await haltAll(context, names);
  for (const host of context.store.get().machines) await restoreDisk(context, host.name, source);
  progress(`restored the disks of ${tag}`);
  await Promise.all(names.map((name) => context.store.changeHost(name, (old) => ({...old, link: 'up'}))));
  await startAll(context, names);
  progress(`${names.join(', ')}: running`);
}

/** An overlay is only valid on the base image that it was written on. */
async function assertSameBase(context: LabContext, source: string): Promise<void> {
  const base = await readFile(join(source, 'base'), 'utf8');
  if (base === context.store.get().base) return;
  throw new HpchaError({
    code: 'refused',
    where: source,
    what: `was saved on base image ${base}, but this lab uses ${context.store.get().base}`,
    hint: 'delete that save',
  });
}

async function restoreDisk(context: LabContext, name: string, source: string): Promise<void> {
  const host = context.store.get().machines.find((one) => one.name === name);
  if (host === undefined) return;
  const saved = join(source, `${name}.img`);
  const {image} = pathsOfHost(context, host);
  if (!(await fileExists(saved))) return;
  await mkdir(dirname(image), {recursive: true});
  // Copy and then rename, so that a killed restore leaves either the old disk or the saved one.
  await copy(saved, `${image}.part`, context.signal);
  await rename(`${image}.part`, image);
}

function copy(from: string, to: string, signal: AbortSignal | undefined): Promise<string> {
  return run(['cp', '--sparse=always', '--reflink=auto', '--', from, to], {
    timeoutMs: COPY_MS,
    dieWithUs: true,
    signal,
  });
}

async function runningNames(context: LabContext): Promise<readonly string[]> {
  const machines = context.store.get().machines;
  const on = await Promise.all(machines.map((host) => isOn(host)));
  return machines.filter((_, n) => on[n] === true).map((host) => host.name);
}

async function shutDownAll(context: LabContext, names: readonly string[], progress: Progress): Promise<void> {
  const stop = async (name: string): Promise<void> => {
    if (await shutDown(context, name, SHUTDOWN_MS)) return;
    progress(`${name}: did not shut down within ${SHUTDOWN_MS / 1000} s, so it was powered off`);
  };
  await Promise.all(names.map(stop));
}

async function startAll(context: LabContext, names: readonly string[]): Promise<void> {
  await Promise.all(names.map((name) => powerOn(context, name)));
}
