// Merges a quick second collection into the first one.

import type {Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {PerClusterFacts, PerClusterProbe, PerHostFacts, PerHostProbe, Snapshot} from '../../base/core/snapshot.ts';
import {mapColumns} from '../../base/core/snapshot.ts';

/** Takes the second reading of each probe, unless it only hit the second collection's short timeout. */
export function mergeReadings(first: Snapshot, second: Snapshot): Snapshot {
  const column = <P extends PerHostProbe>(id: P): Readonly<Record<HostName, Reading<PerHostFacts[P]>>> =>
    mergeColumn<PerHostFacts[P]>(first.hosts[id], second.hosts[id]);
  const shared = <P extends PerClusterProbe>(id: P): Reading<PerClusterFacts[P]> =>
    preferSecond<Reading<PerClusterFacts[P]>>(first.shared[id], second.shared[id]);
  return {
    cluster: second.cluster,
    at: second.at,
    hosts: {
      ...mapColumns(column),
      reach: keepPingResults(first.hosts.reach, column('reach')),
    },
    shared: {glusterVolume: shared('glusterVolume'), slurmCluster: shared('slurmCluster')},
  };
}

/** The peers ping unresponsive controllers only in the first collection, so those results are kept. */
function keepPingResults(
  first: Snapshot['hosts']['reach'],
  merged: Snapshot['hosts']['reach'],
): Snapshot['hosts']['reach'] {
  return Object.fromEntries(
    Object.entries(merged).map(([host, reading]) => {
      const before = first[host];
      const pingResults = before?.kind === 'seen' ? before.value.hears : undefined;
      if (reading.kind !== 'seen' || reading.value.hears !== undefined || pingResults === undefined)
        return [host, reading];
      return [host, {...reading, value: {...reading.value, hears: pingResults}}];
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
      const merged = preferSecond(first[host], second[host]);
      return merged === undefined ? [] : [[host, merged]];
    }),
  );
}

function preferSecond<R extends Reading<unknown> | undefined>(first: R, second: R): R {
  if (second === undefined || (second.kind === 'none' && second.why === 'not-asked')) return first;
  const timedOut = second.kind === 'lost' && (second.error.code === 'timeout' || second.error.code === 'cancelled');
  const hasFirst = first !== undefined && !(first.kind === 'none' && first.why === 'not-asked');
  return timedOut && hasFirst ? first : second;
}
