// Facts that `status --json` reports but that the console and the portal do not display, because they would mislead.

type Facts = Readonly<Record<string, unknown>>;

/** These describe Slurm's own backup controllers. Under the etcd lease they exist only to keep the JSON compatible. */
const slurmBackupFacts: ReadonlySet<string> = new Set([
  'heartbeatIndex',
  'heartbeatAgeSeconds',
  'controllerTimeoutSeconds',
]);

/** `serviceFacts` are the cluster-wide facts of a service. Only a Slurm under the lease has a lease holder. */
export function usesSlurmLease(serviceFacts: Facts): boolean {
  return 'leaseHolder' in serviceFacts;
}

/** The keys of `facts` that are displayed. `facts` belongs to one controller, or is `serviceFacts` itself. */
export function displayedFactKeys(facts: Facts, serviceFacts: Facts): readonly string[] {
  return Object.keys(facts).filter((key) => !(usesSlurmLease(serviceFacts) && slurmBackupFacts.has(key)));
}
