// Whether the VIP gets an ssh host key of its own.

import {expect, it} from 'vitest';
import {keepalivedPhase} from '../../src/actions/keepalived/deploy.ts';
import {withVipSshPort} from '../../src/actions/keepalived/vip-ssh-port.ts';
import {filesWrittenBy} from '../../src/actions/reference-copies.ts';
import {vipHostKeyPath} from '../../src/base/core/deployed-choices.ts';
import {configOf} from './support/cluster.ts';
import {surveyed} from './support/surveyed.ts';

const undeployed = (port: number | null = 22) => ({vipSsh: {kind: 'undeployed', port}});
const sharedKey = (port = 22) => ({vipSsh: {kind: 'shared-key', port}});
const ownKey = {vipSsh: {kind: 'own-key'}};
const holdsVip = {interfaces: [{name: 'eth0', addresses: ['10.0.0.100/24']}]};

it.each([
  ['a new cluster', undefined, undeployed(), {}, 22],
  ['a new cluster with sshd on another port', undefined, undeployed(2222), {}, 2222],
  ['a new cluster where one sshd listens on certain addresses', undefined, undeployed(), undeployed(null), undefined],
  ['a VIP that another program has set up', undefined, undeployed(), holdsVip, undefined],
  ['a cluster that has the key', undefined, sharedKey(2200), {}, 2200],
  ['a first setup that was interrupted', undefined, undeployed(), sharedKey(), 22],
  ['a cluster without the key that gets a new controller', undefined, ownKey, undeployed(), undefined],
  ['controllers that were not read', undefined, {}, {}, undefined],
  ['a configured port', 22, ownKey, {}, 22],
  ['the value false', false, sharedKey(), {}, undefined],
])('with %s', (_case, vip_ssh_port, everywhere, server3, port) => {
  const config = configOf(3, {network: {vip: '10.0.0.100', vip_ssh_port}});
  expect(withVipSshPort(surveyed(config, everywhere, {server3}), config).network.vip_ssh_port).toBe(port);
});

it('a new cluster gets the key before keepalived.conf, whose presence marks an existing cluster', () => {
  const config = configOf(3, {network: {vip: '10.0.0.100'}});
  const {steps} = keepalivedPhase.plan(surveyed(config, undeployed()), config);
  const paths = steps.filter(({on}) => on === 'server1').flatMap((each) => filesWrittenBy(each).map(({path}) => path));
  const inOrder = [vipHostKeyPath, '/etc/keepalived/keepalived.conf'];
  expect(paths.filter((path) => inOrder.includes(path))).toEqual(inOrder);
});
