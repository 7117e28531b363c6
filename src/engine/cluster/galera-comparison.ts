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

/** The other servers' copies are a little older, so they count only while the comparing host cannot be read. */
export function lastComparison({snapshot, config}: Observed): GaleraFacts['comparison'] {
  const host = comparingHost(config);
  if (host === undefined) return undefined;
  const original = readingValue(readingOf(snapshot, 'mariadb', host));
  if (original !== undefined) return original.comparison;
  return controllersWith(config, 'mariadb')
    .map(({hostname}) => readingValue(readingOf(snapshot, 'mariadb', hostname))?.comparison)
    .filter((copy) => typeof copy === 'object')
    .toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at))[0];
}

/** The servers that keep a comparison from running now. */
export function serversNotSynced({snapshot, config}: Observed): readonly HostName[] {
  return galeraEvidence(snapshot, config)
    .filter((node) => node.kind !== 'seen' || !isPrimary(node.facts) || !isSynced(node.facts))
    .map(({host}) => host);
}
