// The periods in which Slurm may lose a job that it has acknowledged, because it saves its state up to 5 s later.

import type {History} from '../history.ts';
import {activeSpans} from './single-active.ts';

const SAVE_DELAY_MS = 5000;
/** A controller that is cut off serves until its lease expires, and cannot save to a majority in that time. */
const LEASE_MS = 4000;
/** The interval of the probes, which is the precision of every time here. */
const MARGIN_MS = 1000;

export type Period = {readonly from: number; readonly until: number};

/**
 * A window opens around a fault on the active controller, and before an active slurmctld stops during a fault. The
 * second case covers the loss of the majority and faults that act late, such as packet loss. A switchover opens none.
 */
export function unsavedWindows(history: History): readonly Period[] {
  const spans = activeSpans(history);
  return history.faults
    .filter(({mayStopSlurm}) => mayStopSlurm)
    .flatMap((fault) => {
      const earliest = fault.from - SAVE_DELAY_MS - MARGIN_MS;
      const hitsActive = spans.some(
        ({host, from, until}) =>
          fault.hosts.includes(host) && from <= fault.from + MARGIN_MS && until >= fault.from - 2 * MARGIN_MS,
      );
      const stops = spans
        .map(({until}) => until)
        .filter((stop) => stop >= fault.from - 2 * MARGIN_MS && stop <= fault.until + LEASE_MS + MARGIN_MS);
      return [
        ...(hitsActive ? [{from: earliest, until: fault.from + LEASE_MS + MARGIN_MS}] : []),
        ...stops.map((stop) => ({
          from: Math.max(earliest, stop - LEASE_MS - SAVE_DELAY_MS - MARGIN_MS),
          until: stop + 2 * MARGIN_MS,
        })),
      ];
    });
}

export function touchesWindow(windows: readonly Period[], start: number, end: number): boolean {
  return windows.some(({from, until}) => start <= until && end >= from);
}
