// Adds a fictional service and the example action of CONTRIBUTING.md to a copy of the source, and checks that both
// appear everywhere. They share the copy, because its type check takes most of the time.

import {cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, expect, it} from 'vitest';

const root = resolve(import.meta.dirname, '../..');

/** Each entry is a file, the text before which the line is inserted, and the line. */
const lines = [
  ['base/core/service.ts', '  host: {', "licences: {units: ['lmgrd'], countsForTolerance: false},"],
  ['base/core/snapshot.ts', '  readonly web:', 'readonly licences: {readonly free: number};'],
  ['probes/services.ts', '  web: {', "licences: (await import('../licences.ts')).watched,"],
  ['actions/services.ts', '  web: {', "licences: (await import('../licences.ts')).operated,"],
] as const;

const cwd = mkdtempSync(join(tmpdir(), 'hpcha-service-'));
const node = (...args: readonly string[]) => execa(process.execPath, args, {cwd});
let shown: Record<string, unknown>;

function insert(path: string, place: RegExp, code: string): void {
  writeFileSync(
    join(cwd, path),
    readFileSync(join(cwd, path), 'utf8').replace(place, (found) => `${found}${code}`),
  );
}

/** Each code block of the example starts with a comment that names its file. */
function addExampleAction(): void {
  const section = /## Add an action\n.*?\n## /s.exec(readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8'))?.[0] ?? '';
  const [definition, plan, registry, ...more] = [...section.matchAll(/```ts\n\/\/ (\S+)\n(.*?)```/gs)];
  expect(more).toEqual([]);
  insert(definition[1], /defineActions\(\{\n/, definition[2]);
  writeFileSync(join(cwd, plan[1]), plan[2]);
  insert(registry[1], /^const planners.*\n/m, registry[2]);
  insert(registry[1], /^/, "import {planTrim} from './trim-disks.ts';\n");
}

afterAll(() => rmSync(cwd, {recursive: true}));

beforeAll(async () => {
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
  addExampleAction();
  shown = JSON.parse((await node('test/services/faces.ts')).stdout);
}, 120_000);

it('the compiler accepts the additions, and rejects wrong arguments of a check', {timeout: 300_000}, async () => {
  const wrongCalls = ["check('mounted')", "check('mounted', {pth: '/'})", "check('port-open', {port: '22'})"];
  const rejected = wrongCalls.map((call) => `// @ts-expect-error\n${call};\n`).join('');
  writeFileSync(join(cwd, 'src/wrong.ts'), `import {check} from './actions/step.ts';\n${rejected}`);
  expect(await execa('tsc', ['--singleThreaded'], {cwd, preferLocal: true, reject: false})).toMatchObject({
    exitCode: 0,
    stdout: '',
  });
});

it('a new service needs only four lines besides its own file', () => {
  expect(shown.status).toMatch(/licences(.*42 seats){3}/);
  expect(shown.console).toMatch(/licences(.*42 seats){3}/);
  expect(shown.json.services.licences.controllers.server2.facts).toEqual({free: 42});
  expect(shown.setup).toMatch(/phase 6 +licence server started/);
  expect(shown.stop).toMatch(/licence server stopped.*stop the Slurm controllers/s);
  expect(shown.sudoers).toContain('/usr/bin/lmstat --free');
});

it('a new action needs only three source files', {timeout: 60_000}, async () => {
  const action = JSON.parse((await node('test/services/new-action.ts')).stdout);
  expect(action.commands).toMatch(/trim-disks +trim the disks/);
  expect(action.help).toMatch(/--host <host> +the controller \(required\).*trim-disks --host server2 --path \/var/s);
  expect(action.menu).toBe('Maintenance');
  expect(action.fields).toEqual(['host', 'path']);
  expect(action.plan).toContain('server2에서 / TRIM');
  expect(action.invalid).toBe('--path var is not valid. Example: /var');
});
