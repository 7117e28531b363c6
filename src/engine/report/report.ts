// The content of a report, as `report --json` prints it.

import type {BackupVerification} from '../../base/core/cluster-history.ts';
import type {Incident} from '../../base/core/incident.ts';
import type {Text} from '../../base/core/message.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {Availability} from '../incidents/merge-history.ts';
import type {DiskFigures} from '../workload/read-disks.ts';
import type {NamedFigures, UsageFigures} from './usage.ts';

export type Usage = {
  readonly currency: string | null;
  readonly total: UsageFigures;
  readonly months: readonly NamedFigures[];
  readonly accounts: readonly NamedFigures[];
  readonly users: readonly NamedFigures[];
  /** One row for each month, account and user, for charging and pivot tables. */
  readonly details: readonly ({
    readonly month: string;
    readonly account: string;
    readonly user: string;
  } & UsageFigures)[];
};

export type DrillResult = {
  readonly at: Instant;
  readonly runId: string;
  readonly title: Text;
  readonly passed: boolean;
};

/** A part is null if it was not requested, or if it could not be read. `problems` then says why. */
export type Report = {
  readonly cluster: string;
  /** In the controllers' local time. `to` is not part of the period. */
  readonly from: string;
  readonly to: string;
  readonly zoneOffsetMinutes: number;
  /** The users and accounts to which the usage is restricted, as a text for the title. It is empty for all. */
  readonly selection: string;
  readonly usage: Usage | null;
  /** The latest measurements, whatever the period. */
  readonly disks?: readonly DiskFigures[] | null;
  readonly availability: readonly ({readonly month: string} & Availability)[] | null;
  readonly incidents: readonly Incident[] | null;
  readonly verifications: readonly BackupVerification[] | null;
  readonly drills: readonly DrillResult[] | null;
  readonly problems: readonly Text[];
};
