// The command `helper as`: one connection that systemd accepted, on stdin and stdout, served from root down to one Unix account.

import {writeSync} from 'node:fs';
import {HpchaError} from '../../../core/error.ts';
import {carryOutApps} from '../../apps/launch.ts';
import {isAppRequest} from '../../apps/requests.ts';
import {rootsOf} from '../../files/path-rules.ts';
import {makeVerifyToken} from '../../session/verify-token.ts';
import {loadWebSettings, settingsPath, type WebSettings} from '../../settings.ts';
import {stdioStream} from '../json-lines.ts';
import {deleteEntry, freePath, makeFolder, moveEntry} from './files/change.ts';
import {listFolder, listRoots, statEntry} from './files/list-folder.ts';
import {readFile} from './files/read-file.ts';
import {appendUpload, beginUpload, finishUpload, giveUpUpload, listUploads, uploadStatus} from './files/uploads.ts';
import type {Location} from './files/walk.ts';
import {carryOutJobs} from './jobs.ts';
import {type Answered, type Carry, serveConnection} from './serve-connection.ts';
import {dropRights, ensureFirstRoot, lookUpAccount, type UnixAccount} from './unix-account.ts';
import {Wire} from './wire.ts';

// From the kind of a request to the function that does it, with the rights of the account.

export type CarryOptions = {
  readonly settings: WebSettings;
  readonly now: () => number;
  readonly mustBeMounted: boolean;
};

/** Where this user may go. */
export function locationOf(options: CarryOptions, user: string): Location {
  const {mount, roots} = options.settings.files;
  const {node} = options.settings;
  return {mount, roots: rootsOf(mount, roots, user), node, mustBeMounted: options.mustBeMounted};
}

export function makeCarry(options: CarryOptions): Carry {
  return async (request, given) => {
    const location = locationOf(options, given.account.name);
    const limits = {maxBytes: options.settings.files.maxUploadBytes, now: options.now()};
    if (isAppRequest(request))
      return only(carryOutApps(request, {...given, settings: options.settings, place: location}));
    switch (request.kind) {
      case 'roots':
        return only(listRoots(location));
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
        return only(giveUpUpload(location, request.id));
      default:
        return only(carryOutJobs(request, {...given, settings: options.settings, place: location}));
    }
  };
}

async function only(value: Promise<unknown>): Promise<Answered> {
  return {value: await value, body: null};
}

export type AsHelperOptions = {
  readonly settings: WebSettings;
  /** getent(1); tests have accounts of their own. */
  readonly lookUp?: (name: string) => Promise<UnixAccount>;
  readonly mustBeMounted?: boolean;
};

/** Serves the connection on file descriptor 0 until it is over. Must be started as root. */
export async function runAsHelper(settingsFile: string = settingsPath): Promise<number> {
  return serveAs({settings: await loadWebSettings(settingsFile)});
}

export async function serveAs(options: AsHelperOptions): Promise<number> {
  if (process.getuid?.() !== 0) {
    throw new HpchaError({
      code: 'usage',
      where: 'helper as',
      what: 'this is started by systemd as root, for one connection',
      hint: 'systemctl status hpcha-as.socket',
    });
  }
  const {settings} = options;
  const now = (): number => Date.now();
  const carry = {settings, now, mustBeMounted: options.mustBeMounted ?? true};
  const wire = new Wire(stdioStream());
  await serveConnection(wire, {
    verify: makeVerifyToken({tokenKey: settings.tokenKey, cluster: settings.cluster, now}),
    lookUp: options.lookUp ?? ((name) => lookUpAccount(name, now())),
    prepare: (account) => ensureFirstRoot(locationOf(carry, account.name), account),
    drop: dropRights,
    carry: makeCarry(carry),
    // At once and whole: the process may end right after.
    audit: (line) => void writeSync(2, `${line}\n`),
    now,
  });
  return 0;
}
