// Judges the pings between the controllers, and the additional VIPs.

import {expect, it} from 'vitest';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {owner, vrrp} from '../../actions/support/healthy.ts';
import {withThreeNetworks} from '../../actions/support/networks.ts';
import {codesOf, healthy, hostFacts, seen, withHost} from '../support/readings.ts';

const config = withThreeNetworks();
const hosts = ['server1', 'server2', 'server3'];
const judged = (snapshot, pattern) =>
  codesOf(judge({snapshot, config, history: []})).filter((each) => pattern.test(each));

it.each([
  ['nothing fails', () => false, []],
  ['a controller responds in no network', (_, pair) => pair.includes('server3'), []],
  [
    'one link fails',
    (network, pair) => network === 'storage' && pair.includes('server3'),
    ['warning NetworkLinkLost server3'],
  ],
  [
    'one path fails',
    (network, pair) => network === 'public' && !pair.includes('server3'),
    ['warning NetworkPathLost server1', 'warning NetworkPathLost server2'],
  ],
  ['a switch fails', (network) => network === 'storage', ['critical NetworkDown cluster']],
])('names the fault if %s', (_, fails, expected) => {
  const readings = hosts.map((host) => {
    const paths = hosts
      .filter((peer) => peer !== host)
      .flatMap((peer) =>
        ['management', 'storage', 'public'].map((network) => ({
          peer,
          network,
          responds: !fails(network, [host, peer]),
        })),
      );
    return [host, seen(hostFacts(host, {paths}))];
  });
  expect(judged(withHost(healthy(config), 'host', Object.fromEntries(readings)), /Network/)).toEqual(expected);
});

it('does not blame the whole network on the evidence of one controller', () => {
  const paths = ['server2', 'server3'].flatMap((peer) => [
    {peer, network: 'management', responds: true},
    {peer, network: 'public', responds: false},
  ]);
  const snapshot = withHost(healthy(config), 'host', {server1: seen(hostFacts('server1', {paths}))});
  expect(new Set(judged(snapshot, /Network/))).toEqual(new Set(['warning NetworkPathLost server1']));
});

it.each([
  ['server1', []],
  ['server2', ['critical AdditionalVipMisplaced server2', 'critical AdditionalVipMissing server1']],
])('judges an additional VIP on %s while server1 holds the first', (holder, expected) => {
  const snapshot = healthy(config);
  const readings = hosts.map((host) => [
    host,
    seen({...(host === 'server1' ? owner : vrrp()), additionalVips: host === holder ? ['10.2.0.100'] : []}),
  ]);
  expect(judged(withHost(snapshot, 'keepalived', Object.fromEntries(readings)), /Additional/).sort()).toEqual(expected);
});
