// The `helper as` command. It serves one connection that systemd accepted, on stdin and stdout. It starts as root and
// drops to the user's Unix account.

import {existsSync, openSync, readFileSync, writeSync} from 'node:fs';
import {diskUsageFile, parseUsageRecord, type UsageRecord} from '../../../base/core/disk-usage.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {stdioStream} from '../../../base/system/json-lines.ts';
import {handleAppRequest} from '../../apps/launch.ts';
import {isAppRequest} from '../../apps/requests.ts';
import {createOwnerFolder} from '../../apps/template-files.ts';
import {rootsOf} from '../../files/path-rules.ts';
import {makeVerifyToken} from '../../session/verify-token.ts';
import {loadWebSettings, settingsPath, type WebSettings} from '../../settings.ts';
import {dropPrivileges} from './drop-privileges.ts';
import {archiveChunks, checkArchive, resolveSelection} from './files/archive.ts';
import {deleteEntry, freePath, makeFolder, moveEntry} from './files/change.ts';
import {listFolder} from './files/list-folder.ts';
import {measureUsage} from './files/measure-usage.ts';
import {blockChecksums, readFile} from './files/read-file.ts';
import {appendUpload, finishUpload} from './files/receive-upload.ts';
import {saveFile} from './files/save-file.ts';
import {searchBelow} from './files/search.ts';
import {listRoots, statEntry} from './files/stat-entry.ts';
import {startTask} from './files/tasks.ts';
import {listTrash, moveToTrash, purgeTrash, restoreFromTrash} from './files/trash.ts';
import {beginUpload, cancelUpload, listUploads, uploadStatus} from './files/uploads.ts';
import type {Location} from './files/walk.ts';
import {handleJobRequest} from './jobs.ts';
import {type HandlerResult, type RequestHandler, serveConnection} from './serve-connection.ts';
import {ensureFirstRoot, lookUpAccount, type UnixAccount} from './unix-account.ts';
import {Wire} from './wire.ts';

export type HandlerOptions = {
  readonly settings: WebSettings;
  readonly now: () => number;
  readonly mustBeMounted: boolean;
  readonly readUsageRecord?: () => UsageRecord | undefined;
};

/** The directories that this user may access. */
export function locationOf(options: HandlerOptions, user: string): Location {
  const {mount, otherMounts, roots} = options.settings.files;
  const {node} = options.settings;
  return {mount, otherMounts, roots: rootsOf(mount, roots, user), node, mustBeMounted: options.mustBeMounted};
}

export function createHandler(options: HandlerOptions): RequestHandler {
  return async (request, given) => {
    const location = locationOf(options, given.account.name);
    const limits = {maxBytes: options.settings.files.maxUploadBytes, now: options.now()};
    if (isAppRequest(request))
      return only(handleAppRequest(request, {...given, settings: options.settings, place: location}));
    switch (request.kind) {
      case 'roots':
        return only(listRoots(location));
      case 'disk-usage':
        return only(measureUsage(location, undefined, options.readUsageRecord?.()));
      case 'list':
        return only(listFolder(location, request));
      case 'stat':
        return only(statEntry(location, request.path));
      case 'read':
        return readFile(location, request);
      case 'free-path':
        return only(freePath(location, request.path));
      case 'mkdir':
        return only(makeFolder(location, request));
      case 'move':
        return only(moveEntry(location, request));
      case 'delete':
        return only(deleteEntry(location, request, given.signal));
      case 'archive':
        return {value: null, body: archiveChunks(await resolveSelection(location, request))};
      case 'archive-check':
        return only(checkArchive(location, request));
      case 'task':
        return {value: null, body: await startTask(location, request.task)};
      case 'save':
        return only(saveFile(location, request, given.body));
      case 'checksums':
        return only(blockChecksums(location, request, given.signal));
      case 'search':
        return only(searchBelow(location, request));
      case 'trash':
        return only(moveToTrash(location, request.path, limits.now));
      case 'trash-list':
        return only(listTrash(location, request, limits.now));
      case 'trash-restore':
        return only(restoreFromTrash(location, request.id));
      case 'trash-purge':
        return only(purgeTrash(location, request.id));
      case 'uploads':
        return only(listUploads(location, limits.now));
      case 'upload-create':
        return only(beginUpload(location, request, limits));
      case 'upload-status':
        return only(uploadStatus(location, request.id));
      case 'upload-append':
        return only(appendUpload(location, request, given.body));
      case 'upload-finish':
        return only(finishUpload(location, request.id));
      case 'upload-remove':
        return only(cancelUpload(location, request.id));
      default:
        return only(handleJobRequest(request, {...given, settings: options.settings, place: location}));
    }
  };
}

async function only(value: Promise<unknown>): Promise<HandlerResult> {
  return {value: await value, body: null};
}

export type AsHelperOptions = {
  readonly settings: WebSettings;
  /** Defaults to getent(1). Tests supply their own accounts. */
  readonly lookUp?: (name: string) => Promise<UnixAccount>;
  readonly mustBeMounted?: boolean;
};

/** Serves the connection on file descriptor 0 until it closes. Must be started as root. */
export async function runAsHelper(settingsFile: string = settingsPath): Promise<number> {
  return serveAs({settings: await loadWebSettings(settingsFile)});
}

export async function serveAs(options: AsHelperOptions): Promise<number> {
  if (process.getuid?.() !== 0) {
    throw new HpchaError({
      code: 'usage',
      where: 'helper as',
      what: 'this command must be started by systemd, as root, for one connection',
      hint: 'systemctl status hpcha-as.socket',
    });
  }
  const {settings} = options;
  const now = (): number => Date.now();
  // Only root can open the record, which has the usage of all users.
  const usageFd = existsSync(diskUsageFile) ? openSync(diskUsageFile, 'r') : undefined;
  let usageRecord: UsageRecord | undefined;
  // A second read of the descriptor would begin at its end.
  const readUsageRecord = (): UsageRecord | undefined => {
    if (usageFd !== undefined) usageRecord ??= parseUsageRecord(readFileSync(usageFd, 'utf8'));
    return usageRecord;
  };
  const carry = {settings, now, mustBeMounted: options.mustBeMounted ?? true, readUsageRecord};
  const wire = new Wire(stdioStream());
  await serveConnection(wire, {
    verify: makeVerifyToken({tokenKey: settings.tokenKey, cluster: settings.cluster, now}),
    lookUp: options.lookUp ?? ((name) => lookUpAccount(name, now())),
    prepare: async (account) => {
      await ensureFirstRoot(locationOf(carry, account.name), account);
      await createOwnerFolder(settings, account);
    },
    drop: dropPrivileges,
    carry: createHandler(carry),
    // A synchronous write, because the process may exit immediately afterwards.
    audit: (line) => void writeSync(2, `${line}\n`),
    now,
  });
  return 0;
}
