// The upload queue of this browser window. It lives outside the pages, so uploads continue during navigation.

import {useSyncExternalStore} from 'react';
import {callApi} from '../../shared/api/call-api.ts';
import type {ApiResult, Failure} from '../../shared/api/failure.ts';
import {findFreePath, inFolder, makeFolder, parentOf} from '../../shared/api/files.ts';
import type {Chosen, ChosenFile} from './chosen-files.ts';
import type {RunningUpload} from './run-upload.ts';
import {discardUpload, runUpload} from './run-upload.ts';

/** `taken` means that the name exists and the user must decide what to do. */
export type UploadState = 'waiting' | 'sending' | 'retrying' | 'paused' | 'done' | 'failed' | 'taken';

export type Upload = {
  readonly id: number;
  readonly name: string;
  readonly path: string;
  readonly size: number;
  readonly sent: number;
  readonly state: UploadState;
  /** Bytes per second over the last few seconds, or null if unknown. */
  readonly speed: number | null;
  readonly failure: Failure | null;
  readonly overwrite: boolean;
};

/** The number of concurrent uploads. */
const maxConcurrent = 2;

let uploads: readonly Upload[] = [];
let nextId = 1;
const files = new Map<number, ChosenFile>();
const running = new Map<number, RunningUpload>();
const listeners = new Set<() => void>();
const placed = new Set<(folder: string) => void>();
/** Caches directory creation by requested path, so that each directory is created once per batch. */
const folders = new Map<string, Promise<ApiResult<{readonly path: string}>>>();

/** Queues files and creates their directories. Resolves to the failure if an empty directory cannot be created. */
export async function addUploads(folder: string, chosen: Chosen): Promise<Failure | null> {
  set([...uploads, ...chosen.files.flatMap((one) => newUpload(folder, one))]);
  startNext();
  for (const path of chosen.emptyFolders ?? []) {
    const response = await folderAt(inFolder(folder, path));
    if (response.kind === 'failed') return response.failure;
    notePlaced(parentOf(response.value.path));
  }
  return null;
}

/** A file that is already queued is resumed instead of being added again. */
function newUpload(folder: string, chosen: ChosenFile): readonly Upload[] {
  const {file, path: below} = chosen;
  const path = inFolder(folder, below);
  const same = uploads.find(
    (one) => one.path === path && one.state !== 'done' && isSame(files.get(one.id)?.file, file),
  );
  if (same !== undefined) {
    if (same.state === 'paused' || same.state === 'failed') resumeUpload(same.id);
    return [];
  }
  const id = nextId;
  nextId += 1;
  files.set(id, chosen);
  const name = below.split('/').at(-1) ?? below;
  const begun = {sent: 0, state: 'waiting', speed: null, failure: null, overwrite: false} as const;
  return [{id, name, path, size: file.size, ...begun}];
}

function isSame(one: File | undefined, other: File): boolean {
  return one?.size === other.size && one.lastModified === other.lastModified;
}

export function pauseUpload(id: number): void {
  running.get(id)?.stop();
  running.delete(id);
  change(id, {state: 'paused', speed: null});
  startNext();
}

export function resumeUpload(id: number): void {
  change(id, {state: 'waiting', failure: null});
  startNext();
}

/** Retries these uploads with `overwrite`. */
export function replaceTaken(ids: readonly number[]): void {
  for (const id of ids) change(id, {state: 'waiting', failure: null, overwrite: true});
  startNext();
}

/** Retries these uploads under unused names. */
export async function keepBoth(ids: readonly number[]): Promise<void> {
  for (const id of ids) {
    const upload = uploads.find((one) => one.id === id);
    if (upload === undefined) continue;
    const response = await callApi(findFreePath(upload.path));
    if (response.kind === 'failed') {
      change(id, {state: 'failed', failure: response.failure});
      continue;
    }
    const {path} = response.value;
    const name = path.split('/').at(-1) ?? path;
    change(id, {state: 'waiting', failure: null, overwrite: false, path, name});
    startNext();
  }
}

