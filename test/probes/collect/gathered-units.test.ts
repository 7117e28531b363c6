// Concurrent unit queries become one systemctl command, and each caller gets its own units.

import {describe, expect, it} from 'vitest';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import type {HostReader} from '../../../src/engine/transport/host.ts';
import {defineCommand} from '../../../src/probes/read-kit.ts';
import {gatherUnits} from '../../../src/probes/unit-batching.ts';
import {parseUnitShow, unitShowCommand} from '../../../src/probes/units.ts';

const one = unitShowCommand('one', ['a.service', 'b.service']);
const two = unitShowCommand('two', ['b.service', 'c.service']);
const other = defineCommand('other', ['date']);
const signal = new AbortController().signal;

function readerThat(answer: (look: ReadCommand) => string, asked: string[]): HostReader {
  const output = (look: ReadCommand) => ({exitCode: 0, stdout: answer(look), stderr: '', tookMs: 1, truncated: false});
  const refuse = async () => Promise.reject(new Error('not asked here'));
  return {
    host: 'server1',
    address: 'server1',
    read: async (look) => output(look),
    readAll: async (looks) => {
      asked.push(looks.map((look) => look.argv.slice(look.argv.indexOf('--') + 1).join(' ')).join(' | '));
      return looks.map((look) => ({kind: 'output', command: look, output: output(look)}));
    },
    query: refuse,
    redis: refuse,
    ping: refuse,
  };
}

const states: Readonly<Record<string, string>> = {
  'a.service': 'active',
  'b.service': 'failed',
  'c.service': 'inactive',
};

function show(look: ReadCommand): string {
  const units = look.argv.slice(look.argv.indexOf('--') + 1);
  return units.map((unit) => `Id=${unit}\nLoadState=loaded\nActiveState=${states[unit] ?? 'x'}\n`).join('\n');
}

describe('concurrent unit queries', () => {
  it('become one command, and each gets its own units in its own order', async () => {
    const asked: string[] = [];
    const reader = gatherUnits(readerThat(show, asked), signal);
    const [first, second] = await Promise.all([reader.readAll([one, other], signal), reader.readAll([two], signal)]);
    expect(asked.sort()).toEqual(['a.service b.service c.service', 'date']);
    const states = [first[0], second[0]].map((result) =>
      result?.kind === 'output'
        ? [
            ...parseUnitShow(
              result.output.stdout,
              result.command === one ? ['a.service', 'b.service'] : ['b.service', 'c.service'],
              'server1',
            ).values(),
          ].map((unit) => unit.active)
        : 'none',
    );
    expect(states).toEqual([
      ['active', 'failed'],
      ['failed', 'inactive'],
    ]);
    expect(first.map((result) => result.command.name)).toEqual(['one', 'other']);
  });

  it('all fail if the output has the wrong number of units', async () => {
    const reader = gatherUnits(
      readerThat(() => 'Id=a.service\nActiveState=active\n', []),
      signal,
    );
    const [result] = await reader.readAll([one], signal);
    expect(result).toMatchObject({kind: 'error', error: {code: 'parse'}});
  });
});
