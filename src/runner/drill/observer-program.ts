// The watcher on a controller: this program, started there for one drill, with the same canaries straight over the network.

import {execFile} from 'node:child_process';
import {closeSync, fdatasyncSync, openSync, writeSync} from 'node:fs';
import {mkdir, open} from 'node:fs/promises';
import {connect} from 'node:net';
import {dirname, join} from 'node:path';
import type {Duplex} from 'node:stream';
import * as z from 'zod';
import {HpchaError} from '../../core/error.ts';
import {Secret} from '../../core/secret.ts';
import {t} from '../../text/phrases.ts';
import {bounded, messageOf, systemCode, timeoutError} from '../../transport/errors.ts';
import type {Link, RawOutput, StreamTarget} from '../../transport/link.ts';
import {RedisClient} from '../../transport/redis.ts';
import {mariadbPort, mariadbSocket, SqlClient} from '../../transport/sql.ts';
import {insertSql, jobArgv, wireName} from './canary-data.ts';
import {redisCanary} from './redis-canary.ts';
import {type Canary, type Recorded, runKnocks, runStream, runVisits} from './stream.ts';

/** Both sides come from one build; a watcher of another build is not used. */
export const observerVersion = 1;

const wayKinds = ['knock', 'web', 'sql', 'sql-vip', 'redis', 'file', 'job'] as const;

const orderSchema = z.object({
  version: z.literal(observerVersion),
  run: z.string(),
  vip: z.string(),
  streams: z.array(z.object({index: z.number(), kind: z.enum(wayKinds), periodMs: z.number(), timeoutMs: z.number()})),
  account: z.object({user: z.string(), password: z.string()}),
  redis: z.object({
    mode: z.enum(['sentinel', 'cluster']),
    masterName: z.string(),
    password: z.string().nullable(),
    hosts: z.array(z.object({name: z.string(), address: z.string()})),
    asked: z.array(z.string()),
  }),
  directory: z.string(),
  bin: z.string(),
  /** Its own journal, for the time after a lost connection. */
  journal: z.string(),
  /** It ends by itself after so long. */
  mostMs: z.number(),
});

export type ObserverOrder = z.output<typeof orderSchema>;

/** One line: an attempt of stream `i`; times on the watcher's monotonic clock. */
const lineSchema = z.object({
  i: z.number(),
  n: z.number(),
  a: z.number(),
  b: z.number(),
  r: z.enum(['ok', 'fail', 'info']),
  w: z.string().optional(),
});

export type ObserverLine = z.output<typeof lineSchema>;

/** null: not a line of ours. */
export function parseLine(text: string): ObserverLine | null {
  try {
    const parsed = lineSchema.safeParse(JSON.parse(text));
    return parsed.success ? parsed.data : null;
  } catch {
    // Something else was printed there; an attempt that cannot be read counts as not made.
    return null;
  }
}

// TCP straight to an address on the network, for a watcher that stands beside the services it watches and has no ssh.

export class NetworkLink implements Link {
  readonly kind = 'local';
  readonly host: string;
  readonly address: string;
  readonly user = '';
  readonly #openMs: number;

  /** `openMs`: how long a connection may take. */
  constructor(host: string, address: string, openMs: number) {
    this.host = host;
    this.address = address;
    this.#openMs = openMs;
  }

  async exec(): Promise<RawOutput> {
    throw new HpchaError({code: 'bug', where: this.host, what: 'a network link cannot run commands'});
  }

