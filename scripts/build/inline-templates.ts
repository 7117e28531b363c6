// An esbuild plugin that embeds every template and program in the bundle, so that they are not read from disk.

import {readdirSync, realpathSync} from 'node:fs';
import path from 'node:path';
import type {Plugin} from 'esbuild';
import {programText, templateText} from '../../src/assets.ts';

/** Replaces src/assets.ts with the same functions backed by tables. */
export function inlineTemplates(): Plugin {
  const contents = (): string =>
    embeddedTableSource('template', templateText) + embeddedTableSource('program', programText); // This throws if the module has moved. The bundle would otherwise try to read the files at run time.
  const assetsModule = realpathSync(path.resolve(import.meta.dirname, '../../src/assets.ts'));
  return {
    name: 'inline-templates',
    setup: (build) =>
      build.onLoad({filter: /assets\.ts$/}, (file) =>
        file.path === assetsModule ? {contents: contents(), loader: 'js'} : undefined,
      ),
  };
}

function embeddedTableSource(kind: string, read: (name: string) => string): string {
  const directory = path.resolve(import.meta.dirname, `../../${kind}s`);
  const files = readdirSync(directory, {recursive: true, withFileTypes: true}).filter((entry) => entry.isFile());
  const names = files.map((file) =>
    path.relative(directory, path.join(file.parentPath, file.name)).replace(/\.eta$/, ''),
  );
  return `
const ${kind}s = ${JSON.stringify(Object.fromEntries(names.map((name) => [name, read(name)])))};
export function ${kind}Text(name) {
  if (${kind}s[name] === undefined) throw new Error('no ${kind} named ' + name);
  return ${kind}s[name];
}
`;
}
