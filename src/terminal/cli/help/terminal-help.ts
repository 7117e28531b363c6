// Renders `--help` for a terminal of 80 columns.

import type {Command} from 'commander';
import type {Language} from '../../../base/core/message.ts';
import {exitCodeHelp, helpText} from '../../../base/text/help/layout.ts';
import {commandPath, publicSubcommands} from '../parser.ts';
import {commandPage, commandSections, globalOptions, type HelpEntry, isGroup} from './command-page.ts';

const pageWidth = 80;
/** Descriptions start in this column. It leaves room for the longest command name and the longest option. */
const textColumn = 27;

export function terminalHelp(command: Command, language: Language): string {
  const page = commandPage(command, language);
  const isProgram = command.parent === null;
  const listed = (commands: readonly Command[]): readonly string[] =>
    entryLines(commands.map((each) => ({term: each.name(), text: commandPage(each, language).summary})));
  const commandLists = isProgram
    ? commandSections(command, language).map(({title, commands}) => section(`${title}:`, listed(commands)))
    : [section(helpText(language, 'commands'), listed(publicSubcommands(command)))];
  const exitCodes = [page.exitCodes, exitCodeHelp.errors[language]].flatMap((codes) =>
    wrap(codes, pageWidth - 2, /(?<=,) /),
  );
  const helpCommand = `hpcha-tui help ${commandPath(command)}`.trim();
  const blocks = [
    [`${helpText(language, 'usage')} ${page.usage}`],
    wrap(page.description, pageWidth),
    ...commandLists,
    section(helpText(language, 'arguments'), entryLines(page.arguments)),
    section(helpText(language, isProgram ? 'consoleOptions' : 'options'), entryLines(page.options)),
    section(helpText(language, 'globalOptions'), entryLines(globalOptions(command, language))),
    section(helpText(language, 'examples'), indented(page.examples)),
    section(helpText(language, 'exitCodes'), isGroup(command) ? [] : indented(exitCodes)),
    command.commands.length === 0 ? [] : wrap(helpText(language, 'more', {command: helpCommand}), pageWidth),
  ];
  return `${blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`);
}

function entryLines(entries: readonly HelpEntry[]): readonly string[] {
  return entries.flatMap(({term, text}) =>
    wrap(text, pageWidth - textColumn).map(
      (line, index) => `${index === 0 ? `  ${term} ` : ''}`.padEnd(textColumn) + line,
    ),
  );
}

function wrap(text: string, width: number, breaks = / /): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(breaks)) {
    const last = lines.at(-1);
    if (last !== undefined && columns(`${last} ${word}`) <= width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Hangul syllables take two columns. The help has no other wide characters, so `string-width` need not be loaded. */
function columns(text: string): number {
  return text.length + (text.match(/[\uac00-\ud7a3]/g)?.length ?? 0);
}
