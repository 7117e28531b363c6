// Which long shards a change selects, and which take their turn in a run of the whole suite.

import {globSync} from 'node:fs';
import {relative} from 'node:path';
import {expect, test} from 'vitest';
import {areaOf, areas} from '../../scripts/test/areas.ts';
import {parseTestOptions} from '../../scripts/test/options.ts';
import {fitInto, inRotation, reachedShards} from '../../scripts/test/select-shards.ts';
import {allShards} from '../../scripts/test/shards.ts';

const productFiles = globSync('{src,web,templates,programs,compat,bin}/**', {withFileTypes: true})
  .filter((entry) => entry.isFile())
  .map(({parentPath, name}) => relative('.', `${parentPath}/${name}`));
const names = (shards) => shards.map(({name}) => name);
const reached = (paths, tests = []) => reachedShards(allShards(), {paths, tests}, {});
const selected = (paths) => fitInto(parseTestOptions(['changed']).minutes, reached(paths), {});

test('every file of the product is in an area of scripts/test/areas.ts, and every area has files', () => {
  expect(productFiles.filter((path) => areaOf(path) === undefined)).toEqual([]);
  expect(new Set(productFiles.map(areaOf))).toEqual(new Set(areas));
});

test('a change in any area that needs a lab first selects a shard that was written for it', () => {
  const untested = areas.filter((area) => {
    const [best] = selected([productFiles.find((path) => areaOf(path) === area)]);
    return best?.subjects.includes(area) !== true;
  });
  expect(untested).toEqual(['withoutLab']);
});

test.each([
  ['src/controller/supervisor/active/guard.ts', ['slurm-gate', 'slurm-lease']],
  ['src/actions/glusterfs/volume-options.ts', ['phases-data', 'gluster-repair']],
  ['browser/dashboard/main.tsx', ['web-browser']],
])('a change of %s selects at most 30 minutes, with %j', (path, wanted) => {
  const shards = selected([path]);
  expect(names(shards)).toEqual(expect.arrayContaining(wanted));
  expect(shards.reduce((sum, {minutes}) => sum + minutes, 0)).toBeLessThanOrEqual(30);
});

test('a small area gets its shard although another changed area has many cheaper ones', () => {
  expect(names(selected(['templates/mariadb/galera.cnf.eta', 'src/actions/power/plan.ts']))).toContain('power');
});

test('a changed test comes first, and one whose helper has changed is reached', () => {
  const tests = [
    {file: 'test/long/rotate.test.ts', steps: 0},
    {file: 'test/lab/operations/stop-start.test.ts', steps: 1},
  ];
  expect(names(reached(['src/terminal/ansible/export.ts'], tests))).toEqual(['rotate', 'ansible', 'operations']);
});

test('a change of the manual or of a text reaches no shard', () => {
  expect(reached(['docs/concepts.md', 'src/base/text/commands.ts'])).toEqual([]);
});

test('a shard that does not fit leaves its time to a later one', () => {
  const shards = [10, 25, 5].map((minutes) => ({name: `s${minutes}`, minutes}));
  expect(names(fitInto(30, shards, {}))).toEqual(['s10', 's5']);
});

test('successive runs take each shard of a rotation in turn, and repeat one that failed', () => {
  const shards = [{name: 'always'}, ...['a', 'b', 'c'].map((name) => ({name, rotation: 'platform'}))];
  const results = {};
  const turns = ['passed', 'passed', 'passed', 'failed', 'passed', 'passed'].map((outcome, run) => {
    const [always, turn, ...more] = names(inRotation(shards, results, 1));
    expect([always, more]).toEqual(['always', []]);
    results[turn] = {outcome, finishedAt: `2026-03-0${run + 1}T10:00:00.000Z`};
    return turn;
  });
  expect(turns).toEqual(['b', 'c', 'a', 'b', 'b', 'c']);
});
