// What the job pages say about arrays, failures, resources and output, and how a finished job is run again.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('the pages of jobs', () => {
  const at = useSite();
  const now = Math.floor(Date.now() / 1000);
  const finished = {submittedAt: now - 700, startedAt: now - 700, endedAt: now - 600, forgotten: true};
  const running = {state: 'RUNNING', submittedAt: now - 700, startedAt: now - 600};
  const visit = async (path: string): Promise<Page> => (await at.visit('mina', path)).page;
  const job = (id: string) => at.site.slurm.jobs().find((each) => each.id === id);

  /** Tasks 2, 3 and 5 fail. slurmctld still knows only the last task, which succeeded. */
  function putArray(): void {
    const submitLine = 'sbatch --array=1-6%2 --mem=20M --gres=gpu:1 sweep.sh';
    for (const task of [1, 2, 3, 4, 5, 6]) {
      const result = [2, 3, 5].includes(task) ? {state: 'FAILED', exitCode: 2} : {state: 'COMPLETED'};
      const ids = {id: `100_${task}`, rawId: String(task === 6 ? 100 : 100 + task)};
      at.site.slurm.put({...ids, name: 'sweep', ...finished, ...result, submitLine, forgotten: task < 6});
    }
  }

  it('show an array with failed tasks as one failed job, with links to those tasks', async () => {
    putArray();
    const page = await visit('/jobs?name=100');
    await page.getByRole('row', {name: /sweep.*3 failed.*3 completed/}).waitFor();
    await page.getByRole('link', {name: '100', exact: true}).click();
    await page.getByRole('row', {name: /failed 2 3 2-3,5/}).waitFor();
    await page.getByRole('link', {name: 'Task 5: failed, exit code 2'}).click();
    await page.getByRole('heading', {name: 'Job 100_5'}).waitFor();
  });

  it('cancel the running task of an array too', async () => {
    at.site.slurm.put({id: '100_[2-6%1]', reason: 'JobArrayTaskLimit'});
    at.site.slurm.put({id: '100_1', rawId: '101', ...running});
    const page = await visit('/jobs/100');
    await page.getByRole('button', {name: 'Cancel', exact: true}).click();
    await page.getByRole('dialog').getByRole('button', {name: 'Cancel the job'}).click();
    await page.getByRole('dialog').waitFor({state: 'hidden'});
    expect(job('100_1')?.state).toBe('CANCELLED');
  });

  it('run only the failed tasks of an array again, with the same request', async () => {
    putArray();
    const page = await visit('/jobs/100');
    await page.getByRole('button', {name: 'Run the failed tasks again'}).click();
    await page.getByRole('dialog').getByRole('button', {name: 'Submit the job'}).click();
    await page.getByRole('heading', {name: 'Job 101'}).waitFor();
    expect(job('101_[2-3,5%2]')).toMatchObject({
      name: 'sweep',
      memory: '20M',
      script: expect.stringMatching(/^#SBATCH --gres=gpu:1$/m),
    });
  });

  it('copy a purged job into Submit', async () => {
    const script = '#!/bin/sh\nsolve\n';
    at.site.slurm.put({id: '100', state: 'TIMEOUT', ...finished, script, submitLine: 'sbatch -t 5 -c2 run.sh'});
    const page = await visit('/jobs/100');
    await page.getByRole('link', {name: 'Copy into Submit'}).click();
    expect(await page.getByLabel('CPUs per task').inputValue()).toBe('2');
    expect(await page.locator('textarea').inputValue()).toBe(script);
  });

  it('refuse a time limit of 0, and one that the job has already exceeded', async () => {
    at.site.slurm.put({id: '100', ...running});
    const page = await visit('/jobs/100');
    await page.getByRole('button', {name: 'Limits'}).click();
    for (const [limit, refusal] of [
      ['0', /longer than zero/],
      ['5m', /has already run for/],
    ] as const) {
      await page.getByRole('dialog').getByLabel('Time limit').fill(limit);
      await page.keyboard.press('Enter');
      await page.getByText(refusal).waitFor();
    }
    expect(job('100')?.timeLimit).toBe('2:00:00');
  });

  it('show the memory of the whole job for --mem-per-cpu', async () => {
    at.site.slurm.put({id: '100', cpus: 2, memory: '50M', memoryPerCpu: '25M', reason: 'Resources'});
    const page = await visit('/jobs/100');
    expect(await page.locator('dt:text-is("Memory") + dd').textContent()).toBe('50M');
  });

  it('say in the list what a job waits for', async () => {
    at.site.slurm.put({id: '100', reason: 'Dependency', dependency: 'afterok:47(unfulfilled)'});
    const page = await visit('/jobs');
    await page.getByRole('row', {name: /^100 .*waiting for another job.*afterok:47/}).waitFor();
    await page.getByRole('row', {name: /^48 .*waiting for resources.*4G of memory/}).waitFor();
  });

  it('list only the failed jobs, with their exit codes', async () => {
    const page = await visit('/jobs?phase=failed');
    await page.getByRole('row', {name: /^44 .*exit code 1/}).waitFor();
    expect(await page.locator('tbody tr').count()).toBe(2);
  });

  it('find the output of a purged job by its #SBATCH line, and show its script', async () => {
    at.site.slurm.set('old-sacct', true);
    at.site.storage.write('mina', 'res-100.txt', 'converged\n');
    const script = '#!/bin/sh\n#SBATCH -o res-%j.txt\nsolve\n';
    at.site.slurm.put({id: '100', state: 'COMPLETED', ...finished, script, submitLine: 'sbatch run.sh'});
    const page = await visit('/jobs/100');
    await page.getByText('converged').waitFor();
    await page.getByRole('button', {name: 'Show the script'}).click();
    await page.getByText('#SBATCH -o res-%j.txt').waitFor();
  });

  it('say why a job failed', async () => {
    const failed = {...finished, state: 'FAILED'};
    at.site.slurm.put({id: '100', ...failed, signal: 53, output: 'logs/x.out'});
    at.site.slurm.put({id: '101', ...failed, signal: 1, startedAt: null, memory: '500G', forgotten: false});
    const page = await visit('/jobs/100');
    await page.getByText(/could not create the output file .*logs\/x\.out/).waitFor();
    await page.goto(`${at.site.origin}/jobs/101`);
    await page.getByText(/No node .*500G of memory/).waitFor();
  });

  it('chart the use of CPUs, memory and GPUs against the request', async () => {
    const usage = 'cpu=00:00:50,mem=1G,gres/gpuutil=80';
    at.site.slurm.put({id: '100', state: 'COMPLETED', ...finished, cpus: 1, gpus: 2, usage});
    const page = await visit('/jobs/100');
    const percent = (name: string) => page.getByRole('progressbar', {name}).getAttribute('aria-valuenow');
    expect([await percent('CPUs'), await percent('Memory'), await percent('GPUs')]).toEqual(['50', '25', '40']);
  });

  it('show the end of an output that grows faster than it is fetched', async () => {
    at.site.storage.write('mina', 'slurm-100.out', 'first\n');
    at.site.slurm.put({id: '100', ...running});
    const page = await visit('/jobs/100');
    await page.getByText('first').waitFor();
    at.site.storage.write('mina', 'slurm-100.out', `first\n${'a line of output\n'.repeat(500_000)}last line\n`);
    await page.getByText('last line').waitFor();
  });

  it('name slurmdbd while it is unreachable, and do not pass off some tasks as the whole array', async () => {
    putArray();
    at.site.slurm.set('sacct-down', true);
    const page = await visit('/jobs/100');
    await page.getByText(/slurmdbd.*tasks are missing/).waitFor();
    await page.getByText('result unknown').waitFor();
    await page.goto(`${at.site.origin}/jobs/100_2`);
    await page.getByText(/accounting \(slurmdbd\) is not responding/).waitFor();
  });

  it('count a new pending job among the jobs ahead immediately', async () => {
    const page = await visit('/');
    const ahead = page.locator('td[data-label="Jobs ahead"]');
    await ahead.getByText('1').waitFor();
    at.site.slurm.put({id: '100', reason: 'Resources'});
    await ahead.getByText('2').waitFor({timeout: 15_000});
  });

  it('give durations in Korean', async () => {
    const {page} = await at.visit('mina', '/jobs/47', {language: 'ko'});
    await page
      .getByText(/^2시간 00분 중 \d+분/)
      .first()
      .waitFor();
  });

  it('name the time zone of the usage report', async () => {
    await (await visit('/usage')).getByText(/ to .* \(UTC[+-]\d\d:\d\d\)/).waitFor();
  });
});
