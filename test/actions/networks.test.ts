// What `setup` plans for several networks. test/long/networks.test.ts runs it on real ones.

import {expect, it} from 'vitest';
import {firstInstance, sentinelFile} from '../../src/actions/redis/instances.ts';
import {filesWrittenBy} from '../../src/actions/reference-copies.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import {bareSnapshot, codesOf, configOf, planOf, seen, survey, withReadings} from './support/cluster.ts';
import {withThreeNetworks} from './support/networks.ts';

/** Every host has three interfaces, whether or not the configuration names their addresses. */
function setup(config, over = {}, networks = [0, 1, 2]) {
  const surveys = [...config.nodes.controllers, ...config.nodes.compute_nodes].map(({hostname, ip_address}) => {
    const interfaces = networks.map((n) => ({
      name: `eth${n}`,
      addresses: [`${ip_address.replace('10.0', `10.${n}`)}/24`],
    }));
    return [hostname, seen(survey(ip_address, {interfaces, ...(hostname === 'server1' && over)}))];
  });
  const snapshot = withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys));
  return plannerOf('phases').plan({snapshot, config, input: {from: 0, to: 7}, overrides: []});
}

const {steps} = planOf(setup(withThreeNetworks()));
const fileOn = (host, path, all = steps) =>
  all
    .filter(({on}) => on === host)
    .flatMap((step) => (step.operation.kind === 'block' ? step.operation : filesWrittenBy(step)))
    .find((file) => file.path.endsWith(path))
    .content.filter((part) => typeof part === 'string')
    .join('');

it('gives Galera and Redis no management address, and Slurm no storage address', () => {
  for (const path of ['70-hpcha.cnf', firstInstance.file, sentinelFile]) {
    expect(fileOn('server2', path)).toContain('10.1.0.102');
    expect(fileOn('server2', path)).not.toContain('10.0.0.');
  }
  expect(fileOn('server2', '/slurm.conf')).not.toContain('10.1.0.');
});

it('resolves the names of the bricks to the management network on a host outside the storage network', () => {
  expect(steps.flatMap(({operation}) => operation.argv ?? [])).toContainEqual(
    expect.stringMatching(/^server3-storage:\//),
  );
  expect(fileOn('node002', '/etc/hosts')).toContain('10.1.0.103 server3-storage\n');
  expect(fileOn('login1', '/etc/hosts')).toContain('10.0.0.103 server3-storage\n');
});

it('puts the public addresses into the certificate, and not into the firewall', () => {
  expect(fileOn('server1', 'hpcha-firewall.nft')).toContain('10.1.0.202');
  expect(fileOn('server1', 'hpcha-firewall.nft')).not.toContain('10.2.0.');
  expect(JSON.stringify(steps)).toMatch(/IP:10\.2\.0\.100,.*IP:10\.2\.0\.103/);
});

it('puts each VIP on the interface of its subnet', () => {
  expect(fileOn('server1', 'keepalived.conf')).toContain('10.2.0.100/24 dev eth2');
  const swapped = withThreeNetworks(undefined, {vip: '10.2.0.100', additional_vips: [{address: '10.0.0.100'}]});
  expect(fileOn('server1', 'keepalived.conf', planOf(setup(swapped)).steps)).toMatch(
    /10.2.0.100\/24 dev eth2.*10.0.0.100\/24 dev eth0/s,
  );
});

it('refuses an address or a VIP for which a controller has no interface', () => {
  expect(codesOf(setup(withThreeNetworks(), {}, [0, 1]))).toContain('AddressMissing@server1');
  const elsewhere = withThreeNetworks(undefined, {additional_vips: [{address: '10.9.0.100'}]});
  expect(codesOf(setup(elsewhere))).toContain('VipInterfaceUnknown@server1');
});

it.each([
  ['Redis to the storage network', withThreeNetworks(), {replicationAddresses: ['10.0.0.101']}],
  ['GlusterFS to the storage network', withThreeNetworks(), {glusterPeers: ['server2']}],
  ['Redis back to the management network', configOf(), {replicationAddresses: ['10.1.0.101']}],
])('refuses to move %s', (_, config, deployed) => {
  expect(codesOf(setup(config, deployed))).toContain('ReplicationNetworkChanged@server1');
});
