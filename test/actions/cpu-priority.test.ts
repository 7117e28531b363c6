// test/long/cpu-priority.test.ts measures these settings on a real kernel.

import {globSync, readFileSync} from 'node:fs';
import {expect, it} from 'vitest';
import {cpuPriority} from '../../src/actions/cpu-priority.ts';

it.each([
  [-20, 10_000],
  [-10, 1000],
  [0, 100],
  [5, 32],
  [19, 1],
])('the nice value %i has the weight %i, which systemd accepts', (nice, weight) => {
  expect(cpuPriority(nice)).toBe(`Nice=${nice}\nCPUWeight=${weight}`);
});

it('no template sets a nice value without its weight', () => {
  const templates = globSync('templates/**/*.eta');
  expect(templates).toContain('templates/mariadb/unit.conf.eta');
  expect(templates.filter((file) => /^Nice=/m.test(readFileSync(file, 'utf8')))).toEqual([]);
});
