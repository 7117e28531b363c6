// Spares Ink the cell grid and the tables of Unicode for frames that are made of whole rows, as all of ours are (docs/decisions/0006-screens-made-of-rows.md).

import {readFileSync} from 'node:fs';
import {basename, join} from 'node:path';
import type {Plugin} from 'esbuild';

/** Ink takes every line apart into styled cells and puts it together again, for each frame. Any other frame still goes that way. */
export const quickRows = String.raw`
import Output from './output.js';
export default class extends Output {
  get() {
    const rows = Array(this.height).fill('');
    for (const {type, x, y, text, transformers} of this.operations) {
      if (type !== 'write' || x !== 0 || rows[y] !== '' || text.includes('\n')) return super.get();
      rows[y] = transformers.reduce((line, transform) => transform(line, 0), text);
    }
    return {output: rows.map((row) => row.trimEnd()).join('\n'), height: this.height};
  }
}`;

/** `require` has the bundler put off a module's work until it is called. */
const late = (name: string): string => `export default (...all) => require('${name}').default(...all);`;

const standIns: Readonly<Record<string, string>> = {
  './output.js': quickRows,
  'wrap-ansi': late('wrap-ansi'),
  'cli-truncate': late('cli-truncate'),
  'string-width': `
    import {commonWidth} from ${JSON.stringify(join(import.meta.dirname, 'common-width.ts'))};
    export default (text, options) => (options ? undefined : commonWidth(text)) ?? require('string-width').default(text, options);`,
};

export function quickDrawing(): Plugin {
  const name = 'quick-drawing';
  return {
    name,
    setup(build) {
      build.onResolve(
        {filter: /^(\.\/output\.js|wrap-ansi|cli-truncate|string-width)$/, namespace: 'file'},
        ({path, importer, resolveDir}) =>
          path.startsWith('.') && !importer.endsWith('/ink/build/renderer.js')
            ? undefined
            : {
                path: `${path} in ${basename(resolveDir)}`,
                namespace: name,
                pluginData: {contents: standIns[path], resolveDir},
              },
      );
      // Yoga would fetch its own data: address, and load Node's whole HTTP client for that.
      build.onLoad({filter: /yoga-wasm-base64-esm\.js$/}, ({path}) => ({
        contents: `const fetch = undefined;${readFileSync(path, 'utf8')}`,
      }));
      build.onLoad({filter: /.*/, namespace: name}, ({pluginData}) => pluginData);
    },
  };
}
