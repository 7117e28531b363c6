// `exec` from its plan to its folded output, with real shells in place of the hosts, and plans for several jobs.

import {spawnSync} from 'node:child_process';
import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {HpchaError} from '../../src/base/core/error.ts';
import {foldRunEvent, noProgress} from '../../src/base/core/run-progress.ts';
import {foldShellResults} from '../../src/base/core/shell-output.ts';
import {systemClock} from '../../src/base/system/clock.ts';
import {executePlan} from '../../src/engine/runner/execute-plan.ts';
import {whyNotFromWeb} from '../../src/portal/helpers/operations/web-confirmation.ts';
import {planOf} from './support/cluster.ts';
import {config, healthy} from './support/healthy.ts';

const plan = (action: string, input) =>
  planOf(plannerOf(action).plan({snapshot: healthy(), config, input, overrides: []}));

async function exec(command: string, unreachable = '') {
  const planned = plan('exec', {hosts: '@controllers', command});
  let progress = foldRunEvent(noProgress, {type: 'run-started', plan: planned});
  const connection = (host: string) => ({
    writer: {
      async run([program, ...args]) {
        if (host === unreachable) throw new HpchaError({code: 'unreachable', where: host, what: 'connection refused'});
        const {status, stdout, stderr} = spawnSync(program, args, {
          encoding: 'utf8',
          env: {...process.env, HOST: host},
        });
        return {exitCode: status, stdout, stderr};
      },
    },
  });
  const lock = {untilConfirmed: async () => undefined};
  const emit = (event) => {
    progress = foldRunEvent(progress, event);
  };
  await executePlan(
    planned,
    {emit, clock: systemClock, connection, stopRequested: () => null, lock},
    new AbortController().signal,
  );
  return foldShellResults(progress, 'en');
}

describe('exec', () => {
  it('folds equal outputs, keeps the order of both streams, and lists the exception last', async () => {
    expect(await exec(`echo "it's 한글"; echo b >&2; echo c; [[ $HOST != server1 ]] || exit 7`)).toEqual([
      {hosts: ['server2', 'server3'], result: 'done', exitCode: 0, output: "it's 한글\nb\nc"},
      {hosts: ['server1'], result: 'failed', exitCode: 7, output: "it's 한글\nb\nc"},
    ]);
  });

  it('runs on the other hosts if one is unreachable, and claims no result for that one', async () => {
    expect(await exec('true', 'server1')).toEqual([
      {hosts: ['server2', 'server3'], result: 'done', exitCode: 0, output: ''},
      {hosts: ['server1'], result: 'unknown', exitCode: null, output: 'server1: connection refused'},
    ]);
  });

  it('says when it has truncated an output', async () => {
    const [{output}] = await exec('seq 100000');
    expect(output).toMatch(/^1\n2\n[\d\n]{65532}\n\[output truncated\]$/);
  });

  it.each([
    [{hosts: 'server9', command: 'true'}, 'no host "server9"'],
    [{hosts: '@gpu', command: 'true'}, '@all, @controllers'],
    [{hosts: '@login', command: 'true'}, 'selects no host'],
    [{hosts: '@all', command: ' '}, 'required'],
    [{hosts: '@all', command: 'true', user: '-x'}, 'not a valid Unix account'],
  ])('refuses %j', (input, message) => {
    expect(() => plan('exec', input)).toThrow(message);
  });

  it('cannot be run through the portal', () => {
    expect(String(whyNotFromWeb(plan('exec', {hosts: '@all', command: 'true'}), new Set()))).toContain('terminal');
  });
});

describe('slurm-job with several jobs', () => {
  it('has one independent step per job, and is confirmed by their number', () => {
    const {steps, stages, target, danger} = plan('slurm-job', {job: '5,7_[1,3-9:2%4],5,8+1', mode: 'cancel'});
    expect(steps.map(({title}) => String(title))).toEqual([
      'cancel job 5',
      'cancel job 7_[1,3-9:2%4]',
      'cancel job 8+1',
    ]);
    expect(new Set(stages.map(({group}) => group)).size).toBe(3);
    expect({target, danger}).toEqual({target: '3-jobs', danger: 'disruptive'});
  });

  it('is refused as a whole if one ID is invalid, or if there are too many', () => {
    expect(() => plan('slurm-job', {job: '5,x', mode: 'hold'})).toThrow('--job x');
    const job = Array.from({length: 501}, (_, index) => index + 1).join();
    expect(() => plan('slurm-job', {job, mode: 'hold'})).toThrow('at most 500');
  });
});
