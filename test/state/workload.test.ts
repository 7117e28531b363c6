// Keys on the pages for jobs and nodes: when Slurm is queried, what is selected, and which plan is requested.

import {afterEach, describe, expect, it, vi} from 'vitest';
import {RecordLines} from '../../src/terminal/state/recording.ts';
import {WorkloadPoller} from '../../src/terminal/state/workload-poller.ts';
import {openKeyboard} from './builders/keyboard.ts';
import {buildJob, jobRead, jobsRead, nodesRead, someJobs} from './builders/workload.ts';

const onJobs = () => openKeyboard({mode: 'operate'}).send('J', jobsRead());
const onNodes = (count = 1000) => openKeyboard({mode: 'operate'}).send('N', nodesRead(count));
const requested = (console: ReturnType<typeof openKeyboard>) => console.effectsOf('plan-action').at(-1)?.request.input;

describe('queries', () => {
  it('run only for the page on top, and their results are dropped with the page', () => {
    const console = onJobs().send('enter', 'esc', '?', 'esc', 'esc');
    const queue = {kind: 'jobs', days: null};
    expect(console.effectsOf('follow-workload').map(({query}) => query)).toEqual([
      queue,
      {kind: 'job', id: '12'},
      queue,
      null,
      queue,
      null,
    ]);
    expect(console.state.workload).toEqual({});
    expect(console.send(jobsRead()).state.workload).toEqual({});
  });

  it("leave no job's name, script or output in a recording", () => {
    const lines = new RecordLines(0);
    expect(lines.line(jobsRead(), 0) + lines.line(jobRead(someJobs[0]), 0)).toBe('');
    const extent = {items: Array.from({length: 100_000}, (_, id) => `job:${id}`), last: 0, page: 1};
    expect(lines.line({type: 'command', id: 'down', at: 0, extent}, 0).length).toBeLessThan(200);
  });
});

describe('the poller', () => {
  afterEach(() => vi.useRealTimers());
  const query = {kind: 'nodes'} as const;

  function start(tookMs: number) {
    vi.useFakeTimers();
    const starts: number[] = [];
    const origin = Date.now();
    const dispatch = vi.fn();
    const read = async () => {
      starts.push(Math.round((Date.now() - origin) / 1000));
      await new Promise((resolve) => setTimeout(resolve, tookMs));
      return {kind: 'nodes', nodes: []} as const;
    };
    const poller = new WorkloadPoller({read, now: Date.now, dispatch, toError: vi.fn()});
    poller.follow(query, true);
    return {poller, starts, dispatch};
  }

  it('spends at most a tenth of the time in a slow query, also if the page is left and opened again', async () => {
    const {poller, starts} = start(4000);
    await vi.advanceTimersByTimeAsync(10_000);
    poller.follow(null);
    poller.follow(query);
    await vi.advanceTimersByTimeAsync(80_000);
    expect(starts).toEqual([0, 40, 80]);
  });

  it('delivers no result of a page that was closed, and does not query again', async () => {
    const {poller, starts, dispatch} = start(4000);
    await vi.advanceTimersByTimeAsync(1000);
    poller.follow(null);
    await vi.advanceTimersByTimeAsync(100_000);
    expect({starts, events: dispatch.mock.calls}).toEqual({starts: [0], events: []});
  });
});

describe('an action on jobs', () => {
  it('applies to the job under the cursor, which a refresh does not move', () => {
    const console = onJobs().send('down', 'down', jobsRead([buildJob('13', 'PENDING'), ...someJobs]), 'H');
    expect(requested(console)).toEqual({job: '7_2', mode: 'hold'});
  });

  it('applies to the selected jobs, without those that have finished', () => {
    expect(requested(onJobs().send('space', 'G', 'space', 'up', 'space', 'C'))).toEqual({job: '12,5', mode: 'cancel'});
  });

  it('names an array as a whole if it was found by one failed task', () => {
    expect(requested(onJobs().send('/').type('kim failed').send('A', 'C'))).toEqual({job: '7', mode: 'cancel'});
  });

  it('names only the tasks that the filter shows when all are selected', () => {
    expect(requested(onJobs().send('/').type('user=kim state=running').send('*', 'C'))).toEqual({
      job: '7_2',
      mode: 'cancel',
    });
  });

  it('is not planned for a finished job, unless it is a requeue', () => {
    const console = onJobs().send('G', 'C');
    expect(requested(console)).toBeUndefined();
    expect(console.state.notice?.text).toBe('notice.jobs-finished');
    expect(requested(console.send('R'))).toEqual({job: '4', mode: 'requeue'});
  });

  it('clears the selection when its run starts', () => {
    const console = onJobs().send('space', 'H', {type: 'run-accepted', ticket: 1, runId: 'a1'}, 'esc');
    expect(console.screen()).toContain('PENDING');
    expect(console.screen()).not.toContain('selected');
  });
});

describe('nodes', () => {
  it('are drained as a range, after a prompt for the reason', () => {
    const console = onNodes().send('space', 'space', 'down', 'space', 'D').type('fan');
    expect(requested(console)).toEqual({nodes: 'node[0001-0002],node0078', mode: 'drain', why: 'fan'});
  });

  it('open at the node of the job under the cursor, and lead to the jobs on a node', () => {
    const console = onJobs().send('down', 'down', 'N', nodesRead(8), 'right');
    expect(console.screen()).toContain('› node0004');
    expect(console.send('enter').screen()).toContain('1 running, 0 pending, 1 finished');
  });
});

describe("a job's output", () => {
  it('stays where it was scrolled to, and follows new lines again at its end', () => {
    const console = onJobs().send('enter', jobRead(someJobs[0]), 'up', 'up');
    expect(console.screen()).not.toContain('epoch 199');
    expect(console.send('G').screen()).toContain('CUDA error');
    expect(console.state.layers.at(-1)).toMatchObject({follow: true});
  });
});
