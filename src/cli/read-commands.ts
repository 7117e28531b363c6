// The words of the looks on the command line: `status`, and the console, which without a terminal behaves as `status`.

import {type Command, InvalidArgumentError, Option} from 'commander';
import {findConfig} from '../config/find-config.ts';
import {nearestWord} from '../config/nearest.ts';
import {HpchaError} from '../core/error.ts';
import {joinTexts} from '../core/message.ts';
import {t} from '../text/phrases/command-line.ts';
import type {CliIo} from './io.ts';
import type {RunCommand} from './options.ts';
import {type Bind, type CommandOptions, languageOf, oneConfig} from './options.ts';
import type {StatusDeps} from './status.ts';

export function addReadCommands(program: Command, bind: Bind): void {
  bind(program.allowExcessArguments(), async (io, options) => {
    const [word] = program.args;
    if (word !== undefined) throw unknownCommand(word, program);
    return openConsole(io, options);
  });
  bind(
    program
      .command('status')
      .description('one look at the cluster, judged; the exit code is the verdict')
      .option('--all', 'every fact of every controller')
      .addOption(
        new Option(
          '--keep',
          'go on watching for ten minutes, so that the same command answers at once while all is well',
        ).conflicts(['service', 'format']),
      )
      .option('--service <name>', 'one service alone: glusterfs, mariadb, redis, slurm, keepalived, web, host')
      // As the replaced script had it.
      .addOption(new Option('--format <format>').choices(['full', 'compact', 'json']).hideHelp()),
    readStatus,
  );
  bind(
    program
      .command('health')
      .description('the web services on every controller: status, latency, version; the exit code is the verdict')
      .addOption(new Option('--output <format>', 'table or json').choices(['table', 'json']).default('table'))
      .option('--service <name>', 'one alone: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin')
      .addOption(new Option('--format <format>').choices(['table', 'compact', 'json']).hideHelp()),
    readHealth,
  );
}

/** The console takes no words: one that stands there was meant to be a command. */
function unknownCommand(word: string, program: Command): HpchaError {
  const near = nearestWord(
    word,
    program.commands.map((command) => command.name()).filter((name) => !name.startsWith('_')),
  );
  return new HpchaError({
    code: 'usage',
    where: 'hpcha-tui',
    what: joinTexts(
      [
        t("unknown command '{name}'", {name: word}),
        ...(near === undefined ? [] : [t('did you mean {word}?', {word: near})]),
      ],
      '; ',
    ),
    hint: t('hpcha-tui --help lists the commands'),
  });
}

async function openConsole(io: CliIo, options: CommandOptions): Promise<number> {
  if (options['plain'] !== true && (!io.stdoutIsTty || !io.stdinIsTty || io.env['TERM'] === 'dumb'))
    return readStatus(io, options);
  const {runConsoleCommand} = await import('./console.ts');
  return runConsoleCommand(io, options);
}

const againAfterMs = 2000;

/** Loads the configuration, opens the connections, and closes them whatever comes of the look. */
async function withStatusDeps(
  io: CliIo,
  options: CommandOptions,
  read: (deps: StatusDeps) => Promise<number>,
): Promise<number> {
  const {loadConfig} = await import('../config/load.ts');
  const {printWarnings} = await import('./loaded-config.ts');
  const loaded = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  printWarnings(io, loaded.warnings, languageOf(options, io.env));
  const {openTransport} = await import('../transport/open-transport.ts');
  const {sudoAnswer} = await import('./loaded-config.ts');
  const transport = openTransport(loaded.config, {
    secrets: loaded.secrets,
    signal: io.signal,
    askPassword: sudoAnswer(io, languageOf(options, io.env), loaded),
  });
  try {
    return await read({...io, config: loaded.config, transport, now: () => Date.now()});
  } finally {
    await transport.close();
  }
}

