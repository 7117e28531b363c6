// The second observer of a drill. It is this program, started on a controller as `__vantage`, and runs the same
// canaries as the Runner directly over the network.

import {mkdir, open} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {HpchaError} from '../../../base/core/error.ts';
import {mariadbPort} from '../../../base/core/ports.ts';
import {Secret} from '../../../base/core/secret.ts';
import {runProcess} from '../../../base/system/run-process.ts';
import {RedisClient} from '../../transport/redis.ts';
import {mariadbSocket, SqlClient} from '../../transport/sql.ts';
import {AttemptLog} from './attempt-log.ts';
import {fileArgv, insertSql, jobArgv, streamShortName} from './canary-data.ts';
import {runVipCanary, runWebCanary} from './network-canaries.ts';
import {NetworkLink} from './network-link.ts';
import {type ObserverLine, type ObserverRequest, requestSchema} from './observer-protocol.ts';
import {redisCanary} from './redis-canary.ts';
import {type Canary, type RecordedAttempt, runStream} from './stream.ts';

/**
 * Parses the request in `text`, and runs the canaries until `stop` aborts or the time is up. Every attempt is logged
 * locally before it is reported.
 */
export async function runObserver(text: string, report: (lines: string) => void, stop: AbortSignal): Promise<void> {
  const request = requestSchema.parse(JSON.parse(text));
  await mkdir(dirname(request.journal), {recursive: true, mode: 0o700});
  const log = new AttemptLog(await open(request.journal, 'a', 0o600), report);
  const stopOrTimeout = AbortSignal.any([stop, AbortSignal.timeout(request.mostMs)]);
  const print = (index: number, {seq, from, to, result, why}: RecordedAttempt): void => {
    const line: ObserverLine = {i: index, n: seq, a: from, b: to, r: result, ...(why === undefined ? {} : {w: why})};
    log.add(`${JSON.stringify(line)}\n`);
  };
  try {
    await Promise.all(
      request.streams.map((stream) =>
        runRequestedStream(request, stream, (attempt) => print(stream.index, attempt), stopOrTimeout),
      ),
    );
  } finally {
    await log.close();
  }
}

type RequestedStream = ObserverRequest['streams'][number];

async function runRequestedStream(
  request: ObserverRequest,
  stream: RequestedStream,
  record: (attempt: RecordedAttempt) => void,
  stop: AbortSignal,
): Promise<void> {
  if (stream.kind === 'knock') return runVipCanary(request.vip, stream, record, stop);
  if (stream.kind === 'web') return runWebCanary(request.vip, stream, record, stop);
  return runStream(await createCanary(request, stream), stream, record, stop);
}

async function createCanary(request: ObserverRequest, {kind, index, timeoutMs}: RequestedStream): Promise<Canary> {
  switch (kind) {
    case 'sql':
      return sqlCanary(
        new SqlClient(new NetworkLink('localhost', '127.0.0.1', 1_000), {
          target: {kind: 'unix', path: mariadbSocket},
          account: async () => ({user: 'root'}),
          prepare: [],
        }),
        ...([request.run, index, timeoutMs] as const),
      );
    case 'sql-vip': {
      const {user, password} = request.account;
      return sqlCanary(
        new SqlClient(new NetworkLink('vip', request.vip, 500), {
          target: {kind: 'tcp', port: mariadbPort},
          account: async () => ({user, password: new Secret(password)}),
          prepare: [],
        }),
        ...([request.run, index, timeoutMs] as const),
      );
    }
    case 'redis':
      return directRedis(request, index, timeoutMs);
    case 'file':
      return fileCanary(join(request.directory, streamShortName(index)));
    case 'job':
      return {
        close: () => undefined,
        write: (seq, signal) => runCommand(jobArgv(request.holdJob, request.run, index, seq), signal),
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

function directRedis({redis, run}: ObserverRequest, index: number, timeoutMs: number): Canary {
  const clients = new Map<string, RedisClient>();
  const password = redis.password === null ? undefined : new Secret(redis.password);
  const clientFor = (host: string, port: number): RedisClient => {
    const key = `${host} ${port}`;
    const known = clients.get(key);
    if (known !== undefined) return known;
    const address = redis.hosts.find(({name}) => name === host)?.address ?? host;
    const client = new RedisClient(new NetworkLink(host, address, timeoutMs), port, password);
    clients.set(key, client);
    return client;
  };
  const canary = redisCanary(
    (host, port, command, signal) => clientFor(host, port).command(command, timeoutMs, signal),
    ...([redis, run, index] as const),
  );
  return {
    write: canary.write,
    close() {
      for (const client of clients.values()) client.close();
    },
  };
}

/**
 * A child process writes the file, because this one must never have a file of the volume open. Every command that it
 * starts would inherit the descriptor and close it at exec. That close waits for a hung volume, and the event loop waits
 * for the exec, so the volume's downtime would be measured for every service.
 */
async function fileCanary(directory: string): Promise<Canary> {
  await mkdir(directory, {recursive: true});
  return {write: (seq, signal) => runCommand(fileArgv(directory, seq), signal), close: () => undefined};
}

async function runCommand(argv: readonly [string, ...string[]], signal: AbortSignal): Promise<void> {
  const {failed, exitCode, code} = await runProcess(argv, {cancelSignal: signal});
  const programCode = `exit code ${exitCode ?? code}`;
  if (failed) throw new HpchaError({code: 'command', where: argv[0], what: `ended with ${programCode}`, programCode});
}

/**
 * The entry point of `__vantage`. It exits on SIGTERM, at its time limit or when stdout is closed, and leaves its log
 * in place.
 */
export async function runObserverProcess(signal: AbortSignal): Promise<number> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk));
  // A closed stdout means that the drill is gone, so the canaries must stop writing. The attempts so far are in the
  // local log.
  const stdoutClosed = new AbortController();
  process.stdout.on('error', () => stdoutClosed.abort());
  const stop = AbortSignal.any([signal, stdoutClosed.signal]);
  await runObserver(Buffer.concat(chunks).toString('utf8'), (lines) => void process.stdout.write(lines), stop);
  return 0;
}
