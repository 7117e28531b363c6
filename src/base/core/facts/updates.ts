// The pending updates of the hosts, as each controller has collected them.

import type {Instant} from '../reading.ts';

/** Hosts with the same pending updates. Each time is the oldest among them. */
export type UpdateGroup = {
  /** Short host names, in Slurm's notation. */
  readonly hosts: string;
  readonly reportedAt: Instant;
  /** The date of the newest list of security updates. It is null if no APT source offers such a list. */
  readonly listsAt: Instant | null;
  readonly updates: number;
  readonly securityUpdates: number;
  readonly securitySince: Instant | null;
  /** The first 20. */
  readonly securityPackages: readonly string[];
  /** Why apt could not tell. The counts mean nothing then. */
  readonly error: string | null;
  readonly rebootSince: Instant | null;
  /** The first five kernels, packages and programs that only a reboot would load. */
  readonly rebootReasons: readonly string[];
};

export type UpdateFacts = {readonly collectingSince: Instant; readonly groups: readonly UpdateGroup[]};
