// The checks and edits of a configuration with several networks.

import {expect, it} from 'vitest';
import {parse} from 'yaml';
import {checkHosts} from '../../src/engine/config/check-hosts.ts';
import {checkNetworks} from '../../src/engine/config/check-networks.ts';
import {addHostToText, removeHostsFromText} from '../../src/engine/config/edit.ts';
import {withThreeNetworks} from '../actions/support/networks.ts';

function messagesOf(config) {
  const messages = [];
  const locations = {controller: (host) => [host], compute: (host) => [host]};
  for (const check of [checkHosts, checkNetworks]) check(config, locations, (_, path) => messages.push(path.join('.')));
  return messages;
}

const dropStorage = (host) => Reflect.deleteProperty(host, 'storage_address');

it.each([
  ['nothing', undefined, {}, []],
  ['nothing for a first VIP in the public network', undefined, {vip: '10.2.0.99'}, []],
  ['a controller without a storage address', ({controllers}) => dropStorage(controllers[1]), {}, ['server2']],
  ['a storage address on nodes only', ({controllers}) => controllers.map(dropStorage), {}, ['node001.storage_address']],
  [
    'a range that runs into the address of a controller',
    ({compute_nodes}) => Object.assign(compute_nodes[0], {storage_address: '10.1.0.100'}),
    {},
    ['node002.storage_address'],
  ],
  [
    'a host that has the storage name of a controller',
    ({compute_nodes}) => Object.assign(compute_nodes[1], {hostname: 'server1-storage'}),
    {},
    ['server1.storage_address'],
  ],
  [
    'a VIP that is listed twice or belongs to a host',
    undefined,
    {additional_vips: [{address: '10.0.0.100'}, {address: '10.2.0.101'}]},
    ['network.additional_vips.0.address', 'network.additional_vips.1.address'],
  ],
])('reports %s', (_, change, network, expected) => {
  expect(messagesOf(withThreeNetworks(change, network))).toEqual(expected);
});

it('keeps the storage address of a node when its range is split', () => {
  const text =
    "nodes: {compute_nodes: [{hostname: 'node[001-002]', ip_address: 10.0.0.201, storage_address: 10.1.0.201}]}";
  expect(parse(removeHostsFromText(text, withThreeNetworks(), ['node001'])).nodes.compute_nodes).toEqual([
    {hostname: 'node002', ip_address: '10.0.0.202', storage_address: '10.1.0.202'},
  ]);
});

it('does not copy the addresses of the model to a new controller', () => {
  const text = 'nodes: {controllers: [{hostname: server3, storage_address: 10.1.0.103, public_address: 10.2.0.103}]}';
  const host = {hostname: 'server4', ip_address: '10.0.0.104', storage_address: '10.1.0.104'};
  expect(parse(addHostToText(text, withThreeNetworks(), host, 'server3')).nodes.controllers[1]).toEqual({
    ...host,
    priority: 70,
  });
});
