// Builds the parts of the packages in dist/: the program's scripts, their launcher, the web pages, and the module that
// combines them into an executable.

import path from 'node:path';
import {partsDirectory} from '../../src/terminal/launch/program-script.ts';
import {scripts} from '../../src/terminal/launch/scripts.ts';
import {buildScript} from '../build/build-script.ts';
import {bundle, projectRoot} from '../build/bundle.ts';
import {buildWeb} from '../build/web.ts';
import {launcherName} from './make-executable.ts';

export const dist = path.join(projectRoot, 'dist');

export async function buildParts(): Promise<void> {
  const outdir = path.join('dist', partsDirectory);
  await Promise.all(Object.values(scripts).map(buildScript));
  await bundle({
    entry: 'src/terminal/launch/from-executable.ts',
    name: launcherName,
    outdir,
    split: false,
    compact: true,
  });
  await bundle({entry: 'scripts/package/make-executable.ts', name: 'make', outdir, split: false});
  await buildWeb();
}
