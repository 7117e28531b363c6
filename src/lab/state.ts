// The lab's state.json. Every resource is recorded before it is created, so that `lab down` can remove all of them.

import {mkdir, readdir, readFile} from 'node:fs/promises';
import {dirname} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {writeDurably} from '../base/system/write-durably.ts';
import type {Kind} from './base-recipe.ts';
import type {ProcessIdentity} from './host-process.ts';
import {isMissing} from './missing.ts';
import type {HostSpec} from './naming.ts';
import {DEFAULT_RELEASE, type Release} from './packages.ts';
import {type LabRoot, labPaths} from './paths.ts';
import type {Trait} from './traits.ts';

/** `power` and `link` are the requested states. Only the kernel knows whether the host is running. */
export type HostState = HostSpec & {
  readonly power: 'on' | 'off';
  readonly link: 'up' | 'cut';
  /** The cgroups of the current boot, including those that are about to be created. */
  readonly groups: readonly string[];
  /** The host is a virtual machine. `nspawn` and `leader` are then both its QEMU process. */
  readonly vm?: true;
  readonly nspawn?: ProcessIdentity;
  readonly leader?: ProcessIdentity;
};

export type LabState = {
  readonly schema: 1;
  readonly name: string;
  /** The K in 10.77.K.0/24 and in the names of interfaces and namespaces. */
  readonly index: number;
  readonly base: string;
  readonly repo: string;
  /** State files of older versions have no release or traits, which means the defaults. */
  readonly release?: Release;
  readonly traits?: readonly Trait[];
  readonly machines: readonly HostState[];
  /** SHA-256 of the configuration as the lab wrote it. It detects edits, which must not be overwritten. */
  readonly configHash: string;
};

/** Applies the defaults for release and traits. */
export function kindOf({release = DEFAULT_RELEASE, traits = []}: Pick<LabState, 'release' | 'traits'>): Kind {
  return {release, traits};
}

/** Returns undefined if there is no such lab. Throws `bad-data` if the file is invalid. */
export async function readState(file: string): Promise<LabState | undefined> {
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if (isMissing(error)) return undefined;
    throw error;
  });
  return text === undefined ? undefined : parseState(text, file);
}

/** Validates the fields that `lab down` depends on. */
export function parseState(text: string, file: string): LabState {
  try {
    const value: unknown = JSON.parse(text);
    if (isState(value)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new HpchaError({
    code: 'bad-data',
    where: file,
    what: 'is not a valid lab state file for this version',
    hint: 'if none of its hosts is running (check ip netns list), delete that directory',
  });
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isState(value: unknown): value is LabState {
  if (!isRecord(value) || value['schema'] !== 1 || !Array.isArray(value['machines'])) return false;
  const texts = ['name', 'base', 'repo', 'configHash'].every((key) => typeof value[key] === 'string');
  return texts && Number.isInteger(value['index']) && value['machines'].every(isHost);
}

function isHost(value: unknown): value is HostState {
  if (!isRecord(value) || !Array.isArray(value['groups'])) return false;
  const marks = ['nspawn', 'leader'].every((key) => value[key] === undefined || isProcessIdentity(value[key]));
  const texts = ['name', 'address', 'mac'].every((key) => typeof value[key] === 'string');
  const words =
    ['controller', 'compute'].includes(String(value['role'])) && ['on', 'off'].includes(String(value['power']));
  return marks && texts && words && ['up', 'cut'].includes(String(value['link']));
}

function isProcessIdentity(value: unknown): value is ProcessIdentity {
  return isRecord(value) && Number.isInteger(value['pid']) && typeof value['start'] === 'string';
}

/** Replaces the file atomically, so that it is never seen half-written. */
export async function writeState(file: string, state: LabState): Promise<void> {
  await mkdir(dirname(file), {recursive: true, mode: 0o700});
  await writeDurably(file, `${JSON.stringify(state, null, 1)}\n`);
}

/** All labs of a lab directory, by name. */
export async function readAllStates(root: LabRoot): Promise<readonly LabState[]> {
  const names = await readdir(root.labs).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  const states = await Promise.all(names.sort().map((name) => readState(labPaths(root, name).state)));
  return states.filter((state) => state !== undefined);
}

/** A lab's state in memory and on disk. Changes are serialised, and each is written before it takes effect. */
export type StateStore = {
  readonly get: () => LabState;
  readonly change: (how: (state: LabState) => LabState) => Promise<void>;
  readonly changeHost: (name: string, how: (host: HostState) => HostState) => Promise<void>;
};

export function stateStore(file: string, initial: LabState): StateStore {
  let current = initial;
  let queue: Promise<void> = Promise.resolve();
  const change = (how: (state: LabState) => LabState): Promise<void> => {
    const turn = queue.then(async () => {
      const next = how(current);
      await writeState(file, next);
      current = next;
    });
    // Only its own caller sees a failed write. The next change starts from the last written state.
    queue = turn.catch(() => undefined);
    return turn;
  };
  return {
    get: () => current,
    change,
    changeHost: (name, how) =>
      change((state) => ({
        ...state,
        machines: state.machines.map((host) => (host.name === name ? how(host) : host)),
      })),
  };
}
