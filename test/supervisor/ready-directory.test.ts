// A standby's unpacked job directories give the same state as unpacking everything, and old states stay small.

import {lstatSync, readdirSync, rmSync} from 'node:fs';
import {join} from 'node:path';
import fc from 'fast-check';
import {expect, test, vi} from 'vitest';
import {readControlRecords} from '../../src/controller/supervisor/lease/records.ts';
import {emptyState, replaceHead} from '../../src/controller/supervisor/replace-head.ts';
import {withinHistoryLimit} from '../../src/controller/supervisor/state/generation.ts';
import {fullPackBytes, packsToKeep} from '../../src/controller/supervisor/state/job-packs.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {beginTerm, filesIn, jobDirectory, saveJobState, slurmAccount, submit, threeHosts} from './support.ts';

const jobFilesIn = (directory: string) =>
  Object.entries(filesIn(directory))
    .filter(([path]) => path.startsWith('hash.'))
    .toSorted();

async function holdingTerm() {
  const {a, b, etcd} = await threeHosts();
  await replaceHead(a, emptyState);
  const term = await beginTerm(a, true);
  const head = async () => (await readControlRecords(etcd)).head;
  return {a, b, term, head, follow: async () => b.ready.follow(await head(), b.replicas.loadPack)};
}

test('after any submissions and purges, a standby that followed starts with the jobs of the active controller', async () => {
  const steps = fc.array(fc.constantFrom('submit', 'submit', 'purge', 'follow', 'follow'), {
    size: 'max',
    maxLength: 20,
  });
  await fc.assert(
    fc.asyncProperty(steps, async (kinds) => {
      const {a, b, term, follow} = await holdingTerm();
      let [oldest, next] = [1, 1];
      for (const kind of kinds) {
        if (kind === 'submit') submit(a.live, next++);
        if (kind === 'purge' && oldest < next) rmSync(join(a.live, jobDirectory(oldest++)), {recursive: true});
        saveJobState(a.live, next);
        await (kind === 'follow' ? follow() : term.save());
      }
      await term.lease.release();
      await beginTerm(b);
      expect(jobFilesIn(b.live)).toEqual(jobFilesIn(a.live));
    }),
    {seed: 95, numRuns: 10},
  );
}, 60_000);

test('a failover writes only the jobs that the standby has not unpacked', async () => {
  const {a, b, term, follow} = await holdingTerm();
  submit(a.live, 1);
  saveJobState(a.live, 2);
  await term.save();
  await follow();
  await follow();
  submit(a.live, 2);
  saveJobState(a.live, 3);
  await term.save();
  await term.lease.release();
  const writeFile = vi.spyOn(linux.files, 'writeFile');
  await beginTerm(b);
  const scripts = writeFile.mock.calls.map(([path]) => `${path}`).filter((path) => path.endsWith('/script'));
  writeFile.mockRestore();
  expect(scripts).toEqual([join(b.live, jobDirectory(2), 'script')]);
  expect(jobFilesIn(b.live)).toEqual(jobFilesIn(a.live));
});

test.each([
  ['unchanged', slurmAccount],
  ['changed', {uid: process.getuid(), gid: process.getgid()}],
])("every entry belongs to Slurm's account, whose IDs are %s since the standby unpacked", async (_, owner) => {
  const {a, b, term, follow} = await holdingTerm();
  for (const id of [1, 2]) {
    await follow();
    await follow();
    submit(a.live, id);
    saveJobState(a.live, id + 1);
    await term.save();
  }
  await term.lease.release();
  await beginTerm(b, true, owner);
  const entries = ['.', ...readdirSync(b.live, {recursive: true})].map((path) => lstatSync(join(b.live, path)));
  expect(entries.map(({uid, gid}) => ({uid, gid}))).toEqual(Array(10).fill(owner));
});

test('a generation with a gigabyte of deleted jobs is dropped, and small older ones stay', () => {
  const generation = (...jobPacks: string[]) => ({statePack: null, jobPacks});
  const all = [generation('new'), generation('new', 'gigabyte'), generation('old')];
  const sizeOf = (id: string) => (id === 'gigabyte' ? 1024 ** 3 : 1000);
  expect(withinHistoryLimit(all, all[0], sizeOf)).toEqual([all[0], all[2]]);
  expect(withinHistoryLimit(all, all[1], sizeOf)).toEqual(all);
});

test('one save rewrites only a few of many packs that are small or half deleted', () => {
  const packs = Array.from({length: 300}, (_, id) => ({
    id: `${id}`,
    jobs: [`a${id}`, `b${id}`],
    bytes: fullPackBytes / 2 - 1,
  }));
  expect(packsToKeep(packs, () => 2)).toHaveLength(297);
  expect(packsToKeep(packs, () => 1).length).toBeGreaterThanOrEqual(296);
  expect(packsToKeep(packs, () => 0)).toEqual([]);
});

test('a pack that moves to the end of the generation is the only one that the standby unpacks again', async () => {
  const {a, b, term, head} = await holdingTerm();
  for (const id of [1, 2, 3]) {
    submit(a.live, id);
    saveJobState(a.live, id + 1);
    await term.save();
  }
  const generation = await head();
  for (const _ of [1, 2]) await b.ready.follow(generation, b.replicas.loadPack);
  // A merge writes a pack of one large job again, with the same content and so the same ID.
  const [first, second, third] = generation.jobPacks;
  const readPack = vi.fn(b.replicas.loadPack);
  await b.ready.follow({...generation, jobPacks: [first, third, second]}, readPack);
  expect(readPack.mock.calls).toEqual([[second]]);
  await b.ready.moveTo({directory: b.live, owner: slurmAccount}, {...generation, jobPacks: [first, third, second]});
  expect(jobFilesIn(b.live)).toEqual(jobFilesIn(a.live));
});

test('packs that are at least half full are not merged', () => {
  const packs = Array.from({length: 300}, (_, id) => ({id: `${id}`, jobs: [`${id}`], bytes: 3_500_000}));
  expect(packsToKeep(packs, () => 1)).toEqual(packs);
});
