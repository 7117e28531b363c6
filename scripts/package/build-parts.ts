// Builds the parts of the packages in dist/: the program as one file, the web pages, and the script that combines them
// into an executable.

import {readFileSync, renameSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {asciiOnly} from '../build/ascii-only.ts';
import {bundle, projectRoot} from '../build/bundle.ts';
import {buildWeb} from '../build/web.ts';
import {mainName, partsDirectory} from './make-executable.ts';

export const dist = path.join(projectRoot, 'dist');

export async function buildParts(): Promise<void> {
  const outdir = path.join('dist', partsDirectory);
  const name = `program-${process.pid}`;
  await bundle({entry: 'src/main.ts', name, outdir, split: false, compact: true});
  const built = path.join(projectRoot, outdir, `${name}.mjs`);
  writeFileSync(built, asciiOnly(readFileSync(built, 'utf8')));
  renameSync(built, path.join(projectRoot, outdir, mainName));
  await bundle({entry: 'scripts/package/make-executable.ts', name: 'make', outdir, split: false});
  await buildWeb();
}
