// Collects every input of a bootstrap decision in one value.

import type {GaleraRecoveryFacts} from '../../../base/core/facts/galera.ts';
import {concat, type Text} from '../../../base/core/message.ts';
import {readingValue} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../../base/core/snapshot.ts';
import {t} from '../../../base/text/phrases.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {galeraName} from '../galera-name.ts';
import {arbitratorOf} from '../mariadb.ts';
import {isConfirmedOff} from '../powered-off.ts';
import type {Observed} from '../service-hosts.ts';
import type {GaleraEvidence, SeenNode} from './evidence.ts';
import {galeraEvidence} from './evidence.ts';
import {recoveryOf} from './position.ts';

export type UnreachableNode = {
  readonly host: HostName;
  readonly why: Text;
  /** Controllers that can connect to its database port. If there are any, it is running although SSH fails. */
  readonly answersTo: readonly HostName[];
  /** Its BMC confirms that it is powered off, so the operator need not. */
  readonly isPoweredOff?: true;
};

export type BootstrapCase = {
  readonly clusterName: string;
  /** All database controllers, in the order of the configuration. Slurm accounting writes to the first. */
  readonly hosts: readonly HostName[];
  /** The number of arbitrators that a component may contain in addition to its servers: 0 or 1. */
  readonly arbitrators: number;
  /** The arbitrator's controller, if garbd was found there. */
  readonly arbitrator?: HostName;
  readonly seen: readonly SeenNode[];
  readonly unseen: readonly UnreachableNode[];
  /** Controllers on which MariaDB is not deployed, and which therefore have no data. */
  readonly bare: readonly HostName[];
  readonly recovery: Readonly<Record<HostName, GaleraRecoveryFacts | undefined>>;
  readonly overrides: readonly string[];
};

export function bootstrapCase(snapshot: Snapshot, config: ClusterConfig, overrides: readonly string[]): BootstrapCase {
  const evidence = galeraEvidence(snapshot, config);
  const recovery = Object.fromEntries(evidence.map(({host}) => [host, recoveryOf(snapshot, host)]));
  const base = bootstrapCaseFromEvidence(evidence, galeraName(config), recovery);
  const given = {...base, overrides, unseen: base.unseen.map((node) => withBmcReport(node, {snapshot, config}))};
  const arbitrator = arbitratorOf(config)?.hostname;
  if (arbitrator === undefined) return given;
  const isDeployed = (readingValue(readingOf(snapshot, 'mariadb', arbitrator))?.arbitrator ?? null) !== null;
  return {...given, arbitrators: 1, ...(isDeployed ? {arbitrator} : {})};
}

function withBmcReport(node: UnreachableNode, observed: Observed): UnreachableNode {
  const bmc = observed.snapshot.power?.hosts[node.host]?.bmc;
  if (bmc === undefined) return node;
  if (node.answersTo.length === 0 && isConfirmedOff(observed, node.host))
    return {...node, why: t('powered off, according to its BMC'), isPoweredOff: true};
  if (bmc.state === 'unknown') return {...node, why: concat`${node.why}; ${bmc.why}`};
  const report = bmc.state === 'off' ? t('its BMC reports off, but the host responds') : `BMC: ${bmc.state}`;
  return {...node, why: concat`${node.why}; ${report}`};
}

/** A case without overrides. `recovery` holds the readings that only `bootstrap-galera` collects. */
export function bootstrapCaseFromEvidence(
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
