// The generated pages in docs/reference match the code. `node scripts/reference-pages.ts` regenerates them.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {configurationKeys} from '../../scripts/reference/configuration-page.ts';
import {referenceDirectory, referencePages} from '../../scripts/reference-pages.ts';
import {property} from '../../src/engine/config/known-keys.ts';

it.each(Object.entries(referencePages))('%s is up to date', (name, render) => {
  expect(readFileSync(join(referenceDirectory, name), 'utf8')).toBe(render());
});

it('every configuration key has a description', () => {
  const keys = configurationKeys();
  expect(keys.length).toBeGreaterThan(250);
  expect(keys.filter(({schema}) => !property(schema, 'description')).map(({path}) => path)).toEqual([]);
});
