// The man page hpcha-tui(1), made from the same texts as `--help`.

import type {Command} from 'commander';
import {exitCodeHelp} from '../../src/base/text/help/layout.ts';
import {
  commandPage,
  commandSections,
  globalOptions,
  type HelpEntry,
  withSubcommands,
} from '../../src/terminal/cli/help/command-page.ts';
import {version} from '../../src/version.ts';

/** Returns man(7) source for the program that `buildProgram` made. */
export function manPage(program: Command): string {
  const page = commandPage(program, 'en');
  const commands = commandSections(program, 'en').flatMap((section) => section.commands.flatMap(withSubcommands));
  return [
    `.TH HPCHA\\-TUI 1 "" "hpcha\\-tui ${version}" "User Commands"`,
    '.SH NAME',
    `hpcha\\-tui \\- ${roff(page.summary)}`,
    '.SH SYNOPSIS',
    roff(page.usage),
    '.SH DESCRIPTION',
    roff(page.description),
    '.SH OPTIONS',
    ...entryLines([...globalOptions(program, 'en'), ...page.options]),
    '.SH COMMANDS',
    ...commands.flatMap(commandLines),
    '.SH EXIT STATUS',
    `Each command lists its own exit codes. Errors use these: ${roff(exitCodeHelp.errors.en)}.`,
    '.SH FILES',
    '.TP',
    '.I ./my_multihead_cluster.yaml',
    'The configuration. If it does not exist, \\fI$XDG_CONFIG_HOME/hpcha\\fR and then \\fI/etc/hpcha\\fR are searched.',
    '',
  ].join('\n');
}

function commandLines(command: Command): readonly string[] {
  const page = commandPage(command, 'en');
  return [
    `.SS ${roff(page.usage)}`,
    roff(page.description),
    ...entryLines([...page.arguments, ...page.options]),
    '.PP',
    `Exit codes: ${roff(page.exitCodes)}.`,
    '.PP',
    '.nf',
    ...page.examples.map(roff),
    '.fi',
  ];
}

function entryLines(entries: readonly HelpEntry[]): readonly string[] {
  return entries.flatMap(({term, text}) => ['.TP', `\\fB${roff(term)}\\fR`, roff(text)]);
}

/** Escapes a line, so that roff reads nothing in it as a request or an escape sequence. */
function roff(text: string): string {
  const escaped = text.replaceAll('\\', '\\e').replaceAll('-', '\\-').replaceAll("'", '\\(aq');
  return /^[.']/.test(escaped) ? `\\&${escaped}` : escaped;
}
