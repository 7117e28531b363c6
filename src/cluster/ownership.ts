// Determines whether hpcha-tui or another tool set up the cluster.

import {readingValue} from '../core/reading.ts';
import type {Snapshot} from '../core/snapshot.ts';

/** The name of the single VRRP instance. The event log and the status refer to it. */
export const instanceName = 'hpcha_vip';

/** True if Galera or the VIP is configured on some controller, but nowhere by files that hpcha-tui wrote. */
export function isBuiltByOthers({hosts}: Snapshot): boolean {
  const galera = Object.values(hosts.mariadb).flatMap((reading) => {
    const facts = readingValue(reading);
    return facts?.configuredAddress == null ? [] : (facts.addressFile?.includes('hpcha') ?? true);
  });
  const vrrp = Object.values(hosts.keepalived)
    .flatMap((reading) => readingValue(reading)?.setup?.instance ?? [])
    .map((name) => name === instanceName);
  return [galera, vrrp].some((ours) => ours.length > 0 && !ours.includes(true));
}
