// The `config` commands: exit codes, file permissions, the position of options, and no overwriting.

import {chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {parseDocument} from 'yaml';
import {loadConfig} from '../../src/engine/config/load.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {referenceSample} from '../config/reference-sample.ts';
import {fakeIo} from './fake-io.ts';

let directory = '';
let file = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'hpcha-cli-'));
  file = join(directory, 'cluster.yaml');
});
afterEach(() => rmSync(directory, {recursive: true, force: true}));

async function run(...argv: string[]): Promise<{code: number; out: string; err: string}> {
  const io = fakeIo({cwd: directory});
  const code = await runProgram(argv, io);
  return {code, out: io.out(), err: io.err()};
}

describe('a new file with edits', () => {
  it('refuses to remove one of three controllers with one message that names the alternatives', async () => {
    await run('config', 'init', file);
    const {config} = await loadConfig(file, {});
    const last = config.nodes.controllers.at(-1)?.hostname ?? '';
    const {code, err} = await run('node', 'remove', last, '--dry-run', '--config', file);
    expect(code).toBe(77);
    expect(err).toMatch(/three controllers.*node replace.*node add/s);
    expect(err).not.toContain('replica_count');
  });

  it('warns about Slurm accounts in config check, and keeps that warning from everyday commands', async () => {
    await run('config', 'init', file);
    const document = parseDocument(readFileSync(file, 'utf8'));
    document.setIn(['slurm', 'accounts'], {physics: {limits: {MaxJobs: 9}}});
    writeFileSync(file, String(document));
    expect((await run('config', 'check', '--config', file)).err).toContain('AccountingStorageEnforce');
    expect(await loadConfig(file, {})).toMatchObject({warnings: [], setupWarnings: [{key: 'slurm.accounts'}]});
  });
});

describe('config init', () => {
  it('writes a file of mode 0600 that config check accepts', async () => {
    expect((await run('config', 'init', file)).code).toBe(0);
    expect(statSync(file).mode & 0o777).toBe(0o600);
    const checked = await run('config', 'check', '--config', file);
    expect(checked).toMatchObject({code: 0, err: ''});
    expect(checked.out).toContain('3 controllers, 1 compute node, VIP 192.168.1.100');
  });

  it('gives every file secrets of its own', async () => {
    const other = join(directory, 'other.yaml');
    await run('config', 'init', file);
    await run('config', 'init', other);
    const secrets = [file, other].flatMap((path) =>
      readFileSync(path, 'utf8').match(/(?<=(PASSWORD|SECRET|KEY): ").*(?=")/g),
    );
    expect(new Set(secrets).size).toBe(14);
    for (const secret of secrets) expect(secret).toMatch(/^[\w-]{24}$/);
  });

  it('writes Korean comments and a Korean confirmation with --lang ko', async () => {
    expect((await run('config', 'init', file, '--lang', 'ko')).out).toContain('모드 0600으로 생성했습니다');
    expect(readFileSync(file, 'utf8')).toMatch(/^# hpcha-tui 설정 파일/);
    expect(await run('config', 'check', '--config', file)).toMatchObject({code: 0, err: ''});
  });

  it('never overwrites', async () => {
    writeFileSync(file, 'mine');
    const again = await run('config', 'init', file);
    expect(again.code).toBe(77);
    expect(again.err).toContain('nothing was changed');
    expect(readFileSync(file, 'utf8')).toBe('mine');
  });
});

describe('config check', () => {
  it('exits 78 and names the file when there is none, and where to get one', async () => {
    const result = await run('config', 'check', '--config', file);
    expect(result.code).toBe(78);
    expect(result.err).toContain(`${file}: file not found`);
    expect(result.err).toContain('config init');
  });

  it('looks in the working directory first when no file is named', async () => {
    expect((await run('config', 'check')).err).toContain(join(directory, 'my_multihead_cluster.yaml'));
  });

  it('refuses a file that others can read, with the chmod to run', async () => {
    await run('config', 'init', file);
    chmodSync(file, 0o644);
    const result = await run('config', 'check', '--config', file);
    expect(result.code).toBe(78);
    expect(result.err).toContain(`chmod 600 ${file}`);
  });

  it('reports all errors of the legacy README’s sample at once', async () => {
    writeFileSync(file, referenceSample, {mode: 0o600});
    const result = await run('config', 'check', '--config', file);
    expect(result.code).toBe(78);
    for (const word of [
      'DB_ROOT_PASSWORD',
      'REDIS_PASSWORD',
      'SESSION_SECRET',
      'JWT_SECRET',
      '3 bricks require 3 controllers',
    ]) {
      expect(result.err).toContain(word);
    }
  });

  it('accepts options before and after the command', async () => {
    await run('config', 'init', file);
    expect((await run('--config', file, 'config', 'check', '--json')).code).toBe(0);
    const parsed: unknown = JSON.parse((await run('--json', 'config', 'check', '--config', file)).out);
    expect(parsed).toMatchObject({schema: 1, valid: true});
  });

  it('reports errors as JSON with --json', async () => {
    const parsed: unknown = JSON.parse((await run('config', 'check', '--json', '--config', file)).out);
    expect(parsed).toMatchObject({schema: 1, exitCode: 78, error: {code: 'config', where: file}});
  });
});

describe('an invalid command line', () => {
  it.each([
    [['stauts'], 'unknown command'],
    [['--nonsense'], 'unknown option'],
    [['config', 'chekc'], 'unknown command'],
    [['--timeout', 'soon', 'version'], 'expected seconds'],
    [['--lang', 'fr', 'version'], 'Allowed choices are en, ko'],
  ])('%j exits 64 and says what is wrong', async (argv, words) => {
    const result = await run(...argv);
    expect(result.code).toBe(64);
    expect(result.err).toContain(words);
  });

  it('config schema prints a JSON schema that knows the README’s keys', async () => {
    const schema: unknown = JSON.parse((await run('config', 'schema')).out);
    expect(JSON.stringify(schema)).toContain('vip_owner');
  });
});
