// The final reading of a campaign's unsynced logs.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {programText} from '../../../src/assets.ts';

it('finds an append that follows the start of a line which a full volume has cut off', () => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-unsynced-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const line = (key: string) => `${key.padEnd(99)}\n`;
  writeFileSync(join(directory, 'log-node001'), line('chaos-1') + line('chaos-2').slice(0, 50) + line('chaos-3'));
  const script = `${programText('lab/chaos-data.sh')}\nread_unsynced "$1"`;
  const output = execFileSync('bash', ['-c', script, 'read', directory], {encoding: 'utf8'});
  expect(output.match(/^key .*/gm)).toEqual(['key chaos-1', 'key chaos-2', 'key chaos-3']);
});
