// The free resources and the expected wait of partitions. The rows are constructed from the print functions of Slurm
// 20.11 and 25.11.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {readNodes} from '../../../src/base/core/slurm/nodes.ts';
import {expectedWait, readSchedules} from '../../../src/portal/jobs/expected-wait.ts';
import {freeResourcesOf} from '../../../src/portal/jobs/free-resources.ts';
import {printing, withRows} from '../../support/slurm-runner.ts';

/** Each row is `partition|availability|state|CPUs|GRES|used GRES` of one node. */
async function free(...rows: readonly string[]) {
  const fields = rows.map((row) => row.split('|'));
  const values = fields.map(([PartitionName, , StateLong, CPUsState, Gres, GresUsed], index) => {
    return {NodeList: `n${index}`, PartitionName, StateLong, CPUsState, Gres, GresUsed};
  });
  const nodes = await readNodes(withRows(...values));
  const isUp = new Map(fields.map(([name, available]) => [name, available === 'up']));
  return [...isUp].map(([name, up]) => freeResourcesOf({name, up}, nodes));
}

describe('the free resources', () => {
  it.each([
    ['(null)', 'gpu:0', 0, 0],
    ['gpu:4', 'gpu:1', 3, 4],
    ['gpu:4(S:0-1)', 'gpu:(null):2(IDX:0,2)', 2, 4],
    ['gpu:a100:2(S:0),gpu:t4:2(S:1)', 'gpu:a100:0(IDX:N/A),gpu:t4:2(IDX:2-3)', 2, 4],
    ['gpu:1g.5gb:7(S:0),shard:8', 'gpu:1g.5gb:3(IDX:0-1,4),shard:(null):2(2/4,0/4)', 4, 7],
  ])('of a node with %s, of which %s is used, are %i of %i GPUs', async (gres, used, count, total) => {
    expect((await free(`gpu|up|mixed|1/3/0/4|${gres}|${used}`))[0].gpus).toEqual({free: count, total});
  });

  it.each(['idle', 'idle~', 'idle#', 'mixed', 'mixed-', 'planned', 'completing'])(
    'include a node in %s',
    async (state) => {
      expect(await free(`a|up|${state}|0/4/0/4|gpu:1|gpu:0`)).toMatchObject([{cpus: {free: 4}, gpus: {free: 1}}]);
    },
  );

  it.each(['idle*', 'mixed$', 'mixed@', 'reserved', 'maint', 'draining', 'down*', 'fail', 'inval', 'future', 'new'])(
    'exclude a node in %s, although sinfo may count its CPUs as idle',
    async (state) => {
      expect(await free(`a|up|${state}|0/4/0/4|gpu:1|gpu:0`)).toEqual([
        {name: 'a', up: true, cpus: {free: 0, total: 4}, gpus: {free: 0, total: 1}},
      ]);
    },
  );

  it.each(['down', 'drain', 'inactive'])('are zero in a partition that is %s', async (state) => {
    expect(await free(`a|${state}|idle|0/4/0/4|(null)|`)).toMatchObject([{up: false, cpus: {free: 0, total: 4}}]);
  });

  it('are the sum over the nodes of each partition', async () => {
    const node = fc.record({name: fc.constantFrom('a', 'b'), used: fc.nat(64), idle: fc.nat(64)});
    const property = fc.asyncProperty(fc.array(node), async (nodes) => {
      const rows = nodes.map(({name, used, idle}) => {
        return `${name}|up|mixed|${used}/${idle}/0/${used + idle}|gpu:x:${used + idle}(S:0)|gpu:x:${used}(IDX:0,2)`;
      });
      const expected = [...Map.groupBy(nodes, ({name}) => name)].map(([name, own]) => {
        const sum = (key: 'used' | 'idle'): number => own.reduce((all, each) => all + each[key], 0);
        const amount = {free: sum('idle'), total: sum('idle') + sum('used')};
        return {name, up: true, cpus: amount, gpus: amount};
      });
      expect(await free(...rows)).toEqual(expected);
    });
    await fc.assert(property, {seed: 36});
  });

  it('are refused if sinfo prints something else', async () => {
    await expect(free('a|up|idle|many|(null)|')).rejects.toThrow('unreadable');
  });
});

describe('the expected wait', () => {
  const now = 1_800_000_000;
  const waitIn = async (freeCpus: number, rows: readonly string[], up = true) =>
    expectedWait(
      {name: 'a', up, cpus: {free: freeCpus, total: 8}, gpus: {free: 0, total: 0}},
      (await readSchedules(printing(rows.map((row) => `${row}|\n`).join(''), '|'), now)).get('a'),
      now,
    );
  const running = (end: number | string): string => `1|a|RUNNING|None|${now - 60}|${end}`;
  const pending = (reason: string, start: number | string, id = '2'): string =>
    `${id}|b,a|PENDING|${reason}|${start}|N/A`;

  it.each([
    ['a free CPU', 1, [running(now + 600)], [0, 0, false]],
    ['only held and dependent jobs', 1, [pending('JobHeldUser', 'N/A'), pending('BeginTime', now + 9)], [0, 0, false]],
    ['no free CPU', 0, [running(now + 900), running(now + 600), running('NONE')], [0, 600, false]],
    ['jobs without a time limit', 0, [running('NONE'), running(now + 364 * 86_400)], [0, null, false]],
    ['planned jobs', 1, [pending('Priority', now + 900), pending('Resources', now + 60)], [2, 900, false]],
    ['a job that is not planned yet', 0, [pending('Resources', now + 60), pending('Priority', 'N/A')], [2, 60, true]],
    ['a pending array', 0, [pending('Resources', now + 60, '2_[1-99]')], [1, 60, true]],
    ['no planned job', 1, [running(now + 600), pending('Resources', 'N/A')], [1, null, true]],
    ['a planned start that has passed', 0, [pending('Resources', now - 60)], [1, 1, false]],
  ])('with %s', async (_name, freeCpus, rows, [jobsAhead, seconds, isPartial]) => {
    expect(await waitIn(freeCpus, rows)).toEqual({jobsAhead, seconds, isPartial});
  });

  it('is unknown in a partition that is down', async () => {
    expect((await waitIn(0, [running(now + 600)], false)).seconds).toBeNull();
  });

  it('is positive or unknown whenever no CPU is free, whatever times Slurm prints', async () => {
    const time = fc.oneof(fc.nat(2 ** 32), fc.constantFrom('N/A', 'NONE', 'Unknown', ''));
    const row = fc.oneof(
      time.map(running),
      time.map((start) => pending('Priority', start)),
    );
    const property = fc.asyncProperty(fc.array(row), async (rows) => {
      expect((await waitIn(0, rows)).seconds ?? 1).toBeGreaterThan(0);
    });
    await fc.assert(property, {seed: 36});
  });
});
