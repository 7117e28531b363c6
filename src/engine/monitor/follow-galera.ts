// Keeps reading Galera while a server stays behind the others, so that a single command can tell a stalled server from
// a busy one (docs/database-recovery.md#restart-a-stalled-server).

import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {sleep} from '../../base/system/sleep.ts';
import {behindConfirmationMs, serversBehind, serversNotApplying} from '../../probes/mariadb/judge-stall.ts';
import {type CollectDeps, collect} from './collect.ts';
import {mergeReadings} from './merge-readings.ts';

const intervalMs = 500;
const readTimeoutMs = 1_500;

/** Adds `stalledDatabases`. It reads nothing unless a server is behind. */
export async function withStalledDatabases(first: Snapshot, deps: CollectDeps, signal: AbortSignal): Promise<Snapshot> {
  const {config} = deps;
  if (serversBehind({snapshot: first, config}).size === 0) return first;
  const snapshot = await followGalera(first, await readAgain(first, deps, signal), deps, signal);
  return {...first, stalledDatabases: serversNotApplying(first, {snapshot, config})};
}

/** Returns `latest` unchanged if every server that was behind in `first` has moved on. */
export async function followGalera(
  first: Snapshot,
  latest: Snapshot,
  deps: CollectDeps,
  signal: AbortSignal,
): Promise<Snapshot> {
  const {config} = deps;
  const suspects = serversBehind({snapshot: first, config});
  // A reading that timed out is replaced by the first one, which says nothing about progress.
  const wasReadAgain = (host: HostName): boolean => latest.hosts.mariadb[host] !== first.hosts.mariadb[host];
  const isStuck = (snapshot: Snapshot): boolean =>
    [...serversBehind({snapshot, config})].some(([host, seqno]) => wasReadAgain(host) && suspects.get(host) === seqno);
  const deadline = performance.now() + behindConfirmationMs;
  let snapshot = latest;
  let isLastRead = false;
  while (!isLastRead && !signal.aborted && isStuck(snapshot)) {
    await sleep(intervalMs, signal);
    isLastRead = performance.now() >= deadline;
    snapshot = await readAgain(snapshot, deps, signal);
  }
  return snapshot;
}

async function readAgain(previous: Snapshot, deps: CollectDeps, signal: AbortSignal): Promise<Snapshot> {
  const repeat = {...deps, previous, timeoutMs: readTimeoutMs, pingsFromPeers: false};
  return mergeReadings(previous, await collect(['mariadb'], repeat, signal));
}
