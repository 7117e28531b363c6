// Bundles a program into one script for src/launch.

import {createHash} from 'node:crypto';
import {readFileSync, renameSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {partsDirectory, scriptName} from '../../src/launch/program-script.ts';
import {asciiOnly} from './ascii-only.ts';
import {bundle, projectRoot} from './bundle.ts';

/** Both paths are relative to the project's root. The script is replaced atomically, because it may be starting. */
export async function buildScript(entry: string, destination: string): Promise<void> {
  const target = path.resolve(projectRoot, destination);
  const name = `${path.basename(target)}-${process.pid}`;
  await bundle({entry, name, outdir: path.dirname(target), split: false, compact: true, asScript: true});
  const built = path.join(path.dirname(target), `${name}.mjs`);
  const source = asciiOnly(readFileSync(built, 'utf8'));
  writeFileSync(built, `// ${createHash('sha256').update(source).digest('hex')}\n${source}`);
  renameSync(built, target);
}

export function buildProgramScript(): Promise<void> {
  return buildScript('src/main.ts', path.join('dist', partsDirectory, scriptName));
}
