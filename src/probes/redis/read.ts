// Reads Redis on one controller: its units, then every instance and the sentinel concurrently.

import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {UnitFacts} from '../../base/core/facts/host.ts';
import type {RedisFacts, RedisInstanceFacts, SentinelFacts} from '../../base/core/facts/redis.ts';
import type {Text} from '../../base/core/message.ts';
import {redisPort, redisSecondPort, sentinelPort} from '../../base/core/ports.ts';
import {isRunning} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {Info} from '../../engine/cluster/redis.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader, RedisReply} from '../../engine/transport/host.ts';
import {canonicalName, withAliases} from '../host-names.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {parseUnitShow} from '../units.ts';
import type {RedisQuery} from './commands.ts';
import {
  redisClusterInfoQuery,
  redisClusterNodesQuery,
  redisInfoQuery,
  redisSecondUnit,
  redisSentinelUnit,
  redisServerUnit,
  redisSettingQuery,
  redisSettings,
  redisUnits,
  redisUnitsCommand,
  sentinelInfoQuery,
  sentinelQuery,
} from './commands.ts';
import {parseClusterNodes, parseInfo, parsePairs, parseSentinelPeers} from './parse.ts';

/**
 * Includes the login. A healthy instance responds in a millisecond; a stopped or swapping one must not delay the rest.
 */
const queryTimeoutMs = 2500;

export const redisProbe: PerHostProbeDefinition<'redis'> = {
  per: 'host',
  id: 'redis',
  service: 'redis',
  intervalMs: 2000,
  watchedMs: 5_000,
  timeoutMs: 5000,
  async read(reader, {config}, signal) {
    const units = await readUnits(reader, config, signal);
    if ([...units.values()].every((unit) => unit.active === 'not-found')) return 'not-deployed';
    const facts =
      config.redis.mode === 'sentinel'
        ? await readSentinelMode(reader, config, units, signal)
        : await readClusterMode(reader, units, signal);
    const names: string[] = [];
    renameHosts(facts, (name) => {
      names.push(name);
      return name;
    });
    const known = await withAliases(reader, config, names, signal);
    return renameHosts(facts, (name) => canonicalName(known, name, 'replication'));
  },
};

/** Returns the facts with every host name or address passed through `rename`. */
function renameHosts({instances, sentinel}: RedisFacts, rename: (name: string) => string): RedisFacts {
  const peers = <T extends {readonly ip: string}>(list: readonly T[] | null) =>
    list?.map((peer) => ({...peer, ip: rename(peer.ip)})) ?? null;
  const field = ([key, value]: readonly [string, string]) =>
    [key, key === 'ip' || key === 'master_host' ? rename(value) : value.replace(/(?<=^ip=)[^,]+/, rename)] as const;
  const fields = (info: Info | null): Info | null =>
    info === null ? null : Object.fromEntries(Object.entries(info).map(field));
  return {
    instances: instances.map((each) => ({...each, info: fields(each.info), clusterNodes: peers(each.clusterNodes)})),
    sentinel: sentinel && {
      ...sentinel,
      master: fields(sentinel.master),
      sentinels: peers(sentinel.sentinels),
      replicas: peers(sentinel.replicas),
    },
  };
}

