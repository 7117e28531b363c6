// Builds the findings that refuse a Galera bootstrap.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import type {BootstrapCase} from './bootstrap-case.ts';

/** A finding that stands against a bootstrap. */
export function galeraFinding<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  remedy?: string,
): Finding {
  return asFinding({
    code,
    level: 'critical',
    where,
    service: 'mariadb',
    params,
    ...(remedy === undefined ? {} : {remedy}),
  });
}

/** The same, where an operator may take it upon himself by `--override CODE:HOST`. */
export function overridable(finding: Finding): Finding {
  return {...finding, overridable: true};
}

/**
 * B5: whoever cannot be seen may be alive and ahead. Attesting that a machine is off is the operator's word; a machine whose
 * database port answers to a peer is on, and no word changes that.
 */
export function unseenFindings({unseen, hosts}: BootstrapCase): readonly Finding[] {
  const each = unseen.map(({host, why, answersTo}) =>
    answersTo.length > 0
      ? galeraFinding('GaleraUnseenAlive', host, {why, names: answersTo.join(', ')})
      : overridable(galeraFinding('GaleraUnseen', host, {why})),
  );
  const reachable = hosts.length - unseen.length;
  const majority = majorityOf(hosts.length);
  if (reachable >= majority) return each;
  const params = {count: reachable, total: hosts.length, names: unseen.map(({host}) => host).join(', ')};
  return [...each, overridable(galeraFinding('GaleraBelowMajority', 'cluster', params))];
}
