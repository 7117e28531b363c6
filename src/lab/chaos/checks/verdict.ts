// The verdict of `status` leaves ok within 90 s when users cannot work.

import {type History, type OperationKind, timeOf} from '../history.ts';
import {type Violation, violationOf} from './violation.ts';

const DETECTION_MS = 90_000;
/** An operation that hangs until its timeout hides for this long that the service is back. */
const OPERATION_TIMEOUT_MS = 20_000;

export const USER_OPERATIONS = ['row', 'file', 'held-job'] as const satisfies readonly OperationKind[];

/** A period in which no operation of one kind was acknowledged on one host. */
export type Outage = {
  readonly kind: OperationKind;
  readonly host: string;
  readonly from: number;
  readonly until: number;
};

export function outages(history: History, loadStoppedAt: number): readonly Outage[] {
  return USER_OPERATIONS.flatMap((kind) => {
    const ofKind = history.operations.filter((operation) => operation.kind === kind);
    return [...Map.groupBy(ofKind, ({host}) => host)].flatMap(([host, operations]) => {
      const successes = operations.filter(({acknowledged}) => acknowledged).map(({end}) => end);
      return [operations[0]?.start ?? loadStoppedAt, ...successes].map((from, position) => ({
        kind,
        host,
        from,
        until: successes[position] ?? loadStoppedAt,
      }));
    });
  });
}

export function checkVerdict(history: History, loadStoppedAt: number): readonly Violation[] {
  const unreported = outages(history, loadStoppedAt).flatMap(({kind, host, from, until}) => {
    const due = from + DETECTION_MS;
    const last = until - OPERATION_TIMEOUT_MS;
    if (due > last) return [];
    // The last verdict before the deadline counts too: a status that prints nothing more has not left ok.
    const shown = [
      history.statuses.findLast(({at}) => at <= due),
      ...history.statuses.filter(({at}) => at > due && at <= last),
    ];
    if (!shown.some((sample) => sample?.isOk)) return [];
    return [`${kind} on ${host} from ${timeOf(history, from)} to ${timeOf(history, until)}`];
  });
  return violationOf('false-ok', 'status was ok although operations had failed for 90 s', unreported);
}
