// Opens this host's settings, its connection to etcd and the replicas of Slurm's state.

import {leasePaths, type SupervisorSettings} from '../../base/core/slurm-lease.ts';
import {connectEtcd, type Etcd} from './lease/etcd.ts';
import {ownAddress, readCredentials, readSettings} from './runtime.ts';
import {type FindUnreachable, unreachableFromStandby} from './slurmd-reach.ts';
import {LocalStore} from './store/local-store.ts';
import {Replicas} from './store/replicas.ts';
import type {Credentials, System} from './system/system.ts';

export type Standby = {readonly host: string; readonly member: Etcd; readonly findUnreachable: FindUnreachable};

export type ClusterAccess = {
  readonly system: System;
  readonly settings: SupervisorSettings;
  /** Through any member that is part of a majority. */
  readonly etcd: Etcd;
  readonly ownMember: Etcd;
  readonly replicas: Replicas;
  /** The other controllers that can run slurmctld. */
  readonly standbys: readonly Standby[];
};

export async function openClusterAccess(system: System): Promise<ClusterAccess & {readonly credentials: Credentials}> {
  const [settings, credentials] = await Promise.all([readSettings(system), readCredentials(system)]);
  const http = system.httpsClient(credentials);
  const own = ownAddress(settings);
  const peers = settings.voters.map(({address}) => address).filter((address) => address !== own);
  return {
    system,
    settings,
    credentials,
    etcd: connectEtcd(system, http, [own, ...peers]),
    ownMember: connectEtcd(system, http, [own]),
    replicas: new Replicas(system, await LocalStore.open(system, leasePaths.data), http, peers),
    standbys: settings.voters
      .filter(({address, runsSlurmctld}) => runsSlurmctld && address !== own)
      .map(({host, address}) => ({
        host,
        member: connectEtcd(system, http, [address]),
        findUnreachable: unreachableFromStandby(http, address),
      })),
  };
}
