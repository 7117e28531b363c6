// A judgement is the evaluated health of a snapshot, with one verdict per service. The overview, `status` and its JSON
// output are all drawn from it alone.

import type {Finding} from './finding.ts';
import type {Incident} from './incident.ts';
import type {CellLevel, Level} from './level.ts';
import type {Message} from './message.ts';
import type {Instant} from './reading.ts';
import type {HostName, ServiceId} from './service.ts';
import type {UserActivityLevels} from './user-checks.ts';

/** The kind of a reading, without its value. */
export type ReadingKind = 'none' | 'seen' | 'lost';

/** One service on one controller. */
export type Cell = {
  readonly reading: ReadingKind;
  readonly level: CellLevel;
  /**
   * The short label in the overview, such as `Synced`, `master` or `MASTER 100`. The JSON output has the English text.
   */
  readonly word: Message;
  /** When the value was last read successfully, or null if it never was. */
  readonly at: Instant | null;
  /** The details for the service page and the JSON output. The names are stable. */
  readonly facts: Readonly<Record<string, string | number | boolean | null>>;
};

export type ServiceVerdict = {
  readonly level: CellLevel;
  /** A one-line summary, such as `3 of 3 Synced, Primary`. */
  readonly line: Message;
  /**
   * The fault tolerance: how many more controllers can fail abruptly without stopping this service. It is null where
   * that does not apply.
   */
  readonly tolerance: number | null;
  readonly controllers: Readonly<Record<HostName, Cell>>;
  /** Cluster-wide details for the service page, such as pending heals or jobs by state. */
  readonly facts: Readonly<Record<string, string | number | boolean | null>>;
};

export type Judgement = {
  readonly cluster: string;
  readonly at: Instant;
  readonly level: Level;
  /** The lowest fault tolerance among the essential services, or null if none is known. */
  readonly tolerance: number | null;
  readonly vip: {readonly address: string; readonly owners: readonly HostName[]};
  readonly controllers: Readonly<
    Record<HostName, {readonly address: string; readonly reach: ReadingKind; readonly confirmedLost: boolean}>
  >;
  readonly services: Readonly<Record<ServiceId, ServiceVerdict>>;
  /** What users can do. It is absent if no controller has results of the user checks. */
  readonly users?: UserActivityLevels;
  /** Worst first. */
  readonly findings: readonly Finding[];
  /**
   * The open and the recently ended incidents. It is absent until src/engine/incidents has processed the judgement, and in
   * older recordings.
   */
  readonly incidents?: readonly Incident[];
};
