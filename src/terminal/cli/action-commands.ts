// Defines `node`, `upgrade`, `rotate`, `uninstall`, `power` and the commands that are generated from
// src/base/text/actions, with one command per action and one option per field.

import type {Command} from 'commander';
import {parseInput} from '../../actions/parse-input.ts';
import type {ActionField, ActionForm, ActionInput} from '../../base/core/action-form.ts';
import {flagForField} from '../../base/core/action-form.ts';
import {forms} from '../../base/text/action-forms.ts';
import type {CliIo} from './io.ts';
import type {Bind, CommandOptions} from './options.ts';
import {addRunFlags, runFlags} from './run/run-flags.ts';

async function runAction(io: CliIo, options: CommandOptions, action: string, input: ActionInput): Promise<number> {
  const {planAndRun} = await import('./run/plan-and-run.ts');
  const flags = runFlags(options);
  return planAndRun(io, {
    request: {action, input, overrides: flags.overrides},
    options,
    flags,
    rolling: false,
  });
}

async function runBackupList(io: CliIo, options: CommandOptions, input: ActionInput): Promise<number> {
  const confirmed = {...options, yes: true};
  const flags = runFlags(confirmed);
  if (options.json || options.verbose || flags.dryRun) return runAction(io, confirmed, 'backup', input);
  const [{withSession}, {listSnapshots}] = await Promise.all([import('./run/session.ts'), import('./backup-list.ts')]);
  const request = {action: 'backup', input, overrides: flags.overrides};
  return withSession(io, options, (session) => listSnapshots(session, {request, options, flags, rolling: false}));
}

function addLifecycleCommands(program: Command, bind: Bind): void {
  const node = program.command('node');
  const commands = [
    ['add', withAddresses(node.command('add <hosts>')).option('--like <host>')],
    ['replace', withAddresses(node.command('replace <host>').option('--with <name>'))],
    ['remove', node.command('remove <hosts>')],
  ] as const;
  for (const [verb, command] of commands)
    bind(addRunFlags(command), async (io, options, [hosts = '']) =>
      (await import('./node.ts')).runNode(io, options, verb, hosts),
    );
  const upgrade = addRunFlags(program.command('upgrade')).option('--reboot').option('--if-needed');
  bind(upgrade.option('--to <release>').option('--empty-queue'), async (io, options) =>
    (await import('./upgrade.ts')).runUpgrade(io, options),
  );
  bind(addRunFlags(program.command('rotate <secret>').option('--from-config')), async (io, options, [secret = '']) =>
    (await import('./rotate.ts')).runRotate(io, options, secret),
  );
  bind(
    addRunFlags(program.command('uninstall [host]').option('--address <ip>').option('--purge')),
    async (io, options, [host]) => (await import('./uninstall.ts')).runUninstall(io, options, host),
  );
}

function addPowerCommands(program: Command, bind: Bind): void {
  const power = program.command('power');
  bind(power.command('status [hosts]'), async (io, options, [hosts]) =>
    (await import('./power-status.ts')).runPowerStatus(io, options, hosts),
  );
  const commands = [
    ['on', power.command('on [hosts]').option('--all')],
    ['off', power.command('off [hosts]').option('--all').option('--force')],
  ] as const;
  for (const [state, command] of commands)
    bind(addRunFlags(command), async (io, options, [hosts]) =>
      (await import('./power.ts')).runPower(io, options, state, hosts),
    );
}

export function addActionCommands(program: Command, bind: Bind): void {
  addLifecycleCommands(program, bind);
  addPowerCommands(program, bind);
  for (const form of forms) {
    if (form.command === 'own') continue;
    const command = addRunFlags(program.command(form.id));
    for (const field of form.fields) command.option(optionSyntax(field));
    if (form.id === 'backup') command.argument('[verify|list]');
    if (form.id === 'restore') command.option('--all');
    bind(command, async (io, options, [mode]) => {
      const input = {...inputOf(form, options), ...(mode !== undefined && {mode})};
      if (mode === 'list') return runBackupList(io, options, input);
      if (options['all'] !== true) return runAction(io, options, form.id, input);
      const flags = runFlags(options);
      const request = {action: 'restore-cluster', input, overrides: flags.overrides};
      return (await import('./first-contact.ts')).runWithFirstContact(io, {request, options, flags, rolling: false});
    });
  }
}

function optionSyntax(field: ActionField): string {
  return field.kind === 'flag' ? flagForField(field) : `${flagForField(field)} <${valuePlaceholder(field)}>`;
}

function valuePlaceholder(field: ActionField): string {
  const words = {controller: 'host', node: 'node', service: 'service', choice: 'choice', text: 'text', number: 'n'};
  return field.kind === 'flag' ? '' : words[field.kind];
}

/**
 * Converts the options to the input that a run stores. Throws a usage error for a missing option or a value of the
 * wrong type. The planner applies the other rules of the fields, and their defaults.
 */
export function inputOf({id, fields}: ActionForm, options: CommandOptions): ActionInput {
  const byName = Object.fromEntries(fields.map((field) => [field.name, {choices: [], ...field}]));
  // The parser omits the key of an absent field, which the type of an open table cannot express.
  return parseInput(id, byName, options) as ActionInput;
}

function withAddresses(command: Command): Command {
  return command.option('--address <ip>').option('--storage-address <ip>').option('--public-address <ip>');
}
