// Replaces the content of an edited file, unless it has changed since it was read.

import {randomBytes} from 'node:crypto';
import {closeSync, constants, fstatSync, lstatSync, openSync} from 'node:fs';
import {rm, writeFile} from 'node:fs/promises';
import {buffer} from 'node:stream/consumers';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {entityTag} from '../../../files/entry.ts';
import {parsePath} from '../../../files/path-rules.ts';
import {storeFile} from './change.ts';
import {openFileParent} from './read-file.ts';
import type {Location} from './walk.ts';

type SaveRequest = {readonly path: string; readonly tag: string; readonly size: number};

/** The old content stays until the new one is on the storage, so a full volume loses nothing. */
export async function saveFile(
  location: Location,
  {path, tag, size}: SaveRequest,
  body: AsyncIterable<Buffer>,
): Promise<{readonly tag: string}> {
  const content = await buffer(body);
  if (content.length !== size) throw new WebRefusal('upload-incomplete', {offset: content.length, size});
  const {folder, name} = await openFileParent(location, parsePath(path));
  const partial = `.hpcha-partial-${randomBytes(8).toString('hex')}`;
  try {
    await writeFile(folder.at(partial), content, {flag: 'wx', mode: 0o600, flush: true});
    if (tagOfWritable(folder.at(name)) !== tag) throw new WebRefusal('file-changed');
    await storeFile({folder, name: partial}, {folder, name, there: lstatSync(folder.at(name))}, true);
    return {tag: entityTag(lstatSync(folder.at(name), {bigint: true}))};
  } finally {
    await rm(folder.at(partial), {force: true}).finally(() => folder.close());
  }
}

/** Opening the file checks the permission to write it, which a rename alone would not need. */
function tagOfWritable(file: string): string {
  const descriptor = openSync(file, constants.O_WRONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    return entityTag(fstatSync(descriptor, {bigint: true}));
  } finally {
    closeSync(descriptor);
  }
}
