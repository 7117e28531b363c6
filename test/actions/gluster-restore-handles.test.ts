// Runs programs/glusterfs/restore-handles.sh on a directory as a brick. An entry's GFID is made from its inode number.

import {spawnSync} from 'node:child_process';
import * as fs from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';

const fakeGetfattr = `#!/bin/sh
for path; do :; done
inode=$(stat -c %i -- "$path") && printf '# file: x\\ntrusted.gfid=0xabcd%028x\\n' "$inode"
`;

const name = "-a 'file' $(exit) *";
let root = '';

const onBrick = (path: string): string => join(root, 'brick', path);
const list = (): string => join(root, 'mount/.hpcha/unhealed.server2');

function handleOf(path: string): string {
  const hex = `abcd${fs.lstatSync(onBrick(path)).ino.toString(16).padStart(28, '0')}`;
  return onBrick(`.glusterfs/ab/cd/${hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`);
}

function publish(...paths: readonly string[]): void {
  fs.writeFileSync(list(), paths.map((path) => `${path}\0`).join(''));
}

function run(...scope: readonly string[]) {
  const argv = [
    '--norc',
    '-c',
    programText('glusterfs/restore-handles.sh'),
    'restore',
    `${root}/mount`,
    `${root}/brick`,
    ...scope,
  ];
  const env = {PATH: `${root}/bin:${process.env['PATH']}`};
  const {status, stdout, stderr} = spawnSync('bash', argv, {env, encoding: 'utf8', timeout: 50_000});
  return {status, stdout, stderr};
}

const nothingDone = {status: 0, stdout: '', stderr: ''};

beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'hpcha-handles-'));
  for (const directory of ['brick/.glusterfs/ab/cd', 'mount/.hpcha', 'bin'])
    fs.mkdirSync(join(root, directory), {recursive: true});
  fs.writeFileSync(join(root, 'bin/getfattr'), fakeGetfattr, {mode: 0o755});
  fs.writeFileSync(onBrick(name), '');
});

afterEach(() => fs.rmSync(root, {recursive: true}));

it('links a listed file to its handle once, and leaves no other link behind', () => {
  publish(`/${name}`, '/deleted');
  expect(run()).toMatchObject({status: 0, stdout: expect.stringContaining('restored the missing GFID handle')});
  expect(fs.lstatSync(handleOf(name))).toMatchObject({ino: fs.lstatSync(onBrick(name)).ino, nlink: 2});
  expect(run()).toEqual(nothingDone);
});

it('links a symbolic link itself, and not its target', () => {
  fs.symlinkSync(root, onBrick('link'));
  publish('/link');
  expect(run().status).toBe(0);
  expect(fs.lstatSync(handleOf('link')).ino).toBe(fs.lstatSync(onBrick('link')).ino);
});

it('leaves directories alone', () => {
  fs.mkdirSync(onBrick('work/inner'), {recursive: true});
  publish('/work');
  expect(run()).toEqual(nothingDone);
});

it.each(['/work', '/'])('links the files in the listed directory %s, which only this brick may have', (directory) => {
  const file = join(directory, 'created on a full disk');
  fs.mkdirSync(onBrick('work'));
  fs.writeFileSync(onBrick(file), '');
  publish(directory);
  expect(run().status).toBe(0);
  expect(fs.lstatSync(handleOf(file)).ino).toBe(fs.lstatSync(onBrick(file)).ino);
});

it('finds a file without a handle anywhere on the brick after a full disk, although no list names it', () => {
  fs.mkdirSync(onBrick('work'));
  fs.writeFileSync(onBrick('work/new'), '');
  fs.writeFileSync(onBrick('.glusterfs/health_check'), '');
  expect(run('all').status).toBe(0);
  const links = ['work/new', '.glusterfs/health_check'].map((path) => fs.lstatSync(onBrick(path)).nlink);
  expect(links).toEqual([2, 1]);
});

it('never replaces an existing handle', () => {
  fs.writeFileSync(handleOf(name), 'other');
  publish(`/${name}`);
  expect(run()).toEqual(nothingDone);
  expect(fs.readFileSync(handleOf(name), 'utf8')).toBe('other');
});

it('ignores a list that is out of date, and a path that leaves the brick', () => {
  publish(`/${name}`);
  fs.utimesSync(list(), 1000, 1000);
  expect(run()).toEqual(nothingDone);
  publish('/../bin/getfattr');
  expect(run()).toEqual(nothingDone);
});

it('names the entry and fails if the handle cannot be created', () => {
  fs.rmSync(dirname(handleOf(name)), {recursive: true});
  fs.writeFileSync(dirname(handleOf(name)), '');
  publish(`/${name}`);
  expect(run()).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('could not restore the missing GFID handle'),
  });
});
