// Shell completion offers commands, options and the cluster's hosts, and never executes the line.

import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hpcha-completion-'));
  expect(await runProgram(['config', 'init', join(folder, 'cluster.yaml')], fakeIo())).toBe(0);
});

afterAll(() => rmSync(folder, {recursive: true, force: true}));

async function after(words: readonly string[], file = 'cluster.yaml'): Promise<readonly string[]> {
  const io = fakeIo();
  expect(await runProgram(['__complete', '--', '--config', join(folder, file), ...words], io)).toBe(0);
  expect(io.err()).toBe('');
  return io.out().split('\n').slice(0, -1);
}

describe('the completion candidates', () => {
  it.each([
    [['sto'], ['stop']],
    [['stop', '--ser'], ['--service']],
    [['stop', '--service', 'we'], ['web']],
    [['stop', '--service', '=', 're'], ['redis']],
    [
      ['start', '--phase', ''],
      ['0', '1', '2', '3', '4', '5', '6', '7'],
    ],
    [
      ['can-stop', ''],
      ['server1', 'server2', 'server3'],
    ],
    [
      ['maintenance', ''],
      ['on', 'off'],
    ],
    [['maintenance', '--hours', '2', 'on', 'server3'], ['server3']],
    [
      ['drill', 'run', 'D2'],
      ['D20', 'D21', 'D23'],
    ],
    [
      ['failover-vip', '--to', 'server'],
      ['server1', 'server2', 'server3'],
    ],
    [
      ['lab', 'power'],
      ['poweroff', 'poweron'],
    ],
    [
      ['completion', ''],
      ['bash', 'zsh', 'fish'],
    ],
    [['no-such-command', ''], []],
  ])('after %j: %j', async (words, expected) => {
    expect(await after(words)).toEqual(expected);
  });

  it('offers no host names and prints no error if the file cannot be read', async () => {
    writeFileSync(join(folder, 'broken.yaml'), 'nodes: [');
    expect(await after(['can-stop', 's'], 'broken.yaml')).toEqual([]);
  });
});

describe('the script for bash', () => {
  it('passes the arguments on, completes the last one, and executes no part of the line', async () => {
    const io = fakeIo();
    expect(await runProgram(['completion', 'bash'], io)).toBe(0);
    const harm = join(folder, 'harm');
    // A stand-in for the program, which prints the arguments that it received.
    const played = `hpcha-tui() { printf '%s\\n' "$@"; }`;
    const line = `COMP_WORDS=(hpcha-tui can-stop '$(touch ${harm})' ''); COMP_CWORD=3; _hpcha_tui; printf '%s\\n' "\${COMPREPLY[@]}"`;
    const said = execFileSync('bash', ['-c', `${io.out()}\n${played}\n${line}`], {encoding: 'utf8'});
    expect(said.split('\n').slice(0, 4)).toEqual(['__complete', '--', 'can-stop', `$(touch ${harm})`]);
    expect(existsSync(harm)).toBe(false);
  });
});
