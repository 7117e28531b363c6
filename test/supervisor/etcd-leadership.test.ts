// The active controller gives the leadership of etcd to a standby that is up to date.

import {expect, test} from 'vitest';
import {createLeadershipMover} from '../../src/controller/supervisor/active/etcd-leadership.ts';

function cluster(leaderId: string, lagging: readonly string[] = []) {
  const clock = {ms: 0};
  const transfers: string[] = [];
  const member = (memberId: string) => ({
    status: async () => ({memberId, leaderId}),
    list: async () => (lagging.includes(memberId) ? Promise.reject(new Error('timed out')) : []),
    transferLeadership: async (id: string) => void transfers.push(id),
  });
  const standbys = ['b', 'c'].map((host) => ({host, member: member(host)}));
  const move = createLeadershipMover({now: () => clock.ms, log: () => undefined}, member('a'), standbys);
  return {clock, transfers, move};
}

test.each([
  ['a standby leads, so nothing moves', 'c', [], []],
  ['the active controller leads, so the first standby takes over', 'a', [], ['b']],
  ['a standby that does not respond to a read is passed over', 'a', ['b'], ['c']],
  ['no standby responds, so the leadership stays', 'a', ['b', 'c'], []],
])('%s', async (_, leader, lagging, expected) => {
  const {transfers, move} = cluster(leader, lagging);
  await move();
  expect(transfers).toEqual(expected);
});

test('a leadership that keeps returning is moved once a minute', async () => {
  const {clock, transfers, move} = cluster('a');
  for (; clock.ms < 120_000; clock.ms += 3000) await move();
  expect(transfers).toEqual(['b', 'b']);
});
