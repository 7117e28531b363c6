// What one term as the active controller works with.

import type {SupervisorStatus} from '../../../base/core/facts/slurm-lease.ts';
import type {ClusterAccess} from '../cluster-access.ts';
import type {DiskWatch} from '../disk-watch.ts';
import type {HeldLease} from '../lease/held-lease.ts';
import type {ReadyDirectory} from '../state/ready-directory.ts';
import type {RegistrationWatch} from './registration.ts';

export type TermContext = ClusterAccess & {
  readonly lease: HeldLease;
  /** Aborts when systemd stops the supervisor. */
  readonly stop: AbortSignal;
  readonly report: (status: SupervisorStatus) => void;
  readonly registration: RegistrationWatch;
  readonly diskFault: DiskWatch;
  readonly ready: ReadyDirectory;
  /** A slurmctld has served since this supervisor started. */
  readonly isFailover: boolean;
};
