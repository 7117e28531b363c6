// Files of apps, and what a form's values become.

import {execFileSync, spawnSync} from 'node:child_process';
import fc from 'fast-check';
import {expect, it} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {previewOf} from '../../../src/base/core/web/app-script.ts';
import {builtInApps} from '../../../src/base/core/web/apps.ts';
import {appSchema, parseApp} from '../../../src/engine/config/app-schema.ts';
import {scriptOf, slurmOptionsOf, valuesOf} from '../../../src/portal/apps/form.ts';
import {imagesOf, placementsOf} from '../../../src/portal/apps/launch.ts';

const seeded = {seed: 26, numRuns: 60};
const app = appSchema.parse({
  title: 'Solver',
  needs: ['solve|solve2'],
  script: '#!/bin/sh\n#SBATCH -n 1\n\nprintf %s "$note"',
  fields: {
    note: {optional: true},
    cores: {type: 'number', min: 1, max: 8, default: 2},
    mode: {type: 'choice', choices: ['a', 1], default: 1},
    memory: {optional: true},
    image: {type: 'image', optional: true},
  },
  slurm: {cpusPerTask: '{cores}', memory: '{memory}', licenses: 'solver:{cores}'},
});

it.each(builtInApps)('reads %s the same however it was saved', (name) => {
  const text = programText(`apps/${name}.yaml`);
  const clean = appSchema.parse(parseApp(Buffer.from(text)));
  expect(parseApp(Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`))).toEqual(clean);
  expect(parseApp(Buffer.from(text, 'utf16le')).fault).toContain('UTF-8');
  expect(spawnSync('bash', ['-n'], {input: scriptOf(clean, valuesOf(clean, {}))}).status).toBe(0);
});

it('names the fault of any other file', () => {
  fc.assert(
    fc.property(fc.string(), (text) => 'fault' in parseApp(Buffer.from(text))),
    seeded,
  );
  expect(parseApp(Buffer.from('title: a\nscript: b\nserve: rdp'))).toEqual({
    fault: expect.stringMatching(/^serve: .*vnc/),
  });
  expect(parseApp(Buffer.from('title: a\n\tscript: b'))).toEqual({fault: expect.stringContaining('line')});
});

it('hands any text to the script as text, below its options', () => {
  fc.assert(
    fc.property(fc.string({unit: fc.constantFrom(...'\'"`$()\\;#! 한a&{}')}), (note) => {
      const script = scriptOf(app, valuesOf(app, {note}));
      expect(script).toMatch(/^#!\/bin\/sh\n#SBATCH/);
      expect(execFileSync('sh', ['-c', script], {encoding: 'utf8'})).toBe(note.trim());
    }),
    seeded,
  );
});

it('previews exactly the script that is submitted, including its exports', () => {
  fc.assert(
    fc.property(fc.string(), (note) => {
      const typed = {note, cores: ' 3', mode: 'a', memory: '', image: ''};
      const preview = previewOf({script: app.script, slurm: {cpusPerTask: '{cores}', memory: '{memory}'}}, typed);
      expect(preview).toEqual({options: 'cpusPerTask: 3', script: scriptOf(app, valuesOf(app, typed))});
      expect(preview.script).toContain("\nexport cores='3'\n");
    }),
    seeded,
  );
});

it('fills the options of sbatch, and leaves out those of empty fields', () => {
  expect(slurmOptionsOf(app, valuesOf(app, {}))).toEqual({cpusPerTask: 2, licenses: 'solver:2'});
});

it.each([
  ['cores', '9'],
  ['cores', ''],
  ['cores', '1.5'],
  ['cores', '0x2'],
  ['mode', 'b'],
  ['note', 'a\n#SBATCH -x'],
  ['memory', 'much'],
  ['image', 'a.sif'],
])('refuses %s = %j at its field', (field, value) => {
  expect(() => slurmOptionsOf(app, valuesOf(app, {[field]: value}))).toThrow(
    expect.objectContaining({params: expect.objectContaining({field})}),
  );
});

it('places an app only where all that it needs is', () => {
  const inventory = {
    nodes: new Map([
      ['n1', new Set(['solve2', '/i/b.sif'])],
      ['n2', new Set(['solve', 'apptainer', '/i/a.sif'])],
    ]),
    partitions: new Map([
      ['main', ['n1', 'silent']],
      ['viz', ['n1', 'n2']],
    ]),
  };
  expect(imagesOf(inventory)).toEqual(['/i/a.sif']);
  expect(placementsOf(app, {}, inventory)[0]).toEqual({partition: 'main', lacks: [], unfit: ['silent']});
  expect(placementsOf(app, {image: '/i/a.sif'}, inventory)).toMatchObject([
    {lacks: ['apptainer', '/i/a.sif']},
    {lacks: [], unfit: ['n1']},
  ]);
});
