// Defines `user` and its subcommands.

import {type Command, Option} from 'commander';
import {roles} from '../../base/core/web/accounts.ts';
import {type Bind, repeatableOption} from './options.ts';
import {addRunFlags} from './run/run-flags.ts';

export function addUserCommands(program: Command, bind: Bind): void {
  const user = program.command('user');
  bind(user.command('list'), async (io, options) => (await import('./workload.ts')).runTable(io, options, 'users'));
  const add = user
    .command('add <name>')
    .addOption(repeatableOption('--ssh-key <file>'))
    .addOption(repeatableOption('--group <name>'))
    .option('--account <name>')
    .addOption(new Option('--portal <role>').choices([...roles, 'none']))
    .option('--uid <n>')
    .addOption(new Option('--directory').conflicts('uid'));
  bind(addRunFlags(add), async (io, options, [name = '']) => (await import('./user.ts')).runUserAdd(io, options, name));
  const states = {disable: 'disabled', enable: 'active', remove: 'removed'} as const;
  for (const [verb, state] of Object.entries(states))
    bind(addRunFlags(user.command(`${verb} <name>`)), async (io, options, [name = '']) =>
      (await import('./user.ts')).runUserState(io, options, name, state),
    );
}
