// The patches to Ink apply to the pinned version, and fail loudly on a version that they do not fit.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {build} from 'esbuild';
import {describe, expect, it, onTestFinished} from 'vitest';
import {bundle, projectRoot} from '../../scripts/build/bundle.ts';
import {patchInkRenderer, quickDrawing} from '../../scripts/build/quick-drawing.ts';

const inkFile = (name: string): string => readFileSync(join(projectRoot, 'node_modules/ink/build', name), 'utf8');

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-ink-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  return directory;
}

describe('the patches to Ink', () => {
  it('draw whole rows and other layouts exactly as unpatched Ink does', async () => {
    const outdir = temporaryDirectory();
    const entry = join(outdir, 'entry.ts');
    writeFileSync(
      entry,
      `import {Box, renderToString, Text} from '${projectRoot}/node_modules/ink/build/index.js';
      import {createElement as h} from '${projectRoot}/node_modules/react/index.js';
      for (const flexDirection of ['column', 'row'])
        console.log(renderToString(h(Box, {flexDirection}, h(Text, null, '✔ 정상'), h(Text, null, 'two'))));`,
    );
    for (const plainInk of [false, true]) {
      await bundle({entry, name: 'built', outdir, split: false, plainInk});
      const printed = execFileSync(process.execPath, [join(outdir, 'built.mjs')], {encoding: 'utf8'});
      expect(printed).toBe('✔ 정상\ntwo\n✔ 정상two\n');
    }
  });

  it('throw if the renderer no longer imports Output, or Output stores its operations differently', () => {
    const [renderer, output] = [inkFile('renderer.js'), inkFile('output.js')];
    expect(() => patchInkRenderer(renderer.replace('./output.js', './frame.js'), output)).toThrow(/no longer contains/);
    expect(() => patchInkRenderer(renderer, output.replaceAll('operations', 'queue'))).toThrow(/no longer contains/);
  });

  it('fail the build if Ink has moved the patched files', async () => {
    const directory = temporaryDirectory();
    mkdirSync(join(directory, 'node_modules/ink'), {recursive: true});
    writeFileSync(join(directory, 'node_modules/ink/index.js'), 'console.log(1);');
    const stdin = {contents: "import 'ink';", resolveDir: directory};
    await expect(
      build({stdin, bundle: true, write: false, metafile: true, logLevel: 'silent', plugins: [quickDrawing()]}),
    ).rejects.toThrow(/did not apply: renderer, yoga/);
  });
});
