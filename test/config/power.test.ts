// The `power` section.

import {expect, it} from 'vitest';
import {checkPower} from '../../src/engine/config/check-power.ts';
import {bmcOf} from '../../src/engine/config/power.ts';
import {publicConfigText} from '../../src/engine/config/public-config.ts';
import {configOf} from '../actions/support/cluster.ts';

const ipmi = {hosts: 'server[1-3]', address: '192.0.2.254', user: 'admin', password: 'bmc-secret'};
const withPower = (...power: object[]) => configOf(3, {power});

function messages(...power: object[]) {
  const found: string[] = [];
  checkPower(withPower(...power), (level, _path, what) => found.push(`${level}: ${what}`));
  return found;
}

it('gives the hosts of a range consecutive addresses, and lets a later entry replace one', () => {
  const config = withPower(ipmi, {...ipmi, hosts: 'server2', address: '{host}-bmc'});
  const addresses = ['server1', 'server2', 'server3', 'node001'].map((host) => bmcOf(config, host)?.address);
  expect(addresses).toEqual(['192.0.2.254', 'server2-bmc', '192.0.3.0', undefined]);
});

it('leaves the file on the controllers unchanged', () => {
  expect(publicConfigText(withPower(ipmi))).toBe(publicConfigText(configOf(3)));
});

it.each([
  [{hosts: 'server[1-9]'}, []],
  [{protocol: 'agent', agent: 'fence_pve', options: {plug: '{host}'}}, []],
  [{protocol: 'agent', agent: 'fence_pve', options: {plug: 1}}, ['error: server1 and server2 have the same BMC']],
  [{address: 'bmc'}, ['error: server1 and server2 have the same BMC']],
  [{user: undefined}, ['error: the protocol ipmi requires user']],
  [{system: '1'}, ['error: this key requires protocol: redfish']],
  [{password: 'x\naction=off'}, ['error: the password must be one line of text']],
  [{hosts: 'sever1'}, ['warning: the configuration has no host "sever1"']],
])('checks the entry %j', (more, expected) => {
  expect(messages({...ipmi, ...more})).toEqual(expected);
});
