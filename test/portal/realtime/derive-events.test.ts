// Events from what is seen: every transition once, whoever told the one before, and nothing for what was not seen.

import {describe, expect, it} from 'vitest';
import type {Finding} from '../../../src/base/core/finding.ts';
import {
  alertEvents,
  jobEvents as eventsOf,
  type Known,
  parseJobs,
  type Reported,
  runEvents,
  type SeenJob,
} from '../../../src/portal/realtime/derive-events.ts';

const jobEvents = (jobs: readonly SeenJob[], known: Known, at: number): readonly Reported[] =>
  eventsOf({jobs, hasWaiting: true}, known, at);

function afterwards(known: Known, told: readonly Reported[]): Known {
  const next = new Map(known);
  for (const one of told) {
    if (one.known === null) next.delete(one.subject);
    else next.set(one.subject, one.known);
  }
  return next;
}

/** As squeue writes `slurm-jobs`: bytes, filled up and cut. */
function squeue(...jobs: readonly (readonly [job: string, state: string, user: string, name: string])[]): string {
  const cut = (name: string): string => Buffer.from(name).subarray(0, 19).toString().padStart(19);
  return jobs.map(([job, state, user, name]) => `${job}|${state.padStart(14)}|${user}|${cut(name)}\n`).join('');
}

const wordsOf = (told: readonly Reported[]): readonly string[] =>
  told.flatMap(({event}) => (event?.kind === 'job' ? [`${event.job} ${event.was ?? '-'}→${event.state}`] : []));

describe('job events', () => {
  it('report each change of state once, also if two controllers take turns', () => {
    const first = jobEvents(parseJobs(squeue(['7', 'PENDING', 'kim', 'train'])), new Map(), 1);
    expect(wordsOf(first)).toEqual(['7 -→PENDING']);
    const known = afterwards(new Map(), first);
    expect(jobEvents(parseJobs(squeue(['7', 'PENDING', 'kim', 'train'])), known, 2)).toEqual([]);
    const second = jobEvents(parseJobs(squeue(['7', 'RUNNING', 'kim', 'train'])), known, 3);
    expect(wordsOf(second)).toEqual(['7 PENDING→RUNNING']);
    const ended = jobEvents(parseJobs(squeue(['7', 'COMPLETED', 'kim', 'train'])), afterwards(known, second), 4);
    expect(wordsOf(ended)).toEqual(['7 RUNNING→COMPLETED']);
  });

  it('report a job that started and finished between two queries', () => {
    expect(wordsOf(jobEvents(parseJobs(squeue(['8', 'FAILED', 'lee', 'x|y'])), new Map(), 1))).toEqual(['8 -→FAILED']);
  });

  it('report a running job that has left the queue, but not a finished one', () => {
    const told = jobEvents(
      [],
      new Map([
        ['job 7', 'COMPLETED|kim|a'],
        ['job 8', 'RUNNING|kim|b|c'],
      ]),
      1,
    );
    expect(wordsOf(told)).toEqual(['8 RUNNING→GONE']);
    expect(told.map(({subject, known}) => [subject, known])).toEqual([
      ['job 7', null],
      ['job 8', null],
    ]);
  });

  it('do not report the summary row of an array as a finished job', () => {
    const known = new Map([['job 12_[3-9]', 'PENDING|kim|a']]);
    const told = jobEvents(
      parseJobs(squeue(['12_[4-9]', 'PENDING', 'kim', 'a'], ['12_3', 'RUNNING', 'kim', 'a'])),
      known,
      1,
    );
    expect(wordsOf(told)).toEqual(['12_[4-9] -→PENDING', '12_3 -→RUNNING']);
  });

  it('report a pending array once, although its row changes as tasks start', () => {
    const first = jobEvents(parseJobs(squeue(['12_[3-9%2]', 'PENDING', 'kim', 'a'])), new Map(), 1);
    expect(wordsOf(first)).toEqual(['12_[3-9%2] -→PENDING']);
    const known = afterwards(new Map(), first);
    expect(jobEvents(parseJobs(squeue(['12_[4-9%2]', 'PENDING', 'kim', 'a'])), known, 2)).toEqual([]);
    expect(wordsOf(jobEvents([], known, 3))).toEqual([]);
  });

  it('report no pending job as finished if the queue is truncated', () => {
    const known = new Map([
      ['job 7', 'PENDING|kim|a'],
      ['job 8', 'RUNNING|kim|b'],
      ['job 9', 'PENDING|kim|c'],
    ]);
    const jobs = parseJobs(squeue(['9', 'RUNNING', 'kim', 'c']));
    const told = eventsOf({jobs, hasWaiting: false}, known, 1);
    expect(wordsOf(told)).toEqual(['9 PENDING→RUNNING', '8 RUNNING→GONE']);
    expect([...afterwards(known, told).keys()]).toEqual(['job 7', 'job 9']);
  });

  it('accept every form of job ID that squeue prints', () => {
    const ids = [
      '41',
      '42_7',
      '43_[2-200:6%8]',
      '44_[1,4-6,11,15,19-22,40,44,48,53,59,66,71,75,82,90-93,97,1...]',
      '44_[1,4-6,11,15,19-22,40,44,48,5...%2]',
      '45_[1,4-6,11,15,19-22,40,44,48,',
      '46+0',
      '46+1',
    ];
    const seen = parseJobs(squeue(...ids.map((id) => [id, 'PENDING', 'kim', 'a'] as const)));
    expect(seen.map(({job}) => job)).toEqual(ids);
  });

  it('cannot be forged or blocked by a job name of several lines', () => {
    const names = ['a\nb', 'x\n8|FAILED|kim|y', '\n8|FAILED|kim|yyyyyyyyyyy', '\n\n\n', '훈련\n학습 작업 이름'];
    const seen = parseJobs(squeue(...names.map((name, n) => [`${n + 1}`, 'OUT_OF_MEMORY', 'mallory', name] as const)));
    expect(seen.map(({job, state, user}) => `${job} ${state} ${user}`)).toEqual(
      names.map((_, n) => `${n + 1} OUT_OF_MEMORY mallory`),
    );
    expect(seen.map(({name}) => name).slice(0, 2)).toEqual(['a b', 'x 8|FAILED|kim|y']);
  });

  it('are not derived from output that cannot be parsed', () => {
    expect(() => parseJobs('slurm_load_jobs error: Unable to contact slurm controller\n')).toThrow(TypeError);
  });
});

