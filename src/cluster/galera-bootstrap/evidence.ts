// What decisions about Galera rest on: each node's state and position, the sides of a split, and what forbids a join.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {GaleraFacts} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {inPrimary, zeroUuid} from '../mariadb.ts';

/** `unseen`: it could not be asked and may be alive and serving. `bare`: nothing of a database is there yet. */
export type GaleraEvidence = {readonly host: HostName} & (
  | {readonly kind: 'unseen'; readonly why: Text}
  | {readonly kind: 'bare'}
  | {readonly kind: 'seen'; readonly facts: GaleraFacts}
);

/** In column order, which is also the order of preference. */
export function galeraEvidence(snapshot: Snapshot, config: ClusterConfig): readonly GaleraEvidence[] {
  return controllersOf(config, 'mariadb').map(({hostname}) => evidenceOf(snapshot, hostname));
}

function evidenceOf(snapshot: Snapshot, host: HostName): GaleraEvidence {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind === 'seen') return {host, kind: 'seen', facts: reading.value};
  if (reading.kind === 'lost') return {host, kind: 'unseen', why: reading.error.what};
  return reading.why === 'not-deployed' ? {host, kind: 'bare'} : {host, kind: 'unseen', why: t('it was not queried')};
}

/** The history that its data belongs to: the running server's, else grastate.dat's; undefined where there is none. */
export function historyOf(facts: GaleraFacts): string | undefined {
  const {grastate} = facts;
  const onDisk = grastate === null || grastate === 'malformed' ? undefined : grastate.uuid;
  const uuid = facts.status?.['wsrep_cluster_state_uuid'] ?? onDisk;
  return uuid === undefined || uuid === '' || uuid === zeroUuid ? undefined : uuid;
}

export function isPrimary(facts: GaleraFacts): boolean {
  return inPrimary(facts.status);
}

/** In the Primary component, and with all that it has: no state transfer, neither to it nor from it. */
export function isSynced(facts: GaleraFacts): boolean {
  return isPrimary(facts) && facts.status?.['wsrep_local_state'] === '4';
}

/** A server without Galera, as the distribution's package starts it: stopping it loses nothing that a cluster knows. */
export function isStandalone(facts: GaleraFacts): boolean {
  return facts.variables?.['wsrep_on'] === 'OFF';
}

/** A server process, a state transfer, the unit on its way up, or a process table that could not be read: not at rest. */
export function isUp(facts: GaleraFacts): boolean {
  if (isStandalone(facts)) return false;
  return facts.process !== 'none' || ['active', 'activating', 'reloading'].includes(facts.unit.active);
}

/** A server process whose start has not finished: it answers no SQL and receives no state transfer. */
export function isStarting(facts: GaleraFacts): boolean {
  return facts.process === 'running' && facts.status === null && facts.unit.active === 'activating';
}

/** What a server that is not Primary is doing, in its own words where it has any. */
export function stateOf(facts: GaleraFacts): Text {
  if (facts.process === 'sst') return t('state transfer');
  return facts.status?.['wsrep_local_state_comment'] ?? facts.sqlError ?? `${facts.unit.active} (${facts.unit.sub})`;
}

/** Databases of its own without ever having been in a cluster: a join would overwrite them. */
export function holdsForeignData(facts: GaleraFacts): boolean {
  if (isPrimary(facts) || facts.grastate !== null) return false;
  return (facts.databases ?? []).length > 0 || facts.datadir === 'data';
}

/** No data that anybody could miss and no history. */
export function isFresh(evidence: GaleraEvidence): boolean {
  if (evidence.kind === 'bare') return true;
  if (evidence.kind === 'unseen') return false;
  const {facts} = evidence;
  return historyOf(facts) === undefined && facts.grastate !== 'malformed' && facts.datadir !== 'data';
}

export type SeenNode = Extract<GaleraEvidence, {kind: 'seen'}>;

export function shortUuid(uuid: string | undefined): string {
  return uuid === undefined || uuid === zeroUuid ? '-' : uuid.slice(0, 8);
}

export {galeraName} from '../galera-name.ts'; // FORWARD
export type {BootstrapCase} from './bootstrap-case.ts'; // FORWARD
export {bootstrapCase} from './bootstrap-case.ts'; // FORWARD
export {galeraFinding, overridable} from './findings.ts'; // FORWARD
export {furthest, joinBlockers} from './join-blockers.ts'; // FORWARD
export {claimsLastOut, positionOf} from './position.ts'; // FORWARD
export type {Side} from './sides.ts'; // FORWARD
export {primarySides} from './sides.ts'; // FORWARD
