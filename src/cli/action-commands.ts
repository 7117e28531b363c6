// The commands that are made from the list of actions: a word an action, a flag a field (src/text/action-forms.ts).

import type {Command} from 'commander';
import {nearestWord} from '../config/nearest.ts';
import type {ActionField, ActionForm, ActionInput, ActionValue} from '../core/action-form.ts';
import {flagOf} from '../core/action-form.ts';
import {HpchaError} from '../core/error.ts';
import {asPhrase, type Text} from '../core/message.ts';
import {forms} from '../text/action-forms.ts';
import {t} from '../text/phrases/command-line.ts';
import type {CliIo} from './io.ts';
import type {Bind, CommandOptions} from './options.ts';
import {addRunFlags, runFlags} from './run/run-flags.ts';

async function runAction(io: CliIo, options: CommandOptions, action: string, input: ActionInput): Promise<number> {
  const {planAndRun} = await import('./run/plan-and-run.ts');
  const flags = runFlags(options);
  return planAndRun(io, {request: {action, input, overrides: flags.overrides}, options, flags, rolling: false});
}

function addLifeCommands(program: Command, bind: Bind): void {
  const node = program
    .command('node')
    .description('add, replace or remove a controller or compute nodes, while the cluster serves');
  const commands = [
    [
      'add',
      node
        .command('add <hosts>')
        .description('from the bare machine to a full member')
        .option('--address <ip>', 'of the first one, if the file lacks them')
        .option('--like <host>', 'whose role and settings they get'),
    ],
    [
      'replace',
      node
        .command('replace <host>')
        .description('a bare machine takes the place of a dead one')
        .option('--with <name>', 'its name, if it is another')
        .option('--address <ip>', 'its address, if it is another'),
    ],
    ['remove', node.command('remove <hosts>').description('out of every service and of the file; its data stay on it')],
  ] as const;
  for (const [verb, command] of commands)
    bind(addRunFlags(command), async (io, options, [hosts = '']) =>
      (await import('./node.ts')).runNode(io, options, verb, hosts),
    );
  bind(
    addRunFlags(program.command('upgrade'))
      .description('newer packages, one controller after the other; or the next release')
      .option('--to <release>', 'the next release of the distribution; stops all services for a while')
      .option('--empty-queue', 'where Slurm cannot make that step: keep its accounts, export its history'),
    (io, options) =>
      runAction(io, options, 'upgrade', {
        emptyQueue: options['emptyQueue'] === true,
        ...(typeof options['to'] === 'string' && {to: options['to']}),
      }),
  );
}

export function addActionCommands(program: Command, bind: Bind): void {
  addLifeCommands(program, bind);
  const generated: readonly ActionForm[] = forms;
  for (const form of generated) {
    if (form.command === 'own') continue;
    const command = addRunFlags(program.command(form.id)).description(form.explain.en);
    for (const field of form.fields) command.option(flagWords(field), field.title.en);
    if (form.id === 'backup')
      command.argument('[verify|list]', 'prove the newest snapshot of backup.repository, or list them');
    if (form.id === 'restore') command.option('--all', 'everything, onto bare machines');
    bind(command, async (io, options, [mode]) => {
      const input = {...inputOf(form, options), ...(mode !== undefined && {mode})};
      if (options['all'] !== true)
        return runAction(io, mode === 'list' ? {...options, yes: true} : options, form.id, input);
      const flags = runFlags(options);
      const request = {action: 'restore-cluster', input, overrides: flags.overrides};
      return (await import('./first-contact.ts')).runWithFirstContact(io, {request, options, flags, rolling: false});
    });
  }
}

function flagWords(field: ActionField): string {
  return field.kind === 'flag' ? flagOf(field) : `${flagOf(field)} <${wordOf(field)}>`;
}

function wordOf(field: ActionField): string {
  const words = {controller: 'host', node: 'node', service: 'service', choice: 'choice', text: 'text', number: 'n'};
  return field.kind === 'flag' ? '' : words[field.kind];
}

/** What was given on the command line as the action's input. HpchaError `usage` for what is missing or no such choice. */
export function inputOf(form: ActionForm, options: CommandOptions): ActionInput {
  const given = form.fields.flatMap((field): readonly (readonly [string, ActionValue])[] => {
    const value = options[field.name];
    if (value === undefined || value === false) return field.required ? [missing(form, field)] : [];
    return [[field.name, givenValue(form, field, value)]];
  });
  return Object.fromEntries(given);
}

function missing(form: ActionForm, field: ActionField): never {
  throw usage(form, t('{flag} is needed: {title}', {flag: flagOf(field), title: asPhrase(field.title)}));
}

function givenValue(form: ActionForm, field: ActionField, value: unknown): ActionValue {
  if (field.kind === 'flag') return true;
  const text = String(value);
  if (field.kind === 'number') {
    if (Number.isFinite(Number(text)) && text.trim() !== '') return Number(text);
    throw usage(form, t('{flag} {value}: expected a number', {flag: flagOf(field), value: text}));
  }
  const {choices} = field;
  if (choices === undefined || choices.includes(text)) return text;
  const near = nearestWord(text, choices);
  const meant = near === undefined ? '' : `; did you mean ${near}?`;
  throw usage(
    form,
    t('{given}: one of {names}', {given: `${flagOf(field)} ${text}`, names: `${choices.join(', ')}${meant}`}),
  );
}

function usage(form: ActionForm, what: Text): HpchaError {
  return new HpchaError({code: 'usage', where: form.id, what});
}