describe('alerts', () => {
  const finding = (level: Finding['level']): Finding => ({
    code: 'GaleraNodeDown',
    level,
    where: 'server3',
    params: {state: 'failed'},
  });

  it('are raised, changed and resolved, but not for the level info', () => {
    const raised = alertEvents([finding('warning')], new Map(), 1);
    expect(raised[0]?.event).toMatchObject({kind: 'alert', code: 'GaleraNodeDown', level: 'warning', was: null});
    const known = afterwards(new Map(), raised);
    expect(alertEvents([finding('warning')], known, 2)).toEqual([]);
    expect(alertEvents([finding('critical')], known, 3)[0]?.event).toMatchObject({level: 'critical', was: 'warning'});
    expect(alertEvents([finding('info')], known, 4)[0]?.event).toMatchObject({
      level: null,
      was: 'warning',
      where: 'server3',
    });
    expect(alertEvents([finding('info')], new Map(), 5)).toEqual([]);
  });
});

describe('run events', () => {
  const run = (state: string) => ({runId: 'ab12', action: 'stop', title: 'stop', operator: 'kim@web', state});

  it('report each stage of a run once, from the lock to the audit log', () => {
    const begun = runEvents([run('running')], new Map(), 1, false);
    expect(begun.map(({event}) => event)).toMatchObject([{kind: 'run', state: 'running'}]);
    const known = afterwards(new Map(), begun);
    const ended = runEvents([run('done'), run('running')], known, 2, false);
    expect(ended.map(({event}) => event)).toMatchObject([{state: 'done'}]);
    expect(runEvents([run('done')], afterwards(known, ended), 3, false)).toEqual([]);
  });

  it('do not report runs that finished before the first query', () => {
    const told = runEvents([run('done')], new Map(), 1, true);
    expect(told).toEqual([{event: null, subject: 'run ab12', known: 'done'}]);
  });

  it('report an unknown result if a run releases the lock without an audit entry', () => {
    const told = runEvents(
      [],
      new Map([
        ['run ab12', 'running'],
        ['run cd34', 'done'],
      ]),
      1,
      false,
    );
    expect(told.map(({event}) => (event?.kind === 'run' ? event.state : event))).toEqual(['unknown', null]);
  });
});
