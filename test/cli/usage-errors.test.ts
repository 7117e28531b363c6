// Commands that are given wrong or missing input say what is wrong and what to do, without contacting any host.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

const directory = mkdtempSync(join(tmpdir(), 'hpcha-usage-'));
const file = join(directory, 'my_multihead_cluster.yaml');
writeFileSync(file, templateText('config/my_multihead_cluster.yaml').replaceAll('change-me', 'p-own'), {mode: 0o600});
afterAll(() => rmSync(directory, {recursive: true}));

async function errorOutput(args: readonly string[]): Promise<string> {
  const io = fakeIo({cwd: directory, env: {HOME: directory, XDG_STATE_HOME: directory}});
  expect(await runProgram(args, io)).not.toBe(0);
  return io.err();
}

it.each([
  ['node add gpu01', /missing required option: --address, --like\n.*node add 'gpu01' --address IP --like node001/],
  ['logs --since 3d', /invalid value for --since: 3d\n.*the maximum is 1d/],
  ['incidents show last --local', /no incidents have been recorded\n.*by an open console/],
  ['incidents show last --local --lang ko', /^오류: incidents: 기록된 장애가 없습니다\n/],
  ['runs show --lang ko', /^오류: runs: [^a-z]+\n/],
  ['drill report', /no drill has been run from this host yet\n {2}do: hpcha-tui drill list/],
  ['config get network.vpi', /unknown configuration key network\.vpi\n.*"network\.vip"\? \(valid keys here: vip, /],
  ['config get nope.deeper', /valid keys here: cluster, /],
])('%s explains the mistake', async (line, expected) => {
  expect(await errorOutput(line.split(' '))).toMatch(expected);
});

it('replay of another kind of file says that it is not a recording', async () => {
  expect(await errorOutput(['replay', file])).toContain('not a recording file');
});
