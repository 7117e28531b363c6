// The period of a report, and the sums of sacct's lines.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {periodBoundaries} from '../../src/engine/report/period.ts';
import {figuresOf, MonthUsage} from '../../src/engine/report/usage.ts';

const hour = 3600;
const origin = 1_800_000_000;

function figures(fromHour: number, untilHour: number, ...lines: string[]) {
  const usage = new MonthUsage({name: 'month', from: origin + fromHour * hour, until: origin + untilHour * hour});
  for (const line of lines) usage.add(line);
  return figuresOf(usage.rows());
}

const line = (eligible: number, start: number, end: number | 'Unknown', rest = '00:00:00|00:00:00|') =>
  `1|physics|kim|billing=8,cpu=4,gres/gpu:a100=2,gres/gpu=2,mem=8G|${origin + eligible * hour}|${origin + start * hour}|${end === 'Unknown' ? end : origin + end * hour}|${rest}`;

describe('usage', () => {
  it('has the hours, the wait and the efficiency of a job, and does not count its steps again', () => {
    const job = line(1, 2, 4, '00:00:00|02:00:00|480');
    expect(figures(0, 10, job, job.replace('1|', '1.batch|'))).toEqual({
      ...{jobs: 1, cpuHours: 8, gpuHours: 4, meanWaitMinutes: 60, longestWaitMinutes: 60},
      ...{cpuEfficiencyPercent: 25, timeLimitUsedPercent: 25, licenseHours: {}, cost: null},
    });
  });

  it('charges a running job until the end of the period, and a suspended one without its pause', () => {
    expect(figures(0, 10, line(0, 8, 'Unknown'))).toMatchObject({cpuHours: 8, cpuEfficiencyPercent: null});
    expect(figures(0, 10, line(0, 0, 4, '01:00:00|00:00:00|UNLIMITED'))).toMatchObject({
      cpuHours: 12,
      timeLimitUsedPercent: null,
    });
  });

  it('ignores a job that never started', () => {
    expect(
      figures(
        0,
        10,
        `2|a|kim||${origin}|None|${origin + 5}|00:00:00|00:00:00|5`,
        `3|a|kim||${origin}|${origin + 5}|${origin + 5}|00:00:00|00:00:00|5`,
      ).jobs,
    ).toBe(0);
  });

  it('rejects a truncated line instead of reporting too little', () => {
    expect(() => figures(0, 10, '1|physics|kim|cpu=4')).toThrow('cannot be parsed');
  });

  it('adds up to the same totals wherever the period is divided', () => {
    const jobs = fc.array(fc.tuple(fc.nat(20), fc.nat(10)).map(([start, length]) => line(0, start, start + length)));
    fc.assert(
      fc.property(jobs, fc.integer({min: 1, max: 19}), (lines, cut) => {
        const [whole, first, second] = [
          figures(0, 20, ...lines),
          figures(0, cut, ...lines),
          figures(cut, 20, ...lines),
        ];
        expect([first.jobs + second.jobs, first.cpuHours + second.cpuHours]).toEqual([whole.jobs, whole.cpuHours]);
      }),
      {seed: 40},
    );
  });
});

describe('the period', () => {
  const now = '2027-02-10T12:30:00';
  const days = (options) => periodBoundaries(options, now).map((time) => time.replace('T00:00:00', ''));

  it.each([
    [{}, ['2026-12-01', '2027-01-01', '2027-02-01', now]],
    [{from: '2026-11', to: '2026-12'}, ['2026-11-01', '2026-12-01', '2027-01-01']],
    [{from: '2027-01-30', to: '2027-02-01'}, ['2027-01-30', '2027-02-01', '2027-02-02']],
    [{from: '2027-02-10 09:00', to: '2030-01'}, ['2027-02-10T09:00:00', now]],
    [{to: '2026-03'}, ['2026-01-01', '2026-02-01', '2026-03-01', '2026-04-01']],
  ])('%j is divided at the start of each month', (options, expected) => expect(days(options)).toEqual(expected));

  it('refuses a date before 1970 for its age, and not as a wrong date', () => {
    expect(() => days({from: '1527-01'})).toThrow('--from 1527-01 is before 1970');
    expect(() => days({from: '1999-01'})).toThrow('must not exceed 120 months');
  });

  it.each([
    {from: '2027-02-30'},
    {from: '2027-13'},
    {to: 'june'},
    {from: '2028-01'},
    {from: '2027-01', to: '2026-01'},
    {from: '2001-01'},
  ])('%j is a usage error', (options) => expect(() => days(options)).toThrow(expect.objectContaining({code: 'usage'})));
});
