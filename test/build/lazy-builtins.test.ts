// Modules of Node reach a bundle with their names, however they are imported and however it is built.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {bundle} from '../../scripts/build/bundle.ts';

it.each([true, false])('imported at the top or where they are used (split: %s)', async (split) => {
  const outdir = mkdtempSync(join(tmpdir(), 'hpcha-builtins-'));
  onTestFinished(() => rmSync(outdir, {recursive: true}));
  const entry = join(outdir, 'entry.ts');
  writeFileSync(
    entry,
    `import {join} from 'node:path';
    const {createInterface} = await import('node:readline/promises');
    console.log(typeof join, typeof createInterface);`,
  );
  await bundle({entry, name: 'built', outdir, split});
  expect(execFileSync(process.execPath, [join(outdir, 'built.mjs')], {encoding: 'utf8'})).toBe('function function\n');
});
