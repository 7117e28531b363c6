// The Redis and Sentinel checks that plans may name.

import type {CheckResult} from '../../base/core/check.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {confirmsQuorum} from '../../engine/cluster/redis-sentinel.ts';
import type {CheckContext} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no, yes} from '../check-group.ts';
import {redisClusterInfoQuery, redisClusterNodesQuery, redisInfoQuery, sentinelQuery} from './commands.ts';
import {parseClusterNodes, parseInfo, parsePairs, parsePeerList} from './parse.ts';

async function info(
  context: CheckContext,
  port: number,
  signal: AbortSignal,
): Promise<Readonly<Record<string, string>>> {
  return parseInfo(await context.reader(context.host).redis(port, redisInfoQuery, signal), context.host);
}

async function clusterInfo(context: CheckContext, port: number, signal: AbortSignal) {
  return parseInfo(await context.reader(context.host).redis(port, redisClusterInfoQuery, signal), context.host);
}

async function nodes(context: CheckContext, port: number, signal: AbortSignal) {
  const all = parseClusterNodes(
    await context.reader(context.host).redis(port, redisClusterNodesQuery, signal),
    context.host,
  );
  return all.filter(({flags}) => !flags.some((flag) => flag === 'fail' || flag === 'noaddr' || flag === 'handshake'));
}

/** Holds if the instance responds and has finished loading its data. */
async function responds(context: CheckContext, {port}: {port: number}, signal: AbortSignal): Promise<CheckResult> {
  const facts = await info(context, port, signal);
  return holds(
    facts['loading'] === '0',
    `redis:${port} is ${facts['role'] ?? '?'}, loading ${facts['loading'] ?? '?'}`,
  );
}

/**
 * Holds for a master with all replicas online, or a replica whose link is up. The argument `patience` (seconds of
 * uptime) ends the wait if the files of a stopped cluster contradict each other. The sentinels, started next, then
 * decide.
 */
async function settled(
  context: CheckContext,
  {port, replicas, patience: maxWaitSeconds}: {port: number; replicas: number; patience?: number},
  signal: AbortSignal,
) {
  const facts = await info(context, port, signal);
  if (facts['loading'] !== '0') return no(t('redis:{port} is loading its data', {port}));
  const state = replicationState(facts, replicas);
  const uptime = Number(facts['uptime_in_seconds'] ?? '0');
  if (!state.settled && maxWaitSeconds !== undefined && uptime >= maxWaitSeconds) {
    return yes(
      t('{saw}; still unsettled after {seconds} s, so the sentinels will choose the master', {
        saw: state.saw,
        seconds: uptime,
      }),
    );
  }
  return holds(state.settled, state.saw);
}

function replicationState(facts: Readonly<Record<string, string>>, replicas: number): {settled: boolean; saw: Text} {
  if (facts['role'] === 'master') {
    const online = Object.entries(facts).filter(
      ([key, value]) => /^slave\d+$/.test(key) && value.includes('state=online'),
    );
    return {
      settled: online.length >= replicas,
      saw: t('master with {online} of {count} replicas online', {online: online.length, count: replicas}),
    };
  }
  const link = facts['master_link_status'] ?? 'unknown';
  return {
    settled: link === 'up' && facts['master_sync_in_progress'] === '0',
    saw: t('replica of {master}, link {link}', {master: facts['master_host'] ?? '?', link}),
  };
}

/** Holds if this sentinel monitors a healthy master, knows all other sentinels and replicas, and has a quorum. */
async function sentinelAgrees(
  context: CheckContext,
  {name, others}: {name: string; others: number},
  signal: AbortSignal,
) {
  const query = (word: 'MASTER' | 'REPLICAS' | 'CKQUORUM') =>
    context.reader(context.host).redis(26379, sentinelQuery(word, name), signal);
  const master = parsePairs(await query('MASTER'), context.host);
  const replicas = parsePeerList(await query('REPLICAS'), context.host).length;
  const saw =
    `master ${master['ip'] ?? '?'} ${master['flags'] ?? '?'}, ${master['num-other-sentinels'] ?? '?'} other sentinels, ` +
    `${replicas} replicas`;
  const complete = Number(master['num-other-sentinels']) >= others && replicas >= others;
  if (master['flags'] !== 'master' || !complete) return no(saw);
  const quorum = String(await query('CKQUORUM'));
  return holds(confirmsQuorum(quorum), `${saw}; ${quorum}`);
}

/** Arguments: `role`, and `port` (default 6379). Holds if the instance reports that role. */
async function role(context: CheckContext, args: {role: string; port?: number}, signal: AbortSignal) {
  const port = args.port ?? 6379;
  const facts = await info(context, port, signal);
  return holds(facts['role'] === args.role, `redis:${port} is ${facts['role'] ?? '?'}`);
}

/** Holds if that replica has acknowledged everything that this master has written. */
async function replicaCaughtUp(context: CheckContext, args: {replica: string}, signal: AbortSignal) {
  const facts = await info(context, 6379, signal);
  const address = args.replica;
  const line = Object.entries(facts).find(
    ([key, value]) => /^slave\d+$/.test(key) && value.includes(`ip=${address},`),
  )?.[1];
  if (line === undefined) return no(t('{address} is not a replica of this master', {address}));
  const offset = /offset=(\d+)/.exec(line)?.[1];
  return holds(
    offset === facts['master_repl_offset'],
    `${address} at ${offset ?? '?'} of ${facts['master_repl_offset'] ?? '?'}`,
  );
}

