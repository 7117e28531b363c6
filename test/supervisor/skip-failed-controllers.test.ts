// Which controllers the Slurm commands on host a skip. test/long/slurm-lease.test.ts uses the real rules.

import {expect, it} from 'vitest';
import {skippedAddresses} from '../../src/controller/supervisor/store/skip-failed-controllers.ts';

const voters = ['a', 'b', 'c', 'witness'].map((host) => ({host, address: host, runsSlurmctld: host !== 'witness'}));

it.each([
  ['all controllers vote', {votingHosts: ['a', 'b', 'c']}, []],
  ['a standby is down', {votingHosts: ['a', 'c']}, ['b']],
  ['the holder and this host do not vote', {votingHosts: ['b']}, []],
  ['no controller holds the lease', {votingHosts: ['a', 'c'], leaseHolder: null}, []],
  ['the holder may be out of date', {votingHosts: ['a'], quorumError: 'timed out'}, []],
])('skips only a standby that is down, if %s', (_, view, skipped) => {
  expect(skippedAddresses({host: 'a', voters}, {leaseHolder: 'c', quorumError: null, ...view})).toEqual(skipped);
});