/** Cancels an upload and deletes its data from the storage. */
export function cancelUpload(id: number): void {
  const [upload, file] = [uploads.find((one) => one.id === id), files.get(id)?.file];
  running.get(id)?.stop();
  // If the deletion fails, the upload is listed as unfinished, where it can be cancelled again.
  if (upload !== undefined && file !== undefined && (upload.sent > 0 || !['waiting', 'taken'].includes(upload.state)))
    void discardUpload(upload.path, file).then(() => notePlaced(parentOf(upload.path)));
  running.delete(id);
  files.delete(id);
  set(uploads.filter((one) => one.id !== id));
  startNext();
}

export function clearDone(): void {
  set(uploads.filter(({state}) => state !== 'done'));
}

export function useUploads(): readonly Upload[] {
  return useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    () => uploads,
  );
}

/** Calls the listener with the directory of each completed upload or task, at most once a second. */
export function onPlaced(listener: (folder: string) => void): () => void {
  placed.add(listener);
  return () => placed.delete(listener);
}

const placedEveryMs = 1000;
const justPlaced = new Set<string>();
let placedTimer: number | null = null;

export function notePlaced(folder: string): void {
  justPlaced.add(folder);
  if (placedTimer !== null) return;
  const report = (): void => {
    const reported = [...justPlaced];
    justPlaced.clear();
    placedTimer = reported.length === 0 ? null : window.setTimeout(report, placedEveryMs);
    for (const listener of placed) for (const one of reported) listener(one);
  };
  report();
}

function startNext(): void {
  const free = maxConcurrent - running.size;
  for (const upload of uploads.filter(({state}) => state === 'waiting').slice(0, Math.max(0, free))) {
    const {id} = upload;
    const chosen = files.get(id);
    if (chosen === undefined) continue;
    change(id, {state: 'sending'});
    running.set(id, startOne(upload, chosen));
  }
}

/** Creates the file's directory first, if it is part of a tree. */
function startOne({id, path, overwrite}: Upload, {file, path: below}: ChosenFile): RunningUpload {
  const listener = listenerOf(id);
  if (!below.includes('/')) return runUpload({file, path, overwrite}, listener);
  let begun: RunningUpload | null = null;
  let stopped = false;
  void folderAt(parentOf(path)).then((response) => {
    if (stopped) return;
    if (response.kind === 'failed') {
      listener.failed(response.failure);
      return;
    }
    const there = inFolder(response.value.path, path.split('/').at(-1) ?? '');
    change(id, {path: there});
    begun = runUpload({file, path: there, overwrite}, listener);
  });
  return {
    stop: () => {
      stopped = true;
      begun?.stop();
    },
  };
}

/** A failure is not cached, so the next file retries the directory. */
function folderAt(path: string): Promise<ApiResult<{readonly path: string}>> {
  const known = folders.get(path);
  if (known !== undefined) return known;
  const made = callApi(makeFolder(path, true));
  folders.set(path, made);
  void made.then((response) => {
    if (response.kind === 'failed') folders.delete(path);
  });
  return made;
}

function listenerOf(id: number): Parameters<typeof runUpload>[1] {
  return {
    progress: (sent, speed) => change(id, {sent, speed, state: 'sending'}),
    retrying: () => change(id, {state: 'retrying', speed: null}),
    failed: (failure) => {
      running.delete(id);
      change(id, {state: isTaken(failure) ? 'taken' : 'failed', failure, speed: null});
      startNext();
    },
    done: (folder) => {
      running.delete(id);
      files.delete(id);
      change(id, {state: 'done', speed: null});
      notePlaced(folder);
      startNext();
    },
  };
}

/** Whether the name exists: as a file, which can be replaced, or as a directory (`path-is-folder`), which cannot. */
export function isTaken(failure: Failure): boolean {
  return failure.kind === 'told' && ['path-exists', 'path-is-folder'].includes(failure.code);
}

function change(id: number, what: Partial<Upload>): void {
  set(uploads.map((one) => (one.id === id ? {...one, ...what} : one)));
}

function set(next: readonly Upload[]): void {
  uploads = next;
  if (!next.some(isActive)) folders.clear();
  for (const listener of listeners) listener();
}

function isActive({state}: Upload): boolean {
  return state === 'waiting' || state === 'sending' || state === 'retrying';
}

window.addEventListener('beforeunload', (event) => {
  // This makes the browser ask for confirmation. The uploads can be resumed later.
  if (running.size > 0) event.preventDefault();
});
