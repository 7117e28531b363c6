// Changes Slurm's nodes and jobs from the command line, verifies each change in Slurm, and undoes it.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {directActs} from '../support/acts.ts';
import {type CliResult, cli} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {untilHolds} from '../support/drills.ts';

let lab: Lab;
let direct: Awaited<ReturnType<typeof directActs>>;

beforeAll(async () => {
  ({lab} = await deployedLab());
  direct = await directActs(lab.config);
});

afterAll(async () => {
  await direct.close();
  await lab.ssh('server1', 'scancel --name=hpcha-work; scontrol update NodeName=node001 State=RESUME; true');
});

async function submit(more = ''): Promise<string> {
  const words = `sbatch --parsable ${more} --job-name=hpcha-work --output=/dev/null --chdir=/tmp --wrap 'sleep 300'`;
  return (await lab.ssh('server1', words)).stdout.trim();
}

async function state(job: string): Promise<string> {
  const shown = await lab.ssh('server1', `squeue --noheader --states=all --jobs=${job} --format='%T %Q'`);
  return shown.stdout.trim();
}

async function nodeState(): Promise<string> {
  return (await lab.ssh('server1', 'sinfo --noheader --Node --nodes=node001 --format="%T %E"')).stdout.trim();
}

function act(action: string, ...words: readonly string[]): Promise<CliResult> {
  return cli([action, ...words, '--config', lab.config, '--yes', '--reason', 'a test of the work with jobs']);
}

const changed = /1 changed, 0 unchanged, 0 failed/;
const unchanged = /0 changed, 1 unchanged, 0 failed/;

async function undo(of: CliResult): Promise<void> {
  const run = /run ([0-9a-f]{6})/.exec(`${of.stdout}${of.stderr}`)?.[1] ?? '';
  const result = await act('undo', '--run', run);
  expect(result.stdout, result.stderr).toMatch(changed);
}

describe('jobs', () => {
  it('are released and held idempotently, and both can be undone', async () => {
    const job = await submit('--hold');
    const released = await act('slurm-job', '--job', job, '--mode', 'release');
    expect(released.stdout).toMatch(changed);
    expect(await state(job)).not.toMatch(/ 0$/);
    expect(await direct.run('slurm-job', {job, mode: 'release'})).toMatch(unchanged);
    await undo(released);
    expect(await state(job)).toMatch(/ 0$/);
    await undo(await act('slurm-job', '--job', await submit(), '--mode', 'hold'));
  });

  it('are cancelled whether they are running, held or an array', async () => {
    for (const more of ['', '--hold', '--array=1-3 --hold']) {
      const job = await submit(more);
      const cancel = () => direct.run('slurm-job', {job, mode: 'cancel'});
      expect(await cancel()).toMatch(changed);
      for (const line of (await state(job)).split('\n')) expect(line).toMatch(/^(CANCELLED|COMPLETING)/);
      expect(await cancel()).toMatch(unchanged);
    }
  });

  it('are accepted by the ID that squeue prints, even if it truncates the task list', async () => {
    for (const tasks of ['0-100:10%1', '3,7-9,12,18,25,31-33,40,46,52,57,63%4']) {
      const job = await submit(`--hold --array=${tasks}`);
      const printed = (await lab.ssh('server1', `squeue --noheader --jobs=${job} --format=%i`)).stdout.trim();
      expect(printed).toMatch(/_\[/);
      for (const mode of ['release', 'hold'])
        expect(await direct.run('slurm-job', {job: printed, mode})).toMatch(changed);
      const cancel = ['slurm-job', '--job', printed, '--mode', 'cancel', '--confirm', printed] as const;
      expect((await act(...cancel)).stdout).toMatch(changed);
      expect(await state(job)).not.toMatch(/PENDING/);
    }
  });

  it('with an unknown ID cannot be held, and the command exits 1', async () => {
    const result = await act('slurm-job', '--job', '999999', '--mode', 'hold');
    expect(result.exitCode).toBe(1);
    expect(result.stdout).toMatch(/Invalid job id/);
  });
});

describe('nodes', () => {
  it('are drained with a reason, resumed, and the same twice changes nothing', async () => {
    const drain = ['slurm-node', '--nodes', 'node001', '--mode', 'drain', '--why', 'a disk smells'] as const;
    const set = (mode: string) => direct.run('slurm-node', {nodes: 'node001', mode, why: 'a disk smells'});
    expect(await set('drain')).toMatch(changed);
    expect(await nodeState()).toMatch(/^drain(ed|ing) a disk smells$/);
    expect(await set('drain')).toMatch(unchanged);
    expect(await set('resume')).toMatch(changed);
    await untilHolds('the node to take jobs', async () => /^(idle|mixed|allocated)/.test(await nodeState()), 30_000);
    await undo(await act(...drain));
    await untilHolds('the node to take jobs', async () => /^(idle|mixed|allocated)/.test(await nodeState()), 30_000);
  });
});
