// Starts the console: loads the configurations, opens the connections and chooses the full-screen or the plain front
// end.

import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import {mayRing} from './console/bell.ts';
import {composeDeps} from './console/compose-deps.ts';
import {openMemory} from './console/console-memory.ts';
import type {ConsoleSite} from './console/console-site.ts';
import type {OpenCluster} from './console/open-cluster.ts';
import {openCluster, refuseDuplicateNames} from './console/open-cluster.ts';
import {runPlainConsole} from './console/plain-console.ts';
import {runConsole} from './console/run-console.ts';
import {chooseScreen, screenFlags} from './console/terminal.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {OneTimePasswords} from './run/first-password.ts';

/** Opens the console on this process's terminal. Resolves to its exit code. */
export async function runConsoleCommand(io: CliIo, options: CommandOptions): Promise<number> {
  if (options.watch && options.operate) {
    throw new HpchaError({
      code: 'usage',
      where: 'console',
      what: t('--watch and --operate cannot be used together'),
      hint: t('--watch is permanently read-only; omit both options, then press o to enter operate mode'),
    });
  }
  // The console is opened again after a command such as `node add` has changed the configuration file.
  for (;;) {
    let hasConfigChanged = false;
    const exitCode = await openConsole(io, options, () => {
      hasConfigChanged = true;
    });
    if (!hasConfigChanged) return exitCode;
  }
}

async function openConsole(io: CliIo, options: CommandOptions, onConfigChanged: () => void): Promise<number> {
  const paths = options.config.length > 1 ? options.config : [options.config[0]];
  const language = languageOf(options, io.env);
  const opened: OpenCluster[] = [];
  const pendingPasswords = new OneTimePasswords();
  try {
    for (const path of paths) opened.push(await openCluster(path, io, language));
    refuseDuplicateNames(opened);
    for (const cluster of opened) await cluster.askForPasswords(options.watch);
    const [first, ...others] = await Promise.all(
      opened.map((cluster) => createSite(cluster, io, options.watch, pendingPasswords)),
    );
    if (first === undefined) return 0;
    const mode = options.watch ? 'watch-only' : options.operate ? 'operate' : 'watch';
    const choice = chooseScreen(io.env, screenFlags(options));
    const sites = [first, ...others] as const;
    if (options['plain'] === true) {
      return await runPlainConsole({sites, mode, choice, input: process.stdin, print: io.stdout});
    }
    const bell = mayRing(options['bell'] !== false, io.env);
    const terminal = {stdin: process.stdin, stdout: process.stdout, stderr: process.stderr};
    return await runConsole({sites, mode, bell, choice, terminal, onConfigChanged});
  } finally {
    await Promise.all(opened.map(({recorder}) => recorder.close()));
    await Promise.all(opened.map(({transport}) => transport.close()));
    await pendingPasswords.print(io, language);
  }
}

async function createSite(
  {loaded, transport, answers, recorder}: OpenCluster,
  io: CliIo,
  watchOnly: boolean,
  oneTimePasswords: OneTimePasswords,
): Promise<ConsoleSite> {
  const memory = await openMemory(loaded.config.cluster.name, io.env);
  const deps = composeDeps({loaded, transport, answers, io, watchOnly, memory, recorder, oneTimePasswords});
  return {deps, history: memory.history, alerts: memory.alerts, incidents: memory.incidents};
}
