// The notebook app runs with JupyterLab or with the classic Notebook, whichever a node has.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {parse} from 'yaml';
import {programText} from '../../../src/assets.ts';
import {appSchema} from '../../../src/engine/config/app-schema.ts';
import {placementsOf} from '../../../src/portal/apps/launch.ts';

const app = appSchema.parse(parse(programText('apps/jupyter.yaml')));

it.each([
  [['jupyter-lab'], 'jupyter-lab'],
  [['jupyter-notebook'], 'jupyter-notebook'],
  [['jupyter-notebook', 'jupyter-lab'], 'jupyter-lab'],
])('a node with %j is offered, and runs %s', (installed, started) => {
  const nodes = new Map([['viz1', new Set(['python3', ...installed])]]);
  expect(placementsOf(app, {}, {nodes, partitions: new Map([['main', ['viz1']]])})).toMatchObject([{lacks: []}]);

  const bin = mkdtempSync(join(tmpdir(), 'hpcha-jupyter-'));
  onTestFinished(() => rmSync(bin, {recursive: true}));
  for (const name of installed) writeFileSync(join(bin, name), `#!/bin/sh\necho ${name}\n`, {mode: 0o755});
  const output = execFileSync('/bin/bash', ['--norc', '-c', app.script], {env: {PATH: bin}, encoding: 'utf8'});
  expect(output).toBe(`${started}\n`);
});
