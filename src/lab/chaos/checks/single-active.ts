// At most one slurmctld is active. Each controller's slurmctld is probed about once a second.

import {acknowledged, type History, timeOf} from '../history.ts';
import {type Violation, violationOf} from './violation.ts';

/** Control cannot move to another controller and back between two responses that are this close. */
const LONGEST_PROBE_GAP_MS = 3000;

/** A period in which every probe found the host active. */
export type ActiveSpan = {readonly host: string; readonly from: number; readonly until: number};

/**
 * A response was given at some moment of its probe, so a span lasts from the first probe's end to the last one's start.
 */
function activeSpans(history: History): readonly ActiveSpan[] {
  const spans: {host: string; from: number; until: number}[] = [];
  const open = new Map<string, (typeof spans)[number]>();
  for (const {kind, host, start, end, acknowledged: isActive} of history.operations) {
    if (kind !== 'active-probe') continue;
    const span = open.get(host);
    if (!isActive) open.delete(host);
    else if (span !== undefined && end - span.until <= LONGEST_PROBE_GAP_MS) span.until = start;
    else {
      const next = {host, from: end, until: start};
      spans.push(next);
      open.set(host, next);
    }
  }
  return spans;
}

export function checkSingleActive(history: History): readonly Violation[] {
  const responses = acknowledged(history, 'active-probe');
  const overlaps = activeSpans(history).flatMap(({host, from, until}) => {
    const rivals = responses.filter((probe) => probe.host !== host && probe.start >= from && probe.end <= until);
    const [first] = rivals;
    if (first === undefined) return [];
    const period = `${timeOf(history, first.start)} to ${timeOf(history, (rivals.at(-1) ?? first).end)}`;
    return [`${host} and ${first.host} from ${period}`];
  });
  return violationOf('two-active', 'two slurmctld responded as active at the same time', overlaps);
}
