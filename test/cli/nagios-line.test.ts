// `status --format nagios` follows the conventions of monitoring plugins.

import {expect, it} from 'vitest';
import {judge} from '../../src/engine/monitor/judge.ts';
import {nagiosLine} from '../../src/terminal/cli/nagios-line.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {configOf, galera, healthy, seen, withHost} from '../probes/support/readings.ts';
import {fakeIo} from './fake-io.ts';

const config = configOf();
const judged = (snapshot) => judge({snapshot, config, history: []});
const pluginLine = /^HPCHA (OK|WARNING|CRITICAL|UNKNOWN) - [^|\n]+ \|( \w+=-?\d+(;\d*){0,4})+\n$/;

it('a healthy cluster is OK, with the fault tolerance of each service as performance data', () => {
  const line = nagiosLine(judged(healthy(config)), 'en');
  expect(line).toMatch(pluginLine);
  expect(line).toMatch(/^HPCHA OK - test: no problems found \| problems=0;;;0 controllers=3;;;0;3 .*mariadb=1/);
});

it.each(['en', 'ko'] as const)('a failure is one line in %s that fits into an NRPE packet', (language) => {
  const down = Object.fromEntries(['server1', 'server2', 'server3'].map((host) => [host, seen(galera(config, null))]));
  const judgement = {...judged(withHost(healthy(config), 'mariadb', down)), cluster: 'a|b\nc'};
  const line = nagiosLine({...judgement, findings: Array(30).fill(judgement.findings).flat()}, language);
  expect(line).toMatch(pluginLine);
  expect(line).toMatch(/^HPCHA CRITICAL - a\/b c: GaleraAllDown: /);
  expect(Buffer.byteLength(line)).toBeLessThan(1024);
});

it.each([
  ['status --format nagios --config /nonexistent.yaml', /file not found/],
  ['status --format=nagios --no-such-option', /no-such-option/],
  ['status --format nagios --json', /--json/],
  ['status --format nagios --watch', /--watch/],
])('the error of %s is UNKNOWN on standard output, with the exit code 3', async (words, cause) => {
  const io = fakeIo();
  expect(await runProgram(words.split(' '), io)).toBe(3);
  expect(io.out()).toMatch(/^HPCHA UNKNOWN - [^|\n]+\n$/);
  expect(io.out()).toMatch(cause);
});
