// `replay` refuses a file that is too large for a recording, and names the limit.

import {mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {gunzipSync, gzipSync} from 'node:zlib';
import {expect, it, onTestFinished} from 'vitest';
import {readRecording} from '../../../src/terminal/cli/read-recording.ts';

const example = readFileSync(new URL('../../../examples/failover.hpcha', import.meta.url));
const [head] = String(gunzipSync(example)).split('\n', 1);

function fileWith(content: Buffer | string): string {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-large-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  writeFileSync(join(directory, 'a.hpcha'), content);
  return join(directory, 'a.hpcha');
}

it('a small gzip file with too many lines is refused before they are parsed', async () => {
  const file = fileWith(gzipSync(head + '\n'.repeat(1_000_001)));
  await expect(readRecording(file)).rejects.toThrow(/limit is 1000000 lines/);
});

it('a file of 1 GiB is refused by its size', async () => {
  const file = fileWith('');
  truncateSync(file, 2 ** 30);
  await expect(readRecording(file)).rejects.toThrow(/limit is 512 MiB/);
});
