// Everything that a decision about a bootstrap may rest on, in one value: who was seen, who was not, what was recovered.

import type {ClusterConfig} from '../../config/schema.ts';
import type {GaleraRecoveryFacts} from '../../core/facts.ts';
import type {Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import {arbitratorOf} from '../mariadb.ts';
import type {GaleraEvidence} from './evidence.ts';
import {galeraEvidence, galeraName, recoveryOf, type SeenNode} from './evidence.ts';

export type Unseen = {
  readonly host: HostName;
  readonly why: string;
  /** A controller that was seen gets an answer from its database port: it runs, whatever ssh says. */
  readonly answersTo: readonly HostName[];
};

export type BootstrapCase = {
  readonly clusterName: string;
  /** All database controllers in column order; the first is where accounting writes. */
  readonly hosts: readonly HostName[];
  /** Votes without data that a component may count beside its servers: 0 or 1. */
  readonly arbitrators: number;
  /** The arbitrator's controller, where it was seen to have one. */
  readonly arbitrator?: HostName;
  readonly seen: readonly SeenNode[];
  readonly unseen: readonly Unseen[];
  /** Not deployed: no data. */
  readonly bare: readonly HostName[];
  readonly recovery: Readonly<Record<HostName, GaleraRecoveryFacts | undefined>>;
  readonly overrides: readonly string[];
};

export function bootstrapCase(snapshot: Snapshot, config: ClusterConfig, overrides: readonly string[]): BootstrapCase {
  const evidence = galeraEvidence(snapshot, config);
  const recovery = Object.fromEntries(evidence.map(({host}) => [host, recoveryOf(snapshot, host)]));
  const given = {...caseOf(evidence, galeraName(config), recovery), overrides};
  const arbitrator = arbitratorOf(config)?.hostname;
  if (arbitrator === undefined) return given;
  const isThere = (seenValue(readingOf(snapshot, 'mariadb', arbitrator))?.arbitrator ?? null) !== null;
  return {...given, arbitrators: 1, ...(isThere ? {arbitrator} : {})};
}

/** The case without anybody's word; without `recovery` also without what only `bootstrap-galera` collects. */
export function caseOf(
  evidence: readonly GaleraEvidence[],
  clusterName: string,
  recovery: BootstrapCase['recovery'] = {},
): BootstrapCase {
  const hosts = evidence.map(({host}) => host);
  const answersTo = (target: HostName) => hosts.filter((host) => recovery[host]?.answers[target] === true);
  return {
    clusterName,
    hosts,
    arbitrators: 0,
    seen: evidence.filter((each): each is SeenNode => each.kind === 'seen'),
    unseen: evidence.flatMap((each) =>
      each.kind === 'unseen' ? [{host: each.host, why: each.why, answersTo: answersTo(each.host)}] : [],
    ),
    bare: evidence.filter(({kind}) => kind === 'bare').map(({host}) => host),
    recovery,
    overrides: [],
  };
}

/** A finding that stands against a bootstrap. */
export function galeraFinding(
  code: string,
  where: HostName | 'cluster',
  params: Finding['params'],
  remedy?: string,
): Finding {
  return {code, level: 'critical', where, service: 'mariadb', params, ...(remedy === undefined ? {} : {remedy})};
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
