// Reading jobs, nodes and tables from whichever controller works.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {formatSlurmTime} from '../../src/base/core/quantity.ts';
import {parseUsage} from '../../src/base/core/slurm/job-usage.ts';
import {secondsOf} from '../../src/base/core/slurm/values.ts';
import {conditionOf} from '../../src/base/core/workload.ts';
import {listJobs} from '../../src/base/core/workload-lists.ts';
import {parseReservations} from '../../src/engine/workload/read-tables.ts';
import {readWorkload} from '../../src/engine/workload/read-workload.ts';
import {someJobs} from '../state/builders/workload.ts';
import {fakeControllers, formatted} from './fake-controllers.ts';

const {signal} = new AbortController();
const queue = {kind: 'jobs', days: null} as const;
const job = {
  JobArrayID: '9',
  JobID: '9',
  UserName: 'kim',
  State: 'RUNNING',
  NodeList: 'node001',
  Name: '학습',
  STDOUT: '/tmp/out',
};
const seeded = {seed: 40, numRuns: 100};

describe('the choice of a controller', () => {
  it('does not wait for one that hangs', async () => {
    const {source} = fakeControllers((_, line) => formatted(line, [job]), {hanging: ['server1']});
    expect((await readWorkload(source, queue, signal)).jobs).toMatchObject([{id: '9', name: '학습'}]);
  });

  it('moves on from one whose munge has failed', async () => {
    const {source} = fakeControllers((host, line) =>
      host === 'server3' ? formatted(line, [job]) : {exitCode: 1, stderr: 'Munge encode failed'},
    );
    expect((await readWorkload(source, queue, signal)).jobs).toHaveLength(1);
  });

  it("reports Slurm's error rather than an unreachable controller or an empty queue", async () => {
    const {source} = fakeControllers(() => ({exitCode: 1, stderr: 'Unable to contact slurm controller'}), {
      down: ['server1'],
    });
    await expect(readWorkload(source, queue, signal)).rejects.toThrow('squeue: Unable to contact slurm controller');
  });

  it('reports an unknown user, for which squeue exits with 0', async () => {
    const {source} = fakeControllers(() => ({stderr: 'squeue: error: Invalid user: kin'}));
    await expect(readWorkload(source, {...queue, user: 'kin'}, signal)).rejects.toMatchObject({code: 'usage'});
  });
});

describe("a job's details", () => {
  const respond = (host: string, line: string) => {
    if (line.startsWith('squeue')) return formatted(line, [job]);
    if (line.startsWith('tail')) return host === 'node001' ? 'epoch 1\n' : {exitCode: 1, stderr: 'No such file'};
    if (line.startsWith('scontrol')) return '#!/bin/sh\n\x1b]52;c;eA==\x07true\n';
    return {exitCode: 1, stderr: 'sacct: error: Connection refused'};
  };

  it("read the output as the job's owner, on its node if no controller has the file", async () => {
    const {source, calls} = fakeControllers(respond);
    const {detail} = await readWorkload(source, {kind: 'job', id: '9'}, signal);
    expect(detail.stdout).toMatchObject({text: 'epoch 1\n', host: 'node001'});
    expect(calls.filter(({line}) => line.startsWith('tail')).map(({user}) => user)).toEqual(['kim', 'kim']);
  });

  it('keep the other parts while the accounting is down, and remove escape sequences from the script', async () => {
    const {detail} = await readWorkload(fakeControllers(respond).source, {kind: 'job', id: '9'}, signal);
    expect(detail).toMatchObject({usage: {isRead: false}, script: {text: '#!/bin/sh\ntrue\n'}});
  });

  it('use no sudo with --watch', async () => {
    const {source, calls} = fakeControllers(respond);
    const restricted = (host) => ({...host, ssh: {...host.ssh, user: 'hpcha-watch'}});
    const {controllers, compute_nodes} = source.config.nodes;
    const nodes = {controllers: controllers.map(restricted), compute_nodes: compute_nodes.map(restricted)};
    const {detail} = await readWorkload(
      {...source, config: {...source.config, nodes}, maySudo: false},
      {kind: 'job', id: '9'},
      signal,
    );
    expect(detail.stdout.isRead).toBe(false);
    expect(new Set(calls.map(({user}) => user))).toEqual(new Set(['login']));
  });

  it('add the CPU time of finished and running steps, and take the largest peak of memory', () => {
    const sacct =
      '9||cpu=4,gres/gpu=2,mem=8G|01:00.500\n9.batch||cpu=4|00:00:00\n9.0|cpu=00:00:59,mem=1.50G|cpu=4|01:00.500\n';
    expect(parseUsage(`${sacct}9.batch|cpu=00:00:10,mem=512K,vmem=9G\n`)).toEqual({
      cpuSeconds: 70.5,
      memoryBytes: 1.5 * 2 ** 30,
      requestedMemoryBytes: 8 * 2 ** 30,
      gpus: 2,
      gpuPercent: null,
    });
  });

  it('do not take a step without samples for one that used nothing', () => {
    expect(parseUsage('9||cpu=4,mem=8G|00:00:00\n9.batch||cpu=4|00:00:00\n')).toMatchObject({
      cpuSeconds: null,
      memoryBytes: null,
    });
  });
});

