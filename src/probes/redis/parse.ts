// Parses the replies of Redis and its sentinels: INFO text, maps as flat arrays, and CLUSTER NODES lines.

import {HpchaError} from '../../base/core/error.ts';
import type {RedisClusterNodeFacts, SentinelPeerFacts} from '../../base/core/facts/redis.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import type {RedisReply} from '../../engine/transport/host.ts';

/**
 * `redis-cli --rdb`, with which snapshots save Redis, appears to the master as a replica with this port. A sentinel that
 * sees it lists it as a failed replica from then on, under the IP address of a controller.
 */
const dumpClientPort = '0';

type Field = readonly [key: string, value: string];

/** Parses the `key:value` lines of INFO and CLUSTER INFO. Throws `parse` if there are none. */
export function parseInfo(reply: RedisReply, where: string): Readonly<Record<string, string>> {
  const lines = replyText(reply, where)
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'));
  const info = withoutDumpClients(
    lines.flatMap((line): readonly Field[] => {
      const at = line.indexOf(':');
      return at <= 0 ? [] : [[line.slice(0, at), line.slice(at + 1)]];
    }),
  );
  if (Object.keys(info).length === 0) throw unexpectedReply(where, 'INFO is empty');
  // Up to Redis 6.0, a replica that never had a link counts its downtime from 1970.
  const uptime = info['uptime_in_seconds'] ?? '';
  return uptime !== '' && Number(info['master_link_down_since_seconds']) > Number(uptime) + 1e9
    ? {...info, master_link_down_since_seconds: uptime}
    : info;
}

function withoutDumpClients(fields: readonly Field[]): Readonly<Record<string, string>> {
  const isReplica = ([key]: Field): boolean => /^slave\d+$/.test(key);
  const kept = fields.filter((field) => !isReplica(field) || !field[1].includes(`,port=${dumpClientPort},`));
  const count = kept.length < fields.length && {connected_slaves: String(kept.filter(isReplica).length)};
  return {...Object.fromEntries(kept), ...count};
}

/** Parses `[key, value, key, value …]`, as returned by CONFIG GET and SENTINEL MASTER, and for RESP3 maps. */
export function parsePairs(reply: RedisReply, where: string): Readonly<Record<string, string>> {
  if (!Array.isArray(reply) || reply.length % 2 !== 0)
    throw unexpectedReply(where, 'expected a list of key-value pairs');
  const words: readonly RedisReply[] = reply;
  const pairs: [string, string][] = [];
  for (let index = 0; index < words.length; index += 2) {
    pairs.push([replyText(words[index] ?? null, where), replyText(words[index + 1] ?? null, where)]);
  }
  return Object.fromEntries(pairs);
}

/** Parses SENTINEL SENTINELS and SENTINEL REPLICAS, which return a list of maps. An empty list is valid. */
export function parsePeerList(reply: RedisReply, where: string): readonly Readonly<Record<string, string>>[] {
  if (!Array.isArray(reply)) throw unexpectedReply(where, 'expected a list of peers');
  const entries: readonly RedisReply[] = reply;
  return entries.map((entry) => parsePairs(entry, where)).filter(({port}) => port !== dumpClientPort);
}

export function parseSentinelPeers(reply: RedisReply, where: string): readonly SentinelPeerFacts[] {
  return parsePeerList(reply, where).map((pairs) => {
    const {ip, port, flags} = pairs;
    if (ip === undefined || port === undefined || flags === undefined) {
      throw unexpectedReply(where, 'a peer has no address or no flags');
    }
    // A peer without a run id has not responded since it was registered, as after a failover. Its ping time counts from
    // the registration, so it is ignored.
    const ping = pairs['runid'] === '' ? undefined : pairs['last-ok-ping-reply'];
    return {
      ip,
      port: parseInteger(port, where),
      flags: flags.split(',').filter((flag) => flag !== ''),
      lastOkPingMs: ping === undefined ? null : parseInteger(ping, where),
    };
  });
}

/**
 * Parses CLUSTER NODES: `id ip:port@bus[,host] flags master ping pong epoch link slot…`. Empty output is invalid,
 * because a node always lists itself.
 */
export function parseClusterNodes(reply: RedisReply, where: string): readonly RedisClusterNodeFacts[] {
  const lines = replyText(reply, where)
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '');
  if (lines.length === 0) throw unexpectedReply(where, 'CLUSTER NODES is empty');
  return lines.map((line) => parseClusterNode(line, where));
}

function parseClusterNode(line: string, where: string): RedisClusterNodeFacts {
  const [id, address, flags, master, , , epoch, linkState, ...slotWords] = line.trim().split(' ');
  const endpoint = /^(.*):(\d+)(?:@\d+)?(?:,.*)?$/.exec(address ?? '');
  if (id === undefined || endpoint === null || flags === undefined || linkState === undefined) {
    throw unexpectedReply(where, `malformed CLUSTER NODES line: ${line.slice(0, 80)}`);
  }
  // `[93-<-id]` and `[77->-id]` mark migrating slots and do not imply ownership.
  const owned = slotWords.filter((word) => /^\d+(-\d+)?$/.test(word));
  return {
    id,
    ip: endpoint[1] ?? '',
    port: parseInteger(endpoint[2] ?? '', where),
    flags: flags.split(',').filter((flag) => flag !== '' && flag !== 'noflags'),
    masterId: master === undefined || master === '-' ? null : master,
    linkState,
    epoch: parseInteger(epoch ?? '', where),
    slots: owned.reduce((sum, word) => sum + slotCount(word), 0),
    slotRanges: owned.join(','),
  };
}

function slotCount(range: string): number {
  const [first, last] = range.split('-').map(Number);
  return first === undefined ? 0 : (last ?? first) - first + 1;
}

function replyText(reply: RedisReply, where: string): string {
  if (typeof reply === 'string') return reply;
  if (typeof reply === 'number') return String(reply);
  throw unexpectedReply(where, 'expected a string');
}

function parseInteger(text: string, where: string): number {
  if (!/^-?\d+$/.test(text)) throw unexpectedReply(where, `expected a number, got ${text.slice(0, 40)}`);
  return Number(text);
}

function unexpectedReply(where: string, what: Text): HpchaError {
  return new HpchaError({code: 'parse', where, what: t('unexpected response from Redis: {what}', {what})});
}
