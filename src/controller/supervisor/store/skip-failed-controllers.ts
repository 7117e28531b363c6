// Lets the Slurm commands on this host skip the controllers that are down.
//
// A command tries the SlurmctldHost entries in order for every request, and waits 2 s for each one that is powered off.
// sinfo and squeue send two requests, which is too slow for the probes and the portal. So connections to such a
// controller are refused locally. The entries expire, so a store that hangs or has died blocks nothing.

import type {StoreStatus} from '../../../base/core/facts/slurm-lease.ts';
import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import {nft} from '../nft.ts';
import type {System} from '../system/system.ts';

const table = 'inet hpcha_clients';
const entrySeconds = 3;

type LeaseView = Pick<StoreStatus, 'leaseHolder' | 'quorumError' | 'votingHosts'>;

/** Any controller may be about to start slurmctld unless another one is known to hold the lease. */
export function skippedAddresses({voters, host: own}: SupervisorSettings, view: LeaseView): readonly string[] {
  if (view.leaseHolder === null || view.quorumError !== null) return [];
  const isSkipped = (host: string): boolean => ![own, view.leaseHolder, ...view.votingHosts].includes(host);
  return voters.filter(({host, runsSlurmctld}) => runsSlurmctld && isSkipped(host)).map(({address}) => address);
}

/** Returns a function to call every second. It runs nft only while a controller is skipped, and once afterwards. */
export function createControllerSkipper(
  system: System,
  settings: SupervisorSettings,
): (view: LeaseView) => Promise<void> {
  let hasEntries = false;
  return async (view) => {
    const addresses = skippedAddresses(settings, view);
    if (addresses.length === 0 && !hasEntries) return;
    await nft(system, `table ${table}\ndelete table ${table}\n${addresses.length === 0 ? '' : rulesFor(addresses)}`);
    hasEntries = addresses.length > 0;
  };
}

function rulesFor(addresses: readonly string[]): string {
  return `table ${table} {
  set skipped { type ipv4_addr; timeout ${entrySeconds}s; elements = { ${addresses.join(', ')} }; }
  chain output {
    type filter hook output priority -10; policy accept;
    ip daddr @skipped tcp dport 6817 tcp flags syn reject with tcp reset
  }
}
`;
}
