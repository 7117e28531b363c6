// Names and checks that all Galera plans share.

import type {Argv} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {ExecOperation} from '../../base/core/operation.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {arbitratorOf} from '../../engine/cluster/mariadb.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check, checkOn} from '../step.ts';

/**
 * Checks that the Primary component has this many servers. A running arbitrator joins at an unpredictable time, so the
 * check allows for it.
 */
export function componentHasServers(size: number, config: ClusterConfig): Check {
  return check('galera-size', arbitratorOf(config) === undefined ? {size} : {size, arbitrators: 1});
}

/** A stalled server is still Synced. The cluster must not depend on it while another one is stopped. */
export function stalledAmong(remaining: readonly HostName[], snapshot: Snapshot): readonly Finding[] {
  return stallFindings('GaleraRemainingServerStalled', remaining, snapshot);
}

/** A shutdown waits for the applier threads, so it hangs for as long as the server is stalled. */
export function shutdownMayHang(stopping: readonly HostName[], snapshot: Snapshot): readonly Finding[] {
  return stallFindings('GaleraStoppingServerStalled', stopping, snapshot);
}

function stallFindings(
  code: 'GaleraRemainingServerStalled' | 'GaleraStoppingServerStalled',
  hosts: readonly HostName[],
  {stalledDatabases = []}: Snapshot,
): readonly Finding[] {
  return hosts.filter((host) => stalledDatabases.includes(host)).map((where) => galeraFinding(code, where, {}));
}

/** Detects a stall that the plan did not know of, both on the server that leaves and on those that remain. */
export function haveCaughtUp(remaining: readonly HostName[], leaving: HostName): readonly Check[] {
  return remaining.flatMap((host) => [
    checkOn(host, 'galera-caught-up', {with: leaving}),
    checkOn(leaving, 'galera-caught-up', {with: host}),
  ]);
}

/** A rolling restart stops a server only while the whole cluster is Synced and has caught up. */
export function restartPreconditions(on: HostName, hosts: readonly HostName[], size: number): readonly Check[] {
  const allAreSynced = hosts.flatMap((host) => [checkOn(host, 'galera-synced'), checkOn(host, 'galera-size', {size})]);
  const others = hosts.filter((host) => host !== on);
  return [...allAreSynced, ...haveCaughtUp(others, on)];
}

export const mariadbUnit = 'mariadb.service';
/** The restart marker that is set when a running server's settings change. A stopped server needs none. */
export const mariadbMark = 'mariadb';
export const markerDirectory = '/var/lib/hpcha/pending';

export const bootstrapCommand: Argv = [
  'systemd-run',
  '--unit=hpcha-galera-bootstrap',
  '--collect',
  '--wait',
  '--quiet',
  'galera_new_cluster',
];

/** The `unless` of every operation that creates a Primary component. */
export const isPrimaryAlready: ExecOperation['unless'] = {
  argv: ['mariadb', '-N', '-B', '-e', "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_status'"],
  expect: {kind: 'stdout-matches', pattern: '^wsrep_cluster_status\\s+Primary$'},
};

/** The `unless` of every operation that kills the server. */
export const isStoppedAlready: ExecOperation['unless'] = {
  argv: ['systemctl', 'show', '--value', '-p', 'ActiveState', mariadbUnit],
  expect: {kind: 'stdout-matches', pattern: '^(inactive|failed)$'},
};
