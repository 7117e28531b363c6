// What Slurm's commands printed in a real cluster, as jobs, partitions and counts; and names that try to forge some.

import {readFileSync} from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {readEndedJobs} from '../../../src/base/core/slurm/accounting.ts';
import {fillPattern, outputsNamed, outputsOfLine} from '../../../src/base/core/slurm/output-path.ts';
import {readPartitions} from '../../../src/base/core/slurm/partitions.ts';
import {readQueue} from '../../../src/base/core/slurm/queue.ts';
import {secondsOf} from '../../../src/base/core/slurm/values.ts';
import {jobIdSchema, submitOptionsSchema} from '../../../src/portal/jobs/job.ts';
import {countJobs, statisticsOf} from '../../../src/portal/jobs/job-statistics.ts';
import {checkScript, submitArgs, submittedId} from '../../../src/portal/jobs/sbatch-options.ts';
import {printing, withRows} from '../../support/slurm-runner.ts';

/** Recorded on a controller with Slurm 22.05.8; the mark was `~mark~` instead of a random one. The columns for TRES and dependencies are empty. */
const recorded = (name: string): string =>
  readFileSync(path.join(import.meta.dirname, `../../fixtures/slurm-jobs/${name}.txt`), 'utf8');

const queued = async (text: string) => (await readQueue(printing(text), {})).jobs;
const ended = (text: string) => readEndedJobs(printing(text), {days: 1});

describe('squeue', async () => {
  const jobs = await queued(recorded('squeue'));
  const job = (id: string) => jobs.find((one) => one.id === id);

  it('gives every job once, whatever their names hold', () => {
    expect(jobs.map(({id}) => id)).toEqual(['11', '10', '12', '14', '15', '16_[1-4%1]', '17', '5']);
    expect(jobs.every(({user}) => user === 'alice')).toBe(true);
  });

  it('tells jobs that wait from those that have ended, with the reason and the exit code', () => {
    expect(job('17')).toMatchObject({
      phase: 'waiting',
      reason: 'JobHeldUser',
      memory: '512M',
      timeLimitSeconds: 93_840,
      submittedAt: '2026-11-23T13:29:14.000Z',
      startedAt: null,
    });
    expect(job('12')).toMatchObject({state: 'FAILED', phase: 'ended', exitCode: 3, signal: null, reason: null});
    expect(job('10')).toMatchObject({state: 'FAILED', exitCode: 0, signal: 53, timeLimitSeconds: 300});
    expect(job('11')).toMatchObject({state: 'CANCELLED', phase: 'ended'});
  });

  it('fills the patterns of outputs that came unfilled', () => {
    expect(job('10')?.stdout).toBe('/mnt/glusterfs/home/alice/slurm-10.out');
    expect(job('14')?.stdout).toBe('/mnt/glusterfs/home/alice/slurm-14.out');
  });
});

describe('sacct', async () => {
  const jobs = await ended(recorded('sacct'));

  it('gives the jobs that have ended and leaves the others to squeue', () => {
    expect(jobs.map(({id}) => id)).toEqual(['2', '3', '4_1', '4_2', '4_3', '4_4', '10', '12']);
    expect(jobs.find(({id}) => id === '12')).toMatchObject({exitCode: 3, elapsedSeconds: 0, state: 'FAILED'});
  });

  it('finds where the output was written', () => {
    const stdout = (id: string) => jobs.find((one) => one.id === id)?.stdout;
    expect(stdout('12')).toBe('/tmp/x-12.out');
    expect(stdout('4_2')).toBe('/tmp/slurm-4_2.out');
    expect(stdout('10')).toBe('/mnt/glusterfs/home/alice/slurm-10.out');
  });

  it('keeps a name with a newline one job of its owner', () => {
    expect(jobs.find(({id}) => id === '2')?.name).toBe('ev|il\nx y');
  });
});

describe('sinfo and statistics', () => {
  it('are read', async () => {
    expect(await readPartitions(printing(recorded('sinfo')))).toEqual([
      {
        name: 'normal',
        isDefault: true,
        state: 'up',
        up: true,
        nodeList: 'node001',
        timeLimitSeconds: null,
        nodes: {allocated: 1, idle: 0, other: 0, total: 1},
        cpus: {allocated: 1, idle: 1, other: 0, total: 2},
      },
    ]);
    const counts = await countJobs(printing(recorded('statistics')));
    expect(statisticsOf(counts, 'alice')).toMatchObject({
      mine: {waiting: 8, running: 0, ended: 3},
      cluster: {waiting: 8, running: 1, ended: 3},
      cpus: {mine: 0, cluster: 1},
    });
    expect(statisticsOf(counts, 'nobody-here').mine).toEqual({waiting: 0, running: 0, ended: 0});
  });
});

