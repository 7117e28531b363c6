// Memory and time as people type them, in sbatch's words.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {toSlurmMemory, toSlurmTime} from '../src/base/core/slurm-units.ts';

const few = {seed: 18, numRuns: 200};

describe('memory', () => {
  it.each([
    ['4GB', '4G'],
    ['4 gb', '4G'],
    ['4GiB', '4G'],
    ['512m', '512M'],
    ['1.5G', '1536M'],
    ['4096', '4096'],
    ['2T', '2T'],
    ['much', 'much'],
    ['4X', '4X'],
    ['', ''],
  ])('%s is %s', (typed, word) => expect(toSlurmMemory(typed)).toBe(word));

  it('is the same when it is read again, as the service and its helper do', () => {
    const typed = fc.tuple(fc.nat(999_999), fc.constantFrom('', 'k', 'MB', 'g', 'TiB', ' GB'));
    fc.assert(
      fc.property(typed, ([amount, unit]) => {
        const once = toSlurmMemory(`${amount}${unit}`);
        expect(once).toMatch(/^\d+[KMGT]?$/);
        expect(toSlurmMemory(once)).toBe(once);
      }),
      few,
    );
  });
});

describe('time', () => {
  it.each([
    ['1h', '1:00:00'],
    ['90m', '1:30:00'],
    ['1h30m', '1:30:00'],
    ['1 hour', '1:00:00'],
    ['2 days', '2-00:00:00'],
    ['1d12h', '1-12:00:00'],
    ['45s', '0:00:45'],
    ['1.5h', '1:30:00'],
    ['2시간 30분', '2:30:00'],
    // Slurm's own words stay: minutes alone, and its colons.
    ['30', '30'],
    ['1:00:00', '1:00:00'],
    ['2-12', '2-12'],
    // No limit at all is nothing that somebody types as a length.
    ['0h', '0h'],
    ['', ''],
    ['soon', 'soon'],
  ])('%s is %s', (typed, word) => expect(toSlurmTime(typed)).toBe(word));

  it('keeps its length, whatever its parts', () => {
    const part = fc.nat(99);
    fc.assert(
      fc.property(part, part, part, part, (d, h, m, s) => {
        const total = d * 86_400 + h * 3600 + m * 60 + s;
        fc.pre(total > 0);
        const word = toSlurmTime(`${d}d${h}h${m}m${s}s`);
        const [, days = '0', hours = 0, minutes = 0, seconds = 0] = /^(?:(\d+)-)?(\d+):(\d\d):(\d\d)$/.exec(word) ?? [];
        expect(Number(days) * 86_400 + Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)).toBe(total);
      }),
      few,
    );
  });
});
