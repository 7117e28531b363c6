// The state of each Galera node, as the decisions about starting and bootstrapping need it.

import type {GaleraFacts} from '../../../base/core/facts/galera.ts';
import type {Text} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../../base/core/snapshot.ts';
import {t} from '../../../base/text/phrases.ts';
import {controllersWith} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {inPrimary, zeroUuid} from '../mariadb.ts';

/** `unseen`: the node could not be read and may be serving. `bare`: MariaDB is not deployed there. */
export type GaleraEvidence = {readonly host: HostName} & (
  | {readonly kind: 'unseen'; readonly why: Text}
  | {readonly kind: 'bare'}
  | {readonly kind: 'seen'; readonly facts: GaleraFacts}
);

/** In the order of the configuration, which is also the order of preference. */
export function galeraEvidence(snapshot: Snapshot, config: ClusterConfig): readonly GaleraEvidence[] {
  return controllersWith(config, 'mariadb').map(({hostname}) => evidenceOf(snapshot, hostname));
}

function evidenceOf(snapshot: Snapshot, host: HostName): GaleraEvidence {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind === 'seen') return {host, kind: 'seen', facts: reading.value};
  if (reading.kind === 'lost') return {host, kind: 'unseen', why: reading.error.what};
  return reading.why === 'not-deployed' ? {host, kind: 'bare'} : {host, kind: 'unseen', why: t('it was not queried')};
}

/** The state UUID of the node's data: from the running server, or else from grastate.dat. */
export function reportedStateUuid(facts: GaleraFacts): string | undefined {
  const {grastate} = facts;
  const onDisk = grastate === null || grastate === 'malformed' ? undefined : grastate.uuid;
  const uuid = facts.status?.['wsrep_cluster_state_uuid'] ?? onDisk;
  return uuid === undefined || uuid === '' || uuid === zeroUuid ? undefined : uuid;
}

export function isPrimary(facts: GaleraFacts): boolean {
  return inPrimary(facts.status);
}

/** In the Primary component and Synced, so it is neither a joiner nor a donor. */
export function isSynced(facts: GaleraFacts): boolean {
  return isPrimary(facts) && facts.status?.['wsrep_local_state'] === '4';
}

/** A server without Galera, as the distribution's package starts it. Stopping it does not affect the cluster. */
export function isStandalone(facts: GaleraFacts): boolean {
  return facts.variables?.['wsrep_on'] === 'OFF';
}

/** True for a server process, a state transfer, a starting unit, or a process table that could not be read. */
export function isUp(facts: GaleraFacts): boolean {
  if (isStandalone(facts)) return false;
  return facts.process !== 'none' || ['active', 'activating', 'reloading'].includes(facts.unit.active);
}

/** A server process whose start has not finished: it answers no SQL and receives no state transfer. */
export function isStarting(facts: GaleraFacts): boolean {
  return facts.process === 'running' && facts.status === null && facts.unit.active === 'activating';
}

/** The state of a server that is not Primary, as the server reports it if it responds. */
export function stateOf(facts: GaleraFacts): Text {
  if (facts.process === 'sst') return t('state transfer');
  return facts.status?.['wsrep_local_state_comment'] ?? facts.sqlError ?? `${facts.unit.active} (${facts.unit.sub})`;
}

/** The node has databases but has never been in a cluster, so joining would overwrite them. */
export function holdsForeignData(facts: GaleraFacts): boolean {
  if (isPrimary(facts) || facts.grastate !== null) return false;
  return (facts.databases ?? []).length > 0 || facts.datadir === 'data';
}

/** The node has neither user data nor a state UUID. */
export function isEmptyNode(evidence: GaleraEvidence): boolean {
  if (evidence.kind === 'bare') return true;
  if (evidence.kind === 'unseen') return false;
  const {facts} = evidence;
  return reportedStateUuid(facts) === undefined && facts.grastate !== 'malformed' && facts.datadir !== 'data';
}

export type SeenNode = Extract<GaleraEvidence, {kind: 'seen'}>;

export function shortUuid(uuid: string | undefined): string {
  return uuid === undefined || uuid === zeroUuid ? '-' : uuid.slice(0, 8);
}
