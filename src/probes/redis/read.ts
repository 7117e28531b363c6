// Asks one controller about Redis: its units, every instance, and its sentinel, side by side.

import type {Info} from '../../cluster/redis.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import type {UnitFacts} from '../../core/facts/host.ts';
import type {
  RedisClusterNodeFacts,
  RedisFacts,
  RedisInstanceFacts,
  SentinelFacts,
  SentinelPeerFacts,
} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import {isRunning} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {HostReader, RedisReply} from '../../transport/host.ts';
import {canonical, withAliases} from '../host-names.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {parseUnitShow, unitShowCommand} from '../units.ts';

// What may be asked of Redis and its sentinels: one look and a closed list of commands that only read.

export type RedisQuery = readonly [string, ...string[]];

/** Settings that decide what a failure costs (docs/services.md#loss-windows). Never a password: masterauth is not asked for. */
export const redisSettings = [
  'maxmemory-policy',
  'min-replicas-to-write',
  'appendonly',
  'save',
  'stop-writes-on-bgsave-error',
  'cluster-require-full-coverage',
] as const;

/** Each setting has a query of its own: CONFIG GET takes several patterns only since Redis 7. */
export function redisSettingQuery(setting: (typeof redisSettings)[number]): RedisQuery {
  return ['CONFIG', 'GET', setting];
}

export const redisInfoQuery: RedisQuery = ['INFO'];
export const redisClusterInfoQuery: RedisQuery = ['CLUSTER', 'INFO'];
export const redisClusterNodesQuery: RedisQuery = ['CLUSTER', 'NODES'];

export const sentinelInfoQuery: RedisQuery = ['INFO', 'sentinel'];

export function sentinelQuery(word: 'MASTER' | 'SENTINELS' | 'REPLICAS' | 'CKQUORUM', master: string): RedisQuery {
  return ['SENTINEL', word, master];
}

/** Units are those of Debian's and Ubuntu's packages; cluster mode's second instance is one of the package's template. */
export const redisServerUnit = 'redis-server.service';
export const redisSentinelUnit = 'redis-sentinel.service';
export const redisSecondUnit = 'redis-server@6380.service';

export const redisPort = 6379;
export const redisSecondPort = 6380;
export const sentinelPort = 26379;

export function redisUnits(config: ClusterConfig): readonly [string, ...string[]] {
  return [redisServerUnit, config.redis.mode === 'cluster' ? redisSecondUnit : redisSentinelUnit];
}

export function redisUnitsCommand(config: ClusterConfig): ReadCommand {
  return unitShowCommand('redis-units', redisUnits(config));
}

// Reads what Redis and its sentinels answer: INFO text, maps as flat arrays, CLUSTER NODES lines.

/** `key:value` lines of INFO and CLUSTER INFO, with their CRLF and section comments. No such line at all is no answer. */
export function parseInfo(reply: RedisReply, where: string): Readonly<Record<string, string>> {
  const lines = textOf(reply, where)
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'));
  const info = Object.fromEntries(
    lines.flatMap((line): readonly (readonly [string, string])[] => {
      const at = line.indexOf(':');
      return at <= 0 ? [] : [[line.slice(0, at), line.slice(at + 1)]];
    }),
  );
  if (Object.keys(info).length === 0) throw notAnAnswer(where, 'INFO is empty');
  // Up to 6.0 a replica that never had a link counts from 1970.
  const uptime = info['uptime_in_seconds'] ?? '';
  return uptime !== '' && Number(info['master_link_down_since_seconds']) > Number(uptime) + 1e9
    ? {...info, master_link_down_since_seconds: uptime}
    : info;
}

/** `[key, value, key, value …]`, as CONFIG GET and SENTINEL MASTER answer. RESP3's maps arrive in the same shape. */
export function parsePairs(reply: RedisReply, where: string): Readonly<Record<string, string>> {
  if (!Array.isArray(reply) || reply.length % 2 !== 0) throw notAnAnswer(where, 'expected a list of key-value pairs');
  const words: readonly RedisReply[] = reply;
  const pairs: [string, string][] = [];
  for (let index = 0; index < words.length; index += 2) {
    pairs.push([textOf(words[index] ?? null, where), textOf(words[index + 1] ?? null, where)]);
  }
  return Object.fromEntries(pairs);
}

