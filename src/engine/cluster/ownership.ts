// Determines whether hpcha-tui or another tool set up the cluster.

import {readingValue} from '../../base/core/reading.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';

/** The name of the single VRRP instance. The event log and the status refer to it. */
export const instanceName = 'hpcha_vip';

/** True if Galera or the VIP is configured on some controller, but nowhere by files that hpcha-tui wrote. */
export function isBuiltByOthers(snapshot: Snapshot): boolean {
  return ownFilesByService(snapshot).some((ours) => ours.length > 0 && !ours.includes(true));
}

/** False for bare hosts and for a snapshot in which neither service was read. */
export function isBuiltByUs(snapshot: Snapshot): boolean {
  return ownFilesByService(snapshot).flat().includes(true) && !isBuiltByOthers(snapshot);
}

/** For Galera and for the VIP: whether hpcha-tui wrote the configuration, on each controller that has one. */
function ownFilesByService({hosts}: Snapshot): readonly (readonly boolean[])[] {
  const galera = Object.values(hosts.mariadb).flatMap((reading) => {
    const facts = readingValue(reading);
    return facts?.configuredAddress == null ? [] : (facts.addressFile?.includes('hpcha') ?? true);
  });
  const vrrp = Object.values(hosts.keepalived)
    .flatMap((reading) => readingValue(reading)?.setup?.instance ?? [])
    .map((name) => name === instanceName);
  return [galera, vrrp];
}
