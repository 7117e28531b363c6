// Readings of three controllers under the Slurm lease, with server1 active.

import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {seen, withReadings} from '../actions/support/cluster.ts';
import {controller, healthy, hosts} from '../actions/support/healthy.ts';

export const generations = [
  {name: '3-10', savedAt: 1_800_000_010, nextJobId: 50},
  {name: '3-9', savedAt: 1_800_000_010, nextJobId: 50},
  {name: '3-4', savedAt: 1_800_000_005, nextJobId: 40},
];

export const lostJobs = {
  ...{cause: 'failover', at: 1_800_000_020, host: 'server2', directory: '/var/lib/hpcha-slurm/lost-jobs', count: 2},
  jobs: [
    {id: 50, user: 'jisu', name: 'train'},
    {id: 51, user: null, name: null},
  ],
};

/** `supervisor` and `store` change all hosts, and `on` changes single ones. Null: that service publishes no status. */
export function leased({supervisor = {}, store = {}, on = {}} = {}): Snapshot {
  const facts = (host: string) => {
    const own = on[host] ?? {};
    const role = host === 'server1' ? 'active' : 'standby';
    const usualStore = {
      ...{votingHosts: hosts, quorumError: null, leaseHolder: 'server1', head: generations[0], replicaError: null},
      ...{generations, lostJobs: [], usesReserve: false},
    };
    return controller({
      conf: {...controller().conf, stateSaveLocation: '/var/lib/hpcha-slurm/state'},
      heartbeat: null,
      stateLocation: {path: '/var/lib/hpcha-slurm/state', fstype: 'ext4'},
      ping: hosts.map((each) => ({role: 'backup', host: each, up: each === 'server1'})),
      ...own.facts,
      lease: {
        supervisor:
          own.supervisor === null ? null : {role, problem: null, ageSeconds: 0, ...supervisor, ...own.supervisor},
        store: own.store === null ? null : {...usualStore, ...store, ...own.store},
      },
    });
  };
  return withReadings(healthy(), 'slurm', Object.fromEntries(hosts.map((host) => [host, seen(facts(host))])));
}
