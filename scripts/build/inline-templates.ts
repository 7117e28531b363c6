// An esbuild plugin that embeds every template and program in the bundle, so that they are not read from disk.

import {readdirSync} from 'node:fs';
import path from 'node:path';
import type {Plugin} from 'esbuild';
import {programText, templateText} from '../../src/assets.ts';

/** Replaces src/assets.ts with the same functions backed by tables. */
export function inlineTemplates(): Plugin {
  const contents = (): string => standIn('template', templateText) + standIn('program', programText);
  return {
    name: 'inline-templates',
    setup: (build) => build.onLoad({filter: /src\/assets\.ts$/}, () => ({contents: contents(), loader: 'js'})),
  };
}

function standIn(kind: string, read: (name: string) => string): string {
  const folder = path.resolve(import.meta.dirname, `../../${kind}s`);
  const files = readdirSync(folder, {recursive: true, withFileTypes: true}).filter((entry) => entry.isFile());
  const names = files.map((file) => path.relative(folder, path.join(file.parentPath, file.name)).replace(/\.eta$/, ''));
  return `
const ${kind}s = ${JSON.stringify(Object.fromEntries(names.map((name) => [name, read(name)])))};
export function ${kind}Text(name) {
  if (${kind}s[name] === undefined) throw new Error('no ${kind} named ' + name);
  return ${kind}s[name];
}
`;
}