/** Holds if this sentinel reports one of them as the master. */
async function sentinelReportsMaster(
  context: CheckContext,
  args: {name: string; addresses: readonly string[]},
  signal: AbortSignal,
) {
  const reply = await context.reader(context.host).redis(26379, sentinelQuery('MASTER', args.name), signal);
  const {ip} = parsePairs(reply, context.host);
  return holds(
    args.addresses.includes(ip ?? ''),
    t('the sentinel on {host} reports master {master}', {host: context.host, master: ip ?? '?'}),
  );
}

/** Holds if this sentinel reports that priority for the replica. */
async function sentinelSeesPriority(
  context: CheckContext,
  args: {name: string; address: string; priority: number},
  signal: AbortSignal,
) {
  const reply = await context.reader(context.host).redis(26379, sentinelQuery('REPLICAS', args.name), signal);
  const replicas = parsePeerList(reply, context.host);
  const found = replicas.find(({ip}) => ip === args.address)?.['slave-priority'];
  return holds(
    found === String(args.priority),
    t('the sentinel on {host} reports replica priority {priority}', {host: context.host, priority: found ?? '?'}),
  );
}

/**
 * Holds if our configuration file exists or the data directory has no data. This protects another installation's data.
 */
async function dataIsOurs(context: CheckContext, args: {file: string; directory: string}, signal: AbortSignal) {
  const inspector = context.inspector(context.host);
  const {file} = args;
  if ((await inspector.readFile(file, signal)) !== null) return yes(t('{path} exists', {path: file}));
  const {directory} = args;
  const found = await inspector.inspect(
    [
      'find',
      '-H',
      directory,
      '-maxdepth',
      '1',
      '(',
      '-name',
      '*.rdb',
      '-o',
      '-name',
      '*.aof',
      '-o',
      '-name',
      'appendonlydir',
      '-o',
      '-name',
      'nodes*.conf',
      ')',
    ],
    {timeoutMs: 5000},
    signal,
  );
  const names = found.stdout.split('\n').filter((line) => line !== '');
  return holds(
    names.length === 0,
    names.length === 0 ? t('no data yet') : t('data from another installation: {names}', {names: names.join(' ')}),
  );
}

/**
 * Holds if CLUSTER MEET is safe: the node is alone with no slots or keys, or it already knows the node given in `by`.
 */
async function joinable(context: CheckContext, args: {port: number; by: string}, signal: AbortSignal) {
  const {port} = args;
  const known = await nodes(context, port, signal);
  const {by} = args;
  if (known.some((node) => node.ip === by && node.port === 6379)) return yes(`redis:${port} knows ${by}`);
  const facts = await info(context, port, signal);
  const slots = known.reduce((sum, node) => sum + node.slots, 0);
  const keys = facts['db0'];
  const alone = known.length === 1 && slots === 0 && keys === undefined;
  return holds(alone, `redis:${port} knows ${known.length} nodes, ${slots} slots, ${keys ?? 'no keys'}`);
}

async function knows(context: CheckContext, args: {port: number; node: string}, signal: AbortSignal) {
  const wanted = args.node;
  const known = await nodes(context, args.port, signal);
  const isKnown = known.some((node) => `${node.ip}:${node.port}` === wanted);
  return holds(isKnown, `${isKnown ? 'knows' : 'does not know'} ${wanted} (${known.length} nodes)`);
}

async function knowsAll(context: CheckContext, args: {port: number; nodes: number}, signal: AbortSignal) {
  const wanted = args.nodes;
  const known = await nodes(context, args.port, signal);
  return holds(known.length >= wanted, t('knows {known} of {count} nodes', {known: known.length, count: wanted}));
}

/**
 * Holds if the state is ok, all slots are served, all nodes are alive, and every master has a replica but none on its
 * own host (docs/development/services.md#redis-cluster).
 */
async function clusterHealthy(
  context: CheckContext,
  {port, nodes: wanted}: {port: number; nodes: number},
  signal: AbortSignal,
) {
  const facts = await clusterInfo(context, port, signal);
  const known = await nodes(context, port, signal);
  const colocatedReplicas = known.filter(
    ({ip, masterId}) => masterId !== null && known.some((node) => node.id === masterId && node.ip === ip),
  );
  const mastersWithoutReplica = known.filter(
    ({slots, id}) => slots > 0 && !known.some(({masterId}) => masterId === id),
  );
  const saw =
    `state ${facts['cluster_state'] ?? '?'}, slots ${facts['cluster_slots_ok'] ?? '?'}, ${known.length} of ${wanted} nodes, ` +
    `${mastersWithoutReplica.length} masters without a replica, ${colocatedReplicas.length} replicas on the same host as their master`;
  const healthy = facts['cluster_state'] === 'ok' && facts['cluster_slots_ok'] === '16384';
  return holds(
    healthy && known.length === wanted && mastersWithoutReplica.length === 0 && colocatedReplicas.length === 0,
    saw,
  );
}

export const redisChecks = {
  'redis-answers': responds,
  'redis-settled': settled,
  'redis-role': role,
  'redis-replica-level': replicaCaughtUp,
  'sentinel-names': sentinelReportsMaster,
  'sentinel-sees-priority': sentinelSeesPriority,
  'sentinel-agrees': sentinelAgrees,
  'redis-data-is-ours': dataIsOurs,
  'redis-joinable': joinable,
  'redis-knows': knows,
  'redis-knows-all': knowsAll,
  'redis-cluster-healthy': clusterHealthy,
} satisfies CheckGroup;
