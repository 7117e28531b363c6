// The findings for a slurmctld that exits with a fatal error, and for a missing firewall table.

import {expect, it} from 'vitest';
import {judge} from '../../src/engine/monitor/judge.ts';
import {seen, unit, withReadings} from '../actions/support/cluster.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

const ended = (fatal: string) => ({slurmctld: unit('slurmctld.service', 'failed'), fatal});

it.each([
  ['SlurmClusterIdMismatch', 'slurm', ended('CLUSTER ID MISMATCH.')],
  ['SlurmStateUnreadable', 'slurm', ended("Can not recover job state, incompatible version, start with '-i'")],
  ['SlurmctldGivesUp', 'slurm', ended('Unable to process configuration file')],
  ['FirewallFlushed', 'host', {firewallFlushed: true}],
] as const)('finds %s', async (code, probe, changed) => {
  const {snapshot, config} = await recordedCluster();
  const before = snapshot.hosts[probe]['server3'];
  const server3 = {...seen({...(before?.kind === 'seen' && before.value), ...changed} as never), at: snapshot.at};
  const {findings} = judge({snapshot: withReadings(snapshot, probe, {server3}), config, history: []});
  expect(findings).toContainEqual(expect.objectContaining({code, where: 'server3'}));
});
