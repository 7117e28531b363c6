// The current use of jobs and nodes: the program that measures it, and its way into the lists.

import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {execa} from 'execa';
import fc from 'fast-check';
import {expect, it, onTestFinished, vi} from 'vitest';
import {programText} from '../../src/assets.ts';
import {jobUse, parseNodeSample} from '../../src/base/core/live-use.ts';
import {listJobs} from '../../src/base/core/workload-lists.ts';
import {readWorkload} from '../../src/engine/workload/read-workload.ts';
import {buildJob} from '../state/builders/workload.ts';
import {fakeControllers, formatted} from './fake-controllers.ts';

const {signal} = new AbortController();
const gib = 2 ** 30;

it('gives each process to the job of its cgroup or its slurmstepd, with its GPUs, whatever its name', async () => {
  const proc = mkdtempSync(join(tmpdir(), 'hpcha-proc-'));
  onTestFinished(() => rmSync(proc, {recursive: true}));
  const process = (pid: number, parent: number, name: string, pages: number, more: object = {}) =>
    Object.entries({
      stat: `${pid} (${name}) S ${parent}${' 0'.repeat(19)} ${pages} 0\n`,
      ...more,
    }).map(([file, text]) => [`${pid}/${file}`, text]);
  const stepd = (uid: number, job: number) => ({
    status: `Uid:\t${uid}\t${uid}\n`,
    cmdline: `slurmstepd: [${job}.batch]`,
  });
  const files = [
    ['uptime', '10.00 0\n'],
    ['stat', 'cpu  1 0 1 9 0 0 0\n'],
    ['meminfo', 'MemTotal: 8 kB\nMemAvailable: 6 kB\n'],
    ...process(10, 1, 'slurmstepd', 500, stepd(0, 7)),
    ...process(11, 10, 'a) S 1\nb', 1),
    ...process(12, 11, 'slurmstepd', 2, stepd(2001, 8)),
    ...process(20, 1, 'daemon', 4, {cgroup: '0::/system.slice/slurmstepd.scope/job_8/step_0/user/task_0\n'}),
    ...process(30, 1, 'login', 8, {cgroup: '0::/user.slice/user-2001.slice/job_8\n'}),
    [
      'nvidia-smi',
      `#!/bin/sh\ncase $1 in *apps*) printf 'A, 11\\nA, 12\\nB, 20\\n';; *) printf 'A, 90\\nB, 5\\nC, 0\\n';; esac`,
    ],
  ];
  for (const [name, text] of files) {
    mkdirSync(dirname(join(proc, name)), {recursive: true});
    writeFileSync(join(proc, name), text, {mode: 0o755});
  }
  const env = {PATH: `${proc}:/usr/bin:/bin`};
  const {stdout, stderr} = await execa('perl', ['-e', programText('slurm/node-use.pl'), proc], {env});
  const page = Number((await execa('getconf', ['PAGESIZE'])).stdout);
  expect(stderr).toBe('');
  expect(parseNodeSample(stdout, 0)).toEqual({
    at: 0,
    node: {cpus: 0, memoryBytes: 2048, gpuPercent: 95},
    jobs: new Map([
      ['7', {cpus: 0, memoryBytes: 3 * page, gpuPercent: 90}],
      ['8', {cpus: 0, memoryBytes: 4 * page, gpuPercent: 5}],
    ]),
  });
});

it('takes no figure from a damaged line', () => {
  fc.assert(
    fc.property(fc.string({unit: fc.constantFrom('job ', 'node ', '1', '.', ' ', '-', '\n', 'x')}), (noise) => {
      const sample = parseNodeSample(`node 1.00 2 -\n${noise}`, 0);
      for (const each of [sample.node, ...sample.jobs.values()]) expect(each.cpus + each.memoryBytes).not.toBeNaN();
    }),
    {seed: 40},
  );
});

