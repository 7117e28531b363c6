// Loads the built front ends into memory.

import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import {getAssetKeys, getRawAsset, isSea} from 'node:sea';
import {HpchaError} from '../../base/core/error.ts';

export type FrontEndName = 'dashboard' | 'monitoring' | 'admin';

/** Maps a path in the front end's directory, such as `assets/index-abc.js.br`, to its content. */
export type BuiltPages = ReadonlyMap<string, Buffer>;

/**
 * Loads a front end from the single executable, or from dist/web in a checkout. Throws `missing` if it has not been
 * built with `npm run build`.
 */
export function readBuiltPages(name: FrontEndName): BuiltPages {
  const pages = isSea() ? fromExecutable(name) : fromFolder(name);
  if (pages.has('index.html')) return pages;
  throw new HpchaError({
    code: 'missing',
    where: `pages of ${name}`,
    what: 'not built',
    hint: 'npm run build',
  });
}

function fromExecutable(name: FrontEndName): BuiltPages {
  const prefix = `web/${name}/`;
  const keys = getAssetKeys().filter((key) => key.startsWith(prefix));
  return new Map(keys.map((key) => [key.slice(prefix.length), Buffer.from(getRawAsset(key))]));
}

/** The bundle is in dist/ or in a chunk directory below it. The sources are three levels below the project root. */
const candidates = ['web', '../web', '../../../dist/web'];

function fromFolder(name: FrontEndName): BuiltPages {
  const folder = candidates
    .map((candidate) => path.join(import.meta.dirname, candidate, name))
    .find((candidate) => existsSync(path.join(candidate, 'index.html')));
  if (folder === undefined) return new Map();
  return new Map(filesBelow(folder).map((file) => [path.relative(folder, file), readFileSync(file)]));
}

function filesBelow(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => {
    const file = path.join(folder, name);
    return statSync(file).isDirectory() ? filesBelow(file) : [file];
  });
}
