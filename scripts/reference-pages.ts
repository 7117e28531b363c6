// Regenerates the reference pages in docs/reference: `node scripts/reference-pages.ts`.
// test/cli/reference-pages.test.ts fails if a committed page is out of date.

import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {commandsPage} from './reference/commands-page.ts';
import {configurationPage} from './reference/configuration-page.ts';
import {portsPage} from './reference/ports-page.ts';

export const referenceDirectory = path.join(import.meta.dirname, '..', 'docs', 'reference');

export const referencePages: Readonly<Record<string, () => string>> = {
  'commands.md': commandsPage,
  'configuration.md': configurationPage,
  'ports.md': portsPage,
};

if (import.meta.main) {
  mkdirSync(referenceDirectory, {recursive: true});
  for (const [name, render] of Object.entries(referencePages))
    writeFileSync(path.join(referenceDirectory, name), render());
}
