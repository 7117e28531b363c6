// A directory gets exactly the requested mode, even below a set-group-ID directory.

import {execFileSync, spawnSync} from 'node:child_process';
import {chmodSync, mkdtempSync, rmSync, statSync} from 'node:fs';
import {tmpdir, userInfo} from 'node:os';
import {join} from 'node:path';
import {afterAll, expect, it} from 'vitest';
import {applyOperation} from '../../src/engine/runner/operations/registry.ts';
import {makePermit} from '../../src/engine/runner/permit.ts';
import {FakeCluster, never} from './fake-cluster.ts';

const root = mkdtempSync(join(tmpdir(), 'hpcha-directory-'));
afterAll(() => rmSync(root, {recursive: true}));

it.each(['0755', '0700', '2770'])(
  '%s below a set-group-ID directory, as /usr/local is on older systems',
  async (mode) => {
    chmodSync(root, 0o2775);
    const path = join(root, mode);
    const cluster = new FakeCluster('a');
    const {inspector, writer} = cluster.host('a').connection();
    const here = {
      ...writer,
      run: async ([file, ...words]: readonly [string, ...string[]]) => {
        const ended = spawnSync(file, words, {encoding: 'utf8'});
        return {exitCode: ended.status ?? 1, stdout: ended.stdout, stderr: ended.stderr, truncated: false, tookMs: 1};
      },
    };
    const context = {inspector, secrets: cluster.secrets, writer: here, permit: makePermit('t', 'h')};
    const owner = userInfo().username;
    const group = execFileSync('id', ['-gn'], {encoding: 'utf8'}).trim();
    const operation = {kind: 'directory', path, mode, owner, group} as const;
    await applyOperation(operation, {...context, timeoutMs: 5_000, progress: () => undefined}, never);
    expect((statSync(path).mode & 0o7777).toString(8).padStart(4, '0')).toBe(mode);
  },
);
