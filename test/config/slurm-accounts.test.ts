// The warnings about Slurm accounts and QOS that would have no effect, and the hint about the backup repository.

import {expect, it} from 'vitest';
import {checkSite} from '../../src/engine/config/check-site.ts';
import {keyName} from '../../src/engine/config/message.ts';
import {configOf} from '../actions/support/cluster.ts';

function messagesOf(file: Record<string, unknown>): readonly string[] {
  const messages: string[] = [];
  checkSite(configOf(3, file), (_level, path, what, hint) => messages.push(`${keyName(path)}: ${what}; ${hint}`));
  return messages;
}

it('does not ask to enforce limits if there are none', () => {
  const options = {PriorityWeightFairshare: 1000, PriorityWeightQOS: 1000};
  expect(messagesOf({slurm: {options, accounts: {physics: {fairshare: 20}}, qos: {high: {Priority: 1}}}})).toEqual([]);
});

it.each([
  {accounts: {physics: {limits: {MaxJobs: 9}}}},
  {accounts: {physics: {qos: ['normal']}}},
  {qos: {short: {MaxWall: '1-0'}}},
])('warns that %j is not enforced, and that enforcing it rejects users without an account', (slurm) => {
  expect(messagesOf({slurm})).toEqual([expect.stringMatching(/AccountingStorageEnforce.*rejects the jobs.*bind_unix/)]);
});

it('names the users of the file who have no Slurm account', () => {
  const users = [{name: 'kim', account: 'physics'}, {name: 'lee'}, {name: 'park'}];
  const accounts = {physics: {users: ['park'], limits: {MaxJobs: 9}}};
  expect(messagesOf({users, slurm: {accounts}})).toEqual([expect.stringMatching(/have no account: lee$/)]);
});

it.each([
  [{accounts: {physics: {fairshare: 20}}}, 'PriorityWeightFairshare'],
  [{accounts: {physics: {fairshare: 20}}, options: {priorityweightfairshare: 0}}, 'PriorityWeightFairshare'],
  [{qos: {high: {priority: 10}}}, 'PriorityWeightQOS'],
])('warns that %j changes no priority without %s', (slurm, weight) => {
  expect(messagesOf({slurm})).toEqual([expect.stringContaining(weight)]);
});

it('names the alternatives to a backup repository on the shared volume', () => {
  const messages: unknown[] = [];
  const config = configOf(3);
  const backup = {...config.backup, repository: `${config.storage.gluster.mount_point}/backup`};
  checkSite({...config, backup}, (_level, _path, _what, hint) => messages.push(String(hint)));
  expect(messages).toContainEqual(expect.stringMatching(/mount outside.*sftp:.*s3:/));
});