async function readUnits(
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, UnitFacts>> {
  const output = await reader.read(redisUnitsCommand(config), signal);
  return parseUnitShow(output.stdout, redisUnits(config), reader.host);
}

async function readSentinelMode(
  reader: HostReader,
  config: ClusterConfig,
  units: ReadonlyMap<string, UnitFacts>,
  signal: AbortSignal,
): Promise<RedisFacts> {
  const [instance, sentinel] = await Promise.all([
    readInstance(reader, redisPort, unitOf(units, redisServerUnit, reader), signal),
    readSentinel(reader, config.redis.sentinel.master_name, unitOf(units, redisSentinelUnit, reader), signal),
  ]);
  return {instances: [instance], sentinel};
}

async function readClusterMode(
  reader: HostReader,
  units: ReadonlyMap<string, UnitFacts>,
  signal: AbortSignal,
): Promise<RedisFacts> {
  const instances = await Promise.all([
    readClusterInstance(reader, redisPort, unitOf(units, redisServerUnit, reader), signal),
    readClusterInstance(reader, redisSecondPort, unitOf(units, redisSecondUnit, reader), signal),
  ]);
  const [first, second] = instances;
  // A cluster that hpcha-tui did not deploy may have one instance per host. The second one is then not expected.
  const isSingle =
    first.clusterNodes?.every(({port}) => port !== redisSecondPort) === true &&
    second.info === null &&
    ['', 'disabled'].includes(second.unit?.enabled ?? '');
  return {instances: isSingle ? [first] : instances, sentinel: null};
}

function unitOf(units: ReadonlyMap<string, UnitFacts>, name: string, reader: HostReader): UnitFacts {
  const unit = units.get(name);
  if (unit === undefined)
    throw new HpchaError({code: 'bug', where: reader.host, what: `the unit ${name} was not queried`});
  return unit;
}

async function readInstance(
  reader: HostReader,
  port: number,
  unit: UnitFacts,
  signal: AbortSignal,
): Promise<RedisInstanceFacts> {
  const unresponsive = {port, unit, info: null, config: null, clusterInfo: null, clusterNodes: null};
  // Without a unit nothing is listening, so the connection attempt is skipped.
  if (unit.active === 'not-found') return {...unresponsive, error: t('{path} does not exist', {path: unit.unit})};
  const send = querySender(reader, port, signal);
  const [info, config] = await Promise.all([
    send(redisInfoQuery, (reply) => parseInfo(reply, reader.host)),
    readSettings(send, reader.host),
  ]);
  return 'error' in info
    ? {...unresponsive, error: info.error}
    : {...unresponsive, info: info.value, config: config ?? settingsShownBy(info.value), error: null};
}

/** The monitoring user may not read the settings. INFO counts the good replicas only if at least one is required. */
function settingsShownBy(info: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return {'min-replicas-to-write': info['min_slaves_good_slaves'] === undefined ? '0' : '1'};
}

async function readClusterInstance(
  reader: HostReader,
  port: number,
  unit: UnitFacts,
  signal: AbortSignal,
): Promise<RedisInstanceFacts> {
  const send = querySender(reader, port, signal);
  const [instance, clusterInfo, clusterNodes] = await Promise.all([
    readInstance(reader, port, unit, signal),
    send(redisClusterInfoQuery, (reply) => parseInfo(reply, reader.host)),
    send(redisClusterNodesQuery, (reply) => parseClusterNodes(reply, reader.host)),
  ]);
  return {
    ...instance,
    error: instance.error ?? resultError(clusterInfo) ?? resultError(clusterNodes),
    clusterInfo: resultValue(clusterInfo),
    clusterNodes: resultValue(clusterNodes),
  };
}

async function readSentinel(
  reader: HostReader,
  masterName: string,
  unit: UnitFacts,
  signal: AbortSignal,
): Promise<SentinelFacts> {
  const unresponsive = {unit, master: null, sentinels: null, replicas: null, quorumCheck: null, tilt: null};
  if (!isRunning(unit)) return {...unresponsive, error: `${unit.unit} is ${unit.active}`};
  const send = querySender(reader, sentinelPort, signal);
  const {host} = reader;
  const [master, sentinels, replicas, quorum, info] = await Promise.all([
    send(sentinelQuery('MASTER', masterName), (reply) => parsePairs(reply, host)),
    send(sentinelQuery('SENTINELS', masterName), (reply) => parseSentinelPeers(reply, host)),
    send(sentinelQuery('REPLICAS', masterName), (reply) => parseSentinelPeers(reply, host)),
    send(sentinelQuery('CKQUORUM', masterName), (reply) => String(reply)),
    send(sentinelInfoQuery, (reply) => parseInfo(reply, host)),
  ]);
  return {
    unit,
    master: resultValue(master),
    sentinels: resultValue(sentinels),
    replicas: resultValue(replicas),
    quorumCheck: resultValue(quorum) ?? noQuorumReply(resultError(quorum)),
    tilt: tiltOf(resultValue(info)),
    error: resultError(master) ?? resultError(sentinels) ?? resultError(replicas) ?? resultError(info),
  };
}

function tiltOf(info: Readonly<Record<string, string>> | null): boolean | null {
  const tilt = info?.sentinel_tilt;
  return tilt === undefined ? null : tilt !== '0';
}

/** A sentinel reports a missing quorum as an error reply. That is a result, not a failed query. */
function noQuorumReply(failure: Text | null): string | null {
  const error = failure === null ? null : String(failure);
  const at = error?.indexOf('NOQUORUM') ?? -1;
  return error === null || at < 0 ? null : error.slice(at);
}

type QueryResult<T> = {readonly value: T} | {readonly error: Text};
type SendQuery = <T>(query: RedisQuery, parse: (reply: RedisReply) => T) => Promise<QueryResult<T>>;

function resultValue<T>(result: QueryResult<T>): T | null {
  return 'value' in result ? result.value : null;
}

function resultError(result: QueryResult<unknown>): Text | null {
  return 'error' in result ? result.error : null;
}

/** Each query fails independently. A failed one yields its reason, which the judge can then report. */
function querySender(reader: HostReader, port: number, signal: AbortSignal): SendQuery {
  return async (query, parse) => {
    const limit = new AbortController();
    const what = t('Redis on port {port} did not respond within {seconds} s', {port, seconds: queryTimeoutMs / 1000});
    const timer = setTimeout(
      () => limit.abort(new HpchaError({code: 'timeout', where: reader.host, what})),
      queryTimeoutMs,
    );
    try {
      const both = AbortSignal.any([signal, limit.signal]);
      return {value: parse(await reader.redis(port, query, both, {timeoutMs: queryTimeoutMs}))};
    } catch (thrown) {
      const error = toHpchaError(thrown, reader.host);
      if (error.code === 'bug' || error.code === 'cancelled') throw error;
      return {error: error.what};
    } finally {
      clearTimeout(timer);
    }
  };
}

async function readSettings(send: SendQuery, host: string): Promise<Readonly<Record<string, string>> | null> {
  const results = await Promise.all(
    redisSettings.map((setting) => send(redisSettingQuery(setting), (reply) => parsePairs(reply, host))),
  );
  const settings = results.map(resultValue);
  return settings.some((setting) => setting === null) ? null : Object.assign({}, ...settings);
}
