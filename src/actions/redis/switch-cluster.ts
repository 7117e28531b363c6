// A switchover in cluster mode: a plain CLUSTER FAILOVER on a replica, which loses nothing; or masters apart that share a machine.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {RedisClusterNodeFacts} from '../../core/facts/services.ts';
import type {Finding} from '../../core/finding.ts';
import {joinTexts} from '../../core/message.ts';
import type {EvidenceTable, Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';

// Where the masters and replicas of a Redis cluster stand, what a loss of a controller would leave, and which promotions spread them.

export type Located = RedisClusterNodeFacts & {readonly host: HostName};

/** A replica that is to take the place of its master. */
export type Swap = {readonly master: Located; readonly replica: Located};

/**
 * The cluster as the node with the latest epoch among those that find it whole describes it, with our names for its
 * addresses; undefined: no node that was seen finds it whole, so nothing is known about who would serve.
 */
export function locatedNodes(snapshot: Snapshot, config: ClusterConfig): readonly Located[] | undefined {
  const controllers = controllersOf(config, 'redis');
  const views = controllers.flatMap(({hostname, ip_address}) => {
    const reading = readingOf(snapshot, 'redis', hostname);
    const instances = reading.kind === 'seen' ? reading.value.instances : [];
    return instances.flatMap(({clusterInfo, clusterNodes}) =>
      clusterInfo?.['cluster_state'] === 'ok' && clusterNodes !== null
        ? [{epoch: Number(clusterInfo['cluster_current_epoch'] ?? '0'), nodes: clusterNodes, own: ip_address}]
        : [],
    );
  });
  const newest = views.toSorted((a, b) => b.epoch - a.epoch)[0];
  return newest?.nodes.flatMap((node): readonly Located[] => {
    // A node does not always know its own address before it has met another.
    const ip = node.flags.includes('myself') ? newest.own : node.ip;
    const host = controllers.find((each) => each.ip_address === ip)?.hostname;
    return host === undefined ? [] : [{...node, host}];
  });
}

/** Masters that own slots, dead ones too: majorities are counted over these (Redis cluster specification). */
export function mastersOf(located: readonly Located[]): readonly Located[] {
  return located.filter(({flags, slots}) => flags.includes('master') && slots > 0);
}

/** Nobody marks it as failed or possibly failed, and it is connected. */
export function isFit({flags, linkState}: Located): boolean {
  if (flags.some((flag) => ['fail', 'fail?', 'noaddr', 'handshake'].includes(flag))) return false;
  return linkState === 'connected' || flags.includes('myself');
}

export type Loss = {
  readonly total: number;
  /** Masters that live and are not on it: fewer than `majority` promote nobody. */
  readonly left: number;
  readonly majority: number;
  /** Its masters without a living replica elsewhere: their keys go with it. */
  readonly alone: readonly Located[];
  /** Its masters that have one. */
  readonly moves: readonly Swap[];
};

/** What is left when that controller goes away abruptly. */
export function lossOf(located: readonly Located[], host: HostName): Loss {
  const masters = mastersOf(located);
  const held = masters.filter((each) => each.host === host);
  const moves = awayFrom(located, host);
  return {
    total: masters.length,
    left: masters.filter((each) => each.host !== host && isFit(each)).length,
    majority: majorityOf(masters.length),
    alone: held.filter(({id}) => !moves.some(({master}) => master.id === id)),
    moves,
  };
}

export function survives({left, majority, alone}: Loss): boolean {
  return left >= majority && alone.length === 0;
}

/** Its masters onto their replicas elsewhere, each to the controller with the fewest masters by then. */
export function awayFrom(located: readonly Located[], host: HostName): readonly Swap[] {
  const counts = countsOf(located);
  return mastersOf(located)
    .filter((each) => each.host === host)
    .flatMap((master) => {
      const [replica] = replicasOf(located, master)
        .filter((each) => each.host !== host && isFit(each))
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
export function afterSwaps(located: readonly Located[], swaps: readonly Swap[]): readonly Located[] {
  return located.map((node): Located => {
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

function replicasOf(located: readonly Located[], master: Located): readonly Located[] {
  return located.filter(({masterId, flags}) => masterId === master.id && flags.includes('slave'));
}

function countsOf(located: readonly Located[]): Map<HostName, number> {
  const counts = new Map<HostName, number>();
  for (const {host} of mastersOf(located)) counts.set(host, (counts.get(host) ?? 0) + 1);
  return counts;
}

export const swapStage: Stage = {id: 'redis-swap', title: t('promote replicas, one after another'), mode: 'rolling'};

export function planClusterSwitch({snapshot, config, input}: ActionContext<{readonly to?: HostName}>): PlanResult {
  const controllers = controllersOf(config, 'redis');
  const unseen = controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'redis', hostname);
    if (reading.kind === 'seen') return [];
    const why = reading.kind === 'lost' ? reading.error.what : t('Redis is not deployed there');
    return [blocker('RedisTargetUnseen', hostname, {why})];
  });
  const names = controllers.map(({hostname}) => hostname);
  if (input.to !== undefined && !names.includes(input.to))
    return {
      kind: 'refusal',
      findings: [...unseen, blocker('RedisTargetUnknown', input.to, {names: names.join(', ')})],
    };
  const located = locatedNodes(snapshot, config);
  if (located === undefined)
    return {kind: 'refusal', findings: [...unseen, blocker('RedisClusterNotWhole', 'cluster', {})]};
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
    mayLose: t('Nothing: each master holds its writes back until its replica has all of them, and a majority agrees.'),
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

function blocker(code: string, where: HostName | 'cluster', params: Finding['params']): Finding {
  return {code, level: 'critical', where, service: 'redis', params};
}

function unfit({replica}: Swap): readonly Finding[] {
  return isFit(replica) ? [] : [blocker('RedisTargetLink', replica.host, {state: replica.flags.join(',')})];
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
        isFit(node) ? t('connected') : node.flags.join(','),
      ]),
  };
}
