// Reading what a host has deployed. The outputs of ss are from Debian 12.

import {expect, it} from 'vitest';
import {pamAdoptComment, vipHostKeyPath, vipSshRulesPath} from '../../src/base/core/deployed-choices.ts';
import {readDeployed} from '../../src/probes/survey/read-deployed.ts';
import {configOf} from '../actions/support/cluster.ts';

const read = (exists: (path: string) => boolean, outputs: Readonly<Record<string, string>>) =>
  readDeployed({host: 'server1', has: exists, run: async (name) => outputs[name] ?? ''}, configOf());

const otherSocket = 'u_str LISTEN 0 4096 /run/munge/munge.socket.2 7213 * 0\n';
const stepSocket = 'u_str LISTEN 0      32          /var/lib/slurm/slurmd/node001_30219.0 721341 * 0\n';

it.each([
  ['# ProctrackType=proctrack/cgroup', otherSocket, [false, false, false]],
  ['', otherSocket + stepSocket, [false, false, true]],
  [`ProctrackType=proctrack/cgroup\n${pamAdoptComment}`, stepSocket, [true, true, false]],
])('reads the plugins, the adoption and the running steps from %j', async (conf, sockets, expected) => {
  const outputs = {'slurm-choices': conf, 'step-sockets': sockets};
  const {deployedSlurm: found} = await read((path) => path.endsWith('/slurm.conf'), outputs);
  expect([found.usesCgroups, found.adoptsSessions, found.runsUnconfinedJobs]).toEqual(expected);
});

it.each([
  ['LISTEN 0      128    0.0.0.0:22 0.0.0.0:*\nLISTEN 0      128       [::]:22    [::]:*\n', 22],
  ['LISTEN 0 4096 *:22 *:*\n', 22],
  ['LISTEN 0 128 10.0.0.1:22 0.0.0.0:*\n', null],
])('finds the port of sshd only if it listens on all addresses: %j', async (listeners, port) => {
  expect((await read(() => false, {'ssh-listeners': listeners})).vipSsh).toEqual({kind: 'undeployed', port});
});

it('reads the port of the shared key from the deployed rules', async () => {
  const outputs = {'vip-ssh-rules': '    ip daddr 10.0.0.100 tcp dport 2200 tproxy to 127.0.0.1:7922\n'};
  const {vipSsh} = await read((path) => [vipHostKeyPath, vipSshRulesPath].includes(path), outputs);
  expect(vipSsh).toEqual({kind: 'shared-key', port: 2200});
});

it('does not count cgroup v1 as usable if only some controllers are writable', async () => {
  const outputs = {'cgroup-v1': '/sys/fs/cgroup/freezer/tasks\n'};
  expect((await read((path) => path.startsWith('/sys/'), outputs)).cgroupV1Writable).toBe(false);
});
