// The manual page hpcha-tui(1), from the table of commands that `--help` prints.

import type {Command} from 'commander';
import {exitCodeHelp} from '../../src/cli/program.ts';
import {version} from '../../src/version.ts';

/** In the language of man(7). `program` as src/cli/program.ts builds it. */
export function manPage(program: Command): string {
  const [summary = '', ...more] = program.description().split('\n');
  return [
    `.TH HPCHA\\-TUI 1 "" "hpcha\\-tui ${version}" "User Commands"`,
    '.SH NAME',
    `hpcha\\-tui \\- ${roff(lowerFirst(summary.replace(/\.$/, '')))}`,
    '.SH SYNOPSIS',
    '.B hpcha\\-tui',
    roff(program.usage()),
    '.SH DESCRIPTION',
    ...more.map(roff),
    '.SH OPTIONS',
    ...optionLines(program),
    '.SH COMMANDS',
    ...commandLines(program, ''),
    '.SH EXIT STATUS',
    '.nf',
    ...exitCodeHelp.trim().split('\n').map(roff),
    '.fi',
    '.SH FILES',
    '.TP',
    '.I ./my_multihead_cluster.yaml',
    'The cluster; then the one in \\fI$XDG_CONFIG_HOME/hpcha\\fR, then the one in \\fI/etc/hpcha\\fR.',
    '',
  ].join('\n');
}

/** All commands with their own, each under the words that are typed; hidden ones are not for people. */
function commandLines(parent: Command, before: string): readonly string[] {
  const help = parent.createHelp();
  return help
    .visibleCommands(parent)
    .filter((command) => command.name() !== 'help')
    .flatMap((command) => {
      const below = commandLines(command, `${before}${command.name()} `);
      const words = `${before}${help.subcommandTerm(command)}`;
      const own = [`.SS ${roff(words)}`, ...command.description().split('\n').map(roff), ...optionLines(command)];
      return [...own, ...below];
    });
}

function optionLines(command: Command): readonly string[] {
  const help = command.createHelp();
  const options = help.visibleOptions(command).filter(({long}) => long !== '--help');
  return options.flatMap((option) => [
    '.TP',
    `\\fB${roff(help.optionTerm(option))}\\fR`,
    roff(help.optionDescription(option)),
  ]);
}

/** A line of text: nothing in it is a request or an escape. */
function roff(text: string): string {
  const escaped = text.replaceAll('\\', '\\e').replaceAll('-', '\\-').replaceAll("'", '\\(aq');
  return /^[.']/.test(escaped) ? `\\&${escaped}` : escaped;
}

function lowerFirst(text: string): string {
  return text.slice(0, 1).toLowerCase() + text.slice(1);
}
