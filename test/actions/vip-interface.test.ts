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

it('running members are reloaded, after a check that the address is free, before a new VIP is waited for', () => {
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
