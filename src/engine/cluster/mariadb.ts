// The Galera cluster as its members report it: which respond, which are Primary, and their state UUIDs and views.

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import type {Reading} from '../../base/core/reading.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import {replicationAddress} from '../config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';

/** The addresses in `wsrep_incoming_addresses`, without ports. The arbitrator's empty entry is omitted. */
export function incomingHosts(status: Readonly<Record<string, string>>): readonly string[] {
  return (status['wsrep_incoming_addresses'] ?? '')
    .split(',')
    .map((entry) => withoutPort(entry.trim()))
    .filter((entry) => entry !== '' && entry !== 'AUTO');
}

/** Counts entries without an address: arbitrators, and members that have not announced theirs yet. */
export function countMembersWithoutAddress(status: Readonly<Record<string, string>>): number {
  const text = status['wsrep_incoming_addresses'];
  if (text === undefined) return 0;
  return text.split(',').filter((entry) => entry.trim() === '' || entry.trim() === 'AUTO').length;
}

function withoutPort(entry: string): string {
  return entry.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}

/** The state UUID of a server that never joined a cluster, or whose state transfer was interrupted. */
export const zeroUuid = '00000000-0000-0000-0000-000000000000';

export type Status = Readonly<Record<string, string>>;

export type Member = {
  readonly host: HostName;
  readonly controller: ControllerConfig;
  readonly reading: Reading<GaleraFacts>;
};

/** A member whose server responded to the query for Galera's status. */
export type RespondingMember = {
  readonly host: HostName;
  readonly facts: GaleraFacts;
  readonly status: Status;
  readonly at: number;
};

export type GaleraView = {
  /** The configured servers, in the order of the configuration. */
  readonly members: readonly Member[];
  /** The size of the complete cluster, including the arbitrator. */
  readonly wanted: number;
  readonly responding: readonly RespondingMember[];
  readonly primaries: readonly RespondingMember[];
  /** The distinct state UUIDs of the Primary members. */
  readonly stateUuids: readonly string[];
  /** The distinct combinations of state UUID, view ID and member list among the Primary members. */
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
  const members = controllersWith(config, 'mariadb').map(
    (controller): Member => ({
      host: controller.hostname,
      controller,
      reading: readingOf(snapshot, 'mariadb', controller.hostname),
    }),
  );
  const responding = members.flatMap(({host, reading}): readonly RespondingMember[] =>
    reading.kind === 'seen' && reading.value.status !== null && isGalera(reading.value)
      ? [{host, facts: reading.value, status: reading.value.status, at: reading.at}]
      : [],
  );
  const primaries = responding.filter((member) => inPrimary(member.status));
  const uuids = primaries.map((member) => member.status['wsrep_cluster_state_uuid'] ?? '');
  return {
    members,
    wanted: members.length + (arbitratorOf(config) === undefined ? 0 : 1),
    responding,
    primaries,
    stateUuids: [...new Set(uuids)].filter((uuid) => uuid !== '' && uuid !== zeroUuid),
    views: viewsOf(primaries),
  };
}

/** Whether the server was ever configured for Galera. A freshly installed MariaDB counts as not deployed. */
export function isGalera(facts: GaleraFacts): boolean {
  if (facts.variables?.['wsrep_on'] === 'ON' || facts.configuredAddress !== null) return true;
  return facts.grastate === 'malformed' || (facts.grastate !== null && facts.grastate.uuid !== zeroUuid);
}

/** conf_id stays text: 2^64-1 means non-Primary and does not fit a number. */
function viewsOf(primaries: readonly RespondingMember[]): readonly PrimaryView[] {
  const views = new Map<string, PrimaryView>();
  for (const {host, status} of primaries) {
    const uuid = status['wsrep_cluster_state_uuid'] ?? '';
    const incoming = [...incomingHosts(status)].sort();
    const key = [uuid, status['wsrep_cluster_conf_id'] ?? '', incoming.join(',')].join(' ');
    const known = views.get(key);
    const hosts = [...(known?.hosts ?? []), host];
    const size = Number(status['wsrep_cluster_size'] ?? 0) || 0;
    views.set(key, {key, uuid, size, incoming, nameless: countMembersWithoutAddress(status), hosts});
  }
  return [...views.values()];
}

/** The view that most members share. It is the one to trust during a view change. */
export function mainView(view: GaleraView): PrimaryView | undefined {
  return [...view.views].sort((a, b) => b.hosts.length - a.hosts.length || b.size - a.size)[0];
}

export function viewIncludes(view: PrimaryView, controller: ControllerConfig): boolean {
  return view.incoming.includes(replicationAddress(controller)) || view.incoming.includes(controller.hostname);
}

/** The controller that runs the arbitrator, or undefined if none is needed or no controller is free for it. */
export function arbitratorOf(config: ClusterConfig): ControllerConfig | undefined {
  const servers = controllersWith(config, 'mariadb').length;
  if (!config.database.arbitrator || servers === 0 || servers % 2 !== 0) return undefined;
  return config.nodes.controllers.find((each) => !each.services.mariadb);
}

/** `wsrep_cluster_size` of the complete cluster: the arbitrator counts. */
export function galeraSize(config: ClusterConfig): number {
  return controllersWith(config, 'mariadb').length + (arbitratorOf(config) === undefined ? 0 : 1);
}

/** Whether the server reports a Primary component. False if it reported no status. */
export function inPrimary(status: Status | null | undefined): boolean {
  return status?.['wsrep_cluster_status'] === 'Primary';
}

/**
 * Whether the server accepts queries: Primary, and Synced (4) or Donor (2). A Joined (3) server is still catching up.
 */
export function acceptsQueries(status: Status): boolean {
  return inPrimary(status) && ['2', '4'].includes(status['wsrep_local_state'] ?? '');
}

/**
 * How many members of a Primary component can fail simultaneously (1 of 3, 0 of 2). One serving member must remain,
 * because an arbitrator has no data. Negative if no member is serving.
 */
export function componentTolerance(size: number, serving: number): number {
  return Math.min(size - majorityOf(size), serving - 1);
}

/** The members in `gcomm://a,b:4567,c?options`, or null if the text is not a gcomm address. */
export function addressMembers(address: string): readonly string[] | null {
  const match = /^gcomm:\/\/([^?]*)/.exec(address.trim());
  if (match?.[1] === undefined) return null;
  return match[1]
    .split(',')
    .map((entry) => entry.trim().replace(/:\d+$/, ''))
    .filter((entry) => entry !== '');
}

/** The arbitrator runs on the first controller without a database server, and makes the number of votes odd. */
export function isArbitrator(controller: ControllerConfig, config: ClusterConfig): boolean {
  return arbitratorOf(config)?.hostname === controller.hostname;
}
