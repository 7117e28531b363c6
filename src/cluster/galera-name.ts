// The value of wsrep_cluster_name for a configuration.

import type {ClusterConfig} from '../config/schema.ts';

/** As configured; else the cluster's own, or Slurm's where that one has letters outside of ASCII: servers and arbitrator compare it byte by byte. */
export function galeraName({cluster, slurm, database}: Pick<ClusterConfig, 'cluster' | 'slurm' | 'database'>): string {
  return (
    database.cluster_name ?? (/^[\x20-\x7e]*$/.test(cluster.name) ? cluster.name : (slurm.cluster_name ?? cluster.name))
  );
}
