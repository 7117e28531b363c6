// Bundles a program into one script for src/terminal/launch.

import {createHash} from 'node:crypto';
import {readFileSync, renameSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {partsDirectory} from '../../src/terminal/launch/program-script.ts';
import type {BundledScript} from '../../src/terminal/launch/scripts.ts';
import {asciiOnly} from './ascii-only.ts';
import {bundle, projectRoot} from './bundle.ts';

/** The script is replaced atomically, because it may be starting. */
export async function buildScript(script: BundledScript): Promise<void> {
  const target = path.join(projectRoot, 'dist', partsDirectory, script.name);
  const name = `${script.name}-${process.pid}`;
  await bundle({
    entry: script.entry,
    name,
    outdir: path.dirname(target),
    split: false,
    compact: true,
    asScript: true,
  });
  const built = path.join(path.dirname(target), `${name}.mjs`);
  const source = asciiOnly(readFileSync(built, 'utf8'));
  writeFileSync(built, `// ${createHash('sha256').update(source).digest('hex')}\n${source}`);
  renameSync(built, target);
}
