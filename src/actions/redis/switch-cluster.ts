// A switchover in cluster mode: a plain CLUSTER FAILOVER on a replica, which loses nothing; or masters apart that share a machine.

import {type ClusterNode, mastersOf, replicasOf, servingNodes} from '../../cluster/redis-cluster.ts';
import {controllersOf} from '../../config/order.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import {joinTexts} from '../../core/message.ts';
import type {EvidenceTable, Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';

// Which promotions spread the masters of a Redis cluster, or take them off a controller.

/** A node on one of our controllers: only there can a step run. */
export type Located = ClusterNode & {readonly host: HostName};

/** A replica that is to take the place of its master. */
export type Swap = {readonly master: Located; readonly replica: Located};

export function onControllers(nodes: readonly ClusterNode[] = []): readonly Located[] {
  return nodes.filter((node): node is Located => node.host !== null);
}

/** Its masters onto their replicas elsewhere, each to the controller with the fewest masters by then. */
export function awayFrom(located: readonly Located[], host: HostName): readonly Swap[] {
  const counts = countsOf(located);
  return mastersOf(located)
    .filter((each) => each.host === host)
    .flatMap((master) => {
      const [replica] = replicasOf(located, master)
        .filter((each) => each.host !== host && each.alive)
        .toSorted((a, b) => (counts.get(a.host) ?? 0) - (counts.get(b.host) ?? 0));
      if (replica === undefined) return [];
      counts.set(replica.host, (counts.get(replica.host) ?? 0) + 1);
      return [{master, replica}];
    });
}

/**
 * Promotions after which no controller that shares masters could give one to a controller without: losing one of them would
 * take the majority (docs/services.md#redis-cluster). `usable`: which replicas may be promoted.
 */
export function apart(
  located: readonly Located[],
  usable: (replica: Located) => boolean = () => true,
): readonly Swap[] {
  const counts = countsOf(located);
  const swaps: Swap[] = [];
  for (const master of mastersOf(located)) {
    if ((counts.get(master.host) ?? 0) < 2) continue;
    const replica = replicasOf(located, master).find((each) => (counts.get(each.host) ?? 0) === 0 && usable(each));
    if (replica === undefined) continue;
    counts.set(master.host, (counts.get(master.host) ?? 0) - 1);
    counts.set(replica.host, 1);
    swaps.push({master, replica});
  }
  return swaps;
}

/** Every master whose replica is there moves there. */
export function toward(located: readonly Located[], to: HostName): readonly Swap[] {
  return mastersOf(located).flatMap((master) => {
    const replica = replicasOf(located, master).find(({host}) => host === to);
    return master.host === to || replica === undefined ? [] : [{master, replica}];
  });
}

/** Controllers that hold more than one master. */
export function crowdedHosts(located: readonly Located[]): readonly HostName[] {
  return [...countsOf(located)].filter(([, count]) => count > 1).map(([host]) => host);
}

/** The same cluster after those promotions. */
export function afterSwaps(nodes: readonly ClusterNode[], swaps: readonly Swap[]): readonly ClusterNode[] {
  return nodes.map((node): ClusterNode => {
    const up = swaps.find(({replica}) => replica.id === node.id);
    if (up !== undefined) {
      const {slots, slotRanges} = up.master;
      return {...node, flags: replaced(node.flags, 'slave', 'master'), masterId: null, slots, slotRanges};
    }
    const down = swaps.find(({master}) => master.id === node.id || master.id === node.masterId);
    if (down === undefined) return node;
    const flags = replaced(node.flags, 'master', 'slave');
    return {...node, flags, masterId: down.replica.id, slots: 0, slotRanges: ''};
  });
}

function replaced(flags: readonly string[], from: string, to: string): readonly string[] {
  return flags.map((flag) => (flag === from ? to : flag));
}

function countsOf(located: readonly Located[]): Map<HostName, number> {
  const counts = new Map<HostName, number>();
  for (const {host} of mastersOf(located)) counts.set(host, (counts.get(host) ?? 0) + 1);
  return counts;
}

export const swapStage: Stage = {id: 'redis-swap', title: t('promote replicas one at a time'), mode: 'rolling'};

export function planClusterSwitch({snapshot, config, input}: ActionContext<{readonly to?: HostName}>): PlanResult {
  const controllers = controllersOf(config, 'redis');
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
  const swaps = input.to === undefined ? apart(located) : toward(located, input.to);
  const findings = [
    ...unseen,
    ...swaps.flatMap(unfit),
    ...(swaps.length === 0 ? [nothingToMove(located, input.to)] : []),
  ];
  const evidence = tableOf(located, swaps);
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
    // "OK" only says that it was begun.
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

function unfit({replica}: Swap): readonly Finding[] {
  return replica.alive ? [] : [blocker('RedisTargetLink', replica.host, {state: replica.flags.join(',')})];
}

/** Masters that share a machine and cannot be spread are no reason to say that all is well. */
function nothingToMove(located: readonly Located[], to: HostName | undefined): Finding {
  if (to !== undefined) return blocker('RedisNoReplicaThere', to, {});
  const hosts = crowdedHosts(located);
  return hosts.length === 0
    ? blocker('RedisMastersApart', 'cluster', {})
    : blocker('RedisCannotSpread', 'cluster', {hosts: hosts.join(', ')});
}

function tableOf(located: readonly Located[], swaps: readonly Swap[]): EvidenceTable {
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
