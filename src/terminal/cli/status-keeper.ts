// The server side of `status --keep`: a background monitor (the keeper) that polls like the console, and responds only
// while it is certain that the status is ok.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdirSync, rmSync} from 'node:fs';
import {connect, createServer, type Socket} from 'node:net';
import {text} from 'node:stream/consumers';
import {isDeepStrictEqual} from 'node:util';
import {withEarlierDrillFindings} from '../../base/core/drill/last-drill.ts';
import type {Reading} from '../../base/core/reading.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {ownCommand} from '../../base/system/own-command.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {loadConfig} from '../../engine/config/load.ts';
import {publicConfigText} from '../../engine/config/public-config.ts';
import type {ControllerConfig} from '../../engine/config/schema.ts';
import {judge} from '../../engine/monitor/judge.ts';
import {initialSnapshot, pollTasks} from '../../engine/monitor/poll-tasks.ts';
import type {Poller} from '../../engine/monitor/poller.ts';
import {startPoller} from '../../engine/monitor/poller.ts';
import type {JudgedSnapshot} from '../../engine/monitor/read-twice.ts';
import {watchChanges} from '../../engine/monitor/watch-changes.ts';
import {readEarlierDrills} from '../../engine/runner/drill/last-drills.ts';
import {attemptRead} from '../../probes/attempt.ts';
import {hostUnitsCommand, managedUnits} from '../../probes/host/commands.ts';
import {withUnitNames} from '../../probes/unit-batching.ts';
import {parseUnitShow} from '../../probes/units.ts';
import type {CliIo} from './io.ts';
import type {KeeperRequest} from './kept-status.ts';
import {keeperDirectory, keeperSocket} from './kept-status.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import type {StatusDeps, StatusOptions} from './status.ts';
import {statusOutput} from './status.ts';

/** The keeper exits this long after the last request. */
const idleTimeoutMs = 600_000;
const pingMs = 500;

/** The socket path, or null if a keeper is already listening on it. */
async function freeSocket(argv: readonly string[], io: CliIo): Promise<string | null> {
  mkdirSync(keeperDirectory(io.env), {recursive: true, mode: 0o700});
  const path = keeperSocket(argv, io);
  if (path === null) return null;
  const socket = connect(path);
  return once(socket, 'connect')
    .then(
      () => null,
      () => path,
    )
    .finally(() => socket.destroy());
}

/** Starts the same command line again as a detached keeper. */
export async function startKeeper(argv: readonly string[], io: CliIo): Promise<void> {
  if ((await freeSocket(argv, io)) === null) return;
  const [program, ...args] = ownCommand();
  const child = spawn(program, [...args, ...argv], {
    detached: true,
    stdio: 'ignore',
    env: {...io.env, HPCHA_KEEPER: '1'},
  });
  await once(child, 'spawn');
  child.unref();
}

/** Resolves after ten minutes without a request, when the configuration has changed, or on any failure. */
export async function runKeeper(
  argv: readonly string[],
  io: CliIo,
  deps: StatusDeps,
  options: CommandOptions,
  settings: StatusOptions,
): Promise<number> {
  const path = await freeSocket(argv, io);
  if (path === null) return 0;
  const finished = Promise.withResolvers<unknown>();
  const idleTimer = setTimeout(finished.resolve, idleTimeoutMs);
  const watch = watchCluster(deps, finished.resolve);
  const configured = publicConfigText(deps.config);
  const respond = async (socket: Socket): Promise<string> => {
    const request: KeeperRequest | null = JSON.parse((await text(socket.iterator({destroyOnReturn: false}))) || 'null');
    if (request === null || !isDeepStrictEqual([request.argv, request.cwd], [argv, io.cwd])) return '';
    idleTimer.refresh();
    const [result, earlierDrills, loaded] = await Promise.all([
      watch.currentIfCertain(),
      readEarlierDrills(deps.config.cluster.name, request.env),
      loadConfig(findConfig(oneConfig(options), request.env, request.cwd), request.env),
    ]);
    if (publicConfigText(loaded.config) !== configured) throw new Error('the configuration has changed');
    if (result === null) return '';
    const judgement = withEarlierDrillFindings(result.judgement, earlierDrills);
    if (judgement.level !== 'ok') return '';
    return `${statusOutput({...result, judgement}, {...deps, ...request}, {...settings, lang: languageOf(options, request.env)}, result.ageMs)}\0`;
  };
  rmSync(path, {force: true});
  const server = createServer({allowHalfOpen: true}, (socket) => {
    socket.on('error', () => socket.destroy());
    // A client that gets no response runs a full check, which then reports the problem.
    void respond(socket)
      .then((text) => socket.write(text), finished.resolve)
      .finally(() => socket.end());
  });
  server.on('error', finished.resolve).listen(path);
  await Promise.race([finished.promise, once(io.signal, 'abort')]);
  clearTimeout(idleTimer);
  server.close();
  watch.stop();
  return 0;
}

function watchCluster({config, transport, now}: StatusDeps, failed: (thrown: unknown) => void) {
  const tasks = pollTasks({config, transport, now});
  let latest: JudgedSnapshot | null = null;
  const changes = watchChanges({config, transport, poke: (keys) => poller.poke(keys), reported: () => undefined});
  const poller: Poller = startPoller({
    tasks,
    now,
    failed,
    isWatched: changes.covers,
    initial: initialSnapshot({config, now}),
    judge: (snapshot, history) => judge({snapshot, config, history}),
    listener: (judgement, snapshot) => {
      latest = {judgement, snapshot};
    },
  });
  /**
   * Checks that a controller responds and runs the same processes. It queries systemd, because journald notifies its
   * readers up to 250 ms after a write.
   */
  const runsSameProcesses = async ({hostname}: ControllerConfig): Promise<boolean> => {
    const reader = withUnitNames(transport.connection(hostname).reader, config);
    const units = await attemptRead(
      async (signal) => [
        ...parseUnitShow((await reader.read(hostUnitsCommand(), signal)).stdout, managedUnits, hostname).values(),
      ],
      {where: hostname, timeoutMs: pingMs, now, signal: AbortSignal.timeout(pingMs)},
    );
    return (
      latest !== null &&
      units.kind === 'seen' &&
      isDeepStrictEqual(units.value, readingValue(readingOf(latest.snapshot, 'host', hostname))?.units)
    );
  };
  return {
    /**
     * The latest result, if it is certainly current: every controller runs the processes that were evaluated, all
     * change streams are open, none has reported a change, and no reading is overdue.
     */
    async currentIfCertain(): Promise<(JudgedSnapshot & {readonly ageMs: number}) | null> {
      const same = await Promise.all(config.nodes.controllers.map(runsSameProcesses));
      if (
        latest === null ||
        !poller.isSettled() ||
        same.includes(false) ||
        !tasks.every(({key}) => changes.covers(key))
      )
        return null;
      const {hosts, shared} = latest.snapshot;
      const readings = [shared, ...Object.values(hosts)].flatMap((column) => Object.values<Reading<unknown>>(column));
      const ageMs = now() - Math.min(...readings.flatMap((each) => (each.kind === 'none' ? [] : each.at)));
      return ageMs < 0 || ageMs > 1.25 * Math.max(...tasks.map((task) => task.watchedMs ?? 0))
        ? null
        : {...latest, ageMs};
    },
    stop() {
      changes.stop();
      poller.stop();
    },
  };
}
