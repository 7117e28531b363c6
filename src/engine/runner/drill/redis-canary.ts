// The Redis canary writes to the current master, as a Sentinel-aware or cluster-aware client does.

import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {HpchaError, isHpchaError} from '../../../base/core/error.ts';
import {t} from '../../../base/text/phrases.ts';
import {controllersWith} from '../../config/hosts.ts';
import {replicationAddress} from '../../config/networks.ts';
import type {RedisReply} from '../../transport/host.ts';
import {redisKey, redisKeySeconds, redisSlot} from './canary-data.ts';
import type {DrillDeps} from './drill-deps.ts';
import type {Canary} from './stream.ts';

/** Sends a command to one instance. Rejects with an HpchaError. */
export type SendRedisCommand = (
  host: string,
  port: number,
  command: readonly [string, ...string[]],
  signal: AbortSignal,
) => Promise<RedisReply>;

export type RedisLocations = {
  readonly mode: 'sentinel' | 'cluster';
  readonly masterName: string;
  readonly hosts: readonly {readonly name: string; readonly address: string}[];
  /** The hosts that are queried for the master. The drill's target is excluded. */
  readonly asked: readonly string[];
};

type Location = {readonly host: string; readonly port: number};

export function redisCanary(send: SendRedisCommand, locations: RedisLocations, run: string, index: number): Canary {
  const masters = new Map<number, Location>();
  const set = async (at: Location, seq: number, signal: AbortSignal): Promise<void> => {
    await send(
      at.host,
      at.port,
      ['SET', redisKey(run, index, seq), String(seq), 'EX', String(redisKeySeconds)],
      signal,
    );
  };
  return {
    async write(seq, signal) {
      const slot = locations.mode === 'cluster' ? redisSlot(seq) : 0;
      const master = masters.get(slot) ?? (await findMaster(send, locations, seq, signal));
      masters.delete(slot);
      try {
        await set(master, seq, signal);
        masters.set(slot, master);
      } catch (thrown) {
        const moved = movedTo(thrown, locations);
        if (moved === null) throw thrown;
        // Follow the redirection, as every cluster client does. It is not a failure.
        await set(moved, seq, signal);
        masters.set(slot, moved);
      }
    },
    close: () => undefined,
  };
}

/** The instance that a MOVED reply points to, or null for any other error. */
function movedTo(thrown: unknown, {hosts}: RedisLocations): Location | null {
  const moved =
    isHpchaError(thrown) && thrown.programCode === 'MOVED'
      ? /MOVED \d+ ([\d.]+):(\d+)/.exec(String(thrown.what))
      : null;
  const host = hosts.find(({address}) => address === moved?.[1])?.name;
  return host === undefined ? null : {host, port: Number(moved?.[2])};
}

/** Queries a different Sentinel on each turn. In Redis Cluster, any instance redirects to the key's owner. */
async function findMaster(
  send: SendRedisCommand,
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
  const reply = await send(first, 26_379, ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName], signal);
  const address = Array.isArray(reply) ? reply[0] : null;
  const found = hosts.find((host) => host.address === address);
  if (found !== undefined) return {host: found.name, port: 6379};
  throw new HpchaError({
    code: 'missing',
    where: first,
    what: t('Sentinel reports {address} as the master, which is not a Redis controller', {address: String(address)}),
  });
}

/** The Redis hosts, and those of them that are queried for the master. */
export function redisLocations(spec: DrillSpec, deps: DrillDeps): RedisLocations {
  const {config} = deps.support;
  const hosts = controllersWith(config, 'redis').map((controller) => ({
    name: controller.hostname,
    address: replicationAddress(controller),
  }));
  const queriedHosts = hosts.map(({name}) => name).filter((name) => name !== spec.target);
  return {mode: config.redis.mode, masterName: config.redis.sentinel.master_name, hosts, asked: queriedHosts};
}