  /** A unix socket is this machine's own. */
  async openStream(target: StreamTarget, signal: AbortSignal): Promise<Duplex> {
    const endpoint =
      target.kind === 'unix' ? {path: target.path} : {host: this.address, port: target.port, noDelay: true};
    const name = target.kind === 'unix' ? target.path : `${this.address}:${target.port}`;
    const onTimeout = (): HpchaError => timeoutError(this.host, t('opening {name}', {name}), this.#openMs);
    return bounded<Duplex>({signal, timeoutMs: this.#openMs, where: this.host, onTimeout}, (resolve, reject) => {
      const socket = connect(endpoint);
      socket.once('connect', () => resolve(socket));
      socket.on('error', (error) => {
        const absent = ['ENOENT', 'ECONNREFUSED'].includes(systemCode(error) ?? '');
        const code = absent ? 'missing' : 'unreachable';
        reject(new HpchaError({code, where: this.host, what: `${name}: ${messageOf(error)}`}));
      });
      return () => socket.destroy();
    });
  }

  /** Every stream belongs to whoever opened it. */
  close(): Promise<void> {
    return Promise.resolve();
  }
}

/** Reads its order from `text` and watches until `stop` aborts or its time is over. Every attempt is in its journal before it is told. */
export async function runObserver(text: string, report: (line: string) => void, stop: AbortSignal): Promise<void> {
  const order = orderSchema.parse(JSON.parse(text));
  await mkdir(dirname(order.journal), {recursive: true, mode: 0o700});
  const journal = openSync(order.journal, 'a', 0o600);
  const sync = setInterval(() => fdatasyncSync(journal), 1_000);
  const ending = AbortSignal.any([stop, AbortSignal.timeout(order.mostMs)]);
  const print = (index: number, {seq, from, to, result, why}: Recorded): void => {
    const line: ObserverLine = {i: index, n: seq, a: from, b: to, r: result, ...(why === undefined ? {} : {w: why})};
    const words = JSON.stringify(line);
    writeSync(journal, `${words}\n`);
    report(`${words}\n`);
  };
  try {
    await Promise.all(
      order.streams.map((stream) => watchOne(order, stream, (attempt) => print(stream.index, attempt), ending)),
    );
  } finally {
    clearInterval(sync);
    fdatasyncSync(journal);
    closeSync(journal);
  }
}

type OrderedStream = ObserverOrder['streams'][number];

async function watchOne(
  order: ObserverOrder,
  stream: OrderedStream,
  record: (attempt: Recorded) => void,
  stop: AbortSignal,
): Promise<void> {
  if (stream.kind === 'knock') return runKnocks(order.vip, stream, record, stop);
  if (stream.kind === 'web') return runVisits(order.vip, stream, record, stop);
  return runStream(await canaryOf(order, stream), stream, record, stop);
}

async function canaryOf(order: ObserverOrder, {kind, index, timeoutMs}: OrderedStream): Promise<Canary> {
  switch (kind) {
    case 'sql':
      return sqlCanary(
        new SqlClient(new NetworkLink('localhost', '127.0.0.1', 1_000), {
          target: {kind: 'unix', path: mariadbSocket},
          account: async () => ({user: 'root'}),
          prepare: [],
        }),
        ...([order.run, index, timeoutMs] as const),
      );
    case 'sql-vip': {
      const {user, password} = order.account;
      return sqlCanary(
        new SqlClient(new NetworkLink('vip', order.vip, 500), {
          target: {kind: 'tcp', port: mariadbPort},
          account: async () => ({user, password: new Secret(password)}),
          prepare: [],
        }),
        ...([order.run, index, timeoutMs] as const),
      );
    }
    case 'redis':
      return directRedis(order, index, timeoutMs);
    case 'file':
      return fileCanary(join(order.directory, wireName(index)));
    case 'job':
      return {
        close: () => undefined,
        write: (seq, signal) => runCommand(jobArgv(order.bin, order.run, index, seq), signal),
      };
    case 'knock':
    case 'web':
      throw new HpchaError({code: 'bug', where: 'vantage', what: 'this kind of stream has no writing canary'});
  }
}

function sqlCanary(client: SqlClient, run: string, index: number, timeoutMs: number): Canary {
  return {
    async write(seq, signal) {
      await client.query(insertSql(run, index, seq), timeoutMs, signal);
    },
    close: () => client.close(),
  };
}

function directRedis({redis, run}: ObserverOrder, index: number, timeoutMs: number): Canary {
  const clients = new Map<string, RedisClient>();
  const password = redis.password === null ? undefined : new Secret(redis.password);
  const clientOf = (host: string, port: number): RedisClient => {
    const key = `${host} ${port}`;
    const known = clients.get(key);
    if (known !== undefined) return known;
    const address = redis.hosts.find(({name}) => name === host)?.address ?? host;
    const made = new RedisClient(new NetworkLink(host, address, timeoutMs), port, password);
    clients.set(key, made);
    return made;
  };
  const canary = redisCanary(
    (host, port, command, signal) => clientOf(host, port).command(command, timeoutMs, signal),
    ...([redis, run, index] as const),
  );
  return {
    write: canary.write,
    close() {
      for (const client of clients.values()) client.close();
    },
  };
}

/** O_EXCL, then file and directory fsynced, through the mount itself: a write that hangs hangs here. */
async function fileCanary(directory: string): Promise<Canary> {
  await mkdir(directory, {recursive: true});
  return {
    async write(seq) {
      const file = await open(join(directory, String(seq)), 'wx', 0o600);
      try {
        await file.writeFile(String(seq));
        await file.sync();
      } finally {
        await file.close();
      }
      const folder = await open(directory, 'r');
      try {
        await folder.sync();
      } finally {
        await folder.close();
      }
    },
    close: () => undefined,
  };
}

function runCommand([program, ...args]: readonly [string, ...string[]], signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    execFile(program, args, {signal}, (error) => {
      if (error === null) resolve();
      else
        reject(new HpchaError({code: 'command', where: program, what: `ended with exit code ${String(error.code)}`}));
    });
  });
}

// The process behind the hidden word `__vantage`: a drill's watcher on a controller.

/** Ends by SIGTERM (`systemctl stop`), by its time, or when nobody reads it any more; its journal stays where the order says. */
export async function runObserverProcess(signal: AbortSignal): Promise<number> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk));
  // Nobody reads us any more: a watcher without a drill writes no more. What it saw is in its journal.
  const unread = new AbortController();
  process.stdout.on('error', () => unread.abort());
  const stop = AbortSignal.any([signal, unread.signal]);
  await runObserver(Buffer.concat(chunks).toString('utf8'), (line) => void process.stdout.write(line), stop);
  return 0;
}
