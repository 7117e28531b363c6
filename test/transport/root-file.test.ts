// Files written as root are complete or unchanged, private from the first byte, and never passed in an argv.

import {mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir, userInfo} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it} from 'vitest';
import type {Argv} from '../../src/base/core/argv.ts';
import type {ExecRequest, Link} from '../../src/engine/transport/link.ts';
import {LocalLink} from '../../src/engine/transport/local-link.ts';
import {readRootFiles, writeRootFiles} from '../../src/engine/transport/root-files.ts';
import {RootAccess} from '../../src/engine/transport/root-rights.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';

const dir = mkdtempSync(join(tmpdir(), 'hpcha-file-'));
const never = new AbortController().signal;
const me = userInfo();
const group = String(me.gid);
const seen: Argv[] = [];

function rights(change: (request: ExecRequest) => ExecRequest = (request) => request): RootAccess {
  const local = new LocalLink('server1', '127.0.0.1');
  const exec: Link['exec'] = (request, signal) => {
    seen.push(request.argv);
    return local.exec(change(request), signal);
  };
  const link: Link = {
    host: 'server1',
    address: '',
    batchesReads: true,
    user: 'root',
    exec,
    openStream: local.openStream,
    close: local.close,
  };
  return new RootAccess(link, 'none', new SudoPasswords(undefined));
}
const write = (path: string, content: string, mode = '0640', by = rights()): Promise<void> =>
  writeRootFiles(by, 'server1', [{path, content, mode, owner: me.username, group}], never);
const read = async (path: string) => (await readRootFiles(rights(), 'server1', [path], never))[0];

describe('writing a file', () => {
  it('gives it content, mode and owner, and leaves nothing beside it', async () => {
    const path = join(dir, "it's a $file");
    await write(path, 'ä\nline without end');
    expect(readFileSync(path, 'utf8')).toBe('ä\nline without end');
    expect(statSync(path).mode & 0o7777).toBe(0o640);
    await write(path, '', '0600');
    expect(statSync(path)).toMatchObject({size: 0});
    expect(readdirSync(dir)).toEqual(["it's a $file"]);
  });

  it('keeps the old file when only a part of the new one arrives', async () => {
    const path = join(dir, 'kept');
    await write(path, 'old');
    const cut = rights((request) => ({
      ...request,
      ...(request.stdin === undefined ? {} : {stdin: request.stdin.slice(0, 2)}),
    }));
    await expect(write(path, 'new content', '0600', cut)).rejects.toMatchObject({
      code: 'command',
      what: expect.stringContaining('only part of the content'),
    });
    expect(readFileSync(path, 'utf8')).toBe('old');
    expect(readdirSync(dir).filter((name) => name.startsWith('.hpcha'))).toEqual([]);
  });

  it('makes the directories above it, which everybody may read', async () => {
    await write(join(dir, 'new/deep/x'), 'x', '0600');
    expect(statSync(join(dir, 'new/deep')).mode & 0o777).toBe(0o755);
    expect(readFileSync(join(dir, 'new/deep/x'), 'utf8')).toBe('x');
    rmSync(join(dir, 'new'), {recursive: true});
  });

  it('says what is in the way of a directory, which owner is unknown, and that a directory is in the way', async () => {
    writeFileSync(join(dir, 'plain'), '');
    await expect(write(join(dir, 'plain/x'), 'x')).rejects.toMatchObject({
      code: 'command',
      what: expect.stringContaining('plain'),
    });
    const unknown = writeRootFiles(
      rights(),
      'server1',
      [{path: join(dir, 'y'), content: 'x', mode: '0600', owner: 'nobody-here', group}],
      never,
    );
    await expect(unknown).rejects.toMatchObject({what: expect.stringContaining('nobody-here')});
    mkdirSync(join(dir, 'folder'));
    await expect(write(join(dir, 'folder'), 'x')).rejects.toMatchObject({code: 'command'});
    expect(readdirSync(join(dir, 'folder'))).toEqual([]);
  });

  it('never has the content in an argv', async () => {
    seen.length = 0;
    await write(join(dir, 'secret'), 'the-secret-itself');
    expect(seen.length).toBeGreaterThan(0);
    expect(JSON.stringify(seen)).not.toContain('the-secret-itself');
  });
});

describe('several files in one go', () => {
  const folder = join(dir, 'several');
  const of = (name: string, content: string, mode = '0600') => ({
    ...{path: join(folder, name), content, mode, owner: me.username, group},
  });

  it('are written and read with what belongs to each, in the order in which they were named', async () => {
    const files = [of('a', 'ä\n'), of('empty', '', '0644'), of("c's", 'no end', '0755')];
    await writeRootFiles(rights(), 'server1', files, never);
    const paths = [...files.map(({path}) => path), join(folder, 'absent')].reverse();
    const seen = await readRootFiles(rights(), 'server1', paths, never);
    expect(seen.map((file) => file && [file.content, file.mode])).toEqual([
      null,
      ['no end', '755'],
      ['', '644'],
      ['ä\n', '600'],
    ]);
  });

  it('stay all as they were when one of them cannot be written, or when not everything arrives', async () => {
    await writeRootFiles(rights(), 'server1', [of('a', 'old')], never);
    const stranger = {...of('b', 'new'), owner: 'nobody-here'};
    await expect(writeRootFiles(rights(), 'server1', [of('a', 'new'), stranger], never)).rejects.toMatchObject({
      what: expect.stringContaining('nobody-here'),
    });
    const cut = rights((request) => ({...request, stdin: request.stdin?.slice(0, -3) ?? ''}));
    await expect(writeRootFiles(cut, 'server1', [of('a', 'new')], never)).rejects.toMatchObject({
      what: expect.stringContaining('only part of the content'),
    });
    expect(readFileSync(join(folder, 'a'), 'utf8')).toBe('old');
    expect(readdirSync(folder).filter((name) => name.startsWith('.hpcha'))).toEqual([]);
    rmSync(folder, {recursive: true});
  });
});

describe('reading a file', () => {
  it('gives its content as it is, escapes included, with mode and owner', async () => {
    const path = join(dir, 'raw');
    const content = 'a\x1b[31m\r\n\n';
    writeFileSync(path, content, {mode: 0o600});
    expect(await read(path)).toMatchObject({
      content,
      mode: '600',
      owner: me.username,
    });
  });

  it('null for a file that is not there, also behind a dangling link', async () => {
    expect(await read(join(dir, 'absent'))).toBeNull();
    symlinkSync('/nonexistent', join(dir, 'dangling'));
    expect(await read(join(dir, 'dangling'))).toBeNull();
  });

  it('an error for a directory and for a file that is too long, never a part of it', async () => {
    await expect(read(dir)).rejects.toMatchObject({
      what: expect.stringContaining('is not a regular file'),
    });
    writeFileSync(join(dir, 'long'), 'x'.repeat(1024 * 1024));
    await expect(read(join(dir, 'long'))).rejects.toMatchObject({
      what: expect.stringContaining('is larger than'),
    });
  });
});
