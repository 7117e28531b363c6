// Who tells an incident, when, and how often; and that a witness that is off is seen to be.

import {expect, it} from 'vitest';
import {asFinding} from '../../src/base/core/finding.ts';
import {galeraVotes} from '../../src/engine/cluster/peer-votes.ts';
import {IncidentTracker} from '../../src/engine/incidents/tracker.ts';
import {Notifier} from '../../src/portal/alerts/notifier.ts';
import {bareSnapshot, configOf, running, seen, withReadings} from '../actions/support/cluster.ts';
import {recordedCluster, withoutAnswer} from '../support/recorded-cluster.ts';

/** server3 is silent from second 70 to 130; what the other two send. */
async function sent({alerts = {}, silenced = false, broken = '', kind = 'controller', headsNow = ''}) {
  const well = await recordedCluster();
  const {judgement, snapshot} = withoutAnswer(well, 'server3', 20_000);
  const told = new IncidentTracker(well.config).follow(judgement, snapshot);
  const incidents = (told.incidents ?? [])
    .slice(0, 1)
    .map((each) => ({...each, kind: kind as never, confirmed: true, level: 'warning' as const}));
  const findings = told.findings.map((each) => (each.heads && headsNow ? asFinding({...each, code: headsNow}) : each));
  const config = configOf(3, {alerts: {channels: [{type: 'email'}], ...alerts}});
  const hosts = ['server1', 'server2'];
  const messages: string[] = [];
  let second = 0;
  const notifiers = hosts.map(
    (node) =>
      new Notifier({
        config,
        node,
        now: () => second * 1000,
        zoneOffsetMinutes: () => 0,
        isSilenced: () => silenced,
        failed: () => undefined,
        destinations: ['mail'],
        stored: [],
        store: () => undefined,
        send: async (_channel, {state}) => {
          if (node === broken) throw new Error('no route');
          messages.push(`${node} ${state}`);
          return {};
        },
      }),
  );
  for (; second < 200; second += 1) {
    for (const each of notifiers)
      each.follow(second >= 70 && second < 130 ? {...told, findings, incidents} : well.judgement, hosts);
    await Promise.resolve();
    for (const each of notifiers)
      for (const [index, other] of notifiers.entries())
        if (other !== each) each.hear(`server${index + 1}`, other.offer());
  }
  return messages;
}

it.each([
  [{}, ['server1 firing', 'server1 resolved']],
  [{broken: 'server1'}, ['server2 firing', 'server2 resolved']],
  [{silenced: true}, []],
  [{alerts: {quiet_hours: '22:00-07:00'}}, []],
  [{kind: 'path'}, []],
  [{headsNow: 'ManagementPathLost'}, []],
])('with %j sends %j', async (given, expected) => {
  expect(await sent(given)).toEqual(expected);
});

it.each([
  ['10.0.0.101:0,10.0.0.102:0', ['down']],
  ['10.0.0.101:0,,10.0.0.102:0', []],
])('takes the members %s for these votes on the witness: %j', (wsrep_incoming_addresses, votes) => {
  const config = configOf(3, {}, [{}, {}, {mariadb: false}]);
  const snapshot = withReadings(bareSnapshot(config), 'mariadb', {server1: seen(running({wsrep_incoming_addresses}))});
  expect(galeraVotes({snapshot, config}, 'server3').map(({state}) => state)).toEqual(votes);
});
