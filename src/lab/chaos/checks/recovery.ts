// The cluster returns to ok after its faults, and the services that must work during a fault do work.

import type {History} from '../history.ts';
import type {Violation} from './violation.ts';

/** The history has all of them. */
const SHOWN_PROBLEMS = 8;

export function checkRecovery({recoveries, expectations}: History): readonly Violation[] {
  const failures = recoveries.flatMap((recovery): readonly Violation[] => {
    if (recovery.recovered) return [];
    const after = recovery.command === undefined ? '' : ` and after ${recovery.command}`;
    const when = `${Math.round(recovery.tookMs / 1000)} s after episode ${recovery.episode}${after}`;
    return [
      {
        check: 'no-recovery',
        what: `the cluster was not ok ${when}: ${recovery.problems.slice(0, SHOWN_PROBLEMS).join('; ')}`,
      },
    ];
  });
  const unmet = expectations
    .filter(({met}) => !met)
    .map(
      ({service, waitedMs}): Violation => ({
        check: 'service-down',
        what: `${service} had to work during the fault, and did not within ${Math.round(waitedMs / 1000)} s`,
      }),
    );
  return [...failures, ...unmet];
}
