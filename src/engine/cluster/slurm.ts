// Slurm as the controllers report it: the failover order, the heartbeat, and the active slurmctld.

import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import type {ManualRole} from '../../base/core/slurm-manual-failover.ts';
import {presenceFromPeers} from './presence.ts';
import {type Observed, type ServiceHost, serviceHosts} from './service-hosts.ts';
import {type LeaseView, leaseView} from './slurm-lease.ts';

export type SlurmHost = ServiceHost<'slurm'>;

export type Heartbeat = NonNullable<SlurmFacts['heartbeat']>;

export type SlurmView = {
  readonly hosts: readonly SlurmHost[];
  /** The SlurmctldHost entries of slurm.conf, or the order of the configuration if no slurm.conf was read. */
  readonly order: readonly HostName[];
  /** A slurm.conf with controllers was read somewhere. */
  readonly isConfigured: boolean;
  /** SlurmctldTimeout and the interval of the heartbeat, in seconds. */
  readonly timeout: number;
  readonly beat: number;
  /** The controllers whose slurmctld unit is running. */
  readonly running: readonly SlurmHost[];
  /** The newest heartbeat that any controller read, with the lowest age that any of their clocks gives. */
  readonly heartbeat: Heartbeat | null;
  /** Null where Slurm's own backup controllers are in use. */
  readonly lease: LeaseView | null;
  /** Only the controller that the state names runs slurmctld, and there is no automatic failover. */
  readonly isManual: boolean;
  /**
   * The host of the active slurmctld. Without the lease, it is the writer of a heartbeat younger than SlurmctldTimeout,
   * unless that host is known to be down. A single controller is active if it is running.
   */
  readonly inControl: SlurmHost | null;
};

export function slurmView(given: Observed): SlurmView {
  const hosts = serviceHosts('slurm', given);
  const conf = hosts
    .map((host) => host.facts?.conf ?? null)
    .find((each) => each !== null && each.controllers.length > 0);
  const order = conf?.controllers ?? hosts.map((host) => host.host);
  const timeout = conf?.controllerTimeoutSeconds ?? given.config.slurm.controller_timeout;
  const running = hosts.filter((host) => host.facts !== null && isRunning(host.facts.slurmctld));
  const heartbeat = newestHeartbeat(hosts);
  const lease = leaseView(hosts, given.config);
  return {
    hosts,
    lease,
    isManual: lease === null && hosts.some(({facts}) => facts?.manual !== undefined),
    order,
    isConfigured: conf != null,
    timeout,
    // Slurm's heartbeat.c: min(SlurmctldTimeout / 4, 30) in whole seconds (docs/development/services.md#slurm-control).
    beat: Math.max(1, Math.min(Math.floor(timeout / 4), 30)),
    running,
    heartbeat,
    inControl:
      lease === null
        ? activeByHeartbeat(given, {hosts, order, timeout, running, heartbeat})
        : activeByLease(given, hosts, lease),
  };
}

/**
 * Readings differ in age, so the newer of two active ones counts. An unreadable lease holder is assumed to be active.
 */
function activeByLease(given: Observed, hosts: readonly SlurmHost[], {holder}: LeaseView): SlurmHost | null {
  const [active] = hosts
    .filter(({facts}) => facts?.lease?.supervisor?.role === 'active')
    .toSorted((a, b) => (b.at ?? 0) - (a.at ?? 0));
  return active ?? hosts.find((host) => host.host === holder && mayBeAlive(given, host)) ?? null;
}

/** It could not be read, and its peers do not confirm that it is down. */
export function mayBeAlive(given: Observed, host: SlurmHost): boolean {
  return host.reading.kind === 'lost' && presenceFromPeers(given, host.host).presence !== 'lost';
}

/** Its supervisor runs and would take the lease if it were free. */
export function isLeaseStandby({facts}: Pick<SlurmHost, 'facts'>): boolean {
  const supervisor = facts?.lease?.supervisor;
  return facts !== null && canAuthenticate(facts) && supervisor?.role === 'standby' && supervisor.problem === null;
}

export function manualRoleOf({facts}: Pick<SlurmHost, 'facts'>): ManualRole | null {
  return isRunning(facts?.slurmctld) ? (facts?.manual?.role ?? null) : null;
}

/** Its unit runs, but has started no slurmctld. */
export function isWaitingForTakeover(host: Pick<SlurmHost, 'facts'>): boolean {
  const role = manualRoleOf(host);
  return role === 'standby' || role === 'waiting';
}

function newestHeartbeat(hosts: readonly SlurmHost[]): Heartbeat | null {
  const beats = hosts.flatMap((host) => (host.facts?.heartbeat == null ? [] : [host.facts.heartbeat]));
  return [...beats].sort((a, b) => b.writtenAt - a.writtenAt || a.ageSeconds - b.ageSeconds)[0] ?? null;
}

function activeByHeartbeat(
  given: Observed,
  view: Pick<SlurmView, 'hosts' | 'order' | 'timeout' | 'running' | 'heartbeat'>,
): SlurmHost | null {
  const {hosts, order, timeout, running, heartbeat} = view;
  if (order.length < 2) return running[0] ?? null;
  if (heartbeat === null || heartbeat.ageSeconds > timeout) return null;
  const writer = hostNamed(hosts, order[heartbeat.index]);
  return writer === undefined || isSlurmctldDown(given, writer) ? null : writer;
}

/** Its slurmctld is stopped, or the peers confirm that the whole controller is down. */
export function isSlurmctldDown(given: Observed, host: SlurmHost): boolean {
  if (host.facts !== null) return !isRunning(host.facts.slurmctld) || isWaitingForTakeover(host);
  return host.reading.kind === 'lost' && presenceFromPeers(given, host.host).presence === 'lost';
}

/** slurm.conf may write a short name, a full one or an address. */
export function hostNamed(hosts: readonly SlurmHost[], name: string | null | undefined): SlurmHost | undefined {
  if (name === null || name === undefined) return undefined;
  return hosts.find((host) => host.host === name || host.address === name || host.host === shortName(name));
}

/** The result of `scontrol ping` for a host. One UP is enough. Null if no controller reports on it. */
export function pingedUp(view: Pick<SlurmView, 'hosts'>, host: SlurmHost): boolean | null {
  const results = view.hosts.flatMap((from) =>
    (from.facts?.ping ?? []).filter((ping) => hostNamed([host], ping.host) !== undefined).map((ping) => ping.up),
  );
  return results.length === 0 ? null : results.some((up) => up);
}

/** With one controller there is no failover, no heartbeat and no need for a shared state directory. */
export function hasStandbys(view: SlurmView): boolean {
  return view.order.length > 1;
}

/**
 * The writers of heartbeats younger than SlurmctldTimeout, newest first. There are two briefly during a failover, or
 * permanently if two daemons are active.
 */
export function recentHeartbeatWriters({hosts, order, timeout}: SlurmView): readonly HostName[] {
  const fresh = hosts
    .flatMap(({facts}) => (facts?.heartbeat == null ? [] : [facts.heartbeat]))
    .filter(({ageSeconds}) => ageSeconds <= timeout)
    .toSorted((a, b) => b.writtenAt - a.writtenAt || a.ageSeconds - b.ageSeconds);
  return [...new Set(fresh.flatMap(({index}) => hostNamed(hosts, order[index])?.host ?? order[index] ?? []))];
}

/** Whether the host can sign Slurm messages: munge is running, or Slurm does not use it. */
export function canAuthenticate({conf, munge}: SlurmFacts): boolean {
  return conf?.withoutMunge === true || isRunning(munge);
}
