// Uploads, starts and stops the second observer of a drill on a controller.

import {script} from '../../../base/core/argv.ts';
import {toHpchaError} from '../../../base/core/error.ts';
import {executablePath} from '../../../base/core/executable-path.ts';
import type {Text} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';
import {holdTestJob} from '../../../base/core/test-job.ts';
import {t} from '../../../base/text/phrases.ts';
import {digestCommand, digestTimeoutMs, fileDigest, sendProgram} from '../send-file.ts';
import type {AttemptRecorder} from './attempt-recorder.ts';
import {canaryUser, fileDirectory} from './canary-data.ts';
import {ClockMap} from './clock-map.ts';
import type {DrillDeps} from './drill-deps.ts';
import {type ObserverRequest, observerVersion, parseLine} from './observer-protocol.ts';
import type {RedisLocations} from './redis-canary.ts';

const executableDirectory = '/var/lib/hpcha/bin';
/** Deletes older builds, because each takes 150 MiB. */
const deleteOldBuilds = `find "\${1%/*}" -name 'hpcha-tui-*' ! -path "$1" -delete`;

/**
 * Uploads the executable once per build, and returns its remote path. Rejects if the upload fails, for example for lack
 * of space.
 */
export async function uploadObserver(
  local: string,
  host: HostName,
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<string> {
  const digest = await fileDigest(local);
  const path = `${executableDirectory}/hpcha-tui-${digest.slice(0, 12)}`;
  const {inspector, writer} = deps.connection(host);
  const existing = await inspector.inspect(['test', '-x', path], {timeoutMs: 10_000}, signal);
  if (existing.exitCode === 0) return path;
  const deployedDigest = await inspector.inspect(digestCommand(executablePath), {timeoutMs: digestTimeoutMs}, signal);
  if (deployedDigest.exitCode === 0 && deployedDigest.stdout.startsWith(digest)) return executablePath;
  deps.progress(t('uploading the hpcha-tui executable to {host} (once per build)', {host}));
  await sendProgram(local, {writer, path, part: deps.runId}, deps.permit, signal);
  await writer.run(script('hpcha-drill-tidy', deleteOldBuilds, path), deps.permit, {timeoutMs: 30_000}, signal);
  return path;
}

export type ControllerObserver = {
  /** Why the observer is not running, or null if it is. */
  readonly why: Text | null;
  /** Stops the observer and waits for its last line. */
  stop(): Promise<void>;
  /** What to add to the observer's clock to get the Runner's, or null before the first line has arrived. */
  offset(): number | null;
};

export type ObserverOptions = {
  readonly host: HostName;
  readonly password: string;
  readonly places: RedisLocations;
  readonly mostMs: number;
};

/** Never rejects. A drill is still valid with one observer, and its report gives the reason. */
export async function watchFromController(
  options: ObserverOptions,
  watch: AttemptRecorder,
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<ControllerObserver> {
  const program = deps.support.program();
  if (program.path === null) return noObserver(program.why);
  try {
    const path = await uploadObserver(program.path, options.host, deps, signal);
    return startObserver(path, options, watch, deps, signal);
  } catch (thrown) {
    return noObserver(toHpchaError(thrown, options.host).message);
  }
}

function noObserver(why: Text): ControllerObserver {
  return {why, stop: async () => undefined, offset: () => null};
}

function startObserver(
  path: string,
  options: ObserverOptions,
  watch: AttemptRecorder,
  deps: DrillDeps,
  signal: AbortSignal,
): ControllerObserver {
  const {host, mostMs} = options;
  const unit = `hpcha-drill-${deps.runId}-watch`;
  const seconds = Math.ceil(mostMs / 1000) + 10;
  const argv = [
    ...(['systemd-run', '--quiet', '--collect', '--pipe', '--wait', `--unit=${unit}`] as const),
    ...[`--property=RuntimeMaxSec=${seconds}`, '--property=KillSignal=SIGTERM', path, '__vantage'],
  ] as const;
  const clock = new ClockMap();
  const recordLine = (text: string): void => {
    const line = parseLine(text);
    const stream = line === null ? undefined : watch.streams[line.i];
    if (line !== null && stream !== undefined) watch.record(stream.id, clock.convert(line));
  };
  const {writer} = deps.connection(host);
  const stdin = JSON.stringify(buildRequest(options, watch, deps));
  const running = writer
    .run(argv, deps.permit, {stdin, timeoutMs: mostMs + 30_000, onLine: recordLine}, signal)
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

function buildRequest(
  {host, password, places, mostMs}: ObserverOptions,
  watch: AttemptRecorder,
  deps: DrillDeps,
): ObserverRequest {
  const {config} = deps.support;
  const secret = deps.secrets.get('redis.password');
  return {
    version: observerVersion,
    run: deps.runId,
    vip: config.network.vip,
    streams: watch.streams.flatMap(({vantage, way, periodMs, timeoutMs}, index) =>
      vantage === 'controller' && way.kind !== 'ssh' ? [{index, kind: way.kind, periodMs, timeoutMs}] : [],
    ),
    account: {user: canaryUser, password},
    redis: {...places, hosts: [...places.hosts], asked: [...places.asked], password: secret?.reveal() ?? null},
    directory: fileDirectory(config, deps.runId),
    holdJob: [...holdTestJob(config)],
    journal: `/var/lib/hpcha/drill/${deps.runId}/${host}.jsonl`,
    mostMs,
  };
}