async function readStatus(io: CliIo, options: CommandOptions): Promise<number> {
  const {runStatus} = await import('./status.ts');
  const wanted = {
    json: options.json,
    color: options.color,
    oldJson: options['format'] === 'json',
    all: options['all'] === true || options['format'] === 'full',
    lang: languageOf(options, io.env),
    ...(typeof options['service'] === 'string' ? {service: options['service']} : {}),
    ...(options.timeout === undefined ? {} : {timeout: options.timeout}),
  };
  return withStatusDeps(io, options, async (deps) => {
    const keeper = options['keep'] === true && !options.watch ? await import('./status-keeper.ts') : null;
    const argv = process.argv.slice(2);
    if (keeper !== null && io.env['HPCHA_KEEPER'] !== undefined)
      return keeper.keepWatching(argv, io, deps, options, wanted);
    let exitCode = await runStatus(deps, wanted);
    if (exitCode === 0) await keeper?.leaveKeeper(argv, io);
    while (options.watch && (await pause(againAfterMs, io.signal))) {
      if (!options.json && !wanted.oldJson) io.stdout('\n');
      exitCode = await runStatus(deps, wanted);
    }
    return exitCode;
  });
}

/** Waits; false when it was cancelled meanwhile. */
async function pause(milliseconds: number, signal: AbortSignal): Promise<boolean> {
  if (signal.aborted) return false;
  return new Promise((resolve) => {
    const timer = setTimeout(() => finish(true), milliseconds);
    const onAbort = (): void => finish(false);
    const finish = (goOn: boolean): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
      resolve(goOn);
    };
    signal.addEventListener('abort', onAbort);
  });
}

function healthOutput(options: CommandOptions): 'json' | 'table' | 'old-json' | 'compact' {
  if (options.json || options['output'] === 'json') return 'json';
  if (options['format'] === 'json') return 'old-json';
  return options['format'] === 'compact' ? 'compact' : 'table';
}

async function readHealth(io: CliIo, options: CommandOptions): Promise<number> {
  const {runHealth} = await import('./health.ts');
  const wanted = {
    output: healthOutput(options),
    lang: languageOf(options, io.env),
    ...(typeof options['service'] === 'string' ? {service: options['service']} : {}),
    ...(options.timeout === undefined ? {} : {timeout: options.timeout}),
  };
  return withStatusDeps(io, options, (deps) => runHealth(deps, wanted));
}

// The words of `replay` and `logs` on the command line.

export function addReplayCommands(program: Command, bind: Bind): void {
  bind(
    program
      .command('replay [file]')
      .description('play what a console recorded; without a file list the recordings of this machine')
      .option('--speed <n>', 'times as fast, 0.25 to 64', speed, 1)
      .option('--judge', "judge its readings by today's rules, and show where the verdict differs"),
    async (io, options, args) => {
      const {listRecordings, runReplay} = await import('./replay.ts');
      return args[0] === undefined ? listRecordings(io, options) : runReplay(io, options, args[0]);
    },
  );
  const incidents = program
    .command('incidents')
    .description('what happened while a console of this machine watched')
    .option('--markdown', 'ready to paste into a ticket');
  const report: RunCommand = async (io, options, [id]) =>
    (await import('./incidents.ts')).runIncidents(io, options, id);
  bind(incidents, report);
  bind(
    incidents
      .command('show <id>')
      .description('cause, course, gaps and what may be lost; a part of the id is enough, or "last"'),
    report,
  );
  bind(
    program
      .command('logs')
      .description('the journals of all controllers as one, by time')
      .option('--unit <unit>', 'this unit alone (mariadb, keepalived …)')
      .option('--host <controller>', 'this controller alone')
      .option('--since <time>', 'from so long ago: 90s, 10min, 2h, at most 1d (default: the last 500 lines of each)')
      .option('--priority <severity>', 'this severe or worse: err, warning, notice …')
      .option('--grep <words>', 'only lines with these words; with ! in front only lines without')
      .option('--follow', 'go on with what comes, until Ctrl-C'),
    async (io, options) => (await import('./logs.ts')).runLogs(io, options),
  );
}

function speed(text: string): number {
  const value = Number(text);
  if (value >= 0.25 && value <= 64) return value;
  throw new InvalidArgumentError('expected a number from 0.25 to 64');
}
