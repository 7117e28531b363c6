// An esbuild plugin that patches Ink for frames made of whole rows, which all our screens are
// (docs/decisions/0006-screens-made-of-rows.md). It halves the CPU time per key press, and saves memory.
//
// The patches depend on private files of Ink and Yoga. The build fails if any of them no longer applies.

import {readFileSync} from 'node:fs';
import {basename, join} from 'node:path';
import type {Plugin} from 'esbuild';

const name = 'quick-drawing';

/**
 * Ink's Output class splits every line into styled cells and joins them again for each frame. This subclass skips that
 * if every operation writes one whole row, and falls back to Ink's code for any other frame.
 */
const rowOutputSource = String.raw`
import CellOutput from './output.js';
class Output extends CellOutput {
  get() {
    const rows = Array(this.height).fill('');
    for (const {type, x, y, text, transformers} of this.operations) {
      if (type !== 'write' || x !== 0 || rows[y] !== '' || text.includes('\n')) return super.get();
      rows[y] = transformers.reduce((line, transform) => transform(line, 0), text);
    }
    return {output: rows.map((row) => row.trimEnd()).join('\n'), height: this.height};
  }
}`;

/** The code of Ink's output.js that the subclass relies on, without whitespace. */
const expectedInOutput = ["this.operations.push({type:'write',x,y,text,transformers,})", 'this.height=', 'get(){'];

/**
 * Returns the source of Ink's renderer.js with the subclass in place of Output. Throws if Ink has changed. The
 * component tests use it too (vitest.config.ts), so that they draw frames as the built program does.
 */
export function patchInkRenderer(rendererSource: string, outputSource: string): string {
  const outputImport = "import Output from './output.js';";
  const compactOutput = outputSource.replaceAll(/\s/g, '');
  const missing = expectedInOutput.filter((code) => !compactOutput.includes(code));
  if (!rendererSource.includes(outputImport)) missing.push(outputImport);
  if (missing.length > 0) throw new Error(outdated(`Ink no longer contains ${missing.join(' or ')}`));
  return rendererSource.replace(outputImport, () => rowOutputSource);
}

/** esbuild evaluates a module that is imported with `require` on first use, not at start-up. */
function lazyStub(packageName: string): string {
  return `export default (...args) => require('${packageName}').default(...args);`;
}

/** These packages build Unicode tables when they load. Rows that we have already fitted rarely need them. */
const lazyPackages: Readonly<Record<string, string>> = {
  'wrap-ansi': lazyStub('wrap-ansi'),
  'cli-truncate': lazyStub('cli-truncate'),
  'string-width': `
    import {commonWidth} from ${JSON.stringify(join(import.meta.dirname, 'common-width.ts'))};
    export default (text, options) =>
      (options ? undefined : commonWidth(text)) ?? require('string-width').default(text, options);`,
};

export function quickDrawing(): Plugin {
  return {
    name,
    setup(build) {
      const unapplied = new Set(['renderer', 'yoga', ...Object.keys(lazyPackages)]);

      build.onLoad({filter: /\/ink\/build\/renderer\.js$/}, ({path}) => {
        unapplied.delete('renderer');
        const outputSource = readFileSync(join(path, '../output.js'), 'utf8');
        return {contents: patchInkRenderer(readFileSync(path, 'utf8'), outputSource)};
      });

      // Yoga would fetch() its own data: URL, which loads Node's whole HTTP client. Without fetch it decodes the URL.
      build.onLoad({filter: /yoga-wasm-base64-esm\.js$/}, ({path}) => {
        const source = readFileSync(path, 'utf8');
        if (/typeof fetch/.test(source)) unapplied.delete('yoga');
        return {contents: `const fetch = undefined;${source}`};
      });

      // The stubs live in this plugin's namespace, so their own `require` resolves to the real package.
      const filter = new RegExp(`^(${Object.keys(lazyPackages).join('|')})$`);
      build.onResolve({filter, namespace: 'file'}, ({path, importer, resolveDir}) => {
        if (importer.includes('/ink/build/')) unapplied.delete(path);
        const pluginData = {contents: lazyPackages[path], resolveDir};
        return {path: `${path} in ${basename(resolveDir)}`, namespace: name, pluginData};
      });
      build.onLoad({filter: /.*/, namespace: name}, ({pluginData}) => pluginData);

      build.onEnd(({metafile}) => {
        const usesInk = Object.keys(metafile?.inputs ?? {}).some((input) => input.includes('node_modules/ink/'));
        if (!usesInk || unapplied.size === 0) return null;
        return {errors: [{text: outdated(`these patches did not apply: ${[...unapplied].join(', ')}`)}]};
      });
    },
  };
}

function outdated(problem: string): string {
  return `${problem}. Update scripts/build/quick-drawing.ts for this version of Ink, or remove the patch.`;
}
