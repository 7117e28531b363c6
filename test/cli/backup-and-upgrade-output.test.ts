// What a verification of the backups and `upgrade --dry-run` print.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import {HpchaError} from '../../src/base/core/error.ts';
import {eventLines} from '../../src/terminal/cli/run/event-lines.ts';
import {planText} from '../../src/terminal/cli/run/plan-text.ts';
import {pendingPackagesText} from '../../src/terminal/cli/upgrade-preview.ts';
import {planOf} from '../actions/support/cluster.ts';
import {configWith, servingCluster} from '../actions/support/serving-cluster.ts';
import {fakeIo} from './fake-io.ts';

const config = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});
const planFor = (action: string, input: ActionInput) =>
  planOf(plannerOf(action).plan({config, snapshot: servingCluster(), input, overrides: []}));

it('a verification that succeeds is reported as passed', () => {
  const plan = planFor('backup', {mode: 'verify'});
  const event = {type: 'step-finished', step: plan.steps.at(-1).id, result: 'unchanged', tookMs: 1, saw: 'ok'} as const;
  expect(eventLines({seq: 1, at: 1, ...event}, plan, {verbose: false, language: 'en'})[0]).toMatch(/ passed 0\.0 s$/);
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
