// docs/reference/commands.md: every public command, from the same texts as `--help`.

import type {Command} from 'commander';
import {exitCodeHelp} from '../../src/base/text/help/layout.ts';
import {
  commandPage,
  commandSections,
  globalOptions,
  type HelpEntry,
  isGroup,
  withSubcommands,
} from '../../src/terminal/cli/help/command-page.ts';
import {commandTable} from '../package/command-table.ts';
import {code, page, prose, table} from './markdown.ts';

export function commandsPage(): string {
  const program = commandTable();
  const {description, options} = commandPage(program, 'en');
  const sections = commandSections(program, 'en');
  const overview = sections.map(({title, commands}) => [title, commands.map(linkTo).join(', ')]);
  return page('Command reference', [
    description,
    '`hpcha-tui help COMMAND` prints the same information in the terminal. Add `--lang ko` for Korean.',
    table(['Task', 'Commands'], overview),
    '## Global options',
    'These options may be given before or after the command.',
    entryTable('Option', globalOptions(program, 'en')),
    '## Console options',
    'These options apply when hpcha-tui is started without a command.',
    entryTable('Option', options),
    '## Exit codes',
    'Each command lists its own exit codes below. Any command may also fail with one of these:',
    table(
      ['Code', 'Meaning'],
      exitCodeHelp.errors.en.split(', ').map((entry) => entry.split(/(?<=^\d+) /)),
    ),
    ...sections.flatMap(({title, commands}) => [
      `## ${title}`,
      ...commands.flatMap(withSubcommands).flatMap(commandBlocks),
    ]),
  ]);
}

function commandBlocks(command: Command): readonly string[] {
  const help = commandPage(command, 'en');
  const heading = [`### ${help.name}`, prose(help.description)];
  if (isGroup(command)) return heading;
  return [
    ...heading,
    `Usage: ${code(help.usage)}`,
    entryTable('Argument or option', [...help.arguments, ...help.options]),
    ['```sh', ...help.examples, '```'].join('\n'),
    `Exit codes: ${help.exitCodes}.`,
  ];
}

function entryTable(title: string, entries: readonly HelpEntry[]): string {
  return table(
    [title, 'Description'],
    entries.map(({term, text}) => [code(term), prose(text)]),
  );
}

function linkTo(command: Command): string {
  return `[${code(command.name())}](#hpcha-tui-${command.name()})`;
}