/** SENTINEL SENTINELS and SENTINEL REPLICAS: a list of maps; an empty list is an answer. */
export function parseSentinelPeers(reply: RedisReply, where: string): readonly SentinelPeerFacts[] {
  if (!Array.isArray(reply)) throw notAnAnswer(where, 'expected a list of peers');
  const entries: readonly RedisReply[] = reply;
  return entries.map((entry) => {
    const pairs = parsePairs(entry, where);
    const {ip, port, flags} = pairs;
    if (ip === undefined || port === undefined || flags === undefined) {
      throw notAnAnswer(where, 'a peer has no address or no flags');
    }
    // Without a run id it never answered since it was written down, as after a failover; its ping then counts from that moment.
    const ping = pairs['runid'] === '' ? undefined : pairs['last-ok-ping-reply'];
    return {
      ip,
      port: integer(port, where),
      flags: flags.split(',').filter((flag) => flag !== ''),
      lastOkPingMs: ping === undefined ? null : integer(ping, where),
    };
  });
}

/** CLUSTER NODES: `id ip:port@bus[,host] flags master ping pong epoch link slot…`. An empty text is no answer: a node lists itself. */
export function parseClusterNodes(reply: RedisReply, where: string): readonly RedisClusterNodeFacts[] {
  const lines = textOf(reply, where)
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '');
  if (lines.length === 0) throw notAnAnswer(where, 'CLUSTER NODES is empty');
  return lines.map((line) => parseClusterNode(line, where));
}

function parseClusterNode(line: string, where: string): RedisClusterNodeFacts {
  const [id, address, flags, master, , , epoch, linkState, ...slotWords] = line.trim().split(' ');
  const endpoint = /^(.*):(\d+)(?:@\d+)?(?:,.*)?$/.exec(address ?? '');
  if (id === undefined || endpoint === null || flags === undefined || linkState === undefined) {
    throw notAnAnswer(where, `malformed CLUSTER NODES line: ${line.slice(0, 80)}`);
  }
  // `[93-<-id]` and `[77->-id]` are slots on the move; they are not owned on account of that word.
  const owned = slotWords.filter((word) => /^\d+(-\d+)?$/.test(word));
  return {
    id,
    ip: endpoint[1] ?? '',
    port: integer(endpoint[2] ?? '', where),
    flags: flags.split(',').filter((flag) => flag !== '' && flag !== 'noflags'),
    masterId: master === undefined || master === '-' ? null : master,
    linkState,
    epoch: integer(epoch ?? '', where),
    slots: owned.reduce((sum, word) => sum + slotCount(word), 0),
    slotRanges: owned.join(','),
  };
}

function slotCount(range: string): number {
  const [first, last] = range.split('-').map(Number);
  return first === undefined ? 0 : (last ?? first) - first + 1;
}

function textOf(reply: RedisReply, where: string): string {
  if (typeof reply === 'string') return reply;
  if (typeof reply === 'number') return String(reply);
  throw notAnAnswer(where, 'expected a string');
}

function integer(text: string, where: string): number {
  if (!/^-?\d+$/.test(text)) throw notAnAnswer(where, `expected a number, got ${text.slice(0, 40)}`);
  return Number(text);
}

function notAnAnswer(where: string, what: Text): HpchaError {
  return new HpchaError({code: 'parse', where, what: t('unexpected response from Redis: {what}', {what})});
}

/** A healthy instance answers in a millisecond; one that is stopped, swapping or forking must not hold up the rest, login included. */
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
    withPeers(facts, (name) => {
      names.push(name);
      return name;
    });
    const known = await withAliases(reader, config, names, signal);
    return withPeers(facts, (name) => canonical(known, name, 'ip_address'));
  },
};