const context = {cluster: {cpus: 100, memoryBytes: 100 * gib, gpus: 4}, now: 1e9};
const running = (more: object) => buildJob('7', 'RUNNING', {rawId: '7', gpus: 0, nodeList: 'n[1-2]', ...more});
const samples = (output: string, at = context.now) =>
  new Map(['n1', 'n2'].map((name) => [name, parseNodeSample(output, at)]));

it('sums the nodes of a job, and counts an idle GPU as waste only if its node reports it', () => {
  expect(jobUse(running({gpus: 2}), samples(`node 1.00 1 0\njob 7 1.00 ${gib} 0`), context)).toEqual({
    ...{cpus: 2, memoryBytes: 2 * gib, cpuPercent: 50, memoryPercent: 25, gpuPercent: 0},
    wastePercent: 19.3,
  });
  expect(jobUse(running({gpus: 2}), samples(`node 1.00 1 -\njob 7 1.00 ${gib} -`), context)).toMatchObject({
    gpuPercent: null,
    wastePercent: 2.67,
  });
});

it('calls a job without processes idle, but not one that has an unmeasured node or started after the sample', () => {
  const idle = 'node 0.00 1 -';
  expect(jobUse(running({}), samples(idle), context)).toMatchObject({cpuPercent: 0});
  expect(jobUse(running({nodeList: 'n[1-3]'}), samples(idle), context)).toBeNull();
  expect(jobUse(running({elapsedSeconds: 2}), samples(idle, context.now - 5000), context)).toBeNull();
});

function cluster(down: string[] = []) {
  const jobs = [1, 2, 3].map((id) => ({
    ...{JobArrayID: `${id}`, JobID: `${id}`, State: 'RUNNING', NodeList: 'node001', NumCPUs: '2', TimeUsed: '5:00'},
    'tres-alloc': 'mem=1G',
  }));
  const output = `node 3.00 ${gib} -\njob 1 2.00 ${gib} -\njob 2 0.00 1 -\njob 3 1.00 ${gib} -\n`;
  return fakeControllers((_, line) => (line.startsWith('perl') ? output : formatted(line, jobs)), {down});
}

it('sorts by waste after one request to Slurm and one command on the node', async () => {
  const {source, calls} = cluster();
  const {jobs} = await readWorkload(source, {kind: 'jobs', days: null, use: 'now'}, signal);
  expect(listJobs(jobs, '', 'waste').map(({id}) => id)).toEqual(['2', '3', '1']);
  expect(calls.map(({line}) => line.split(' ')[0])).toEqual(['squeue', 'perl']);
});

it('still lists the jobs of a node that cannot be measured, and names that node', async () => {
  const {jobs, problem} = await readWorkload(
    cluster(['node001']).source,
    {kind: 'jobs', days: null, use: 'now'},
    signal,
  );
  expect(jobs.map(({use}) => use)).toEqual([null, null, null]);
  expect(String(problem)).toMatch(/node001 .*connection refused/);
});

it('does not make the console wait for the nodes, and does not measure at each refresh', async () => {
  const {source, calls} = cluster();
  const read = async (from = source) =>
    (await readWorkload(from, {kind: 'jobs', days: null, use: 'background'}, signal)).jobs[0].use;
  expect(await read({...source, maySudo: false})).toBeUndefined();
  expect(await read()).toBeNull();
  await vi.waitFor(async () => expect(await read()).toMatchObject({cpuPercent: 50}));
  await read();
  expect(calls.filter(({line}) => line.startsWith('perl'))).toHaveLength(1);
});

it("leaves out the finished jobs of the user checks, but not another user's job of that name", async () => {
  const job = (id: string, UserName: string) => ({JobArrayID: id, UserName, Name: 'hpcha-probe', State: 'COMPLETED'});
  const {source} = fakeControllers((_, line) => formatted(line, [job('1', 'hpcha-probe'), job('2', 'kim')]));
  expect((await readWorkload(source, {kind: 'jobs', days: null}, signal)).jobs).toMatchObject([{id: '2'}]);
});
