// What `backup list`, a verification and `upgrade --dry-run` print.

import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {eventLines} from '../../src/cli/run/event-lines.ts';
import {attachRun} from '../../src/cli/run/follow-run.ts';
import {planText} from '../../src/cli/run/plan-text.ts';
import {snapshotTable} from '../../src/cli/snapshot-table.ts';
import {pendingPackagesText} from '../../src/cli/upgrade-preview.ts';
import type {ActionInput} from '../../src/core/action-form.ts';
import {HpchaError} from '../../src/core/error.ts';
import {storedJson} from '../../src/core/json.ts';
import {makeRunDirectory} from '../../src/runner/record/run-directory.ts';
import {writeMeta} from '../../src/runner/record/run-meta.ts';
import {planOf} from '../actions/support/cluster.ts';
import {configWith, servingCluster} from '../actions/support/serving-cluster.ts';
import {fakeIo} from './fake-io.ts';

const config = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});
const planFor = (action: string, input: ActionInput) =>
  planOf(plannerOf(action).plan({config, snapshot: servingCluster(), input, overrides: []}));

describe('backup list', () => {
  async function printed(result: 'unchanged' | 'failed', saw: string): Promise<string> {
    const home = await mkdtemp(join(tmpdir(), 'hpcha-list-'));
    onTestFinished(() => rm(home, {recursive: true}));
    const plan = planFor('backup', {mode: 'list'});
    const counts = {changed: 0, unchanged: 1, failed: 0, unknown: 0, skipped: 0};
    const events = [
      {
        type: 'run-started',
        runId: 'aaaa',
        cluster: 'test',
        actor: {user: 'kim', console: 'a'},
        planHash: '',
        plan,
        pid: 1,
      },
      {type: 'step-finished', step: plan.steps.at(-1).id, result, tookMs: 1, saw},
      {type: 'run-finished', result: result === 'failed' ? 'failed' : 'done', counts, tookMs: 1},
    ];
    const lines = events.map((event, index) => `${storedJson({seq: index + 1, at: 1, ...event})}\n`);
    await writeFile(join(await makeRunDirectory(join(home, 'hpcha'), 'aaaa'), 'journal.jsonl'), lines.join(''));
    const meta = {cluster: 'c', action: 'backup', title: 't', user: 'kim', console: 'a', planHash: 'h'};
    await writeMeta(join(home, 'hpcha'), {runId: 'aaaa', startedAt: 1, pid: 1, pidStart: '', ...meta});
    const io = fakeIo({env: {XDG_STATE_HOME: home}});
    const summary = snapshotTable('en');
    await attachRun(io, 'aaaa', {json: false, verbose: false, language: 'en', cancelOnInterrupt: false, summary});
    return io.out();
  }

  it('prints only a table', async () => {
    const saw = '1a2b3c4d  2026-12-25 02:30:00\n5e6f7a8b  2026-12-26 02:30:00  partial\nsubprocess ssh: a banner';
    expect((await printed('unchanged', saw)).split('\n')).toEqual([
      '  snapshot  time                 content',
      '  1a2b3c4d  2026-12-25 02:30:00  whole',
      '  5e6f7a8b  2026-12-26 02:30:00  partial',
      '',
    ]);
  });

  it('says so if there is no snapshot, but not if the list could not be read', async () => {
    expect(await printed('unchanged', '')).toMatch(/^The repository has no snapshot/);
    const failed = await printed('failed', 'wrong password');
    expect(failed).toMatch(/wrong password.*failed after/s);
    expect(failed).not.toContain('no snapshot');
  });
});

it('a verification that succeeds is reported as passed', () => {
  const plan = planFor('backup', {mode: 'verify'});
  const event = {type: 'step-finished', step: plan.steps.at(-1).id, result: 'unchanged', tookMs: 1, saw: 'ok'} as const;
  expect(eventLines({seq: 1, at: 1, ...event}, plan, {verbose: false, language: 'en'})[0]).toMatch(/ passed 0\.0 s$/);
});

it.each([
  ['latest', 'the newest snapshot'],
  ['1a2b3c4d', 'snapshot 1a2b3c4d'],
])('a restore from %s names %s', (from, name) => {
  const plan = planFor('restore', {database: 'labdata', from});
  const texts = [plan.title, plan.mayLose, ...plan.steps.map(({title}) => title)].join('\n');
  expect(texts).toContain(`written to labdata after ${name}.`);
  expect(texts).not.toMatch(/latest|backup fetched/);
});

describe('upgrade --dry-run', () => {
  it('says which runs follow this one', () => {
    expect(planText(planFor('upgrade', {}), 'en')).toMatch(
      /this run +server3 .*\n +later run +server3 +return to service\n +later run +server2 .*\n +later run +server1 .*\n +later run +node.* jobs keep running/,
    );
  });

  it('lists the packages of each host, and names a host that could not be checked', async () => {
    const apt = 'Inst libc6 [2.36-8] (2.36-9 Debian)\nConf libc6 (2.36-9 Debian)\nRemv old [1.0]\n';
    const outputs = {a1: [0, apt], a2: [0, apt], b: [0, ''], c: [100, '']} as const;
    const inspector = (host: string) => ({
      inspect: async () => {
        if (!(host in outputs)) throw new HpchaError({code: 'unreachable', where: host, what: 'no route'});
        return {exitCode: outputs[host][0], stdout: outputs[host][1]};
      },
    });
    const text = await pendingPackagesText([...Object.keys(outputs), 'd'], inspector, 'en', fakeIo().signal);
    expect(text.split('\n').slice(1)).toEqual([
      '  a[1-2]: libc6 2.36-9, old (removed)',
      '  b: none',
      '  c: could not be checked (apt-get --simulate dist-upgrade)',
      '  d: could not be checked (d: no route)',
      '',
    ]);
  });
});
