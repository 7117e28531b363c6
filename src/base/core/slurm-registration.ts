// Parses which controller slurmdbd has registered for a cluster.

/** `controlHost` is null while no controller is registered. */
type ClusterRow = {readonly controlHost: string | null};

/**
 * Finds the cluster among sacctmgr's `CLUSTER|CONTROLHOST` rows. Returns null if it has no row, as during a database
 * outage, which says nothing about the registration.
 */
export function parseClusterRow(output: string, clusterName: string): ClusterRow | null {
  const address = output
    .split('\n')
    .map((line) => line.split('|'))
    .find(([name]) => name?.toLowerCase() === clusterName.toLowerCase())?.[1]
    ?.trim();
  if (address === undefined) return null;
  return {controlHost: address === '' ? null : address};
}
