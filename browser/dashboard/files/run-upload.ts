// Uploads one file with the tus protocol. It can resume on another controller or in another browser window.

import type {DetailedError, HttpRequest, Upload as TusUpload} from 'tus-js-client';
import {callApi, changeHeaders, renewSession} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {codeOf, ownFailure, serviceFailure} from '../../shared/api/failure.ts';
import type {UnfinishedUpload} from '../../shared/api/files.ts';
import {listUnfinishedUploads, parentOf, removeUnfinished, uploadsPath} from '../../shared/api/files.ts';
import type {TextId} from '../../shared/words/catalogue.ts';
import {textOf} from '../../shared/words/catalogue.ts';
import {hasSameContent} from './same-content.ts';
import {makeSpeed} from './speed.ts';

export type RunningUpload = {
  /** The data already sent stays on the storage. */
  readonly stop: () => void;
};

export type UploadListener = {
  readonly progress: (sent: number, speed: number | null) => void;
  readonly retrying: () => void;
  readonly failed: (why: Failure) => void;
  readonly done: (folder: string) => void;
};

/** A broken connection loses at most one chunk of this size. */
const chunkBytes = 16 * 1024 * 1024;
/** The retries span about four minutes, which is longer than a controller failover. */
const retryDelays = [0, 500, 1000, 2000, 4000, 8000, ...Array.from({length: 15}, () => 15_000)];

/** Without progress for this long, the controller may be dead. The upload then resumes from the confirmed offset. */
const stalledMs = 20_000;

export type UploadRequest = {
  readonly file: File;
  /** The destination path. Its directory must exist. */
  readonly path: string;
  /** Replaces an existing file once the upload is complete. */
  readonly overwrite: boolean;
};

export function runUpload(order: UploadRequest, listener: UploadListener): RunningUpload {
  const {file, path, overwrite} = order;
  let upload: TusUpload | null = null;
  let stopped = false;
  const pulse = startWatchdog(() => {
    if (stopped || upload === null) return;
    const stalled = upload;
    listener.retrying();
    void stalled.abort().then(() => {
      if (!stopped) stalled.start();
    });
  });
  const heard: UploadListener = {
    ...listener,
    failed: (why) => {
      pulse.stop();
      if (codeOf(why) !== 'path-exists') return listener.failed(why);
      // If a directory is uploaded again, the files that have already arrived are no conflict.
      void hasSameContent(path, file).then((isSame) => {
        if (stopped) return;
        if (isSame) listener.done(parentOf(path));
        else listener.failed(why);
      });
    },
    done: (folder) => {
      pulse.stop();
      listener.done(folder);
    },
  };
  const begin = async (): Promise<void> => {
    if (!(await isReadable(file))) {
      heard.failed(unreadable());
      return;
    }
    const [{Upload}, known] = await Promise.all([import('tus-js-client'), unfinishedUrl(order)]);
    if (stopped) return;
    const metadata = {path, modified: modifiedOf(file), overwrite: String(overwrite)};
    const begun = new Upload(file, {
      ...optionsOf(metadata, heard, pulse.beat),
      ...(known === null ? {endpoint: uploadsPath} : {uploadUrl: known}),
      // Once the upload exists, a failed request (an expired token or a failover) must not make tus create a new one.
      onUploadUrlAvailable: () => {
        begun.options.endpoint = null;
      },
    });
    upload = begun;
    pulse.beat();
    begun.start();
  };
  // The only remaining failure is that the tus library could not be loaded.
  begin().catch(() => heard.failed({kind: 'network'}));
  return {
    stop: () => {
      stopped = true;
      pulse.stop();
      void upload?.abort();
    },
  };
}

type Watchdog = {readonly beat: () => void; readonly stop: () => void};

/** A watchdog that calls `stalled` if `beat` has not been called for too long. */
function startWatchdog(stalled: () => void): Watchdog {
  let beatAt = performance.now();
  const beat = (): void => {
    beatAt = performance.now();
  };
  const timer = setInterval(() => {
    if (performance.now() - beatAt < stalledMs) return;
    beat();
    stalled();
  }, 1000);
  return {beat, stop: () => clearInterval(timer)};
}

