// The pages of the audit log.

import {expect, it} from 'vitest';
import {auditBody} from '../../../src/engine/runner/audit/audit-body.ts';
import {auditLine} from '../../../src/engine/runner/audit/chain.ts';
import {auditPage} from '../../../src/portal/metrics/audit-entries.ts';
import {file, plan, stage, step} from '../../runner/fake-cluster.ts';

function replica(name: string, numbers: readonly number[]) {
  const lines = numbers.map((number) =>
    auditLine(null, {
      ...{schema: 1, at: new Date(number * 1000).toISOString(), opId: `${number}`, epoch: 1, cluster: 'lab'},
      ...{operator: 'oscar', reason: 'bad DIMM', action: 'slurm-node', title: 'drain', danger: 'safe'},
      ...{targets: ['server1'], planHash: '', decidedBy: {target: `node${number}x`}, result: 'done', stop: null},
      ...{counts: {}, tookMs: 1, saw: [], journal: '', copies: {}},
    }),
  );
  return {name, text: lines.map((line) => `${JSON.stringify(line)}\n`).join('')};
}

const numbers = Array.from({length: 70}, (_, index) => index + 1);
const replicas = [
  replica('server1', numbers.slice(5)),
  replica('server2', numbers.slice(0, 9)),
  {name: 'server3', text: null},
];

it('pages through the entries of all replicas, and names a replica that was not read', () => {
  const first = auditPage(replicas, {});
  const second = auditPage(replicas, {before: first.next ?? 0});
  expect([...first.entries, ...second.entries].map(({runId}) => Number(runId))).toEqual(numbers.toReversed());
  expect(second).toMatchObject({next: null, unread: ['server3']});
});

it('finds an old entry by its target, which is not the controller that ran the step', () => {
  expect(auditPage(replicas, {text: 'NODE2X'}).entries).toMatchObject([{target: 'node2x', reason: 'bad DIMM'}]);
});

it("lists a run with the target of its plan and the operator's reason", () => {
  const drain = {...plan([stage('s')], [step('drain', 'server1', file('/a', ''))]), target: 'node001'};
  const request = {plan: drain, runId: '1', cluster: 'lab', planHash: '', reason: 'bad DIMM'};
  const body = auditBody({...request, actor: {user: 'oscar', console: 'web'}}, [], (text) => text);
  const line = auditLine(null, {...body, epoch: 1, result: 'done', counts: {}, tookMs: 1, stop: null, copies: {}});
  const {entries} = auditPage([{name: 'server1', text: `${JSON.stringify(line)}\n`}], {});
  expect(entries).toMatchObject([{target: 'node001', reason: 'bad DIMM'}]);
});
