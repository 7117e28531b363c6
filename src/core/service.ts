// The services that every controller runs, when a unit of theirs does its work, and how many make a majority.

import type {UnitFacts} from './facts.ts';

export const services = ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'host'] as const;

export type ServiceId = (typeof services)[number];

/** A controller's or compute node's host name as the configuration writes it. */
export type HostName = string;

// What systemd's states mean for whether a unit does its work.

/** The unit runs as systemd sees it. `reloading` still serves; `activating` does not yet. */
export function isRunning(unit: Pick<UnitFacts, 'active'>): boolean {
  return unit.active === 'active' || unit.active === 'reloading';
}

// Majorities, counted one way everywhere.

/** The least number of `voters` that is more than half of them. */
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** One value a service. */
export function mapServices<T>(of: (id: ServiceId) => T): Readonly<Record<ServiceId, T>> {
  return Object.fromEntries(services.map((id) => [id, of(id)])) as Record<ServiceId, T>;
}