type TusOptions = ConstructorParameters<typeof TusUpload>[1];

type Metadata = {readonly path: string; readonly modified: string; readonly overwrite: string};

function optionsOf(metadata: Metadata, listener: UploadListener, beat: () => void): TusOptions {
  const speed = makeSpeed();
  let renew = false;
  return {
    metadata,
    chunkSize: chunkBytes,
    retryDelays,
    // The service tracks partial uploads, so nothing about files is stored in the browser.
    storeFingerprintForResuming: false,
    removeFingerprintOnSuccess: true,
    onBeforeRequest: async (request: HttpRequest) => {
      beat();
      if (renew) renew = (await renewSession()).kind !== 'renewed';
      request.setHeader('Accept-Language', document.documentElement.lang);
      for (const [name, value] of Object.entries(changeHeaders())) request.setHeader(name, value);
    },
    onAfterResponse: beat,
    onShouldRetry: (error: DetailedError) => {
      beat();
      const status = error.originalResponse?.getStatus() ?? 0;
      renew ||= status === 401;
      const again = [0, 401, 423, 429].includes(status) || status >= 500 || (status === 409 && isOffsetMismatch(error));
      if (again) listener.retrying();
      return again;
    },
    onProgress: (sent) => {
      beat();
      listener.progress(sent, speed(sent, performance.now()));
    },
    onError: (error) => listener.failed(failureOf(error)),
    onSuccess: () => listener.done(parentOf(metadata.path)),
  };
}

/** Finds a partial upload of the same file. A different file with the same name and size must not resume it. */
async function unfinishedOf(path: string, file: File): Promise<UnfinishedUpload | undefined> {
  const answer = await callApi(listUnfinishedUploads());
  if (answer.kind === 'failed') return undefined;
  return answer.value.find(
    (one) =>
      one.path.normalize('NFC') === path.normalize('NFC') &&
      one.size === file.size &&
      one.modified === modifiedOf(file) &&
      !one.placed,
  );
}

/** Deletes the data that has been sent, whether the upload was running, paused or failed. */
export async function discardUpload(path: string, file: File): Promise<void> {
  const found = await unfinishedOf(path, file);
  if (found !== undefined) await callApi(removeUnfinished(found.id));
}

/** An upload started without `overwrite` cannot gain it, so it is deleted and started again. */
async function unfinishedUrl({path, file, overwrite}: UploadRequest): Promise<string | null> {
  const found = await unfinishedOf(path, file);
  if (found === undefined) return null;
  if (found.overwrite || !overwrite) return `${uploadsPath}/${found.id}`;
  await callApi(removeUnfinished(found.id));
  return null;
}

/** A file is unreadable if it was deleted or changed after being selected, or if it is really a directory. */
async function isReadable(file: File): Promise<boolean> {
  try {
    await file.slice(0, 1).arrayBuffer();
    return true;
  } catch {
    return false;
  }
}

function modifiedOf(file: File): string {
  return String(file.lastModified);
}

/** A 409 for an offset mismatch can be resumed. A 409 for an existing name is final. */
function isOffsetMismatch(error: DetailedError): boolean {
  const requested = error.originalRequest?.getMethod();
  return requested === 'PATCH' && !(error.originalResponse?.getBody() ?? '').includes('"path-exists"');
}

function failureOf(error: Error | DetailedError): Failure {
  // An error without a request means that the browser could not read the file.
  if (!('originalRequest' in error)) return unreadable();
  const response = error.originalResponse;
  if (response === null) return {kind: 'network'};
  // A HEAD response has no body (RFC 9110 §9.3.2). For a complete upload, 409 means that the name exists.
  if (response.getStatus() === 409 && response.getBody() === '')
    return ownFailure('path-exists', localText('uploads.exists'));
  return serviceFailure(response.getStatus(), parsed(response.getBody()), null);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The body is not JSON, so only the status is available.
    return null;
  }
}

function unreadable(): Failure {
  return ownFailure('unreadable', localText('uploads.unreadable'));
}

function localText(id: TextId): string {
  return textOf(document.documentElement.lang === 'ko' ? 'ko' : 'en', id);
}
