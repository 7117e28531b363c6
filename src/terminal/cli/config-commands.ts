// Defines `config` with its subcommands, `discover` and `bundle`.

import type {Command} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import {roles} from '../ansible/roles.ts';
import {languageOf} from './language.ts';
import {type Bind, oneConfig, repeatableOption} from './options.ts';
import {addRunFlags} from './run/run-flags.ts';

export function addConfigCommands(program: Command, bind: Bind): void {
  addDiscover(program, bind);
  bind(
    program
      .command('bundle')
      .option('--release <name>')
      .option('--output <dir>')
      .option('--mirror <url>')
      .option('--add <packages>')
      .option('--apps'),
    async (io, options) => (await import('./bundle.ts')).runBundle(io, options),
  );
  const config = program.command('config');

  addInit(config, bind);
  addRevisionCommands(config, bind);
  bind(config.command('check').option('--all'), async (io, options) => {
    const {runConfigCheck} = await import('./config/check.ts');
    const file = oneConfig(options);
    return runConfigCheck(io, {
      ...(file === undefined ? {} : {config: file}),
      json: options.json,
      all: options['all'] === true,
      lang: options.lang,
    });
  });
  bind(config.command('import <old>').option('--output <new>').option('--force'), async (io, options, args) => {
    const {runConfigImport} = await import('./config/import.ts');
    const {output, force} = options;
    return runConfigImport(io, args[0] ?? '', {
      output: typeof output === 'string' ? output : undefined,
      force: force === true,
      language: languageOf(options, io.env),
    });
  });
  bind(config.command('get <key>').option('--reveal'), async (io, options, args) => {
    const {runConfigGet} = await import('./config/get.ts');
    const reveal = options['reveal'] === true;
    return runConfigGet(io, args[0] ?? '', {
      config: oneConfig(options),
      reveal,
      json: options.json,
      language: languageOf(options, io.env),
    });
  });
  bind(config.command('absorb').option('--dry-run'), async (io, options) =>
    (await import('./config/absorb.ts')).runConfigAbsorb(io, options),
  );
  bind(config.command('schema'), async (io) => {
    const {runConfigSchema} = await import('./config/print.ts');
    return runConfigSchema(io);
  });
  bind(config.command('sudoers [user]'), async (io, options, args) => {
    const {runConfigSudoers} = await import('./config/sudoers.ts');
    return runConfigSudoers(io, oneConfig(options), args[0]);
  });
  bind(config.command('inventory'), async (io, options) =>
    (await import('./config/inventory.ts')).runConfigInventory(io, options),
  );
  bind(config.command('path'), async (io, options) => {
    const {runConfigPath} = await import('./config/print.ts');
    return runConfigPath(io, oneConfig(options));
  });
}

function addInit(config: Command, bind: Bind): void {
  const command = config.command('init [file]').option('--inventory <path>');
  for (const role of roles) command.addOption(repeatableOption(`--${role} <group>`));
  bind(command, async (io, options, args) => {
    const {runConfigInit} = await import('./config/init.ts');
    const {inventory} = options;
    const language = languageOf(options, io.env);
    if (typeof inventory === 'string') {
      const {withHostsOfInventory} = await import('./config/inventory.ts');
      return runConfigInit(io, args[0], language, (example) => withHostsOfInventory(example, inventory, io, options));
    }
    const role = roles.find((each) => String(options[each] ?? '') !== '');
    if (role !== undefined)
      throw new HpchaError({code: 'usage', where: 'config init', what: t('--{role} needs --inventory', {role})});
    return runConfigInit(io, args[0], language);
  });
}

function addRevisionCommands(config: Command, bind: Bind): void {
  bind(
    config
      .command('pull [host]')
      .option('--revision <number>')
      .option('--force')
      .option('--variables <file>')
      .option('--identity <file>')
      .option('--known-hosts <file>')
      .option('--accept-new'),
    async (io, options, [host]) => (await import('./config/pull.ts')).runConfigPull(io, options, host),
  );
  bind(config.command('diff [from] [to]'), async (io, options, args) =>
    (await import('./config/history.ts')).runConfigDiff(io, options, args),
  );
  bind(config.command('log').option('--last <count>'), async (io, options) =>
    (await import('./config/history.ts')).runConfigLog(io, options),
  );
  bind(addRunFlags(config.command('edit')), async (io, options) =>
    (await import('./config/edit.ts')).runConfigEdit(io, options),
  );
}

function addDiscover(program: Command, bind: Bind): void {
  bind(
    program
      .command('discover <host>')
      .option('--output <file>')
      .option('--force')
      .option('--identity <file>')
      .option('--known-hosts <file>')
      .option('--accept-new')
      .option('--vip <address>')
      .option('--volume <name>'),
    async (io, options, args) => {
      const {runDiscover} = await import('./discover.ts');
      const given = (name: string): string | undefined =>
        typeof options[name] === 'string' ? options[name] : undefined;
      return runDiscover(io, args[0] ?? '', {
        output: given('output'),
        identity: given('identity'),
        knownHosts: given('knownHosts'),
        vip: given('vip'),
        volume: given('volume'),
        acceptNew: options['acceptNew'] === true,
        force: options['force'] === true,
        language: languageOf(options, io.env),
      });
    },
  );
}
