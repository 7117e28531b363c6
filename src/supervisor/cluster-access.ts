// Opens this host's settings, its connection to etcd and the replicas of Slurm's state.

import {leasePaths, type SupervisorSettings} from '../core/slurm-lease.ts';
import {createHttpsClient} from './https-client.ts';
import {connectEtcd, type Etcd} from './lease/etcd.ts';
import {type Credentials, ownAddress, readCredentials, readSettings} from './runtime.ts';
import {type FindUnreachable, unreachableFromStandby} from './slurmd-reach.ts';
import {LocalStore} from './store/local-store.ts';
import {Replicas} from './store/replicas.ts';

export type Standby = {readonly host: string; readonly findUnreachable: FindUnreachable};

export type ClusterAccess = {
  readonly settings: SupervisorSettings;
  /** Through any member that is part of a majority. */
  readonly etcd: Etcd;
  readonly replicas: Replicas;
  /** The other controllers that can run slurmctld. */
  readonly standbys: readonly Standby[];
};

export async function openClusterAccess(): Promise<
  ClusterAccess & {readonly ownMember: Etcd; readonly credentials: Credentials}
> {
  const [settings, credentials] = await Promise.all([readSettings(), readCredentials()]);
  const http = createHttpsClient(credentials);
  const own = ownAddress(settings);
  const peers = settings.voters.map(({address}) => address).filter((address) => address !== own);
  return {
    settings,
    credentials,
    etcd: connectEtcd(http, [own, ...peers]),
    ownMember: connectEtcd(http, [own]),
    replicas: new Replicas(await LocalStore.open(leasePaths.data), http, peers),
    standbys: settings.voters
      .filter(({address, runsSlurmctld}) => runsSlurmctld && address !== own)
      .map(({host, address}) => ({host, findUnreachable: unreachableFromStandby(http, address)})),
  };
}
