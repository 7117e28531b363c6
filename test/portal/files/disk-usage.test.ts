// The disk usage of a user's directory is bounded, and says so whenever it is not complete.

import {execFileSync} from 'node:child_process';
import {linkSync, mkdirSync, symlinkSync, truncateSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import {makeRegisterFiles} from '../../../src/portal/files/register-files.ts';
import {measureUsage} from '../../../src/portal/helpers/user/files/measure-usage.ts';
import {asRoot, makeHelpedService, type Who} from '../support/helped-service.ts';
import {makeStorage} from './support.ts';

describe('the measurement', () => {
  const {place, mount, remove} = makeStorage();
  const outside = makeStorage();
  const generous = {ms: 600_000, entries: 7, depth: 3};

  beforeAll(() => {
    mkdirSync(`${mount}/a/b`, {recursive: true});
    writeFileSync(`${mount}/a/b/data`, Buffer.alloc(100_000, 1));
    linkSync(`${mount}/a/b/data`, `${mount}/second-name`);
    writeFileSync(Buffer.from(`${mount}/not-utf8-\xff`, 'latin1'), Buffer.alloc(20_000, 1));
    writeFileSync(`${mount}/sparse`, '');
    truncateSync(`${mount}/sparse`, 2 ** 30);
    writeFileSync(`${outside.mount}/large`, Buffer.alloc(500_000, 1));
    symlinkSync(outside.mount, `${mount}/link`);
  });
  afterAll(() => {
    remove();
    outside.remove();
  });

  it('equals that of du with hard links, sparse files and symlinks, if it just fits its limits', async () => {
    const bytes = Number.parseInt(execFileSync('du', ['-sB1', mount], {encoding: 'utf8'}), 10);
    expect(await measureUsage(place, generous)).toMatchObject({path: mount, bytes, entries: 7, incomplete: null});
  });

  it("is taken from the controller's record with the quota, without a walk", async () => {
    const own = {path: mount, bytes: 95, entries: 3, quotaBytes: 100, enforcedBytes: 100, measuredAt: 0};
    const record = {directories: [{...own, path: outside.mount, bytes: 1}, own]};
    expect(await measureUsage(place, {...generous, ms: 0}, record)).toMatchObject({
      bytes: 95,
      quotaBytes: 100,
      incomplete: null,
      measuredAt: '1970-01-01T00:00:00.000Z',
    });
  });

  it.each([
    [{entries: 6}, 6],
    [{depth: 2}, 6],
    [{ms: 0}, 0],
  ])('is incomplete beyond the limit %j', async (limit, entries) => {
    expect(await measureUsage(place, {...generous, ...limit})).toMatchObject({entries, incomplete: 'too-large'});
  });
});

it.runIf(asRoot)(
  'the route measures as each user, reports what they cannot read, and reuses its result',
  async () => {
    const at = await makeHelpedService('files', makeRegisterFiles);
    onTestFinished(at.close);
    const get = async (who: Who, path: string) =>
      (await at.service.app.inject({url: `/api/files/${path}`, headers: await at.headers(who)})).json();
    await get('alice', 'roots');
    mkdirSync(`${at.home('alice')}/of-root`, {mode: 0o700});
    writeFileSync(`${at.home('alice')}/of-root/hidden`, 'x');
    const first = await get('alice', 'usage');
    expect(first).toMatchObject({path: at.home('alice'), entries: 1, incomplete: 'unreadable'});
    expect(first.volume.totalBytes).toBeGreaterThan(0);
    expect(await get('bob', 'usage')).toMatchObject({path: at.home('bob'), entries: 0, incomplete: null});
    writeFileSync(`${at.home('alice')}/new`, 'x');
    expect(await get('alice', 'usage')).toEqual(first);
  },
  240_000,
);
