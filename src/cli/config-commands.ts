// The words of `config` on the command line.

import type {Command} from 'commander';
import {type Bind, languageOf, oneConfig} from './options.ts';

export function addConfigCommands(program: Command, bind: Bind): void {
  addDiscover(program, bind);
  bind(
    program
      .command('bundle')
      .description('collect packages and this program in a folder, for machines without the Internet')
      .option('--release <name>', "the machines' system, such as 22.04, jammy, debian-12")
      .option('--output <dir>', 'the folder; what it has already is kept (default: hpcha-bundle-SYSTEM)')
      .option('--mirror <url>', "instead of the distribution's archive")
      .option('--add <packages>', 'further ones, with commas')
      .option('--apps', 'also desktop and notebook for the nodes'),
    async (io, options) => (await import('./bundle.ts')).runBundle(io, options),
  );
  const config = program.command('config').description('the YAML file: init, check, get, import, absorb, schema, path');
  bind(
    config
      .command('absorb')
      .description('take settings that were added by hand on the machines into the file')
      .option('--dry-run', 'only show them'),
    async (io, options) => (await import('./edit-config.ts')).runConfigAbsorb(io, options),
  );
  bind(
    config.command('init [file]').description('write a commented example with mode 0600; never overwrites'),
    async (io, _options, args) => {
      const {runConfigInit} = await import('./config.ts');
      return runConfigInit(io, args[0]);
    },
  );
  bind(
    config
      .command('check')
      .description('validate without touching the network')
      .option('--all', 'list messages that are alike one by one, and every key of an old file'),
    async (io, options) => {
      const {runConfigCheck} = await import('./config.ts');
      const file = oneConfig(options);
      return runConfigCheck(io, {
        ...(file === undefined ? {} : {config: file}),
        json: options.json,
        all: options['all'] === true,
        lang: options.lang,
      });
    },
  );
  bind(
    config
      .command('import <old>')
      .description("write a file of the old scripts in today's format; the old file stays as it is")
      .option('--output <new>', 'the file to write (default: beside the old one, with .new before its ending)')
      .option('--force', 'replace the new file where it is there already'),
    async (io, options, args) => {
      const {runConfigImport} = await import('./config.ts');
      const {output, force} = options;
      return runConfigImport(io, args[0] ?? '', {
        output: typeof output === 'string' ? output : undefined,
        force: force === true,
      });
    },
  );
  bind(
    config
      .command('get <key>')
      .description('print one value for a script, such as network.vip; keys of old files work too')
      .option('--reveal', 'print a password too'),
    async (io, options, args) => {
      const {runConfigGet} = await import('./config.ts');
      const reveal = options['reveal'] === true;
      return runConfigGet(io, args[0] ?? '', {config: oneConfig(options), reveal, json: options.json});
    },
  );
  bind(config.command('schema').description('print the JSON schema of the file'), async (io) => {
    const {runConfigSchema} = await import('./config.ts');
    return runConfigSchema(io);
  });
  bind(
    config
      .command('sudoers [user]')
      .description('print the sudoers file of an account that can watch and nothing else (default hpcha-watch)'),
    async (io, options, args) => {
      const {runConfigSudoers} = await import('./config.ts');
      return runConfigSudoers(io, oneConfig(options), args[0]);
    },
  );
  bind(config.command('path').description('print which file would be used'), async (io, options) => {
    const {runConfigPath} = await import('./config.ts');
    return runConfigPath(io, oneConfig(options));
  });
}

function addDiscover(program: Command, bind: Bind): void {
  bind(
    program
      .command('discover <host>')
      .description(
        'write the configuration of a cluster that exists, from one [USER@]HOST[:PORT] of it; changes nothing',
      )
      .option('--output <file>', 'the file to write (default: my_multihead_cluster.yaml)')
      .option('--force', 'replace the file where it is there already')
      .option('--identity <file>', 'private key (default: the agent and the usual files of ~/.ssh)')
      .option('--known-hosts <file>', 'instead of ~/.ssh/known_hosts')
      .option('--accept-new', 'trust and record the keys of hosts that are not known yet')
      .option('--vip <address>', 'the virtual address, where keepalived has none or several')
      .option('--volume <name>', 'the Gluster volume, where there are several'),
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
