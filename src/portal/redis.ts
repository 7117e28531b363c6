// Connects a web service to Redis, through Sentinel or in cluster mode. It never blocks the start, fails fast, and
// keeps reconnecting.

import {Cluster, Redis, type RedisOptions} from 'ioredis';
import {HpchaError} from '../base/core/error.ts';
import type {Secret} from '../base/core/secret.ts';
import type {CredentialName} from '../base/core/web/services.ts';
import {retry} from '../base/system/retry.ts';
import type {WebLog} from './app/web-log.ts';
import type {WebSettings} from './settings.ts';

export type RedisConnectionOptions = {
  readonly password: Secret;
  /** Called once when the connection fails and once when it is restored. The state never contains a secret. */
  readonly onState: (state: RedisState) => void;
  /** Disables the one-second command timeout, for blocking reads (XREAD BLOCK). */
  readonly blocking?: boolean;
};

export type RedisState = {readonly up: true} | {readonly up: false; readonly why: string};

/** A request must not wait for a Redis that is down. The client gets 503 and retries, and a failover takes 4–8 s. */
const commandMs = 1000;
const connectMs = 1500;
/** A master that lost power leaves a half-open connection, so it is pinged at this interval. */
const heartbeatMs = 1000;
const missedBeats = 2;

const again = (times: number): number => Math.min(100 * times, 1000);

/** Connects in the background. Commands reject immediately while there is no connection. */
export function connectRedis(
  redis: WebSettings['redis'],
  options: RedisConnectionOptions,
): {readonly client: WebRedis; readonly end: () => void} {
  const client = redis.mode === 'sentinel' ? throughSentinels(redis, options) : intoCluster(redis, options);
  let ended = false;
  reportState(client, (state) => {
    if (!ended) options.onState(state);
  });
  const stopHeartbeat = client instanceof Redis && options.blocking !== true ? startHeartbeat(client) : () => undefined;
  return {
    client,
    end: () => {
      ended = true;
      stopHeartbeat();
      client.disconnect();
    },
  };
}

function shared(options: RedisConnectionOptions) {
  return {
    password: options.password.reveal(),
    connectTimeout: connectMs,
    ...(options.blocking === true ? {maxRetriesPerRequest: 1} : {commandTimeout: commandMs, maxRetriesPerRequest: 0}),
    autoResendUnfulfilledCommands: false,
    disableClientInfo: true,
    keepAlive: 5000,
    reconnectOnError: makeDemotionCheck(),
  } satisfies RedisOptions;
}

/**
 * The minimum interval between reconnects after a demotion. Each one fails the reads in progress, and only helps if the
 * Sentinels know a new master.
 */
const recheckMs = 2000;

/**
 * Detects a demoted master. It refuses writes with NOREPLICAS once its replicas have moved to the new master, and with
 * READONLY once Sentinel has reconfigured it, about ten seconds later. The Sentinels already know the new master.
 */
export function makeDemotionCheck(now: () => number = Date.now): (error: Error) => boolean {
  let last = Number.NEGATIVE_INFINITY;
  return ({message}) => {
    if (!/^(?:READONLY|NOREPLICAS)\b/.test(message) || now() - last < recheckMs) return false;
    last = now();
    return true;
  };
}

function throughSentinels(redis: WebSettings['redis'], options: RedisConnectionOptions): Redis {
  return new Redis({
    ...shared(options),
    sentinels: redis.nodes.map(({host, port}) => ({host, port})),
    name: redis.masterName,
    sentinelPassword: options.password.reveal(),
    sentinelCommandTimeout: commandMs,
    sentinelRetryStrategy: again,
    // The failover detector is not needed: Sentinel disconnects the clients of a demoted master (CLIENT KILL), and a
    // dead one misses two pings. Its own connections would also write to stderr about every Sentinel that is down.
    failoverDetector: false,
    // Use only the configured Sentinels, not those that they report.
    updateSentinels: false,
    enableOfflineQueue: false,
    retryStrategy: again,
  });
}

function intoCluster(redis: WebSettings['redis'], options: RedisConnectionOptions): Cluster {
  return new Cluster(
    redis.nodes.map(({host, port}) => ({host, port})),
    {
      enableOfflineQueue: false,
      clusterRetryStrategy: again,
      slotsRefreshTimeout: commandMs,
      slotsRefreshInterval: 2000,
      maxRedirections: 4,
      retryDelayOnFailover: 200,
      retryDelayOnClusterDown: 200,
      redisOptions: shared(options),
    },
  );
}

function reportState(client: WebRedis, onState: RedisConnectionOptions['onState']): void {
  let up: boolean | undefined;
  const report = (state: RedisState): void => {
    if (up !== state.up) onState(state);
    up = state.up;
  };
  client.on('ready', () => report({up: true}));
  client.on('error', (error: Error) => report({up: false, why: error.message}));
  client.on('close', () => report({up: false, why: 'the connection was closed'}));
}

/** Pings while the connection is ready, and reconnects after two missed responses. */
function startHeartbeat(client: Redis): () => void {
  let missed = 0;
  const heartbeat = async (): Promise<void> => {
    if (client.status !== 'ready') return;
    try {
      await client.ping();
      missed = 0;
    } catch {
      // The reason does not matter. Any failed ping counts as missed.
      missed += 1;
      if (missed < missedBeats) return;
      missed = 0;
      client.disconnect(true);
    }
  };
  const timer = setInterval(() => void heartbeat(), heartbeatMs);
  timer.unref();
  return () => clearInterval(timer);
}

/**
 * Opens the Redis connection of a service. The password is read immediately, because credentials may disappear later.
 * If the unit has none, only `open` throws HpchaError `config`, because the page services do not need Redis.
 */
export async function serviceRedis(
  redis: WebSettings['redis'],
  credential: (name: CredentialName) => Promise<Secret>,
  log: WebLog,
): Promise<{readonly open: () => WebRedis; readonly end: () => void}> {
  const password = await credential('redis').catch((error: unknown) => ({error}));
  if ('error' in password) {
    const open = (): never => {
      throw password.error;
    };
    return {open, end: () => undefined};
  }
  // Connect now, not on first use: every change is refused until the connection is up.
  const opened = connectRedis(redis, {
    password,
    onState: (state) =>
      state.up ? log('info', 'redis-answers') : log('warning', 'redis-does-not-answer', {why: state.why}),
  });
  return {open: () => opened.client, end: opened.end};
}

export type WebRedis = Redis | Cluster;

/** A connection through Sentinel normally takes less than a second. */
const redisMs = 4_000;

/**
 * Waits for a new connection, for one-shot commands that cannot retry. It never rejects: if Redis is down, the command
 * that needs it reports that.
 */
export async function waitForRedis(open: () => WebRedis): Promise<void> {
  // An HpchaError means that there is no Redis password, so waiting is pointless.
  const retryIf = (thrown: unknown): boolean => !(thrown instanceof HpchaError);
  const ping = async (): Promise<unknown> => open().exists('hpcha:web:health');
  await Promise.allSettled([retry(ping, {retryIf, pauseMs: 100, timeoutMs: redisMs})]);
}
