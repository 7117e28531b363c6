// The command line that brings a Galera without a Primary component back, as `status` and `start` print it.

import {caseOf} from './bootstrap-case.ts';
import type {GaleraEvidence} from './evidence.ts';
import {unseenFindings} from './findings.ts';

/** `bootstrap-galera`, with each override that it needs for the controllers that were not seen. */
export function recoveryCommand(evidence: readonly GaleraEvidence[]): string {
  const overrides = unseenFindings(caseOf(evidence, '')).map(({code, where}) =>
    where === 'cluster' ? `--override ${code}` : `--override ${code}:${where}`,
  );
  return ['bootstrap-galera', ...overrides].join(' ');
}
