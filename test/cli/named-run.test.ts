// Whether a run is still active is decided by its Runner's process, not only by its run log.

import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {loadReferencedRun} from '../../src/engine/operate/named-run.ts';
import {makeRunDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {processStart, writeMeta} from '../../src/engine/runner/record/run-meta.ts';

let state: string;

beforeEach(async () => {
  state = await mkdtemp(join(tmpdir(), 'hpcha-named-'));
});

afterEach(async () => {
  await rm(state, {recursive: true, force: true});
});

async function runOf(id: string, pidStart: string) {
  const directory = await makeRunDirectory(state, id);
  await writeFile(
    join(directory, 'journal.jsonl'),
    '{"type":"lock-acquired","at":1,"seq":0,"controllers":["a"],"epoch":1}\n',
  );
  await writeMeta(state, {
    ...{runId: id, cluster: 'c', action: 'setup', title: 't', user: 'u', console: 'c', planHash: 'h'},
    ...{startedAt: 1, pid: process.pid, pidStart},
  });
  return loadReferencedRun({run: id}, state);
}

it('is active while its Runner lives, and over if the Runner exits without a result', async () => {
  const alive = await runOf('abc123', (await processStart(process.pid)) ?? '');
  expect(alive).toMatchObject({run: {locked: ['a'], finished: null}, runIsOver: false});
  expect(await runOf('abc124', '0')).toMatchObject({run: {locked: ['a'], finished: null}, runIsOver: true});
});

it('is not found if no such run was started on this host', async () => {
  expect(await loadReferencedRun({run: 'fff000'}, state)).toEqual({});
});
