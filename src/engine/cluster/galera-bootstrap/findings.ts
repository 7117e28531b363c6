// Builds the findings that refuse a Galera bootstrap.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../../base/core/finding.ts';
import {type HostName, majorityOf} from '../../../base/core/service.ts';
import type {BootstrapCase} from './bootstrap-case.ts';

/** A critical finding that refuses a bootstrap. */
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

/** Lets the operator accept the risk with `--override CODE:HOST`. */
export function overridable(finding: Finding): Finding {
  return {...finding, overridable: true};
}

/**
 * B5: an unreachable node may be running and may have newer commits. Its BMC or the operator can confirm that it is
 * powered off, unless a peer can connect to its database port, which proves that it is running.
 */
export function unreachableNodeFindings({unseen, hosts}: BootstrapCase): readonly Finding[] {
  const perHost = unseen
    .filter(({isPoweredOff}) => !isPoweredOff)
    .map(({host, why, answersTo}) =>
      answersTo.length > 0
        ? galeraFinding('GaleraUnseenAlive', host, {why, names: answersTo.join(', ')})
        : overridable(galeraFinding('GaleraUnseen', host, {why})),
    );
  const reachable = hosts.length - unseen.length;
  const majority = majorityOf(hosts.length);
  if (reachable >= majority) return perHost;
  const params = {count: reachable, total: hosts.length, names: unseen.map(({host}) => host).join(', ')};
  return [...perHost, overridable(galeraFinding('GaleraBelowMajority', 'cluster', params))];
}

/** A node that is powered off cannot cause a split-brain, but it may still have commits that the others lack. */
export function poweredOffNotes({unseen}: BootstrapCase): readonly Finding[] {
  return unseen
    .filter(({isPoweredOff}) => isPoweredOff)
    .map(({host}) => ({...galeraFinding('GaleraPoweredOff', host, {}), level: 'warning'}));
}
