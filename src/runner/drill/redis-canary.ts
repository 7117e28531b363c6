// The canary of Redis: writes to whoever is the master now, as a client with sentinels (or of a cluster) does.

import {controllersOf} from '../../config/order.ts';
import type {DrillSpec} from '../../core/drill/drill.ts';
import {type Attempt, type FinalReads, keyOf} from '../../core/drill/measure.ts';
import {HpchaError, isHpchaError, toHpchaError} from '../../core/error.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {RedisReply} from '../../transport/host.ts';
import {hostsOf, readEach, redisKey, redisKeySeconds, redisSlot} from './canary-data.ts';
import type {DrillDeps} from './drill-deps.ts';
import type {Canary} from './stream.ts';

/** Sends a command to an instance; rejects with HpchaError. */
export type AskRedis = (
  host: string,
  port: number,
  command: readonly [string, ...string[]],
  signal: AbortSignal,
) => Promise<RedisReply>;

export type RedisLocations = {
  readonly mode: 'sentinel' | 'cluster';
  readonly masterName: string;
  readonly hosts: readonly {readonly name: string; readonly address: string}[];
  /** Names of those that are asked who the master is: not the one that is about to fail. */
  readonly asked: readonly string[];
};

type Location = {readonly host: string; readonly port: number};

export function redisCanary(ask: AskRedis, locations: RedisLocations, run: string, index: number): Canary {
  const masters = new Map<number, Location>();
  const set = async (at: Location, seq: number, signal: AbortSignal): Promise<void> => {
    await ask(at.host, at.port, ['SET', redisKey(run, index, seq), String(seq), 'EX', String(redisKeySeconds)], signal);
  };
  return {
    async write(seq, signal) {
      const slot = locations.mode === 'cluster' ? redisSlot(seq) : 0;
      const master = masters.get(slot) ?? (await findMaster(ask, locations, seq, signal));
      masters.delete(slot);
      try {
        await set(master, seq, signal);
        masters.set(slot, master);
      } catch (thrown) {
        const moved = movedTo(thrown, locations);
        if (moved === null) throw thrown;
        // As every client of a cluster does: the key belongs to another instance, which is no failure.
        await set(moved, seq, signal);
        masters.set(slot, moved);
      }
    },
    close: () => undefined,
  };
}

/** Where the key is served, when an instance of a cluster said so. */
function movedTo(thrown: unknown, {hosts}: RedisLocations): Location | null {
  const moved = isHpchaError(thrown) ? /MOVED \d+ ([\d.]+):(\d+)/.exec(String(thrown.what)) : null;
  const host = hosts.find(({address}) => address === moved?.[1])?.name;
  return host === undefined ? null : {host, port: Number(moved?.[2])};
}

/** Asks the sentinels in turn, another one first each time; in a cluster any instance says where the key belongs. */
async function findMaster(
  ask: AskRedis,
  {mode, masterName, hosts, asked}: RedisLocations,
  turn: number,
  signal: AbortSignal,
): Promise<Location> {
  const first = asked[turn % Math.max(1, asked.length)];
  if (first === undefined)
    throw new HpchaError({
      code: 'missing',
      where: 'redis',
      what: t('no other controller can be queried for the Redis master'),
    });
  if (mode === 'cluster') return {host: first, port: 6379 + (turn % 2)};
  const reply = await ask(first, 26_379, ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName], signal);
  const address = Array.isArray(reply) ? reply[0] : null;
  const found = hosts.find((host) => host.address === address);
  if (found !== undefined) return {host: found.name, port: 6379};
  throw new HpchaError({
    code: 'missing',
    where: first,
    what: t('Sentinel reports {address} as the master, which is not a Redis controller', {address: String(address)}),
  });
}

// The keys of Redis' canary: where they are, what each node has of them at the end, and taking them away.

/** Where Redis is and whom to ask for its master: not the one that is about to fail. */
export function redisLocations(spec: DrillSpec, deps: DrillDeps): RedisLocations {
  const {config} = deps.support;
  const hosts = controllersOf(config, 'redis').map(({hostname, ip_address}) => ({name: hostname, address: ip_address}));
  const asked = hosts.map(({name}) => name).filter((name) => name !== spec.target);
  return {mode: config.redis.mode, masterName: config.redis.sentinel.master_name, hosts, asked};
}

/** With sentinels every instance has every key; in a cluster the key's owner is found by asking all. */
export async function readRedis(
  spec: DrillSpec,
  attempts: readonly Attempt[],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<FinalReads> {
  const {mode} = deps.support.config.redis;
  const wanted = spec.streams.flatMap(({id, way}, index) =>
    way.kind === 'redis' ? attempts.filter(({stream}) => stream === id).map((attempt) => ({attempt, index})) : [],
  );
  const found = await readEach(hostsOf(deps, 'redis'), deps, async (host) => {
    const keys: string[] = [];
    for (const port of portsOf(deps)) {
      for (const piece of atOnce(wanted, ({attempt}) => attempt.seq)) {
        const names = piece.map(({attempt, index}) => redisKey(deps.runId, index, attempt.seq));
        const reply = await mget(host, port, names, deps, signal);
        piece.forEach(({attempt}, index) => {
          if (reply?.[index] != null) keys.push(keyOf(attempt));
        });
      }
    }
    return keys;
  });
  if (mode === 'sentinel') return found;
  // What the unread one has is nowhere else to be found: its keys would pass for lost.
  if (Object.keys(found).length < hostsOf(deps, 'redis').length) return {};
  return {cluster: [...new Set(Object.values(found).flat())]};
}

/** What one command may name: keys of one hash slot, because a cluster answers for no more, and 500 of them at most. */
function atOnce<T>(items: readonly T[], seqOf: (item: T) => number): readonly (readonly T[])[] {
  const bySlot = Object.values(Object.groupBy(items, (item) => redisSlot(seqOf(item))));
  return bySlot.flatMap((list = []) =>
    Array.from({length: Math.ceil(list.length / 500)}, (_, at) => list.slice(at * 500, (at + 1) * 500)),
  );
}

/** null: another instance of the cluster has these keys. */
async function mget(host: HostName, port: number, names: readonly string[], deps: DrillDeps, signal: AbortSignal) {
  try {
    const reply = await deps.connection(host).writer.redis(port, ['MGET', ...names], deps.permit, signal);
    return Array.isArray(reply) ? reply : null;
  } catch (thrown) {
    if (String(toHpchaError(thrown, host).what).includes('MOVED')) return null;
    throw thrown;
  }
}

/** On the masters; a replica refuses, and follows. */
export async function clearRedis(
  host: HostName,
  spec: DrillSpec,
  attempts: readonly Attempt[],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<void> {
  const indexOf = new Map(spec.streams.map(({id}, index) => [id, index]));
  const mine = attempts.filter(({stream}) => spec.streams[indexOf.get(stream) ?? -1]?.way.kind === 'redis');
  for (const port of portsOf(deps)) {
    for (const piece of atOnce(mine, ({seq}) => seq)) {
      const names = piece.map(({stream, seq}) => redisKey(deps.runId, indexOf.get(stream) ?? 0, seq));
      try {
        await deps.connection(host).writer.redis(port, ['UNLINK', ...names], deps.permit, signal);
      } catch (thrown) {
        const {what} = toHpchaError(thrown, host);
        if (String(what).includes('READONLY')) break;
        if (!String(what).includes('MOVED')) throw thrown;
      }
    }
  }
}

function portsOf({support: {config}}: DrillDeps): readonly number[] {
  return config.redis.mode === 'cluster' ? [6379, 6380] : [6379];
}
