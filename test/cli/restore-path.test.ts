// `restore --path` finds the newest snapshot that has the path, and lists its versions.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {parseResticEntry} from '../../src/base/core/restic-snapshot.ts';
import {listResticSnapshots} from '../../src/engine/operate/list-restic-snapshots.ts';
import {planOf} from '../actions/support/cluster.ts';
import {configWith, servingCluster} from '../actions/support/serving-cluster.ts';
import {fakeIo} from './fake-io.ts';

const config = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});
const path = '/mnt/glusterfs/home/kim/[1] 논문';
const ids = ['aaaaaaaa', 'bbbbbbbb', 'cccccccc', 'dddddddd'];
const file = (size: number, day: number) => ({type: 'file', path, size, mtime: `2026-12-0${day}T09:00:00.5+09:00`});
const directory = {type: 'dir', path, mtime: '2026-12-01T09:00:00+09:00'};

/** Each snapshot has one of the nodes, or lacks the path. The newest one is partial. */
async function planWith(nodes: readonly (object | null | 'fails')[], from?: string) {
  const listed = ids.map((id, day) => `${id}  2026-12-1${day} 02:30:00${day === 3 ? '  partial' : ''}`).join('\n');
  const inspect = async (argv) => {
    if (argv[1] === 'list') return {exitCode: 0, stdout: listed, stderr: ''};
    expect(argv.at(-1)).toBe(path);
    const node = nodes[ids.indexOf(argv.at(-2))];
    if (node === 'fails') return {exitCode: 1, stdout: '', stderr: 'Fatal: connection lost'};
    return {exitCode: 0, stdout: node === null ? '' : JSON.stringify(node), stderr: ''};
  };
  const input = {path: `${path}/`, ...(from && {from})};
  const resticListing = await listResticSnapshots({host: 'server1', inspect}, fakeIo().signal, input);
  return plannerOf('restore').plan({config, snapshot: {...servingCluster(), resticListing}, input, overrides: []});
}

const fetchedId = (result) =>
  planOf(result)
    .steps.find(({stage}) => stage === 'archive-fetch')
    .operation.argv.at(-1);
const rowsOf = (result) => planOf(result).evidence.rows.map((row) => row.join(' | '));

it('restores a deleted file from the last snapshot that has it, and lists each version once', async () => {
  const result = await planWith([file(5, 1), file(2048, 2), file(2048, 2), null]);
  expect(fetchedId(result)).toBe('cccccccc');
  expect(rowsOf(result)).toEqual([
    'aaaaaaaa | 2026-12-10 02:30:00 | whole | 5 B | 2026-12-01 09:00:00',
    'cccccccc | 2026-12-12 02:30:00 | whole | 2 KiB | 2026-12-02 09:00:00',
  ]);
});

it('takes a file from a partial snapshot, but a directory only if no whole snapshot has it', async () => {
  expect(fetchedId(await planWith([null, null, file(1, 1), file(2, 2)]))).toBe('dddddddd');
  expect(fetchedId(await planWith([null, directory, directory, directory]))).toBe('cccccccc');
  expect(fetchedId(await planWith([null, null, null, directory]))).toBe('dddddddd');
});

it('lists every snapshot of a directory, whose own time says nothing about its content', async () => {
  expect(rowsOf(await planWith([null, directory, directory, null]))).toHaveLength(2);
});

it('searches only the snapshot that --from names', async () => {
  expect(fetchedId(await planWith([file(1, 1), 'fails', 'fails', 'fails'], 'aaaaaaaa'))).toBe('aaaaaaaa');
});

it.each([
  [[null, null, null, null], undefined, 'RestorePathInNoSnapshot'],
  [[file(1, 1), null, null, null], 'bbbbbbbb', 'RestorePathNotInSnapshot'],
])('refuses before the run if the path is not there', async (nodes, from, code) => {
  expect(await planWith(nodes, from)).toMatchObject({kind: 'refusal', findings: [{code}]});
});

it('does not take a snapshot that could not be searched for one without the path', async () => {
  const result = await planWith([file(1, 1), null, 'fails', null]);
  expect([fetchedId(result), rowsOf(result)]).toEqual(['latest', ['server1: Fatal: connection lost']]);
});

it('the parser returns the entry of exactly that path, and throws on other output', () => {
  const property = fc.property(fc.string(), fc.nat(), (name, size) => {
    const line = JSON.stringify({...file(size, 1), path: name});
    expect(parseResticEntry(`${line}\n`, name)).toMatchObject({bytes: size, isDirectory: false});
    expect(parseResticEntry(line, `${name}x`)).toBeNull();
    expect(() => parseResticEntry(line.slice(0, -1), name)).toThrow();
  });
  fc.assert(property, {seed: 1});
});
