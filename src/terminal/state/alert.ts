// The console's alerts, and what is stored of them.

import type {Finding} from '../../base/core/finding.ts';
import type {CellLevel, Level} from '../../base/core/level.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {ServiceId} from '../../base/core/service.ts';

export type AlertSubject = 'cluster' | ServiceId;

export type Acknowledgement = {readonly by: string; readonly at: Instant; readonly comment: string};

export type Alert = {
  readonly id: string;
  readonly subject: AlertSubject;
  readonly at: Instant;
  /** The last time that the same problem recurred while the alert was unacknowledged. */
  readonly latestAt: Instant;
  readonly times: number;
  readonly from: CellLevel;
  readonly level: Level;
  /** The most severe finding when the alert was raised, without its raw output. */
  readonly finding: Finding | null;
  readonly acknowledged: Acknowledgement | null;
};

/**
 * An entry in the alert file, which outlives the console: one raised alert, or the acknowledgement of all earlier
 * alerts about a subject.
 */
export type AlertRecord =
  | {readonly kind: 'raised'; readonly alert: Alert}
  | {readonly kind: 'acknowledged'; readonly subject: AlertSubject; readonly by: Acknowledgement};

/** The last time the bell rang. The level is kept so that a more severe alert can ring during the pause. */
export type LastBell = {readonly at: Instant; readonly level: Level};
