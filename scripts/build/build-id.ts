// A digest of everything that decides what the program deploys.

import {createHash} from 'node:crypto';
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';

const root = path.resolve(import.meta.dirname, '../..');

export function buildId(): string {
  const files = ['src', 'templates', 'programs', 'browser', 'native']
    .flatMap((directory) => readdirSync(path.join(root, directory), {recursive: true, withFileTypes: true}))
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)));
  const hash = createHash('sha256');
  for (const file of [...files.sort(), 'package.json']) hash.update(file).update(readFileSync(path.join(root, file)));
  return hash.digest('hex').slice(0, 16);
}
