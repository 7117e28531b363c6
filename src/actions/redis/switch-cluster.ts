// The plan of `switch-redis` in Cluster mode. It runs a plain CLUSTER FAILOVER on replicas, which loses no writes.
// Without a target, it spreads masters that share a controller.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import {joinTexts} from '../../base/core/message.ts';
import type {EvidenceTable, Plan, PlanResult, Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {servingNodes} from '../../engine/cluster/redis-cluster.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';
import {
  type ControllerNode,
  crowdedHosts,
  onControllers,
  type Swap,
  swapsToSpread,
  swapsToward,
} from './cluster-swaps.ts';

export const swapStage: Stage = {id: 'redis-swap', title: t('promote replicas one at a time'), mode: 'rolling'};

export function planClusterSwitch({snapshot, config, input}: ActionContext<{readonly to?: HostName}>): PlanResult {
  const controllers = controllersWith(config, 'redis');
  const unseen = controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'redis', hostname);
    if (reading.kind === 'seen') return [];
    const why = reading.kind === 'lost' ? reading.error.what : t('Redis is not deployed on this host');
    return [blocker('RedisTargetUnseen', hostname, {why})];
  });
  const names = controllers.map(({hostname}) => hostname);
  if (input.to !== undefined && !names.includes(input.to))
    return {
      kind: 'refusal',
      findings: [...unseen, blocker('RedisTargetUnknown', input.to, {names: names.join(', ')})],
    };
  const nodes = servingNodes({snapshot, config});
  if (nodes === undefined)
    return {kind: 'refusal', findings: [...unseen, blocker('RedisClusterNotWhole', 'cluster', {})]};
  const located = onControllers(nodes);
  const swaps = input.to === undefined ? swapsToSpread(located) : swapsToward(located, input.to);
  const findings = [
    ...unseen,
    ...swaps.flatMap(replicaBlockers),
    ...(swaps.length === 0 ? [nothingToMove(located, input.to)] : []),
  ];
  const evidence = clusterTable(located, swaps);
  if (findings.length > 0) return {kind: 'refusal', findings, evidence};
  const plan: Plan = {
    action: 'switch-redis',
    title: joinTexts(
      swaps.map(({master, replica}) =>
        t('move slots {slots} from {from} to {to}', {slots: master.slotRanges, from: master.host, to: replica.host}),
      ),
      '; ',
    ),
    danger: 'disruptive',
    target: input.to ?? swaps[0]?.replica.host ?? config.cluster.name,
    stages: [swapStage],
    steps: swaps.map((swap) => swapStep(swap, swapStage.id)),
    mayLose: t('Nothing. Each master pauses writes until its replica has caught up and a majority agrees.'),
    notes: [],
    evidence,
    decidedBy: {swaps: swaps.map(({master, replica}) => `${master.id}>${replica.id}`).join(' ')},
  };
  return {kind: 'plan', plan};
}

export function swapStep({master, replica}: Swap, stage: string): Step {
  return step({
    stage,
    on: replica.host,
    title: t('promote the replica of {master} on port {port}', {
      master: `${master.host}:${master.port}`,
      port: replica.port,
    }),
    operation: {
      kind: 'redis',
      port: replica.port,
      look: {command: ['INFO', 'replication'], matches: '^role:master'},
      commands: [['CLUSTER', 'FAILOVER']],
    },
    // The reply "OK" only means that the failover has started.
    after: [check('redis-role', {role: 'master', port: replica.port})],
    timeoutMs: 30_000,
  });
}

function blocker<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
): Finding {
  return asFinding({code, level: 'critical', where, service: 'redis', params});
}

function replicaBlockers({replica}: Swap): readonly Finding[] {
  return replica.alive ? [] : [blocker('RedisTargetLink', replica.host, {state: replica.flags.join(',')})];
}

/**
 * If masters share a controller and cannot be spread, the refusal says so instead of reporting that they are spread.
 */
function nothingToMove(located: readonly ControllerNode[], to: HostName | undefined): Finding {
  if (to !== undefined) return blocker('RedisNoReplicaThere', to, {});
  const hosts = crowdedHosts(located);
  return hosts.length === 0
    ? blocker('RedisMastersApart', 'cluster', {})
    : blocker('RedisCannotSpread', 'cluster', {hosts: hosts.join(', ')});
}

function clusterTable(located: readonly ControllerNode[], swaps: readonly Swap[]): EvidenceTable {
  return {
    head: ['', t('controller'), t('port'), t('role'), t('slots'), t('state')],
    rows: located
      .toSorted((a, b) => a.host.localeCompare(b.host) || a.port - b.port)
      .map((node) => [
        swaps.some(({replica}) => replica.id === node.id) ? '▶' : '',
        node.host,
        String(node.port),
        node.flags.includes('master') ? 'master' : 'replica',
        node.slotRanges || '-',
        node.alive ? t('connected') : node.flags.join(','),
      ]),
  };
}
