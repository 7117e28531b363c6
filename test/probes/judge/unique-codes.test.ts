// The catalogue has every record of the source, and each code has one record.

import {globSync} from 'node:fs';
import {resolve} from 'node:path';
import {expect, it} from 'vitest';
import {catalogue} from '../../../src/engine/findings/catalogue.ts';

it('every code of a *.findings.ts file is in the catalogue, and in no other file', async () => {
  const files = globSync(resolve(import.meta.dirname, '../../../src/**/*.findings.ts'));
  const modules: Record<string, object>[] = await Promise.all(files.map((file) => import(file)));
  const codes = modules.flatMap(Object.values).flatMap(Object.keys);
  expect(codes.sort()).toEqual(Object.keys(catalogue).sort());
});
