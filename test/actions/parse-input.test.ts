// The parser that is derived from an action's fields.

import {expect, it} from 'vitest';
import {parseInput} from '../../src/actions/parse-input.ts';
import {formActions} from '../../src/base/text/action-forms.ts';
import {commandOnlyActions} from '../../src/base/text/actions/command-only.ts';

const actions = {...formActions, ...commandOnlyActions};
const parse = (id: keyof typeof actions, given: Record<string, unknown>) => parseInput(id, actions[id].fields, given);

it.each([
  ['phases', {from: '1', to: 7, skip: '2 3', other: 1}, {from: 1, to: 7, skip: [2, 3]}],
  ['maintenance', {host: ' server2 ', mode: 'on'}, {host: 'server2', mode: 'on', hours: 2}],
  ['failover-vip', {to: ''}, {}],
  ['slurm-job', {job: 12, mode: 'limit', memory: '2G'}, {job: '12', mode: 'limit', memory: '2048'}],
  ['slurm-job', {job: '12', mode: 'hold', memory: 'much'}, {job: '12', mode: 'hold'}],
  ['uninstall', {host: ''}, {host: '', purge: false}],
  ['upgrade', {to: '13'}, {to: 'trixie', emptyQueue: false, reboot: false, ifNeeded: false}],
] as const)('%s reads %j as %j', (id, given, parsed) => {
  expect(parse(id, given)).toEqual(parsed);
});

it.each([
  ['stop', {service: ''}, 'expected one of glusterfs'],
  ['stop', {service: 'reddis'}, 'did you mean redis?'],
  ['phases', {from: 0, to: 7, skip: '2 9'}, '--skip 9: a phase must be a number from 0 to 7'],
  ['silence', {hours: true}, 'expected a number'],
  ['slurm-node', {nodes: 'node001', mode: 'drain'}, '--why is required'],
  ['slurm-reservation', {name: 'a b', mode: 'delete'}, '--name a b is not valid. Example: course'],
  ['exec', {hosts: '@all', command: 'id', user: ''}, 'not a valid Unix account name'],
  ['upgrade', {to: ''}, 'not supported'],
] as const)('%s rejects %j', (id, given, message) => {
  expect(() => parse(id, given)).toThrow(message);
});

it('every field that can reject a value says why', () => {
  const fields = Object.values(actions).flatMap((action) => Object.entries(action.fields));
  expect(fields.filter(([, field]) => 'accepts' in field && !('problem' in field || 'example' in field))).toEqual([]);
});