describe('nodes', () => {
  const node = {
    NodeList: 'gpu1',
    StateLong: 'draining',
    CPUsState: '8/0/56/64',
    Memory: '1024',
    AllocMem: '256',
    CPUsLoad: 'N/A',
    Gres: 'gpu:a100:4(S:0-1)',
    GresUsed: 'gpu:a100:1(IDX:0)',
  };
  const read = async (rows: Record<string, string>[]) =>
    (await readWorkload(fakeControllers((_, line) => formatted(line, rows)).source, {kind: 'nodes'}, signal)).nodes;

  it('appear once, with all their partitions', async () => {
    const rows = ['a', 'b'].map((PartitionName) => ({
      ...node,
      PartitionName,
      Reason: 'hpcha health: GPU 2 is missing',
    }));
    expect(await read(rows)).toMatchObject([
      {
        partitions: ['a', 'b'],
        cpus: {used: 8, total: 64},
        gpus: {used: 1, total: 4},
        load: null,
        failedCheck: 'GPU 2 is missing',
      },
    ]);
  });

  it('keep their number and their columns, whatever the drain reason contains', () =>
    fc.assert(
      fc.asyncProperty(fc.string({unit: fc.constantFrom(...'|,:=~ \n\t가a')}), async (Reason) => {
        const nodes = await read([
          {...node, Reason},
          {...node, NodeList: 'gpu2'},
        ]);
        expect(nodes.map(({name, memoryMiB}) => [name, memoryMiB.total])).toEqual([
          ['gpu1', 1024],
          ['gpu2', 1024],
        ]);
      }),
      seeded,
    ));

  it.each([
    ['idle*', 'down'],
    ['idle~', 'off'],
    ['mixed-', 'mixed'],
    ['drained*', 'down'],
    ['draining@', 'drained'],
    ['allocated$', 'reserved'],
    ['future', 'other'],
  ])('in the state %s count as %s', (state, condition) => expect(conditionOf(state)).toBe(condition));
});

it('a reservation is one row, and the sentence for none is no row', () => {
  const line =
    'ReservationName=course StartTime=1800000000 EndTime=1800003600 Duration=01:00:00 Nodes=n[1-2] NodeCnt=2 Flags=MAINT TRES=cpu=4 Users=kim,lee Accounts=(null) State=INACTIVE';
  expect(parseReservations(line).rows).toEqual([
    ['course', 'INACTIVE', '2027-01-15T08:00:00.000Z', '2027-01-15T09:00:00.000Z', 'n[1-2]', 'kim,lee', '', 'MAINT'],
  ]);
  expect(parseReservations('No reservations in the system\n').rows).toEqual([]);
});

it("a duration in Slurm's form is parsed back to the same seconds", () => {
  fc.assert(
    fc.property(fc.nat(40_000_000), (seconds) => secondsOf(formatSlurmTime(seconds)) === seconds),
    seeded,
  );
});

describe('the filter of jobs', () => {
  const ids = (filter: string) =>
    listJobs(someJobs, filter, 'newest')
      .map(({id}) => id)
      .join(' ');

  it.each([
    ['KIM !pending', '7_2 7_1'],
    ['state=failed,completed', '7_1 4'],
    ['node=node0004', '7_2 7_1'],
    ['node=node[0001-0002] !user=kim', '5 4'],
    ['user=ki', ''],
    ['학습 user= !', '7_[3-9%1] 7_2 7_1'],
    ['constructor=x', ''],
  ])('%s leaves %s', (filter, expected) => expect(ids(filter)).toBe(expected));
});