describe('half an answer', () => {
  it.each(['squeue', 'sacct'])('of %s is never a shorter list', async (name) => {
    const whole = recorded(name);
    const cut = whole.slice(0, whole.length - 20);
    const read = name === 'squeue' ? queued : ended;
    await expect(read(cut)).rejects.toThrow('unreadable');
  });

  it('is not made of an error text either, and only empty output means no jobs', async () => {
    await expect(queued('slurm_load_jobs error')).rejects.toThrow('unreadable');
    expect(await queued('')).toEqual([]);
  });
});

describe('arguments for Slurm', () => {
  it('never contain a job ID that could be an option', () => {
    for (const id of ['-1', '1;2', '1 2', '--all', '1,2', '', '0', '1_', '١']) {
      expect(jobIdSchema.safeParse(id).success).toBe(false);
    }
  });

  it('submit with every value in one word with its option', () => {
    const words = submitArgs({name: '--wrap=evil x', tasks: 4, hold: true}, '#!/bin/sh\n', '/mnt/g/home/alice');
    expect(words).toEqual([
      '--parsable',
      '--propagate=NONE',
      '--job-name=--wrap=evil x',
      '--ntasks=4',
      '--hold',
      '--chdir=/mnt/g/home/alice',
      '--output=/mnt/g/home/alice/slurm-%j.out',
    ]);
  });

  it.each([
    ['#SBATCH -J x -o mine.out', '--output=mine.out'],
    ['#SBATCH -omine.out\n#SBATCH --array 1-4', '--output=mine.out'],
    ['\n# a remark\n#SBATCH\t--output mine.out', '--output=mine.out'],
    ['#SBATCH --output=a.out\n#SBATCH --output=b.out', '--output=b.out'],
    ['#SBATCH -J x-o', '--output=/d/slurm-%j.out'],
    ['#SBATCH --open-mode=append', '--output=/d/slurm-%j.out'],
    ['#SBATCH --array=1-4', '--output=/d/slurm-%A_%a.out'],
    ['true\n#SBATCH -o late.out', '--output=/d/slurm-%j.out'],
    ['#SBATCH -N 2 # two nodes -o x', '--output=/d/slurm-%j.out'],
    ['#SBATCH -o "my runs/%j.out" -e \'a b\'', '--output=my runs/%j.out'],
    ['#SBATCH -o my\\ runs', '--output=my runs'],
  ])('repeat where the script puts the output, so that the accounting keeps it: %j', (lines, option) => {
    expect(submitArgs({}, `#!/bin/sh\n${lines}\n`, '/d').at(-1)).toBe(option);
  });

  it('leave the output to a script of several components, and put nothing over the options of the form', () => {
    const several = submitArgs({}, '#!/bin/sh\n#SBATCH -o a\n#SBATCH hetjob\n#SBATCH -o b\n', '/d');
    expect(several.some((word) => word.startsWith('--output'))).toBe(false);
    const words = submitArgs({output: '/o', error: '/e'}, '#!/bin/sh\n#SBATCH -o x -e y\n', '/d');
    expect(words.filter((word) => /^--(output|error)/.test(word))).toEqual(['--error=/e', '--output=/o']);
    expect(submitArgs({}, '#!/bin/sh\n#SBATCH -e y\n', '/d')).toContain('--error=y');
  });

  it('are found at once in a script that is made of spaces', () => {
    const begun = performance.now();
    expect(submitArgs({}, `#!/bin/sh\n#SBATCH${' '.repeat(100_000)}x`, '/d')).toContain('--output=/d/slurm-%j.out');
    expect(performance.now() - begun).toBeLessThan(1000);
  });

  it.each([
    ['partition', 'a b'],
    ['partition', '--all'],
    ['account', '-x'],
    ['timeLimit', '1; reboot'],
    ['nodes', '1-'],
    ['memory', '1G --export=ALL'],
    ['array', '1 --x'],
    ['dependency', 'afterok:1 --x'],
    ['workDir', 'relative'],
    ['output', '/a\nb'],
    ['name', 'two\nlines'],
    ['uid', '0'],
    ['get-user-env', 'x'],
  ])('refuse the option %s=%s', (key, value) => {
    expect(submitOptionsSchema.safeParse({[key]: value}).success).toBe(false);
  });

  it('refuse what is no script', () => {
    expect(() => checkScript(Buffer.from('echo hello'))).toThrow(expect.objectContaining({refusal: 'script-unfit'}));
    expect(() => checkScript(Buffer.from('#!/bin/sh\n\0'))).toThrow();
    expect(() => checkScript(Buffer.concat([Buffer.from('#!/bin/sh\n'), Buffer.alloc(4 * 1024 * 1024, 97)]))).toThrow();
    expect(checkScript(Buffer.from('#!/bin/sh\r\ntrue\r\n'))).toBe('#!/bin/sh\ntrue\n');
  });

  it('take only an id from sbatch', () => {
    expect(submittedId('123\n')).toBe('123');
    expect(submittedId('123;cluster\n')).toBe('123');
    expect(submittedId('Submitted batch job 123')).toBeNull();
    expect(submittedId('')).toBeNull();
  });
});

