// Slurm as all controllers together describe it: the order of succession, the heartbeat, and who is in control by it.

import type {SlurmFacts} from '../core/facts/services.ts';
import {type HostName, isRunning} from '../core/service.ts';
import {witnessOf} from './presence.ts';
import {type Observed, type ServiceHost, serviceHosts} from './service-hosts.ts';
import {type LeaseView, leaseView} from './slurm-lease.ts';

export type SlurmHost = ServiceHost<'slurm'>;

export type Heartbeat = NonNullable<SlurmFacts['heartbeat']>;

export type SlurmView = {
  readonly hosts: readonly SlurmHost[];
  /** SlurmctldHost as slurm.conf lists them; the configuration's order where no slurm.conf was read. */
  readonly order: readonly HostName[];
  /** A slurm.conf with controllers was read somewhere. */
  readonly isConfigured: boolean;
  /** SlurmctldTimeout and the interval of the heartbeat, in seconds. */
  readonly timeout: number;
  readonly beat: number;
  /** Controllers whose slurmctld runs as systemd sees it. */
  readonly running: readonly SlurmHost[];
  /** The newest heartbeat that anyone read, with its age on the clock that makes it youngest. */
  readonly heartbeat: Heartbeat | null;
  /** Null where Slurm's own backup controllers are in use. */
  readonly lease: LeaseView | null;
  /** Under the lease, the host of the active slurmctld. Otherwise whom a heartbeat within SlurmctldTimeout names, if it is not known to be gone; of a single controller the one that runs. */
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
    order,
    isConfigured: conf != null,
    timeout,
    // Slurm's heartbeat.c: min(SlurmctldTimeout / 4, 30) in whole seconds (docs/services.md#slurm-control).
    beat: Math.max(1, Math.min(Math.floor(timeout / 4), 30)),
    running,
    heartbeat,
    inControl:
      lease === null
        ? inControlOf(given, {hosts, order, timeout, running, heartbeat})
        : activeHost(given, hosts, lease),
  };
}

/** Readings differ in age, so of two that say active the newer one counts. A holder that cannot be read is taken to serve. */
function activeHost(given: Observed, hosts: readonly SlurmHost[], {holder}: LeaseView): SlurmHost | null {
  const [active] = hosts
    .filter(({facts}) => facts?.lease?.supervisor?.role === 'active')
    .toSorted((a, b) => (b.at ?? 0) - (a.at ?? 0));
  return active ?? hosts.find((host) => host.host === holder && mayBeAlive(given, host)) ?? null;
}

/** It could not be read, and its peers do not confirm that it is down. */
export function mayBeAlive(given: Observed, host: SlurmHost): boolean {
  return host.reading.kind === 'lost' && witnessOf(given, host.host).presence !== 'lost';
}

/** Its supervisor runs and would take the lease if it were free. */
export function isLeaseStandby({facts}: Pick<SlurmHost, 'facts'>): boolean {
  const supervisor = facts?.lease?.supervisor;
  return facts !== null && canAuthenticate(facts) && supervisor?.role === 'standby' && supervisor.problem === null;
}

function newestHeartbeat(hosts: readonly SlurmHost[]): Heartbeat | null {
  const beats = hosts.flatMap((host) => (host.facts?.heartbeat == null ? [] : [host.facts.heartbeat]));
  return [...beats].sort((a, b) => b.writtenAt - a.writtenAt || a.ageSeconds - b.ageSeconds)[0] ?? null;
}

function inControlOf(
  given: Observed,
  view: Pick<SlurmView, 'hosts' | 'order' | 'timeout' | 'running' | 'heartbeat'>,
): SlurmHost | null {
  const {hosts, order, timeout, running, heartbeat} = view;
  if (order.length < 2) return running[0] ?? null;
  if (heartbeat === null || heartbeat.ageSeconds > timeout) return null;
  const writer = hostNamed(hosts, order[heartbeat.index]);
  return writer === undefined || isGone(given, writer) ? null : writer;
}

/** Its slurmctld does not run any more, as seen there, or as its peers confirm of the whole controller. */
export function isGone(given: Observed, host: SlurmHost): boolean {
  if (host.facts !== null) return !isRunning(host.facts.slurmctld);
  return host.reading.kind === 'lost' && witnessOf(given, host.host).presence === 'lost';
}

/** slurm.conf may write a short name, a full one or an address. */
export function hostNamed(hosts: readonly SlurmHost[], name: string | null | undefined): SlurmHost | undefined {
  if (name === null || name === undefined) return undefined;
  return hosts.find((host) => host.host === name || host.address === name || host.host === name.split('.')[0]);
}

/** What the seen controllers' `scontrol ping` says of a host: one UP is enough; null where none of them says anything. */
export function pingedUp(view: Pick<SlurmView, 'hosts'>, host: SlurmHost): boolean | null {
  const words = view.hosts.flatMap((from) =>
    (from.facts?.ping ?? []).filter((ping) => hostNamed([host], ping.host) !== undefined).map((ping) => ping.up),
  );
  return words.length === 0 ? null : words.some((up) => up);
}

/** With one controller there is no succession, no heartbeat and no need for a shared state directory. */
export function hasStandbys(view: SlurmView): boolean {
  return view.order.length > 1;
}

/** All whom a heartbeat within SlurmctldTimeout names, the newest first: two for a moment at a takeover, or two in control. */
export function writersOf({hosts, order, timeout}: SlurmView): readonly HostName[] {
  const fresh = hosts
    .flatMap(({facts}) => (facts?.heartbeat == null ? [] : [facts.heartbeat]))
    .filter(({ageSeconds}) => ageSeconds <= timeout)
    .toSorted((a, b) => b.writtenAt - a.writtenAt || a.ageSeconds - b.ageSeconds);
  return [...new Set(fresh.flatMap(({index}) => hostNamed(hosts, order[index])?.host ?? order[index] ?? []))];
}

/** Whether its messages can be signed: munge runs, or is not what signs them. */
export function canAuthenticate({conf, munge}: SlurmFacts): boolean {
  return conf?.withoutMunge === true || isRunning(munge);
}
