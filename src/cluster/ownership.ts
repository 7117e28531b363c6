// Whether the cluster's services were set up by this program or by somebody else.

import {seenValue} from '../core/reading.ts';
import type {Snapshot} from '../core/snapshot.ts';

/** One address, one instance; the event log and the status name it. */
export const instanceName = 'hpcha_vip';

/** Galera's members or the virtual address are named on some controller by others' files, and on none by ours. */
export function isBuiltByOthers({hosts}: Snapshot): boolean {
  const galera = Object.values(hosts.mariadb).flatMap((reading) => {
    const facts = seenValue(reading);
    return facts?.configuredAddress == null ? [] : (facts.addressFile?.includes('hpcha') ?? true);
  });
  const vrrp = Object.values(hosts.keepalived)
    .flatMap((reading) => seenValue(reading)?.setup?.instance ?? [])
    .map((name) => name === instanceName);
  return [galera, vrrp].some((ours) => ours.length > 0 && !ours.includes(true));
}