describe('the output of a job', () => {
  const job = {id: '12_3', rawId: '15', name: 'n 1', user: 'alice', workDir: '/w d', nodeList: 'cn[001-003,7].lab'};
  const single = {...job, id: '15'};

  it.each([
    ['/o/%A-%4a-%x.out', '/o/12-0003-n 1.out'],
    ['rel-%j', '/w d/rel-15'],
    ['/o/%12j%%.%u', '/o/0000000015%.alice'],
    ['/o/%J.%s.%N.%n%t%b', '/o/15.batch.cn001.003'],
    ['/o/%5x-%q', '/o/n 1-%q'],
    ['/o/\\%j', '/o/%j'],
    ['/o/%r', null],
  ])('%s is filled in as Slurm does', (pattern, path) => {
    expect(fillPattern(pattern, job)).toBe(path);
  });

  it('is not known of tasks that have not begun, nor by a node that there is not', () => {
    expect(fillPattern('/o/%A.out', {...job, id: '12_[3-9%2]'})).toBe('/o/12.out');
    expect(fillPattern('/o/%A_%a.out', {...job, id: '12_[3-9%2]'})).toBeNull();
    expect(fillPattern('/o/%N.out', {...job, nodeList: null})).toBeNull();
  });

  it('has the errors too, where Slurm names no other place', () => {
    expect(outputsNamed('/o/%j', null, single)).toEqual({stdout: '/o/15', stderr: '/o/15'});
    expect(outputsNamed('/o/%j', '/e/%j', single)).toEqual({stdout: '/o/15', stderr: '/e/15'});
  });

  it('of a task is not where squeue before 24.05 says by default', () => {
    expect(outputsNamed('/w d/slurm-15.out', '/w d/slurm-15.out', job).stdout).toBe('/w d/slurm-12_3.out');
    expect(outputsNamed('/w d/slurm-15.out', null, single).stdout).toBe('/w d/slurm-15.out');
  });

  it.each([
    ['sbatch train.sh -o result.dat', '/w d/slurm-15.out'],
    ['sbatch -n 4 train.sh --output=x --error y', '/w d/slurm-15.out'],
    ['sbatch -o /o/%j train.sh -o result.dat', '/o/15'],
    ['sbatch -Qo/o/%j train.sh', '/o/15'],
    ['sbatch --exclusive --outp /o/a -N2 --output=/o/b train.sh', '/o/b'],
    ['/usr/bin/sbatch --open-mode=append --wrap=run -o x', '/w d/x'],
    ['sbatch', '/w d/slurm-15.out'],
  ])('by the line of its submission: %s', (line, path) => {
    expect(outputsOfLine(line, single).stdout).toBe(path);
  });

  it('is found again for every submission of ours, whatever blanks are in its folder and name', () => {
    const text = fc.string({unit: fc.constantFrom(...'ab -=/%'), minLength: 1, maxLength: 12});
    const folder = text.map((name) => `/m/${name.replaceAll('%', '')}`);
    const options = fc.record(
      {name: text, workDir: folder, output: folder, error: folder, hold: fc.boolean()},
      {requiredKeys: ['workDir']},
    );
    const found = fc.property(options, (given) => {
      const line = ['/usr/bin/sbatch', ...submitArgs(given, '#!/bin/sh\n', '/home/alice')].join(' ');
      const paths = outputsOfLine(line, {...single, workDir: given.workDir ?? null});
      const stdout = given.output ?? `${(given.workDir ?? '').replace(/\/$/, '')}/slurm-15.out`;
      expect(paths).toEqual({stdout, stderr: given.error ?? stdout});
    });
    fc.assert(found, {seed: 18, numRuns: 300});
  });

  it('is not guessed where a script of ours has several components', () => {
    const line = ['sbatch', ...submitArgs({}, '#!/bin/sh\n#SBATCH hetjob\n', '/w d')].join(' ');
    expect(outputsOfLine(line, single).stdout).toBeNull();
  });

  it('is what the accounting says, where it knows', async () => {
    const row = {JobID: '15', JobIDRaw: '15', State: 'COMPLETED', WorkDir: '/w', SubmitLine: 'sbatch -o wrong x'};
    const [known, unknown] = await readEndedJobs(withRows({...row, StdOut: '/o d/%j'}, row), {days: 1});
    expect(known).toMatchObject({stdout: '/o d/15', stderr: '/o d/15'});
    expect(unknown?.stdout).toBe('/w/wrong');
  });
});

describe('durations', () => {
  it.each([
    ['0:01', 1],
    ['5:00', 300],
    ['1:02:03', 3723],
    ['1-02:04:00', 93_840],
    ['UNLIMITED', null],
    ['INVALID', null],
    ['', null],
  ])('%s', (word, seconds) => {
    expect(secondsOf(word)).toBe(seconds);
  });
});
