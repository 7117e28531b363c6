// Adds a note to a plan whose configuration has values from the operator's shell instead of those in the file.

import type {Finding} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';

/** A refusal gets the note only if the shell may be its cause. */
export function withShellVariableNote(result: PlanResult, variables: readonly string[] = []): PlanResult {
  if (variables.length === 0) return result;
  const params = {names: variables.join(' ')};
  const note: Finding = {code: 'ShellOverridesFile', level: 'warning', where: 'cluster', params};
  if (result.kind !== 'refusal') return {...result, plan: {...result.plan, notes: [note, ...result.plan.notes]}};
  const mayBeCause = result.findings.some(({code}) =>
    ['SecretChanged', 'HostsDropped', 'ConfigurationOutdated'].includes(code),
  );
  return mayBeCause ? {...result, findings: [...result.findings, note]} : result;
}
