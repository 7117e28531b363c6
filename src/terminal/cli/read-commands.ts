// Defines `status`, `health`, `doctor` and the default command, which opens the console or, without a terminal, runs
// `status`.

import type {Command} from 'commander';
import {Option} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import {sleep} from '../../base/system/sleep.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {restAfterProbeMs} from '../../engine/monitor/probe-rest.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {Bind, CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import type {StatusDeps} from './status.ts';

export function addReadCommands(program: Command, bind: Bind): void {
  bind(program.allowExcessArguments(), async (io, options) => {
    // The console takes no arguments, so the first one was meant to be a command.
    const [word] = program.args;
    if (word !== undefined) throw (await import('./help/parse-failure.ts')).unknownCommand(program, word);
    return openConsole(io, options);
  });
  bind(
    program
      .command('status')
      .option('--all')
      .addOption(new Option('--keep').conflicts(['service', 'format']))
      .option('--service <name>')
      // The formats other than nagios are those of the legacy script.
      .addOption(new Option('--format <format>').choices(['full', 'compact', 'json', 'nagios'])),
    readStatus,
  );
  bind(
    program
      .command('health')
      .addOption(new Option('--output <format>').choices(['table', 'json']).default('table'))
      .option('--service <name>')
      .addOption(new Option('--format <format>').choices(['table', 'compact', 'json']).hideHelp()),
    readHealth,
  );
  bind(program.command('doctor'), async (io, options) => (await import('./doctor.ts')).runDoctor(io, options));
}

async function openConsole(io: CliIo, options: CommandOptions): Promise<number> {
  if (options['plain'] !== true && (!io.stdoutIsTty || !io.stdinIsTty || io.env['TERM'] === 'dumb'))
    return readStatus(io, options);
  const {runConsoleCommand} = await import('./console.ts');
  return runConsoleCommand(io, options);
}

const refreshIntervalMs = 2000;

/** Loads the configuration, opens the connections, and always closes them afterwards. */
async function withStatusDeps(
  io: CliIo,
  options: CommandOptions,
  read: (deps: StatusDeps) => Promise<number>,
): Promise<number> {
  const {loadConfig} = await import('../../engine/config/load.ts');
  const {printWarnings} = await import('./loaded-config.ts');
  const loaded = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  printWarnings(io, loaded.warnings, languageOf(options, io.env));
  const {openTransport} = await import('../../engine/transport/open-transport.ts');
  const {sudoAnswer} = await import('./sudo-answer.ts');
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
  const nagios = options['format'] === 'nagios';
  if (nagios && (options.json || options.watch))
    throw new HpchaError({
      code: 'usage',
      where: 'status',
      what: t('--format nagios cannot be used with --json or --watch'),
    });
  const {runStatus} = await import('./status.ts');
  const settings = {
    json: options.json,
    color: options.color,
    nagios,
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
      return keeper.runKeeper(argv, io, deps, options, settings);
    // The operator has been waiting since the process started, which can take seconds on a busy controller.
    let exitCode = await runStatus(deps, settings, 0);
    if (exitCode === 0) await keeper?.startKeeper(argv, io);
    let restMs = 0;
    while (options.watch && (await sleep(Math.max(refreshIntervalMs, restMs), io.signal))) {
      if (!options.json && !settings.oldJson) io.stdout('\n');
      const startedAt = performance.now();
      exitCode = await runStatus(deps, settings);
      restMs = restAfterProbeMs(performance.now() - startedAt);
    }
    return exitCode;
  });
}

function healthOutput(options: CommandOptions): 'json' | 'table' | 'old-json' | 'compact' {
  if (options.json || options['output'] === 'json') return 'json';
  if (options['format'] === 'json') return 'old-json';
  return options['format'] === 'compact' ? 'compact' : 'table';
}

async function readHealth(io: CliIo, options: CommandOptions): Promise<number> {
  const {runHealth} = await import('./health.ts');
  const settings = {
    output: healthOutput(options),
    lang: languageOf(options, io.env),
    ...(typeof options['service'] === 'string' ? {service: options['service']} : {}),
    ...(options.timeout === undefined ? {} : {timeout: options.timeout}),
  };
  return withStatusDeps(io, options, (deps) => runHealth(deps, settings));
}
