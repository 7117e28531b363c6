// The VIP can be moved to another address, also on an interface that does not carry the VRRP advertisements.

import {expect, it} from 'vitest';
import {keepalivedPhase} from '../../src/actions/keepalived/deploy.ts';
import {instanceData} from '../../src/actions/keepalived/settings.ts';
import {renderPlain} from '../../src/actions/render.ts';
import {bareSnapshot, configOf, seen, survey, withReadings} from './support/cluster.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

it('VRRP listens on the interface of the own address, and the VIP is added to the named one', () => {
  const config = configOf(3);
  const [controller] = config.nodes.controllers;
  const interfaces = [
    {name: 'lan0', addresses: ['198.51.100.1/24']},
    {name: 'sync0', addresses: [`${controller.ip_address}/24`]},
  ];
  const found = {[controller.hostname]: seen(survey(controller.ip_address, {interfaces}))};
  const data = instanceData(withReadings(bareSnapshot(config), 'survey', found), config, controller, 'lan0');
  expect(renderPlain('keepalived/keepalived.conf', data)).toMatch(/ interface "?sync0"?\n.* dev "?lan0"?\n/s);
});

it.each([
  [{vip: '198.51.100.9', interface: 'eth0'}, ['VipOutsideSubnet']],
  [{vip: '198.51.100.9', interface: 'missing0'}, ['VipOutsideSubnet']],
  [{vip: '198.51.101.9', interface: 'lan0'}, ['VipOutsideSubnet']],
  [{vip: '198.51.100.9', interface: 'lan0'}, undefined],
  [{vip: '198.51.100.9', interface: 'bare0'}, undefined],
  [{vip: '198.51.100.9', interface: 'eth0', vip_prefix: 32}, undefined],
])('the network %j gets the refusals %j', (network, codes) => {
  const config = configOf(3, {network});
  const surveys = config.nodes.controllers.map(({hostname, ip_address}) => {
    const interfaces = Object.entries({eth0: [`${ip_address}/24`], lan0: ['198.51.100.1/24'], bare0: ['fe80::1/64']});
    return [
      hostname,
      seen(survey(ip_address, {interfaces: interfaces.map(([name, addresses]) => ({name, addresses}))})),
    ];
  });
  const snapshot = withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys));
  expect(keepalivedPhase.plan(snapshot, config).findings?.map(({code}) => code)).toEqual(codes);
});

it('running members are reloaded, after a check that the new VIP is free, before its owner is waited for', () => {
  const serving = servingCluster();
  const withoutVip = Object.entries(serving.hosts.keepalived).map(([host, {value}]) => [
    host,
    seen({...value, vipOn: null}),
  ]);
  const earlyReloads = (snapshot) =>
    keepalivedPhase
      .plan(snapshot, configWith(3))
      .steps.filter(({stage}) => stage === 'vip-peers')
      .map(({on, before, after}) => [on, before.at(-1).name, after]);
  expect(earlyReloads(withReadings(serving, 'keepalived', Object.fromEntries(withoutVip)))).toEqual([
    ['server3', 'vip-not-foreign', []],
    ['server2', 'command-succeeds', []],
    ['server1', 'command-succeeds', []],
  ]);
  expect(earlyReloads(serving)).toEqual([]);
});

it('a change of the VRRP router ID waits for one owner only after all reloads, also if it was interrupted', () => {
  const serving = servingCluster();
  const reloads = (snapshot) =>
    keepalivedPhase
      .plan(snapshot, configWith(3))
      .steps.filter(({operation}) => operation.how === 'reload')
      .map(({stage, after}) => `${stage} ${after.some(({name}) => name === 'vip-owned-once')}`);
  expect(reloads(serving)).toEqual(['vip-reload false', 'vip-reload false', 'vip-reload true']);
  const {server1} = serving.hosts.keepalived;
  const twoOwners = withReadings(serving, 'keepalived', {...serving.hosts.keepalived, server3: server1});
  expect(reloads(twoOwners).slice(0, 3)).toEqual(Array(3).fill('vip-peers false'));
});
