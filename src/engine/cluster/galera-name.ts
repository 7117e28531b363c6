// The value of wsrep_cluster_name for a configuration.

import type {ClusterConfig} from '../config/schema.ts';

/**
 * The configured name, or else the cluster's name. If that has non-ASCII characters, Slurm's cluster name is used,
 * because the servers and the arbitrator compare the name byte by byte.
 */
export function galeraName({cluster, slurm, database}: Pick<ClusterConfig, 'cluster' | 'slurm' | 'database'>): string {
  return (
    database.cluster_name ?? (/^[\x20-\x7e]*$/.test(cluster.name) ? cluster.name : (slurm.cluster_name ?? cluster.name))
  );
}
