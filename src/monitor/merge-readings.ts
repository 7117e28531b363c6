// Merges a quick second collection into the first one.

import type {Reading} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import type {PerClusterFacts, PerClusterProbe, PerHostFacts, PerHostProbe, Snapshot} from '../core/snapshot.ts';
import {mapColumns} from '../core/snapshot.ts';

/** The second look's readings, except where it only ran out of its short time: there the first one stands. */
export function mergeReadings(first: Snapshot, second: Snapshot): Snapshot {
  const column = <P extends PerHostProbe>(id: P): Readonly<Record<HostName, Reading<PerHostFacts[P]>>> =>
    mergeColumn<PerHostFacts[P]>(first.hosts[id], second.hosts[id]);
  const shared = <P extends PerClusterProbe>(id: P): Reading<PerClusterFacts[P]> =>
    later<Reading<PerClusterFacts[P]>>(first.shared[id], second.shared[id]);
  return {
    cluster: second.cluster,
    at: second.at,
    hosts: {
      ...mapColumns(column),
      reach: keepHearing(first.hosts.reach, column('reach')),
    },
    shared: {glusterVolume: shared('glusterVolume'), slurmCluster: shared('slurmCluster')},
  };
}

/** Peers were asked about the silent ones in the first look only; what they heard still stands. */
function keepHearing(
  first: Snapshot['hosts']['reach'],
  merged: Snapshot['hosts']['reach'],
): Snapshot['hosts']['reach'] {
  return Object.fromEntries(
    Object.entries(merged).map(([host, reading]) => {
      const before = first[host];
      const receives = before?.kind === 'seen' ? before.value.hears : undefined;
      if (reading.kind !== 'seen' || reading.value.hears !== undefined || receives === undefined)
        return [host, reading];
      return [host, {...reading, value: {...reading.value, hears: receives}}];
    }),
  );
}

function mergeColumn<T>(
  first: Readonly<Record<HostName, Reading<T>>>,
  second: Readonly<Record<HostName, Reading<T>>>,
): Readonly<Record<HostName, Reading<T>>> {
  const hosts = new Set([...Object.keys(first), ...Object.keys(second)]);
  return Object.fromEntries(
    [...hosts].flatMap((host): readonly (readonly [HostName, Reading<T>])[] => {
      const merged = later(first[host], second[host]);
      return merged === undefined ? [] : [[host, merged]];
    }),
  );
}

function later<R extends Reading<unknown> | undefined>(first: R, second: R): R {
  if (second === undefined || (second.kind === 'none' && second.why === 'not-asked')) return first;
  const ranOut = second.kind === 'lost' && (second.error.code === 'timeout' || second.error.code === 'cancelled');
  const hasFirst = first !== undefined && !(first.kind === 'none' && first.why === 'not-asked');
  return ranOut && hasFirst ? first : second;
}
