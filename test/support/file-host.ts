// A fake host that has only files. It runs the real `grep` on a scratch directory that stands for its root.

import {spawnSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {onTestFinished} from 'vitest';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import type {HostReader, Output} from '../../src/engine/transport/host.ts';

/** A file whose content is `-> PATH` becomes a symbolic link. */
export function fileHost(
  files: Readonly<Record<string, string>>,
  names: Readonly<Record<string, string>> = {},
): HostReader {
  const root = mkdtempSync(join(tmpdir(), 'hpcha-files-'));
  onTestFinished(() => rmSync(root, {recursive: true}));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(root + path), {recursive: true});
    if (text.startsWith('-> ')) symlinkSync(root + text.slice(3), root + path);
    else writeFileSync(root + path, text);
  }
  const answer = ({argv: [program, ...words]}: ReadCommand): Output => {
    const rest = {stderr: '', tookMs: 1, truncated: false};
    const address = names[words.at(-1) ?? ''];
    if (program === 'getent')
      return address === undefined
        ? {...rest, exitCode: 2, stdout: ''}
        : {...rest, exitCode: 0, stdout: `${address}  STREAM x\n`};
    const run = spawnSync(
      program,
      words.map((word) => (word.startsWith('/') ? root + word : word)),
      {encoding: 'utf8'},
    );
    return {...rest, exitCode: run.status ?? 255, stdout: run.stdout.replaceAll(root, '')};
  };
  const refuse = (): never => {
    throw new Error('this host has files only');
  };
  return {
    host: 'server1',
    address: '10.77.1.101',
    read: async (look) => answer(look),
    readAll: async (looks) => looks.map((look) => ({kind: 'output', command: look, output: answer(look)})),
    query: refuse,
    redis: refuse,
    ping: refuse,
  };
}
