// Every job ID that Slurm prints is parsed, covers the right tasks, and is converted to a form that Slurm's commands
// accept.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
  belongsTo,
  isHeld,
  jobToControl,
  jobToQuery,
  parseJobId,
  type SlurmJobId,
  taskCount,
  tasksToQuery,
} from '../../src/base/core/slurm-job.ts';

const given = {seed: 18, numRuns: 300};

function parsed(text: string): SlurmJobId {
  const id = parseJobId(text);
  if (id === null) throw new Error(`not understood: ${text}`);
  return id;
}

/** Tasks as slurmctld writes them: ranges, or one range with a step width (xlate_array_task_str). */
function listOf(tasks: readonly number[]): string {
  const [first = 0, second = 0] = tasks;
  const last = tasks.at(-1) ?? first;
  const step = second - first;
  if (tasks.length > 5 && last - first > 10 && step > 1 && tasks.every((task, n) => task === first + n * step))
    return `${first}-${last}:${step}`;
  const ranges: [number, number][] = [];
  for (const task of tasks) {
    const before = ranges.at(-1);
    if (before !== undefined && before[1] === task - 1) before[1] = task;
    else ranges.push([task, task]);
  }
  return ranges.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(',');
}

const job = fc.integer({min: 1, max: 2 ** 31 - 1});
const scattered = fc
  .uniqueArray(fc.integer({min: 0, max: 4_000_000}), {minLength: 1, maxLength: 60})
  .map((tasks) => tasks.sort((a, b) => a - b));
const stepped = fc
  .record({first: fc.nat(5000), step: fc.integer({min: 2, max: 50}), count: fc.integer({min: 6, max: 60})})
  .map(({first, step, count}) => Array.from({length: count}, (_, n) => first + n * step));
const limit = fc.option(fc.integer({min: 1, max: 9999}), {nil: null});

/** Tasks that a list for scancel names. */
function tasksIn(order: string): readonly number[] {
  const list = /_\[(.*)\]$/.exec(order)?.[1] ?? '';
  return list.split(',').flatMap((entry) => {
    const [from = 0, to = from] = entry.split('-').map(Number);
    return Array.from({length: to - from + 1}, (_, n) => from + n);
  });
}

describe('a waiting array', () => {
  it('stands for its tasks, whatever their step width and limit', () => {
    const whole = fc.property(job, fc.oneof(scattered, stepped), limit, (number, tasks, most) => {
      const id = parsed(`${number}_[${listOf(tasks)}${most === null ? '' : `%${most}`}]`);
      const order = jobToControl(id) ?? '';
      expect(tasksIn(order)).toEqual(tasks);
      // scontrol of 20.11 takes no other characters.
      expect(order).toMatch(/^\d+_\[[\d,-]+\]$/);
      expect(jobToQuery(id)).toBe(`${number}`);
      expect(tasksToQuery(id)).toBe(tasks.map((task) => `${number}_${task}`).join(','));
      for (const task of tasks.slice(0, 5)) {
        expect(belongsTo(parsed(`${number}_${task}`), id)).toBe(true);
        expect(belongsTo(id, parsed(`${number}_${task}`))).toBe(true);
      }
      expect(belongsTo(parsed(`${number}_${(tasks.at(-1) ?? 0) + 1}`), id)).toBe(false);
    });
    fc.assert(whole, given);
  });

  it('that was cut off, by dots or in the middle, is never taken for a shorter one', () => {
    const cut = fc.property(job, scattered, limit, fc.integer({min: 0, max: 60}), (number, tasks, most, at) => {
      const list = listOf(tasks);
      const dotted = `${number}_[${list.slice(0, at)}...${most === null ? '' : `%${most}`}]`;
      const broken = `${number}_[${list}%4]`.slice(0, `${number}_[`.length + Math.min(at, list.length));
      for (const text of [dotted, broken]) {
        const id = parsed(text);
        expect(id.part).toMatchObject({kind: 'tasks', isCut: true});
        expect(jobToControl(id)).toBeNull();
        expect(jobToQuery(id)).toBe(`${number}`);
        if (id.part.kind === 'tasks') {
          for (const {first, last} of id.part.ranges)
            expect([tasks.includes(first), tasks.includes(last)]).toEqual([true, true]);
        }
        expect(belongsTo(parsed(`${number}_7`), id)).toBe(true);
      }
    });
    fc.assert(cut, given);
  });
});

describe('every other form', () => {
  it.each([
    ['126', '126', '126'],
    ['123_4', '123_4', '123_4'],
    ['126+0', '126', '126+0'],
    ['126.batch', '126', '126.batch'],
    ['123_4.extern', '123_4', '123_4.extern'],
    ['126+1.0', '126', '126+1.0'],
    ['126.3+1', '126', '126.3+1'],
    ['126.interactive', '126', '126.interactive'],
    ['s0D3P7Y9QXTZ4G', 's0D3P7Y9QXTZ4G', 's0D3P7Y9QXTZ4G'],
  ])('%s', (text, query, order) => {
    const id = parsed(text);
    expect([jobToQuery(id), jobToControl(id)]).toEqual([query, order]);
  });

  it('belongs to its whole, and to no other part', () => {
    const pairs = (rows: readonly string[], asked: string) =>
      rows.filter((row) => belongsTo(parsed(row), parsed(asked)));
    const rows = ['126+0', '126+1', '127', '128_3', '128_[4-9:5]', '12'];
    expect(pairs(rows, '126')).toEqual(['126+0', '126+1']);
    expect(pairs(rows, '126+1')).toEqual(['126+1']);
    expect(pairs(rows, '128')).toEqual(['128_3', '128_[4-9:5]']);
    expect(pairs(rows, '128_9')).toEqual(['128_[4-9:5]']);
    expect(pairs(rows, '128_5')).toEqual([]);
  });
});

describe('what is no id', () => {
  it.each([
    '',
    '0',
    '-1',
    '1 2',
    '1,2',
    '1;2',
    '--all',
    '1_',
    '1+',
    '1_[]',
    '1_[3-1]',
    '١',
    '1_[a]',
    '1_[1]x',
    '1_2_3',
    '1_2+3',
    '1.x',
  ])('%j', (text) => {
    expect(parseJobId(text)).toBeNull();
  });

  it('or what squeue cuts off without a sign', () => {
    expect(parseJobId('1_[1-4')?.part).toEqual({kind: 'tasks', ranges: [], isCut: true});
  });

  it('never reaches a command: what is taken holds no character with a meaning there', () => {
    const anything = fc.property(fc.string({unit: fc.constantFrom(...'019_[]-,:%+.s bx\n;$')}), (text) => {
      const id = parseJobId(text);
      if (id === null) return;
      expect(jobToQuery(id)).toMatch(/^[\ds][\dA-Z_]*$/);
      expect(jobToControl(id) ?? '').toMatch(/^(|[\ds][\w[\],.+-]*)$/);
    });
    fc.assert(anything, {...given, numRuns: 2000});
  });
});

it('a held job is known by its reason, also where tasks wait for several', () => {
  expect(['JobHeldUser', 'JobHeldAdmin', 'Dependency,JobHeldUser', 'Priority', null].map(isHeld)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});

it('a row of squeue counts as all the tasks that it lists', () => {
  expect(['7', '7_2', '7_[3-200%2]', '7_[1,4-10:3]'].map(taskCount)).toEqual([1, 1, 198, 4]);
});
