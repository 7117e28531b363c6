// A controller that is cut off releases the VIP and never outranks the established owner. The last survivor keeps it.

import {describe, expect, test} from 'vitest';
import {fakeController, type Network} from './fake-network.ts';

function check(network: Network, {state = 'MASTER', controllers = 3, established = 0, galera = 'ok'} = {}) {
  const host = fakeController(network, controllers);
  host.write('run/hpcha/vrrp.state', `1 hpcha_vip ${state} 100\n`);
  host.write('run/hpcha/vrrp.established', `${established}\n`);
  for (const [name, result] of Object.entries({galera, gluster: 'ok', web: 'ok'}))
    host.write(`run/hpcha/check/${name}`, `${result} 1\n`);
  const passes = host.script('vrrp-check', 'quorum').status === 0;
  return {passes, outranks: host.read('run/hpcha/vrrp.established') === '1\n'};
}

const withPeer = {hosts: [1, 102], witnesses: {102: 'failing\n'}};

test.each([
  ['reaches one of two peers', withPeer, {}, true, true],
  ['reaches a peer, but has no database', withPeer, {galera: 'fail'}, true, false],
  ['is isolated', {}, {established: 1}, false, false],
  ['reaches no peer, while another host has the VIP', {hosts: [1, 100]}, {}, false, false],
  ['was removed, so that its former peers answer only ping', {hosts: [100, 102, 103]}, {}, false, false],
  ['is the last survivor and reaches the gateway', {hosts: [1]}, {}, true, false],
  ['is the last survivor and reaches a compute node', {hosts: [201]}, {}, true, false],
  [
    'reaches one of four peers, while another host has the VIP',
    {...withPeer, hosts: [100]},
    {controllers: 5},
    false,
    false,
  ],
  ['is the survivor of two', {hosts: [1]}, {controllers: 2}, true, true],
  ['is one of two, and isolated', {}, {controllers: 2, established: 1}, true, false],
])('an owner that %s', (_, network, options, passes, outranks) => {
  expect(check(network, options)).toEqual({passes, outranks});
});

describe('in a partial partition', () => {
  // This controller has been the owner since second 1. It reaches 102, but not 103.
  const seeing = (owner: string) => ({hosts: [1, 102], witnesses: {102: `in-service\nrelayed owner ${owner}\n`}});

  test.each([
    ['yields to an earlier owner', '10.0.0.103 1 0', {}, false],
    ['keeps the VIP against a later owner', '10.0.0.103 1 2', {}, true],
    ['keeps it against an owner of the same second with a higher address', '10.0.0.103 1 1', {}, true],
    ['keeps it against an earlier owner that fails a check', '10.0.0.103 0 0', {}, true],
    ['yields to a later owner if it fails a check itself', '10.0.0.103 1 2', {galera: 'fail'}, false],
    ['stays in the FAULT state while the other owner has the VIP', '10.0.0.103 0 2', {state: 'FAULT'}, false],
    ['does not take itself for another owner', '10.0.0.101 1 0', {}, true],
  ])('a controller %s', (_, owner, options, passes) => {
    expect(check(seeing(owner), options).passes).toBe(passes);
  });

  test('a controller leaves the FAULT state if the owner responds to TCP, but not to ping', () => {
    const {hosts, witnesses} = seeing('10.0.0.103 1 0');
    const network = {hosts, witnesses: {...witnesses, 103: 'in-service\nowner 10.0.0.103 1 0\n'}};
    expect(check(network, {state: 'FAULT'}).passes).toBe(true);
  });

  test('the third controller reports itself and relays the owners among its peers', () => {
    const host = fakeController({witnesses: {103: 'in-service\nowner 10.0.0.103 1 5\n'}});
    host.write('run/hpcha/vrrp.state', '7 hpcha_vip MASTER 100\n');
    host.write('run/hpcha/vrrp.established', '0\n');
    const owners = (request: string) => host.ask('witness', request).match(/.*owner.*/g);
    expect(owners('owners\n')).toEqual(['owner 10.0.0.101 0 7', 'relayed owner 10.0.0.103 1 5']);
    expect(owners('owner\n')).toEqual(['owner 10.0.0.101 0 7']);
    expect(owners('')).toBeNull();
  });
});

test('a standby passes without a probe, and loses a raised priority', () => {
  expect(check({}, {state: 'BACKUP', established: 1})).toEqual({passes: true, outranks: false});
});

test('a controller in the FAULT state stays there until it reaches a majority', () => {
  expect(check({hosts: [1, 100]}, {state: 'FAULT'}).passes).toBe(false);
  expect(check({...withPeer, hosts: [100]}, {state: 'FAULT'})).toEqual({passes: true, outranks: false});
});
