// What `discover` takes from the files of a cluster that differs from our own layout, and what can be done with it.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {loadConfig} from '../../src/engine/config/load.ts';
import {withoutSlurmPasswords} from '../../src/probes/inventory.ts';
import {keepalivedConfPath, vrrpInstances} from '../../src/probes/keepalived/conf.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {describeCluster} from '../../src/terminal/discover/describe.ts';
import {siteFile} from '../config/site-file.ts';
import {fakeIo} from './fake-io.ts';

function described(services: object, inventory: object) {
  const machine = {services, inventory: {files: [], units: {}, vrrp: [], ...inventory}};
  const members = [{hostname: 'head1', address: '192.0.2.1', aliases: [], services, machine}];
  return describeCluster({members, vip: '192.0.2.100/24', nodeAddresses: new Map()});
}

it.each([
  ['192.0.2.100/24 dev lan0', 'lan0'],
  ['192.0.2.100/24 brd 192.0.2.255 dev lan0 label lan0:1', 'lan0'],
  ['192.0.2.100/24', 'sync0'],
])('the VIP %s of an instance on sync0 is on %s', (address, device) => {
  const conf = [
    'vrrp_instance A {',
    'interface sync0',
    'virtual_ipaddress {',
    '10.0.0.1 dev other0',
    address,
    '}',
    '}',
  ];
  const vrrp = vrrpInstances(new Map([[keepalivedConfPath, conf]]), 'head1');
  expect(described({keepalived: true}, {vrrp}).network.interface).toBe(device);
});

it('of two masters that the sentinels monitor, the one on port 6379 is chosen', () => {
  const lines = ['sentinel monitor portal 192.0.2.1 6379 2', 'sentinel monitor cache 192.0.2.1 6390 1'];
  const sentinel = {directives: lines.map((line) => line.split(' '))};
  expect(described({redis: true}, {sentinel}).redis.sentinel).toEqual({master_name: 'portal', quorum: 2});
});

it.each([
  ['AccountingStoragePass=/run/munge/campus.socket', 'AccountingStoragePass=/run/munge/campus.socket'],
  ['AccountingStoragePass=hidden', 'AccountingStoragePass='],
  ['AccountingStoragePass=/run/m # was hidden', 'AccountingStoragePass=/run/m'],
  ['StoragePass=/hidden', 'StoragePass='],
  ['AccountingStoragePass=/run/m JobCompPass=hidden', 'AccountingStoragePass='],
])('the Slurm setting %s is read as %s', (line, expected) => {
  expect(withoutSlurmPasswords(`A=1\n${line}\nB=2`)).toBe(`A=1\n${expected}\nB=2`);
});

it('a partition with nodes that did not resolve fails config check, but the cluster can be monitored', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-discovered-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const file = join(directory, 'cluster.yaml');
  writeFileSync(file, siteFile({rest: "slurm: {partitions: [{name: a, options: {Nodes: 'n1,old1'}}]}"}), {mode: 0o600});
  expect(await runProgram(['config', 'check', '--config', file], fakeIo())).toBe(78);
  expect(await loadConfig(file, {})).toMatchObject({warnings: [], setupWarnings: [{level: 'warning'}]});
});
