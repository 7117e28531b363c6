// Node's built-in modules keep their exports in a bundle, for every kind of import and both bundle layouts.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {bundle} from '../../scripts/build/bundle.ts';

async function printedBy(source: string, split: boolean): Promise<string> {
  const outdir = mkdtempSync(join(tmpdir(), 'hpcha-builtins-'));
  onTestFinished(() => rmSync(outdir, {recursive: true}));
  const entry = join(outdir, 'entry.ts');
  writeFileSync(entry, source);
  await bundle({entry, name: 'built', outdir, split});
  return execFileSync(process.execPath, [join(outdir, 'built.mjs')], {encoding: 'utf8'});
}

describe.each([true, false])('split: %s', (split) => {
  it('built-ins keep their functions, function properties, classes and values for every kind of import', async () => {
    const source = `import {join, sep} from 'node:path';
      import os from 'os';
      import * as fs from 'node:fs';
      import {execFile} from 'node:child_process';
      import {EventEmitter} from 'node:events';
      import {inspect, promisify} from 'node:util';
      const {createInterface} = await import('node:readline/promises');
      const {stdout} = await promisify(execFile)('printf', ['said']);
      console.log(join('a', 'b'), sep, typeof os.cpus, typeof fs.realpath.native, typeof inspect.custom);
      console.log(stdout, process instanceof EventEmitter, typeof createInterface);`;
    expect(await printedBy(source, split)).toBe('a/b / function function symbol\nsaid true function\n');
  });

  it('a built-in is loaded when one of its functions is first called', async () => {
    const source = `import {gzipSync} from 'node:zlib';
      const isLoaded = () => process.moduleLoadList.includes('NativeModule zlib');
      console.log(isLoaded(), gzipSync('').length, isLoaded());`;
    expect(await printedBy(source, split)).toBe('false 20 true\n');
  });
});
