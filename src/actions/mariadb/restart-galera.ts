// The plan of `restart-galera`: a rolling restart. The whole cluster must be Synced before each node stops
// (docs/development/services.md#galera-restart).

import type {Finding} from '../../base/core/finding.ts';
import {applyOverrides} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {PlanResult, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraEvidence, isPrimary, isSynced} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraSize} from '../../engine/cluster/mariadb.ts';
import type {ActionContext} from '../action.ts';
import {vipView} from '../keepalived/candidates.ts';
import {check, checkOn, step} from '../step.ts';
import {mariadbUnit, restartPreconditions, stalledAmong} from './server.ts';
import {splitBrainBlockers} from './split-brain.ts';
import {joinerLimits, serverStopTimeoutMs} from './timeouts.ts';

export const restartGaleraNeeds: readonly ProbeId[] = ['reach', 'host', 'glusterfs', 'mariadb', 'keepalived'];

const stage = {id: 'galera-restart', title: t('restart the database nodes one at a time'), mode: 'rolling'} as const;

export function planRestartGalera(context: ActionContext<object>): PlanResult {
  const {snapshot, config} = context;
  const evidence = galeraEvidence(snapshot, config);
  const splitBrain = splitBrainBlockers(evidence);
  if (splitBrain.length > 0) return {kind: 'refusal', findings: splitBrain};
  const hosts = evidence.map(({host}) => host);
  const size = galeraSize(config);
  const findings = [
    ...evidence.flatMap((each) => nodeBlockers(each, size)),
    ...sizeBlockers(hosts),
    ...stalledAmong(hosts, snapshot),
  ];
  const {blockers, accepted} = applyOverrides(findings, context.overrides);
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const vipOwners = vipView(snapshot, config).owners.map(({host}) => host);
  const order = restartOrder(hosts, vipOwners);
  return {
    kind: 'plan',
    plan: {
      action: 'restart-galera',
      title: t('rolling restart of Galera: {hosts}', {hosts: order.join(', ')}),
      danger: 'disruptive',
      target: config.cluster.name,
      stages: [stage],
      steps: order.flatMap((host) => restartSteps(host, hosts, size)),
      mayLose: t('No stored data. Connections to the restarting node are dropped; the other nodes keep serving.'),
      notes: accepted.map((finding): Finding => ({...finding, level: 'warning'})),
      decidedBy: {order: order.join(' ')},
    },
  };
}

/** Restarts in reverse column order, so the node that accounting writes to comes late. The VIP owner comes last. */
function restartOrder(hosts: readonly HostName[], vipOwners: readonly HostName[]): readonly HostName[] {
  const backwards = [...hosts].reverse();
  return [
    ...backwards.filter((host) => !vipOwners.includes(host)),
    ...backwards.filter((host) => vipOwners.includes(host)),
  ];
}

/** A node must be Synced in a complete Primary component, with no state transfer or backup running. */
function nodeBlockers(node: ReturnType<typeof galeraEvidence>[number], size: number): readonly Finding[] {
  const blockers = (state: Text): readonly Finding[] => [
    {
      code: 'GaleraRestartGate',
      level: 'critical',
      where: node.host,
      service: 'mariadb',
      params: {state},
      remedy: 'bootstrap-galera',
    },
  ];
  if (node.kind === 'unseen') return blockers(node.why);
  if (node.kind === 'bare') return blockers(t('not deployed'));
  const {status, process, sqlError} = node.facts;
  if (status === null) return blockers(sqlError ?? t('no response'));
  if (process === 'sst') return blockers(t('a state transfer is running'));
  if (!isPrimary(node.facts)) return blockers(status['wsrep_cluster_status'] ?? t('not Primary'));
  if (!isSynced(node.facts)) return blockers(status['wsrep_local_state_comment'] ?? t('not Synced'));
  if (Number(status['wsrep_cluster_size'] ?? '0') !== size)
    return blockers(
      t('its component has {count} of {size} members', {count: status['wsrep_cluster_size'] ?? '?', size}),
    );
  return Number(status['wsrep_desync_count'] ?? '0') > 0 ? blockers(t('desynced, for example by a backup')) : [];
}

/** A rolling restart needs at least three nodes, so that a majority keeps running while one is down. */
function sizeBlockers(hosts: readonly HostName[]): readonly Finding[] {
  if (hosts.length >= 3) return [];
  return [
    {
      code: 'GaleraRestartTooFew',
      level: 'critical',
      where: 'cluster',
      service: 'mariadb',
      params: {count: hosts.length},
      overridable: true,
    },
  ];
}

function restartSteps(on: HostName, hosts: readonly HostName[], size: number): readonly Step[] {
  const other = hosts.find((host) => host !== on) ?? on;
  return [
    step({
      stage: stage.id,
      on,
      title: t('stop mariadb'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped'},
      before: restartPreconditions(on, hosts, size),
      after: [check('galera-at-rest'), checkOn(other, 'galera-size', {size: size - 1})],
      timeoutMs: serverStopTimeoutMs,
    }),
    step({
      stage: stage.id,
      on,
      title: t('start mariadb again'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'started', clears: ['mariadb']},
      after: [check('galera-synced'), check('galera-same-cluster', {as: other}), check('galera-size', {size})],
      ...joinerLimits,
    }),
  ];
}
