// A client for one Redis server or sentinel, connected through the host's link.

import {Socket} from 'node:net';
import type {Duplex} from 'node:stream';
import type {Redis} from 'ioredis';
import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {waitFor} from './deadlines.ts';
import {lostError, messageOf, timeoutError} from './errors.ts';
import type {RedisReply} from './host.ts';
import type {Link} from './link.ts';
import type {OpenedClient} from './warm-connection.ts';
import {WarmConnection} from './warm-connection.ts';

const loginMs = 4000;

/** Each of three sentinels may close the connection once. */
const maxAttempts = 4;

type Command = readonly [string, ...string[]];

/** Only the CONFIG commands of plans are retried, because they are idempotent. Probes are repeated anyway. */
function isRepeatable([name, subcommand = '']: Command): boolean {
  return name.toUpperCase() === 'CONFIG' && ['GET', 'SET', 'REWRITE'].includes(subcommand.toUpperCase());
}

type Driver = Pick<typeof import('./redis-driver.ts'), 'AbstractConnector' | 'Redis'>;

type RedisAccount = {readonly user: string; readonly password: Secret};
type FallbackAccount = (signal: AbortSignal) => Promise<RedisAccount>;

export class RedisClient {
  readonly #link: Link;
  readonly #port: number;
  readonly #password: Secret | undefined;
  readonly #fallback: FallbackAccount | undefined;
  readonly #warm: WarmConnection<Redis>;

  /** `fallback` provides the account to use if the server rejects the password. */
  constructor(link: Link, port: number, password: Secret | undefined, fallback?: FallbackAccount) {
    this.#link = link;
    this.#port = port;
    this.#password = password;
    this.#fallback = fallback;
    this.#warm = new WarmConnection(link.host, this.#name(), (signal) => this.#open(signal));
  }

  /** Rejects with `missing` (nothing is listening), `auth`, `command` (an error reply), `timeout` or `unreachable`. */
  async command(argv: Command, timeoutMs: number, signal: AbortSignal): Promise<RedisReply> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.#send(argv, timeoutMs, signal);
      } catch (thrown) {
        // A sentinel that reconfigures a server also closes all of its client connections (CLIENT KILL TYPE normal).
        const wasClosed = isHpchaError(thrown) && thrown.code === 'unreachable';
        if (!wasClosed || !isRepeatable(argv) || attempt === maxAttempts) throw thrown;
      }
    }
  }

  #send(argv: Command, timeoutMs: number, signal: AbortSignal): Promise<RedisReply> {
    const [name, ...args] = argv;
    return this.#warm.use(timeoutMs, signal, (redis, resolve, reject) => {
      redis.call(name, ...args).then(
        (reply) => resolve(toReply(reply)),
        (error: unknown) => reject(this.#failure(error)),
      );
    });
  }

  close(): void {
    void this.#warm.close();
  }

  #name(): string {
    return `Redis on port ${this.#port}`;
  }

  async #open(signal: AbortSignal): Promise<OpenedClient<Redis>> {
    // Load the driver while the stream is being opened.
    const driver = import('./redis-driver.ts');
    const stream = await this.#link.openStream({kind: 'tcp', port: this.#port}, signal);
    const redis = newRedis(await driver, stream);
    const dispose = (): void => {
      redis.disconnect();
      stream.destroy();
    };
    const onTimeout = (): HpchaError =>
      timeoutError(this.#link.host, t('logging in to {name}', {name: this.#name()}), loginMs);
    try {
      await waitFor({signal, timeoutMs: loginMs, where: this.#link.host, onTimeout}, this.#login(redis, signal));
      return {client: redis, stream, dispose};
    } catch (error) {
      dispose();
      throw error;
    }
  }

  /**
   * We send AUTH ourselves, because ioredis would print a warning to the terminal if the server has no password yet.
   */
  async #login(redis: Redis, signal: AbortSignal): Promise<void> {
    try {
      await redis.connect();
      if (this.#password !== undefined) await redis.call('AUTH', this.#password.reveal());
    } catch (error) {
      if (/without any password configured|but no password is set/i.test(messageOf(error))) return;
      if (/^(WRONGPASS|ERR invalid password)/.test(messageOf(error)) && (await this.#logsInAsFallback(redis, signal)))
        return;
      throw this.#failure(error);
    }
  }

  /** If this fails too, the caller reports the rejected password, which is what an operator can correct. */
  async #logsInAsFallback(redis: Redis, signal: AbortSignal): Promise<boolean> {
    if (this.#fallback === undefined) return false;
    const login = this.#fallback(signal).then(({user, password}) => redis.call('AUTH', user, password.reveal()));
    return login.then(
      () => true,
      () => false,
    );
  }

  #failure(error: unknown): HpchaError {
    const where = this.#link.host;
    if (isHpchaError(error)) return error;
    const message = messageOf(error);
    if (/^(NOAUTH|WRONGPASS|NOPERM|ERR invalid password)/.test(message)) {
      return new HpchaError({
        code: 'auth',
        where,
        what: t('{name} rejected the login: {why}', {name: this.#name(), why: message}),
        hint: t(
          'check that redis.password matches the server; to apply a new value, run hpcha-tui rotate redis --from-config',
        ),
      });
    }
    if (error instanceof Error && error.name === 'ReplyError') {
      return new HpchaError({
        code: 'command',
        where,
        what: t('{name} returned an error: {said}', {name: this.#name(), said: message}),
        programCode: /^[A-Z]+\b/.exec(message)?.[0],
      });
    }
    return lostError(where, `${this.#name()}: ${message}`);
  }
}

/** ioredis calls these socket methods, which an SSH channel lacks. They are no-ops here. */
function withSocketMethods(stream: Duplex): Socket {
  const noop = (): Duplex => stream;
  return Object.assign(stream, {
    setNoDelay: noop,
    setKeepAlive: noop,
    setTimeout: noop,
    write: coalescedWrite(stream),
  }) as Duplex as Socket;
}

/** Sends all writes of one tick as one packet. Each packet wakes sshd and Redis, which costs more than a command. */
function coalescedWrite(stream: Duplex): (chunk: Buffer | string) => boolean {
  const write = stream.write.bind(stream);
  const gathered: Buffer[] = [];
  return (chunk) => {
    if (gathered.length === 0) process.nextTick(() => write(Buffer.concat(gathered.splice(0))));
    gathered.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
    return true;
  };
}

function newRedis(driver: Driver, stream: Duplex): Redis {
  const ready = stream instanceof Socket ? stream : withSocketMethods(stream);
  class ThroughLink extends driver.AbstractConnector {
    constructor() {
      super(0);
    }
    override async connect(): Promise<Socket> {
      this.stream = ready;
      return ready;
    }
  }
  const redis = new driver.Redis({
    Connector: ThroughLink,
    lazyConnect: true,
    protocol: 2,
    enableReadyCheck: false,
    disableClientInfo: true,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
    autoResubscribe: false,
    autoResendUnfulfilledCommands: false,
  });
  // Callers are notified by the failed command or the closed stream. Without a listener, ioredis would print the error.
  redis.on('error', () => stream.destroy());
  return redis;
}

/** Converts a reply to nested arrays of sanitised text. */
function toReply(value: unknown): RedisReply {
  if (value === null || value === undefined) return null;
  if (typeof value === 'number') return value;
  if (Array.isArray(value)) return value.map(toReply);
  if (value instanceof Error) return cleanText(value.message);
  return cleanText(String(value));
}
