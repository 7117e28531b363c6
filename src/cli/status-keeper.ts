// `status --keep`, the side that stays: watches as a console does, and answers while it is sure that all is well.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdirSync, rmSync} from 'node:fs';
import {connect, createServer, type Socket} from 'node:net';
import {text} from 'node:stream/consumers';
import {isDeepStrictEqual} from 'node:util';
import {findConfig} from '../config/find-config.ts';
import {loadConfig} from '../config/load.ts';
import {publicConfigText} from '../config/public-config.ts';
import type {ControllerConfig} from '../config/schema.ts';
import {withHistory} from '../core/drill/report.ts';
import type {Reading} from '../core/reading.ts';
import {seenValue} from '../core/reading.ts';
import {readingOf} from '../core/snapshot.ts';
import {judge} from '../monitor/judge.ts';
import {initialSnapshot, pollTasks, watchChanges} from '../monitor/poll-tasks.ts';
import type {Poller} from '../monitor/poller.ts';
import {startPoller} from '../monitor/poller.ts';
import type {JudgedSnapshot} from '../monitor/read-twice.ts';
import {hostUnitsCommand, managedUnits} from '../probes/host/commands.ts';
import {attempt} from '../probes/probe.ts';
import {parseUnitShow, withUnitNames} from '../probes/units.ts';
import {readEarlierDrills} from '../runner/drill/drill-store.ts';
import {ownCommand} from '../runner/spawn-runner.ts';
import type {CliIo} from './io.ts';
import type {KeeperQuestion} from './kept-status.ts';
import {keeperFolder, keeperSocket} from './kept-status.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import type {StatusDeps, StatusOptions} from './status.ts';
import {statusOutput} from './status.ts';

/** After the last question. */
const lifeMs = 600_000;
const pingMs = 500;

/** The socket, where no keeper listens at it. */
async function freeSocket(argv: readonly string[], io: CliIo): Promise<string | null> {
  mkdirSync(keeperFolder(io.env), {recursive: true, mode: 0o700});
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

/** Starts this very command line once more, detached, to stay. */
export async function leaveKeeper(argv: readonly string[], io: CliIo): Promise<void> {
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

/** Resolves when nobody has asked for ten minutes, the configuration has changed, or anything has failed here. */
export async function keepWatching(
  argv: readonly string[],
  io: CliIo,
  deps: StatusDeps,
  options: CommandOptions,
  wanted: StatusOptions,
): Promise<number> {
  const path = await freeSocket(argv, io);
  if (path === null) return 0;
  const over = Promise.withResolvers<unknown>();
  const life = setTimeout(over.resolve, lifeMs);
  const watch = watchCluster(deps, over.resolve);
  const configured = publicConfigText(deps.config);
  const answer = async (socket: Socket): Promise<string> => {
    const asked: KeeperQuestion | null = JSON.parse((await text(socket.iterator({destroyOnReturn: false}))) || 'null');
    if (asked === null || !isDeepStrictEqual([asked.argv, asked.cwd], [argv, io.cwd])) return '';
    life.refresh();
    const [looked, status, loaded] = await Promise.all([
      watch.ifSure(),
      readEarlierDrills(deps.config.cluster.name, asked.env),
      loadConfig(findConfig(oneConfig(options), asked.env, asked.cwd), asked.env),
    ]);
    if (publicConfigText(loaded.config) !== configured) throw new Error('another configuration');
    if (looked === null) return '';
    const judgement = withHistory(looked.judgement, status);
    if (judgement.level !== 'ok') return '';
    return `${statusOutput({...looked, judgement}, {...deps, ...asked}, {...wanted, lang: languageOf(options, asked.env)}, looked.ageMs)}\0`;
  };
  rmSync(path, {force: true});
  const server = createServer({allowHalfOpen: true}, (socket) => {
    socket.on('error', () => socket.destroy());
    // Whoever gets no answer looks for themselves, and is told there what is wrong.
    void answer(socket)
      .then((text) => socket.write(text), over.resolve)
      .finally(() => socket.end());
  });
  server.on('error', over.resolve).listen(path);
  await Promise.race([over.promise, once(io.signal, 'abort')]);
  clearTimeout(life);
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
  /** Also the ping. Asked, not waited for: journald wakes its readers up to 250 ms after it has written. */
  const runsTheSame = async ({hostname}: ControllerConfig): Promise<boolean> => {
    const reader = withUnitNames(transport.connection(hostname).reader, config);
    const units = await attempt(
      async (signal) => [
        ...parseUnitShow((await reader.read(hostUnitsCommand(), signal)).stdout, managedUnits, hostname).values(),
      ],
      {where: hostname, timeoutMs: pingMs, now, signal: AbortSignal.timeout(pingMs)},
    );
    return (
      latest !== null &&
      units.kind === 'seen' &&
      isDeepStrictEqual(units.value, seenValue(readingOf(latest.snapshot, 'host', hostname))?.units)
    );
  };
  return {
    /** Sure: every controller runs the processes that were judged, all would have told of a change, none has, and no reading is overdue. */
    async ifSure(): Promise<(JudgedSnapshot & {readonly ageMs: number}) | null> {
      const same = await Promise.all(config.nodes.controllers.map(runsTheSame));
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
