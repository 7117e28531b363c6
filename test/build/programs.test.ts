// Every program that is sent to machines can be read by its interpreter.

import {spawnSync} from 'node:child_process';
import {globSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {agentProgram} from '../../src/transport/agent-protocol.ts';

it.each(globSync('*/*.sh', {cwd: join(import.meta.dirname, '../../programs')}))('%s', (name) => {
  const shell = readFileSync(join(import.meta.dirname, '../../programs', name), 'utf8').includes('It needs bash')
    ? 'bash'
    : 'sh';
  expect(spawnSync(shell, ['-n'], {input: programText(name), encoding: 'utf8'}).stderr).toBe('');
});

it('the line that starts the agent', () => {
  expect(programText('agent/boot.pl')).not.toContain('\n');
  expect(
    spawnSync('perl', ['-e', programText('agent/boot.pl'), '9'], {input: 'print 6*7', encoding: 'utf8'}).stdout,
  ).toBe('42');
});

it('the agent, with its own answers', () => {
  expect(String(agentProgram)).toContain('sub read_file');
  expect(spawnSync('perl', ['-c'], {input: agentProgram}).status).toBe(0);
});
