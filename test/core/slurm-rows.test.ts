// The rows of Slurm's commands, whatever their values contain and whichever columns the installed version has.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {readEndedJobs} from '../../src/base/core/slurm/accounting.ts';
import {parseRecords, queryRows, splitRows} from '../../src/base/core/slurm/rows.ts';
import {fakeRunner, formatRows, markOf, withRows} from '../support/slurm-runner.ts';

const query = {program: 'squeue', args: [], columns: ['A', 'B'], map: (row: object) => ({...row})} as const;
const seeded = {seed: 94};

it('keeps every row and column, whatever the values contain', async () => {
  const value = fc.string({unit: fc.constantFrom(...'ab|~,:\n 가')}).map((text) => text.trim());
  const property = fc.asyncProperty(fc.array(fc.record({A: value, B: value})), async (rows) => {
    expect((await queryRows(withRows(...rows), query)).rows).toEqual(rows);
  });
  await fc.assert(property, seeded);
});

it('uses a new mark for each query', async () => {
  const marks = new Set<string>();
  const slurm = fakeRunner((_, args) => {
    marks.add(markOf(args));
    return '';
  });
  await Promise.all([queryRows(slurm, query), queryRows(slurm, query)]);
  expect(marks.size).toBe(2);
});

it('drops a partial row only if the runner reports the truncation', async () => {
  const cut = (truncated: boolean) =>
    fakeRunner((_, args) => ({stdout: formatRows(args, [{A: '1'}, {A: '2'}]).slice(0, -5), truncated}));
  expect(await queryRows(cut(true), query)).toEqual({rows: [{A: '1', B: ''}], truncated: true});
  await expect(queryRows(cut(false), query)).rejects.toThrow('unreadable');
});

it('finds the columns of a sacct older than 21.08 once', async () => {
  let calls = 0;
  const slurm = fakeRunner((_, args) => {
    calls += 1;
    return /StdOut|SubmitLine/.test(args.join())
      ? {exitCode: 1, stderr: 'Invalid field requested'}
      : formatRows(args, [{JobID: '4', JobIDRaw: '4', State: 'FAILED', WorkDir: '/w'}]);
  });
  expect(await readEndedJobs(slurm, {days: 1})).toMatchObject([{id: '4', stdout: '/w/slurm-4.out'}]);
  await readEndedJobs(slurm, {days: 1});
  expect(calls).toBe(4);
});

it('reads back any lines of bars and of Key=value', () => {
  const value = fc.stringMatching(/^\w([\w ,:-]{0,12}\w)?$/);
  const property = fc.property(fc.array(fc.record({Name: value, State: value})), (rows) => {
    const lines = (line: (row: (typeof rows)[number]) => string) => rows.map((row) => `${line(row)}\n`).join('');
    const bars = lines(({Name, State}) => `${Name}|${State}`);
    const pairs = lines(({Name, State}) => `Name=${Name} OtherState=x State=${State}`);
    expect(splitRows(bars, ['Name', 'State'])).toEqual(rows);
    expect(parseRecords(pairs, ['Name', 'State'])).toEqual(rows);
  });
  fc.assert(property, seeded);
});
