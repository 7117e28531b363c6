// Where the tables of the Galera servers are compared, and the last result.

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {galeraEvidence, isPrimary, isSynced} from './galera-bootstrap/evidence.ts';
import type {Observed} from './service-hosts.ts';

/**
 * A comparison needs every server, so the first one can always run it. It reaches the others through the helper of the
 * automatic recovery. Returns undefined if the cluster cannot be compared.
 */
export function comparingHost(config: ClusterConfig): HostName | undefined {
  const servers = controllersWith(config, 'mariadb');
  return config.database.auto_recovery && servers.length > 1 ? servers[0]?.hostname : undefined;
}

export function lastComparison({snapshot, config}: Observed): GaleraFacts['comparison'] {
  const host = comparingHost(config);
  return host === undefined ? undefined : readingValue(readingOf(snapshot, 'mariadb', host))?.comparison;
}

/** The servers that keep a comparison from running now. */
export function serversNotSynced({snapshot, config}: Observed): readonly HostName[] {
  return galeraEvidence(snapshot, config)
    .filter((node) => node.kind !== 'seen' || !isPrimary(node.facts) || !isSynced(node.facts))
    .map(({host}) => host);
}