/** The facts with every mention of a machine passed through `rename`. */
function withPeers({instances, sentinel}: RedisFacts, rename: (name: string) => string): RedisFacts {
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
  // A cluster that others built may have one instance a machine: then nobody knows a second one, and none is meant to run.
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
  // Nothing listens where nothing runs; asking would only cost a connection that is refused.
  if (unit.active === 'not-found') return {...unresponsive, error: t('{path} does not exist', {path: unit.unit})};
  const ask = asker(reader, port, signal);
  const [info, config] = await Promise.all([
    ask(redisInfoQuery, (reply) => parseInfo(reply, reader.host)),
    readSettings(ask, reader.host),
  ]);
  return 'error' in info
    ? {...unresponsive, error: info.error}
    : {...unresponsive, info: info.value, config, error: null};
}

async function readClusterInstance(
  reader: HostReader,
  port: number,
  unit: UnitFacts,
  signal: AbortSignal,
): Promise<RedisInstanceFacts> {
  const ask = asker(reader, port, signal);
  const [instance, clusterInfo, clusterNodes] = await Promise.all([
    readInstance(reader, port, unit, signal),
    ask(redisClusterInfoQuery, (reply) => parseInfo(reply, reader.host)),
    ask(redisClusterNodesQuery, (reply) => parseClusterNodes(reply, reader.host)),
  ]);
  return {
    ...instance,
    error: instance.error ?? errorOf(clusterInfo) ?? errorOf(clusterNodes),
    clusterInfo: answerOf(clusterInfo),
    clusterNodes: answerOf(clusterNodes),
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
  const ask = asker(reader, sentinelPort, signal);
  const {host} = reader;
  const [master, sentinels, replicas, quorum, info] = await Promise.all([
    ask(sentinelQuery('MASTER', masterName), (reply) => parsePairs(reply, host)),
    ask(sentinelQuery('SENTINELS', masterName), (reply) => parseSentinelPeers(reply, host)),
    ask(sentinelQuery('REPLICAS', masterName), (reply) => parseSentinelPeers(reply, host)),
    ask(sentinelQuery('CKQUORUM', masterName), (reply) => String(reply)),
    ask(sentinelInfoQuery, (reply) => parseInfo(reply, host)),
  ]);
  return {
    unit,
    master: answerOf(master),
    sentinels: answerOf(sentinels),
    replicas: answerOf(replicas),
    quorumCheck: answerOf(quorum) ?? noQuorumAnswer(errorOf(quorum)),
    tilt: tiltOf(answerOf(info)),
    error: errorOf(master) ?? errorOf(sentinels) ?? errorOf(replicas) ?? errorOf(info),
  };
}

function tiltOf(info: Readonly<Record<string, string>> | null): boolean | null {
  const tilt = info?.sentinel_tilt;
  return tilt === undefined ? null : tilt !== '0';
}

/** A sentinel says that there is no quorum by an error reply: that is its answer, not a failure to ask. */
function noQuorumAnswer(failure: Text | null): string | null {
  const error = failure === null ? null : String(failure);
  const at = error?.indexOf('NOQUORUM') ?? -1;
  return error === null || at < 0 ? null : error.slice(at);
}

type Answer<T> = {readonly value: T} | {readonly error: Text};
type Ask = <T>(query: RedisQuery, parse: (reply: RedisReply) => T) => Promise<Answer<T>>;

function answerOf<T>(answer: Answer<T>): T | null {
  return 'value' in answer ? answer.value : null;
}

function errorOf(answer: Answer<unknown>): Text | null {
  return 'error' in answer ? answer.error : null;
}

/** Each question fails for itself: what one part could not say is null with the reason, and the judge sees it. */
function asker(reader: HostReader, port: number, signal: AbortSignal): Ask {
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

async function readSettings(ask: Ask, host: string): Promise<Readonly<Record<string, string>> | null> {
  const answers = await Promise.all(
    redisSettings.map((setting) => ask(redisSettingQuery(setting), (reply) => parsePairs(reply, host))),
  );
  const settings = answers.map(answerOf);
  return settings.some((setting) => setting === null) ? null : Object.assign({}, ...settings);
}
