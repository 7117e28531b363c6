// A captured state unpacks to the directory from which it was taken.

import {appendFileSync, existsSync, linkSync, mkdirSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import fc from 'fast-check';
import {expect, onTestFinished, test, vi} from 'vitest';
import {StateCapture} from '../../src/controller/supervisor/state/capture.ts';
import {unpackGeneration} from '../../src/controller/supervisor/state/unpack.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {filesIn, jobDirectory, jobState, saveJobState, submit, temporaryDirectory} from './support.ts';

function capturing(system = linux) {
  const live = temporaryDirectory();
  const packs = new Map<string, Buffer>();
  const faults = {isDiskFull: false};
  const capture = new StateCapture(system, live, async ({id, bytes}) => {
    if (faults.isDiskFull) throw new Error('ENOSPC');
    packs.set(id, bytes);
  });
  const unpacked = async (captured) => {
    const target = join(temporaryDirectory(), 'state');
    await unpackGeneration(linux, captured, async (id) => packs.get(id), {directory: target});
    return filesIn(target);
  };
  return {live, capture, unpacked, faults, packs};
}

test('after any sequence of submissions, saves and purges, the last capture has the current state and every job', async () => {
  const steps = fc.array(fc.constantFrom('submit', 'submit', 'save', 'purge', 'capture'), {maxLength: 40});
  await fc.assert(
    fc.asyncProperty(steps, async (sequence) => {
      const {live, capture, unpacked} = capturing();
      let [oldest, next] = [1, 1];
      saveJobState(live, next);
      for (const step of sequence) {
        if (step === 'submit') submit(live, next++);
        if (step === 'save') saveJobState(live, next);
        if (step === 'purge' && oldest < next) rmSync(join(live, jobDirectory(oldest++)), {recursive: true});
        if (step === 'capture') await capture.capture();
      }
      const {'job_state.old': _old, ...current} = filesIn(live);
      const files = await unpacked(await capture.capture(true));
      expect(files).toMatchObject(current);
      expect(files).not.toHaveProperty(['job_state.old']);
    }),
    {seed: 34, numRuns: 25},
  );
});

test('jobs that come and go in any order, also under used IDs and on a full disk, are captured as they are now', async () => {
  const step = fc.record({
    ids: fc.uniqueArray(fc.integer({min: 1, max: 40}), {maxLength: 12}),
    isDiskFull: fc.boolean(),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(step, {maxLength: 12}), async (steps) => {
      const {live, capture, unpacked, faults} = capturing();
      saveJobState(live, 100);
      for (const [round, {ids, isDiskFull}] of steps.entries()) {
        for (const id of ids) {
          if (existsSync(join(live, jobDirectory(id)))) rmSync(join(live, jobDirectory(id)), {recursive: true});
          else submit(live, id, `round ${round}`);
        }
        faults.isDiskFull = isDiskFull;
        if (isDiskFull) await expect(capture.capture(true)).rejects.toThrow('ENOSPC');
        else expect(await unpacked(await capture.capture(true))).toMatchObject(filesIn(live));
      }
    }),
    {seed: 95, numRuns: 25},
  );
});

test('a script that was read while slurmctld wrote it is complete once its job is saved', async () => {
  const {live, capture, unpacked} = capturing();
  saveJobState(live, 1);
  submit(live, 1, '#!/bi');
  await capture.capture();
  expect(capture.oldestUnsavedJob).toBe('hash.1/job.1');
  submit(live, 1, '#!/bin/sh\ntrue\n');
  saveJobState(live, 2);
  expect((await unpacked(await capture.capture()))['hash.1/job.1/script']).toBe('#!/bin/sh\ntrue\n');
  expect(capture.oldestUnsavedJob).toBeUndefined();
});

test('a script that was read while slurmctld wrote it is read again before the next job_state', async () => {
  const {live, capture, unpacked} = capturing();
  saveJobState(live, 1);
  submit(live, 1, '');
  await capture.capture();
  submit(live, 1, '#!/bin/sh\ntrue\n');
  expect((await unpacked(await capture.capture()))['hash.1/job.1/script']).toBe('#!/bin/sh\ntrue\n');
  expect(await capture.capture()).toBeNull();
});

test('a job that is saved during a capture has its script, also as the first job of its hash directory', async () => {
  const readFile = (path, ...options) => {
    if (path.endsWith('/job_state')) {
      submit(live, 1);
      saveJobState(live, 2);
    }
    return linux.files.readFile(path, ...options);
  };
  const {live, capture, unpacked} = capturing({...linux, files: {...linux.files, readFile}});
  saveJobState(live, 1);
  expect(await unpacked(await capture.capture())).toHaveProperty(['hash.1/job.1/script']);
});

test('large scripts are cut into packs of a few MiB, and are not packed again when their jobs are saved', async () => {
  const {live, capture, packs} = capturing({...linux, compress: async (parts) => Buffer.concat(parts)});
  saveJobState(live, 1);
  for (let id = 1; id <= 10; id++) submit(live, id, 'x'.repeat(3_500_000));
  const {jobPacks} = await capture.capture();
  expect(jobPacks.map((id) => Math.round(packs.get(id).length / 1e6))).toEqual([7, 7, 7, 7, 7]);
  packs.clear();
  saveJobState(live, 11);
  expect((await capture.capture()).jobPacks).toEqual(jobPacks);
  expect(packs.size).toBe(1);
});

test('jobs that arrive one by one do not make one pack each', async () => {
  const {live, capture, unpacked} = capturing();
  let captured = null;
  for (let id = 1; id <= 60; id++) {
    submit(live, id);
    saveJobState(live, id + 1);
    captured = await capture.capture(true);
    expect(captured.jobPacks.length).toBeLessThanOrEqual(34);
  }
  expect(Object.keys(await unpacked(captured))).toHaveLength(121);
});

test('while slurmctld has deleted job_state to replace it, the new file is captured and not the old one', async () => {
  const {live, capture} = capturing();
  saveJobState(live, 1);
  writeFileSync(join(live, 'job_state.new'), jobState(9));
  linkSync(join(live, 'job_state'), join(live, 'job_state.old'));
  rmSync(join(live, 'job_state'));
  expect(await capture.capture()).toMatchObject({nextJobId: 9});
});

test('an unchanged directory gives no capture, and changes that could not be stored are captured again', async () => {
  const {live, capture, faults} = capturing();
  saveJobState(live, 1);
  await capture.capture();
  expect(await capture.capture()).toBeNull();
  saveJobState(live, 200);
  faults.isDiskFull = true;
  await expect(capture.capture()).rejects.toThrow('ENOSPC');
  faults.isDiskFull = false;
  expect(await capture.capture()).toMatchObject({nextJobId: 200});
});

test.each([
  ['is empty', (path) => writeFileSync(path, ''), 'no valid header'],
  ['is filled with zeros', (path) => writeFileSync(path, Buffer.alloc(4096)), 'no valid header'],
  ['exists only as job_state.old', (path) => writeFileSync(`${path}.old`, jobState(1)), 'has no job_state'],
  ['is no file', (path) => mkdirSync(path), 'has no job_state'],
])('a job_state that %s is never captured', async (_, damage, message) => {
  const {live, capture} = capturing();
  damage(join(live, 'job_state'));
  await expect(capture.capture()).rejects.toThrow(message);
});

test('the tables of scrontab are captured when they are written, appended to and removed', async () => {
  const {live, capture, unpacked} = capturing();
  const table = join(live, 'crontab/crontab.1000');
  saveJobState(live, 1);
  await capture.capture();
  mkdirSync(join(live, 'crontab'));
  writeFileSync(table, '@daily true\0');
  expect((await unpacked(await capture.capture()))['crontab/crontab.1000']).toBe('@daily true\0');
  appendFileSync(table, '0-0,');
  expect((await unpacked(await capture.capture()))['crontab/crontab.1000']).toBe('@daily true\u{0}0-0,');
  rmSync(table);
  expect(Object.keys(await unpacked(await capture.capture()))).toEqual(['job_state']);
});

test('a directory that is not replicated is named in the log once', async () => {
  const {live, capture} = capturing();
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => written.mockRestore());
  saveJobState(live, 1);
  submit(live, 1);
  mkdirSync(join(live, 'plugin'));
  await capture.capture(true);
  await capture.capture(true);
  expect(written.mock.calls).toEqual([[`hpcha: these directories in ${live} are not replicated: plugin\n`]]);
});
