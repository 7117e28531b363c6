// Finds the test files that a change affects by following imports backwards, nearest first.

import {readdirSync, readFileSync, statSync} from 'node:fs';
import {dirname, join, relative, resolve} from 'node:path';

const sourceDirectories = ['src', 'browser', 'test', 'scripts'];

export type Reached = {readonly file: string; readonly steps: number};

function filesBelow(directory: string): readonly string[] {
  return readdirSync(directory, {withFileTypes: true}).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return entry.name === 'fixtures' ? [] : filesBelow(path);
    return /\.tsx?$/.test(entry.name) ? [path] : [];
  });
}

/**
 * Returns the test files that import a changed file, directly or indirectly. If a changed file is not a module (a
 * template, a fixture), every module that mentions its name counts as changed.
 */
export function reachedTests(root: string, changed: readonly string[]): readonly Reached[] {
  const modules = sourceDirectories.flatMap((folder) => filesBelow(join(root, folder)));
  const texts = new Map(modules.map((path) => [relative(root, path), readFileSync(path, 'utf8')]));
  const importers = new Map<string, string[]>();
  for (const [path, text] of texts) {
    for (const [, target = ''] of text.matchAll(/(?:from|import)\s*\(?\s*'(\.[^']+)'/g)) {
      const imported = relative(root, resolve(root, dirname(path), target));
      importers.set(imported, [...(importers.get(imported) ?? []), path]);
    }
  }
  const steps = new Map<string, number>();
  let edge = changed.flatMap((path) => (texts.has(path) ? [path] : modulesMentioning(texts, path)));
  for (let step = 0; edge.length > 0; step += 1) {
    edge = [...new Set(edge)].filter((path) => !steps.has(path));
    for (const path of edge) steps.set(path, step);
    edge = edge.flatMap((path) => importers.get(path) ?? []);
  }
  return [...steps]
    .filter(([path]) => /\.test\.tsx?$/.test(path) && statSync(join(root, path), {throwIfNoEntry: false}) !== undefined)
    .map(([file, distance]) => ({file, steps: distance}))
    .sort((a, b) => a.steps - b.steps || a.file.localeCompare(b.file));
}

function modulesMentioning(texts: ReadonlyMap<string, string>, path: string): readonly string[] {
  const name =
    path
      .split('/')
      .at(-1)
      ?.replace(/\.(eta|json|txt|xml)$/, '') ?? path;
  return [...texts].filter(([, text]) => text.includes(`${name}'`) || text.includes(`${name}.`)).map(([file]) => file);
}
