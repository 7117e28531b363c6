// Which script of the single executable runs a command line, and how it is stored.

import {readFileSync} from 'node:fs';
import {expect, it} from 'vitest';
import {webServices} from '../../src/base/core/web/services.ts';
import {pageServices} from '../../src/portal/pages/register-pages.ts';
import {fromAsset, toAsset} from '../../src/terminal/launch/script-asset.ts';
import {scriptFor, scripts} from '../../src/terminal/launch/scripts.ts';

it.each(webServices)('starts $name from a script that contains it', ({name}) => {
  const loaders = name in pageServices ? 'pageServices' : `{${name}:`;
  expect(readFileSync(scriptFor(['serve', name]).entry, 'utf8').replaceAll(/\s/g, '')).toContain(
    `runService(${loaders}`,
  );
});

it('starts the helper that probes from its own script', () => {
  expect(scriptFor(['helper', 'look'])).toBe(scripts.look);
});

it.each([
  ...['serve', 'serve --help', 'serve job', 'serve auth --migrate', '--lang ko serve jobs', 'help jobs'],
  ...['helper as', 'helper look --help', 'serve look', 'helper jobs'],
])('leaves "%s" to the whole program', (line) => expect(scriptFor(line.split(' '))).toBe(scripts.program));

it.each([scripts.program, scripts.auth])('restores $name unchanged from its asset, however large it is', (script) => {
  const source = Buffer.alloc(17 * 1024 * 1024, 'const a = 1;\n');
  expect(fromAsset(script, toAsset(script, source)).equals(source)).toBe(true);
});
