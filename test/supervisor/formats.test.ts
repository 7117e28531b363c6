// The formats that the supervisor reads: packs, generations, the header of job_state, a job's environment and slurm.conf.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {gzipSync} from 'node:zlib';
import fc from 'fast-check';
import {expect, test} from 'vitest';
import {daemonConfText} from '../../src/controller/supervisor/active/daemon-conf.ts';
import {parseGeneration} from '../../src/controller/supervisor/state/generation.ts';
import {jobIdRangeOf, skipJobIds} from '../../src/controller/supervisor/state/job-ids.ts';
import {readJobStateHeader, withNextJobId} from '../../src/controller/supervisor/state/job-state.ts';
import {describeJob} from '../../src/controller/supervisor/state/lost-jobs.ts';
import {decodePack, encodePack} from '../../src/controller/supervisor/state/pack.ts';
import {unpackGeneration} from '../../src/controller/supervisor/state/unpack.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {filesIn, jobState, temporaryDirectory} from './support.ts';

const seeded = {seed: 34, numRuns: 100};
const bytes = fc.uint8Array({maxLength: 200}).map((each) => Buffer.from(each));

test('a pack gives back any files unchanged', async () => {
  const name = fc.string({unit: 'grapheme', minLength: 1}).filter((each) => !each.includes('/') && each !== '..');
  await fc.assert(
    fc.asyncProperty(fc.array(fc.tuple(name, bytes)), async (entries) => {
      const files = new Map(entries);
      expect(await decodePack(linux, (await encodePack(linux, files)).bytes)).toEqual(files);
    }),
    seeded,
  );
});

test.each([
  ['[["../outside",1]]\nx', 'holds the path'],
  ['[["/outside",1]]\nx', 'holds the path'],
  ['[["job_state",5]]\nx', 'its index describes'],
])('the pack %j is refused', async (plain, message) => {
  await expect(decodePack(linux, gzipSync(plain))).rejects.toThrow(message);
});

test.each([1, 2])('the stored sample of format %i unpacks, and a later format is refused', async (format) => {
  const sample = join(import.meta.dirname, `format-${format}`);
  const generation = parseGeneration(readFileSync(join(sample, 'generation.json'), 'utf8'));
  const target = join(temporaryDirectory(), 'state');
  await unpackGeneration(linux, generation, async (id) => readFileSync(join(sample, id)), {directory: target});
  expect(readJobStateHeader(readFileSync(join(target, 'job_state'))).nextJobId).toBe(generation.nextJobId);
  expect(filesIn(target)['hash.1/job.1/script']).toContain('echo 1');
  expect(() => parseGeneration('{"format":3}')).toThrow('format 3');
});

test('changing the next job ID changes nothing else in job_state', () => {
  const id = fc.integer({min: 0, max: 0xffffffff});
  fc.assert(
    fc.property(id, id, (before, after) => {
      const changed = withNextJobId(jobState(before, 5), after);
      expect(readJobStateHeader(changed)).toEqual({savedAt: 5, nextJobId: after});
      expect(withNextJobId(changed, before)).toEqual(jobState(before, 5));
    }),
    seeded,
  );
});

test('the header of Slurm 20.11 holds the last issued ID', () => {
  const content = jobState(23);
  content.writeUInt16BE(36 << 8, 21);
  expect(readJobStateHeader(content).nextJobId).toBe(24);
});

test('arbitrary bytes and a truncated header are no job_state', () => {
  const truncated = fc.nat(34).map((length) => jobState(1).subarray(0, length));
  fc.assert(
    fc.property(fc.oneof(bytes, truncated), (content) => {
      expect(() => readJobStateHeader(content)).toThrow('no valid header');
    }),
    seeded,
  );
});

test('whatever a user puts into the environment, the name of a lost job is short and has no control character', () => {
  fc.assert(
    fc.property(bytes, (name) => {
      const environment = Buffer.concat([Buffer.from('\x01\0\0\0SLURM_JOB_NAME='), name]);
      expect(describeJob(1, new Map([['environment', environment]])).name).toMatch(/^\P{C}{0,40}$/u);
    }),
    seeded,
  );
  expect(describeJob(1, new Map())).toEqual({id: 1, user: null, name: null});
});

test.each([
  ['', 5, 10_005],
  ['MaxJobCount=500', 5, 505],
  ['maxjobcount=5000000 # large', 5, 100_005],
  ['FirstJobId=1000', 0, 11_000],
  ['FirstJobId=1000\nMaxJobId=100000', 95_000, 6000],
])('with %j, a failover moves the next job ID from %i to %i', (conf, saved, next) => {
  expect(skipJobIds(saved, jobIdRangeOf(conf))).toBe(next);
});

test("slurmctld's own file names only its host and keeps the site's debug flags", () => {
  const conf = 'ClusterName=x\nSlurmctldHost=a(10.0.0.1)\n slurmctldhost = b(10.0.0.2)\nDebugFlags=Gres,Steps\n';
  expect(daemonConfText(conf, 'b', '10.0.0.2').split('\n').slice(1).filter(Boolean)).toEqual([
    'SlurmctldHost=b(10.0.0.2)',
    'ClusterName=x',
    'DebugFlags=Gres,Steps,NO_CONF_HASH',
  ]);
});
