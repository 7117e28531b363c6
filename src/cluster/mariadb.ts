// The Galera cluster as its members tell it at one moment: who answers, who is Primary, which histories and views there are.

import {controllersOf} from '../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {GaleraFacts} from '../core/facts/services.ts';
import type {Reading} from '../core/reading.ts';
import {type HostName, majorityOf} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';

// Who is in a Galera component, as one of its members lists it.

/** Addresses in `wsrep_incoming_addresses` without their ports; the arbitrator has an empty entry there and is left out. */
export function incomingHosts(status: Readonly<Record<string, string>>): readonly string[] {
  return (status['wsrep_incoming_addresses'] ?? '')
    .split(',')
    .map((entry) => withoutPort(entry.trim()))
    .filter((entry) => entry !== '' && entry !== 'AUTO');
}

/** Entries without an address: arbitrators, and members that have not told theirs yet. */
export function namelessMembers(status: Readonly<Record<string, string>>): number {
  const text = status['wsrep_incoming_addresses'];
  if (text === undefined) return 0;
  return text.split(',').filter((entry) => entry.trim() === '' || entry.trim() === 'AUTO').length;
}

function withoutPort(entry: string): string {
  return entry.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}

/** The uuid of a server without a history: it never joined, or a state transfer did not end. */
export const zeroUuid = '00000000-0000-0000-0000-000000000000';

export type Status = Readonly<Record<string, string>>;

export type Member = {
  readonly host: HostName;
  readonly controller: ControllerConfig;
  readonly reading: Reading<GaleraFacts>;
};

/** A member whose server answered SQL with Galera's status. */
export type Speaker = {
  readonly host: HostName;
  readonly facts: GaleraFacts;
  readonly status: Status;
  readonly at: number;
};

export type GaleraView = {
  /** Configured servers, in column order. */
  readonly members: readonly Member[];
  /** Members of the group when all is well: the servers, and the arbitrator where one belongs. */
  readonly wanted: number;
  readonly speakers: readonly Speaker[];
  readonly primaries: readonly Speaker[];
  /** Distinct histories among Primary members. */
  readonly histories: readonly string[];
  /** Distinct (history, view, members) among Primary members. */
  readonly views: readonly PrimaryView[];
};

export type PrimaryView = {
  readonly key: string;
  readonly uuid: string;
  readonly size: number;
  readonly incoming: readonly string[];
  /** Entries without an address: arbitrators. */
  readonly nameless: number;
  readonly hosts: readonly HostName[];
};

export function galeraView(snapshot: Snapshot, config: ClusterConfig): GaleraView {
  const members = controllersOf(config, 'mariadb').map(
    (controller): Member => ({
      host: controller.hostname,
      controller,
      reading: readingOf(snapshot, 'mariadb', controller.hostname),
    }),
  );
  const speakers = members.flatMap(({host, reading}): readonly Speaker[] =>
    reading.kind === 'seen' && reading.value.status !== null && isGalera(reading.value)
      ? [{host, facts: reading.value, status: reading.value.status, at: reading.at}]
      : [],
  );
  const primaries = speakers.filter((speaker) => inPrimary(speaker.status));
  const uuids = primaries.map((speaker) => speaker.status['wsrep_cluster_state_uuid'] ?? '');
  return {
    members,
    wanted: members.length + (arbitratorOf(config) === undefined ? 0 : 1),
    speakers,
    primaries,
    histories: [...new Set(uuids)].filter((uuid) => uuid !== '' && uuid !== zeroUuid),
    views: viewsOf(primaries),
  };
}

/** A server that was ever told to be part of a cluster; a plain MariaDB, just installed, is not deployed. */
export function isGalera(facts: GaleraFacts): boolean {
  if (facts.variables?.['wsrep_on'] === 'ON' || facts.configuredAddress !== null) return true;
  return facts.grastate === 'malformed' || (facts.grastate !== null && facts.grastate.uuid !== zeroUuid);
}

/** conf_id stays text: 2^64-1 means non-Primary and does not fit a number. */
function viewsOf(primaries: readonly Speaker[]): readonly PrimaryView[] {
  const views = new Map<string, PrimaryView>();
  for (const {host, status} of primaries) {
    const uuid = status['wsrep_cluster_state_uuid'] ?? '';
    const incoming = [...incomingHosts(status)].sort();
    const key = [uuid, status['wsrep_cluster_conf_id'] ?? '', incoming.join(',')].join(' ');
    const known = views.get(key);
    const hosts = [...(known?.hosts ?? []), host];
    const size = Number(status['wsrep_cluster_size'] ?? 0) || 0;
    views.set(key, {key, uuid, size, incoming, nameless: namelessMembers(status), hosts});
  }
  return [...views.values()];
}

/** The view most members share; the one to believe while a change of view passes through the group. */
export function mainView(view: GaleraView): PrimaryView | undefined {
  return [...view.views].sort((a, b) => b.hosts.length - a.hosts.length || b.size - a.size)[0];
}

export function lists(view: PrimaryView, controller: ControllerConfig): boolean {
  return view.incoming.includes(controller.ip_address) || view.incoming.includes(controller.hostname);
}

/** Where an arbitrator belongs, or undefined where none is wanted or no controller is left for it. */
export function arbitratorOf(config: ClusterConfig): ControllerConfig | undefined {
  const servers = controllersOf(config, 'mariadb').length;
  if (!config.database.arbitrator || servers === 0 || servers % 2 !== 0) return undefined;
  return config.nodes.controllers.find((each) => !each.services.mariadb);
}

/** `wsrep_cluster_size` of the complete cluster: the arbitrator counts. */
export function galeraSize(config: ClusterConfig): number {
  return controllersOf(config, 'mariadb').length + (arbitratorOf(config) === undefined ? 0 : 1);
}

/** It belongs to a Primary component, by its own word. False where it gave no status. */
export function inPrimary(status: Status | null | undefined): boolean {
  return status?.['wsrep_cluster_status'] === 'Primary';
}

/** The server takes reads and writes: of the Primary component, Synced (4) or giving a copy to another (2). Joined (3) still catches up. */
export function serves(status: Status): boolean {
  return inPrimary(status) && ['2', '4'].includes(status['wsrep_local_state'] ?? '');
}

/**
 * Members that may vanish at once from a Primary component of that size (3→1, 2→0), but never the last that serves: an arbitrator
 * holds no data. Negative where none serves.
 */
export function galeraSlack(size: number, serving: number): number {
  return Math.min(size - majorityOf(size), serving - 1);
}

/** Members of `gcomm://a,b:4567,c?options`; null where it is no such address. */
export function addressMembers(address: string): readonly string[] | null {
  const match = /^gcomm:\/\/([^?]*)/.exec(address.trim());
  if (match?.[1] === undefined) return null;
  return match[1]
    .split(',')
    .map((entry) => entry.trim().replace(/:\d+$/, ''))
    .filter((entry) => entry !== '');
}

/** The controller whose arbitrator makes an even number of database nodes odd: the first without a server. */
export function isArbitrator(controller: ControllerConfig, config: ClusterConfig): boolean {
  return arbitratorOf(config)?.hostname === controller.hostname;
}
