// The two observers of a drill: a watcher on a controller, and this machine's own canaries.

import {script} from '../../core/argv.ts';
import type {StreamSpec} from '../../core/drill/drill.ts';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {commandFailed} from '../operations/contract.ts';
import {digestCommand, digestOf, sendProgram} from '../send-file.ts';
import {canaryUser, fileDirectory, insertSql, jobArgv, wireName} from './canary-data.ts';
import type {DrillDeps} from './drill-deps.ts';
import {type ObserverLine, type ObserverOrder, observerVersion, parseLine} from './observer-program.ts';
import {type RedisLocations, redisCanary} from './redis-canary.ts';
import {type Canary, runKnocks, runStream, runVisits} from './stream.ts';
import type {Watch} from './watch.ts';

// Brings the single executable to a controller, once for each build: it stays there for the next drill.

const folder = '/var/lib/hpcha/bin';
/** Where phase 6 keeps it for the web services. */
const deployed = '/usr/local/lib/hpcha/hpcha-tui';
/** Older builds go: one program of 150 MiB is enough. */
const tidy = `find "\${1%/*}" -name 'hpcha-tui-*' ! -path "$1" -delete`;

/** Resolves to its path there. Rejects where it cannot be copied (space, rights, time). */
export async function bringProgram(
  local: string,
  host: HostName,
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<string> {
  const digest = await digestOf(local);
  const path = `${folder}/hpcha-tui-${digest.slice(0, 12)}`;
  const {inspector, writer} = deps.connection(host);
  const there = await inspector.inspect(['test', '-x', path], {timeoutMs: 10_000}, signal);
  if (there.exitCode === 0) return path;
  const same = await inspector.inspect(digestCommand(deployed), {timeoutMs: 30_000}, signal);
  if (same.exitCode === 0 && same.stdout.startsWith(digest)) return deployed;
  deps.progress(t('uploading the hpcha-tui executable to {host} (once per build)', {host}));
  await sendProgram(local, {writer, path, part: deps.runId}, deps.permit, signal);
  await writer.run(script('hpcha-drill-tidy', tidy, path), deps.permit, {timeoutMs: 30_000}, signal);
  return path;
}

export type ControllerObserver = {
  /** null: it watches. Otherwise why it does not. */
  readonly why: Text | null;
  /** Ends the watcher and waits for its last line. */
  stop(): Promise<void>;
  /** Clock of the watcher minus ours, from the line that was shortest on its way; null before the first. */
  offset(): number | null;
};

export type ObserverWish = {
  readonly host: HostName;
  readonly password: string;
  readonly places: RedisLocations;
  readonly mostMs: number;
};

/** Never rejects: a drill with one vantage is a drill, and its report says why there was one. */
export async function watchFromController(
  wish: ObserverWish,
  watch: Watch,
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<ControllerObserver> {
  const program = deps.support.program();
  if (program.path === null) return none(program.why);
  try {
    const path = await bringProgram(program.path, wish.host, deps, signal);
    return start(path, wish, watch, deps, signal);
  } catch (thrown) {
    return none(toHpchaError(thrown, wish.host).message);
  }
}

function none(why: Text): ControllerObserver {
  return {why, stop: async () => undefined, offset: () => null};
}

function start(
  path: string,
  wish: ObserverWish,
  watch: Watch,
  deps: DrillDeps,
  signal: AbortSignal,
): ControllerObserver {
  const {host, mostMs} = wish;
  const unit = `hpcha-drill-${deps.runId}-watch`;
  const seconds = Math.ceil(mostMs / 1000) + 10;
  const argv = [
    ...(['systemd-run', '--quiet', '--collect', '--pipe', '--wait', `--unit=${unit}`] as const),
    ...[`--property=RuntimeMaxSec=${seconds}`, '--property=KillSignal=SIGTERM', path, '__vantage'],
  ] as const;
  const clock = new ClockMap();
  const take = (text: string): void => {
    const line = parseLine(text);
    const stream = line === null ? undefined : watch.streams[line.i];
    if (line !== null && stream !== undefined) watch.record(stream.id, clock.bring(line));
  };
  const {writer} = deps.connection(host);
  const stdin = JSON.stringify(orderOf(wish, watch, deps));
  const running = writer
    .run(argv, deps.permit, {stdin, timeoutMs: mostMs + 30_000, onLine: take}, signal)
    .catch((thrown: unknown) =>
      deps.progress(t('the observer on {host} failed: {why}', {host, why: toHpchaError(thrown, host).text})),
    );
  return {
    why: null,
    offset: () => clock.offset,
    async stop() {
      const end = ['systemctl', 'stop', `${unit}.service`] as const;
      await writer
        .run(end, deps.permit, {timeoutMs: 15_000}, AbortSignal.timeout(20_000))
        .catch((thrown: unknown) =>
          deps.progress(t('the observer on {host} failed: {why}', {host, why: toHpchaError(thrown, host).text})),
        );
      await running;
    },
  };
}

function orderOf({host, password, places, mostMs}: ObserverWish, watch: Watch, deps: DrillDeps): ObserverOrder {
  const {config} = deps.support;
  const secret = deps.secrets.get('redis.password');
  return {
    version: observerVersion,
    run: deps.runId,
    vip: config.network.vip,
    streams: watch.streams.flatMap(({vantage, way, periodMs, timeoutMs}, index) =>
      vantage === 'controller' ? [{index, kind: way.kind, periodMs, timeoutMs}] : [],
    ),
    account: {user: canaryUser, password},
    redis: {...places, hosts: [...places.hosts], asked: [...places.asked], password: secret?.reveal() ?? null},
    directory: fileDirectory(config, deps.runId),
    bin: config.slurm.prefix === undefined ? '' : `${config.slurm.prefix}/bin/`,
    journal: `/var/lib/hpcha/drill/${deps.runId}/${host}.jsonl`,
    mostMs,
  };
}

/**
 * Two monotonic clocks have a constant difference. A line cannot arrive before it was sent: the smallest (arrival − sent) over all
 * lines is that difference plus the shortest way, a millisecond or less on one network. Wall clocks are never compared.
 */
export class ClockMap {
  offset: number | null = null;

  bring({n, a, b, r, w}: ObserverLine, arrivedAt = performance.now()) {
    const seen = arrivedAt - b;
    this.offset = this.offset === null ? seen : Math.min(this.offset, seen);
    const shift = this.offset;
    return {seq: n, from: a + shift, to: b + shift, result: r, ...(w === undefined ? {} : {why: w})};
  }
}

// The canaries of this machine: through the connections that it has to the controllers anyway.

/** Created with O_EXCL; file and directory are on disk before it is acknowledged. */
const writeFile = 'set -eC; printf %s "$2" > "$1/$2"; sync "$1/$2" "$1"';

/** Begins every stream of this vantage; resolves when `stop` aborts and all have ended. */
export async function watchFromConsole(
  watch: Watch,
  locations: RedisLocations,
  deps: DrillDeps,
  stop: AbortSignal,
): Promise<void> {
  const own = watch.streams.flatMap((stream, index) => (stream.vantage === 'console' ? [{stream, index}] : []));
  await Promise.all(
    own.map(async ({stream, index}) => {
      const record = (attempt: Parameters<Parameters<typeof runStream>[2]>[0]): void =>
        watch.record(stream.id, attempt);
      const {vip} = deps.support.config.network;
      if (stream.way.kind === 'knock') return runKnocks(vip, stream, record, stop);
      if (stream.way.kind === 'web') return runVisits(vip, stream, record, stop);
      return runStream(canaryOf(stream, index, locations, deps), stream, record, stop);
    }),
  );
}

function canaryOf(stream: StreamSpec, index: number, locations: RedisLocations, deps: DrillDeps): Canary {
  const {way, timeoutMs} = stream;
  const {runId, permit, support} = deps;
  const on = (host: HostName) => deps.connection(host).writer;
  const close = (): void => undefined;
  switch (way.kind) {
    case 'sql':
      return {
        close,
        async write(seq, signal) {
          await on(way.host).sql(insertSql(runId, index, seq), permit, signal, {timeoutMs});
        },
      };
    case 'redis':
      return redisCanary(
        (host, port, command, signal) => on(host).redis(port, command, permit, signal),
        locations,
        runId,
        index,
      );
    case 'file': {
      const directory = `${fileDirectory(support.config, runId)}/${wireName(index)}`;
      return {
        close,
        write: (seq, signal) =>
          mustEndWell(way.host, script('hpcha-drill-file', writeFile, directory, String(seq)), timeoutMs, deps, signal),
      };
    }
    case 'job': {
      const bin = support.config.slurm.prefix === undefined ? '' : `${support.config.slurm.prefix}/bin/`;
      return {
        close,
        write: (seq, signal) => mustEndWell(way.host, jobArgv(bin, runId, index, seq), timeoutMs, deps, signal),
      };
    }
    case 'knock':
    case 'web':
    case 'sql-vip':
      throw new HpchaError({
        code: 'bug',
        where: stream.id,
        what: 'the console has no writing canary for this kind of stream',
      });
  }
}

async function mustEndWell(
  host: HostName,
  argv: readonly [string, ...string[]],
  timeoutMs: number,
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<void> {
  const output = await deps.connection(host).writer.run(argv, deps.permit, {timeoutMs}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
}
