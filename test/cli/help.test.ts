// The help is complete in both languages, its examples are accepted by the real parser, and wrong input lists what is
// valid.

import type {Command} from 'commander';
import {describe, expect, it} from 'vitest';
import {manualPage} from '../../scripts/package/command-table.ts';
import {languages} from '../../src/base/core/message.ts';
import {formOf} from '../../src/base/text/action-forms.ts';
import {commandHelp} from '../../src/base/text/help/commands.ts';
import {commandGroups} from '../../src/base/text/help/layout.ts';
import {parseLabArguments} from '../../src/lab/arguments.ts';
import {inputOf} from '../../src/terminal/cli/action-commands.ts';
import {splitWords} from '../../src/terminal/cli/console/command-line.ts';
import {
  commandPage,
  commandSections,
  globalOptions,
  withSubcommands,
} from '../../src/terminal/cli/help/command-page.ts';
import {nextWords} from '../../src/terminal/cli/next-words.ts';
import {readOptions} from '../../src/terminal/cli/options.ts';
import {commandPath, publicSubcommands} from '../../src/terminal/cli/parser.ts';
import {buildProgram, runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

const newProgram = (): Command => buildProgram(fakeIo(), () => undefined);
const program = newProgram();
const publicCommands = withSubcommands(program);
const internalNames = ['serve', 'helper', 'administrator', 'web-round-trip', 'send-test-alert'];
const allCommands = [...publicCommands, ...program.commands.filter((each) => internalNames.includes(each.name()))];

async function run(line: string): Promise<{readonly code: number; readonly out: string; readonly err: string}> {
  const io = fakeIo();
  const code = await runProgram(splitWords(line), io);
  return {code, out: io.out(), err: io.err()};
}

/** Parses a line with all checks of the real program, and stops just before the command would run. */
function parsedCommand(args: readonly string[]): Command {
  const stop = new Error('parsed');
  const parser = newProgram();
  let found = parser;
  parser.hook('preAction', (_program, command) => {
    found = command;
    throw stop;
  });
  expect(() => parser.parse([...args], {from: 'user'})).toThrow(stop);
  return found;
}

describe('the help texts', () => {
  it.each(languages)('describe every command, argument and option in %s', (language) => {
    const script = language === 'ko' ? /[가-힣]/ : /[a-z]/;
    const undescribed = allCommands.flatMap((command) => {
      const page = commandPage(command, language);
      const entries = [
        ...[page.summary, page.description].map((text) => ({term: 'summary', text})),
        ...page.arguments,
        ...page.options,
        ...globalOptions(command, language),
      ];
      return entries.filter(({text}) => !script.test(text)).map(({term}) => `${page.name} ${term}`);
    });
    expect(undescribed).toEqual([]);
  });

  it('describe no command, argument or option that does not exist', () => {
    const unknown = Object.entries(commandHelp).flatMap(([path, {inputs = {}, required = []}]) => {
      const command = allCommands.find((each) => commandPath(each) === path);
      if (command === undefined) return [path];
      const names = [
        ...command.options.map(({long}) => long),
        ...command.registeredArguments.map((each) => each.name()),
      ];
      return [...Object.keys(inputs), ...required].filter((name) => !names.includes(name));
    });
    expect(unknown).toEqual([]);
  });

  it('put every public command in exactly one group', () => {
    const names = publicSubcommands(program).map((command) => command.name());
    expect(commandGroups.flatMap(({commands}) => commands).toSorted()).toEqual(names.toSorted());
  });

  it.each(languages)('fit each summary on one line of the command list in %s', async (language) => {
    const {out} = await run(`--help --lang ${language}`);
    for (const command of commandSections(program, language).flatMap(({commands}) => commands))
      expect(out).toContain(` ${commandPage(command, language).summary}\n`);
  });

  it('are in the man page', () => {
    expect(manualPage()).toContain('.SS hpcha\\-tui node add <hosts> [options]');
  });
});

describe('the examples', () => {
  it('exist for every public command', () => {
    expect(publicCommands.filter((each) => commandPage(each, 'en').examples.length === 0).map(commandPath)).toEqual([]);
  });

  const examples = Object.entries(commandHelp).flatMap(([path, help]) =>
    (help.examples ?? []).map((line) => [line, path]),
  );
  it.each(examples)('%s is accepted by the parser', (line = '', path = '') => {
    const args = splitWords(line.split(' > ')[0] ?? '');
    if (path === 'lab') {
      expect(() => parseLabArguments(args.slice(1))).not.toThrow();
      return;
    }
    const command = parsedCommand(args);
    if (path !== '') expect(commandPath(command)).toBe(path);
    const form = formOf(path);
    if (form !== undefined && form.command !== 'own') expect(() => inputOf(form, readOptions(command))).not.toThrow();
  });
});

describe('--help', () => {
  it('groups the commands by task and omits the internal ones', async () => {
    const {code, out} = await run('--help');
    expect(code).toBe(0);
    expect(out).toMatch(/^Backup and restore:\n {2}backup .*\n {2}restore /m);
    for (const name of internalNames) expect(out).not.toContain(`\n  ${name} `);
  });

  it.each(internalNames)('still explains the internal command %s', async (name) => {
    expect(await run(`${name} --help`)).toMatchObject({code: 0, out: expect.stringContaining('Internal: ')});
  });

  it('marks required options and shows the global ones', async () => {
    const {out} = await run('silence --help');
    expect(out).toMatch(/^Usage: hpcha-tui silence --hours <n> \[options\]/);
    expect(out).toMatch(/--hours <n> .*\(required\)/);
    expect(out).toMatch(/Global options:\n {2}--config <file>/);
    expect(out).not.toContain('(default: [])');
  });

  it.each(['', 'status', 'node add', 'lab'])('prints the same as "help %s"', async (path) => {
    expect(await run(`help ${path}`)).toEqual(await run(`${path} --help`));
  });

  it('goes to stderr with exit code 64 if a subcommand is missing', async () => {
    expect(await run('runs')).toEqual({code: 64, out: '', err: (await run('runs help')).out});
  });

  it('completes command names after help', () => {
    expect(nextWords(program, ['help', 'node'], '', {controllers: [], nodes: []})).toEqual([
      'add',
      'replace',
      'remove',
    ]);
  });
});

describe('wrong input', () => {
  it.each([
    ['statsu', /unknown command 'statsu'; did you mean status\?\n {2}do: valid commands: acknowledge, .*upgrade/],
    ['deploy --yes', /unknown command 'deploy'; did you mean setup\?/],
    ['rollback', /did you mean undo, restore\?/],
    ['helpr', /did you mean help\?/],
    ['frobnicate', /'frobnicate'\n {2}do: valid commands: /],
    ['help nope', /unknown command 'nope'/],
    ['node drop x', /^error: node: unknown command 'drop'\n {2}do: valid commands: add, remove, replace /],
    ['status --jsno', /^error: status: unknown option '--jsno'; did you mean --json\?\n {2}do: valid options: --all, /],
    ['status --password=secret', /unknown option '--password'\n/],
    ['discover', /^error: discover: missing required argument 'host'\n {2}do: usage: hpcha-tui discover <host> /],
    ['bundle', /missing required option: --release\n {2}do: valid values: .*Debian/],
    ['slurm-job', /--job is required: job IDs, separated by commas; --mode is required/],
    ['start --phase 9', /the phase must be a number from 0 to 7\n {2}do: hpcha-tui help start lists the phases/],
  ])('%s is a usage error that says what is valid', async (line, expected) => {
    expect(await run(line)).toEqual({code: 64, out: '', err: expect.stringMatching(expected)});
  });

  it('is reported as JSON with --json', async () => {
    const {out} = await run('status --json --nope');
    expect(JSON.parse(out)).toMatchObject({exitCode: 64, error: {code: 'usage', where: 'status'}});
  });
});
