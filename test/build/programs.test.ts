// Every program that is sent to a host passes its interpreter's syntax check.

import {spawnSync} from 'node:child_process';
import {globSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {agentProgram} from '../../src/engine/transport/agent-protocol.ts';

it.each(globSync('*/*.sh', {cwd: join(import.meta.dirname, '../../programs')}))('%s', (name) => {
  const shell = readFileSync(join(import.meta.dirname, '../../programs', name), 'utf8').includes('needs bash')
    ? 'bash'
    : 'sh';
  expect(spawnSync(shell, ['-n'], {input: programText(name), encoding: 'utf8'}).stderr).toBe('');
});

it('the agent’s boot line is one line and runs the program from stdin', () => {
  expect(programText('agent/boot.pl')).not.toContain('\n');
  expect(
    spawnSync('perl', ['-e', programText('agent/boot.pl'), '9'], {input: 'print 6*7', encoding: 'utf8'}).stdout,
  ).toBe('42');
});

it('the agent compiles together with its built-ins', () => {
  expect(String(agentProgram)).toContain('sub read_file');
  expect(spawnSync('perl', ['-c'], {input: agentProgram}).status).toBe(0);
});
