// The command line that recovers Galera when it has no Primary component, as `status` and `start` print it.

import {bootstrapCaseFromEvidence} from './bootstrap-case.ts';
import type {GaleraEvidence} from './evidence.ts';
import {unreachableNodeFindings} from './findings.ts';

/** `bootstrap-galera` with the overrides that it needs for the unreachable controllers. */
export function recoveryCommand(evidence: readonly GaleraEvidence[]): string {
  const overrides = unreachableNodeFindings(bootstrapCaseFromEvidence(evidence, '')).map(({code, where}) =>
    where === 'cluster' ? `--override ${code}` : `--override ${code}:${where}`,
  );
  return ['bootstrap-galera', ...overrides].join(' ');
}
