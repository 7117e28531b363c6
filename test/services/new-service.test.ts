// Adds a fictional service to a copy of the source, following CONTRIBUTING.md#add-a-service, and checks that it
// appears everywhere.

import {cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {execa} from 'execa';
import {expect, it, onTestFinished} from 'vitest';

const root = resolve(import.meta.dirname, '../..');

/** Each entry is a file, the text before which the line is inserted, and the line. */
const lines = [
  ['base/core/service.ts', '  host: {', "licences: {units: ['lmgrd'], countsForTolerance: false},"],
  ['base/core/snapshot.ts', '  readonly web:', 'readonly licences: {readonly free: number};'],
  ['probes/services.ts', '  web: {', "licences: (await import('../licences.ts')).watched,"],
  ['actions/services.ts', '  web: {', "licences: (await import('../licences.ts')).operated,"],
] as const;

it('a new service needs only four lines besides its own file', {timeout: 300_000}, async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'hpcha-service-'));
  onTestFinished(() => rmSync(cwd, {recursive: true}));
  for (const name of ['src', 'package.json', 'test/services', 'test/actions/support', 'test/state/builders'])
    cpSync(join(root, name), join(cwd, name), {recursive: true});
  for (const name of ['node_modules', 'templates', 'programs']) symlinkSync(join(root, name), join(cwd, name));
  cpSync(join(import.meta.dirname, 'licences.ts.txt'), join(cwd, 'src/licences.ts'));
  writeFileSync(
    join(cwd, 'tsconfig.json'),
    JSON.stringify({
      extends: join(root, 'tsconfig.json'),
      include: ['src'],
      compilerOptions: {incremental: false, tsBuildInfoFile: null},
    }),
  );
  for (const [name, before, line] of lines) {
    const path = join(cwd, 'src', name);
    writeFileSync(path, readFileSync(path, 'utf8').replace(before, `${line}\n${before}`));
  }

  expect(await execa('tsc', ['--singleThreaded'], {cwd, preferLocal: true, reject: false})).toMatchObject({
    exitCode: 0,
    stdout: '',
  });
  const shown = JSON.parse((await execa(process.execPath, ['test/services/faces.ts'], {cwd})).stdout);
  expect(shown.status).toMatch(/licences(.*42 seats){3}/);
  expect(shown.console).toMatch(/licences(.*42 seats){3}/);
  expect(shown.json.services.licences.controllers.server2.facts).toEqual({free: 42});
  expect(shown.setup).toMatch(/phase 6 +licence server started/);
  expect(shown.stop).toMatch(/licence server stopped.*stop the Slurm controllers/s);
  expect(shown.sudoers).toContain('/usr/bin/lmstat --free');
});
