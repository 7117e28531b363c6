// Translates a command line of the legacy scripts. A current command line passes through unchanged.

import type {Command} from 'commander';
import {HpchaError} from '../../../base/core/error.ts';
import {mapText, type Text} from '../../../base/core/message.ts';
import {type Meaning, type OldScript, type OldWord, oldScripts, oldValues, oldWords} from './aliases.ts';

export type TranslatedLine = {
  readonly argv: readonly string[];
  /** Notes about ignored options, for stderr. */
  readonly notes: readonly Text[];
};

/** Throws `usage` or `refused` for a legacy line that is no longer supported. The hint says what to do instead. */
export function translateLine(program: Command, argv: readonly string[]): TranslatedLine {
  const {script, name, at} = findScript(program, argv);
  if (script === undefined) return new LineTranslator(program, findCommand(program, argv)).read(argv);
  const {means} = script;
  if ('explanation' in means) throw unsupportedError(name, means, '');
  const args = 'becomes' in means ? means.becomes : [];
  const rest = argv.toSpliced(at, 1);
  const {argv: read, notes, command} = new LineTranslator(program, findCommand(program, args), name).read(rest);
  return {argv: command.length === 0 ? [...args, ...read] : read, notes};
}

/** Maps an exit code to what callers of the named legacy script expect. The codes of signals are kept. */
export function exitCodeFor(program: Command, argv: readonly string[], code: number): number {
  const exits = findScript(program, argv).script?.exits;
  if (exits === undefined || code === 0 || code >= 128) return code;
  return exits === 'always 0' ? 0 : 1;
}

type ScriptMatch = {readonly script: OldScript | undefined; readonly name: string; readonly at: number};

/** Finds the legacy script that the line names, with or without a path. `at` is the index of that argument. */
function findScript(program: Command, argv: readonly string[]): ScriptMatch {
  const at = argv.findIndex((word, index) => !word.startsWith('-') && !takesValue(argv[index - 1] ?? '', [program]));
  const name = argv[at]?.split('/').at(-1) ?? '';
  return {script: oldScripts.find(({names}) => names.includes(name)), name, at};
}

/** Translates the arguments of one command in a single pass. */
class LineTranslator {
  readonly #program: Command;
  readonly #command: Command;
  /** The names to look up in the table. The legacy script is first, because an option may mean something else there. */
  readonly #names: readonly string[];
  readonly #notes: Text[] = [];
  readonly #front: string[] = [];

  constructor(program: Command, command: Command, script?: string) {
    this.#program = program;
    this.#command = command;
    this.#names = [...(script === undefined ? [] : [script]), command.name()];
  }

  read(args: readonly string[]): {argv: readonly string[]; notes: readonly Text[]; command: readonly string[]} {
    const lines: string[] = [];
    for (let index = 0; index < args.length; index += 1) {
      const word = args[index] ?? '';
      if (word === '--') {
        lines.push(...args.slice(index));
        break;
      }
      const {flag, value, inOne} = split(word, args[index + 1]);
      const old = this.#find(flag, value);
      const takesNext = !inOne && (old === undefined ? this.#takesValue(flag) : old.value !== undefined);
      if (takesNext) index += 1;
      lines.push(
        ...(old === undefined
          ? this.#passThrough(word, flag, value, takesNext)
          : this.#translateLegacy(old, value ?? '')),
      );
    }
    return {argv: [...this.#front, ...lines], notes: this.#notes, command: this.#front};
  }

  #find(flag: string, value: string | undefined): OldWord | undefined {
    const matches = ({word, value: wanted}: OldWord): boolean =>
      word === flag && (wanted === undefined || (value !== undefined && (wanted === true || wanted.includes(value))));
    return this.#names
      .map((name) => oldWords.find((old) => old.of.includes(name) && matches(old)))
      .find((old) => old !== undefined);
  }

  #translateLegacy({means}: OldWord, value: string): readonly string[] {
    if ('explanation' in means) throw unsupportedError(this.#command.name(), means, value);
    if ('accepted' in means) {
      if (means.accepted !== null) this.#notes.push(means.accepted);
      return [];
    }
    this.#front.push(...(means.command ?? []).map((word) => withValue(word, value)));
    return means.becomes.map((word) => withValue(word, value));
  }

  /** Passes on a current argument, and translates a legacy value. A bare YAML file name becomes `--config FILE`. */
  #passThrough(word: string, flag: string, value: string | undefined, takesNext: boolean): readonly string[] {
    const named = value === undefined ? undefined : oldValues[this.#command.name()]?.[flag]?.[value];
    if (takesNext) return [word, ...(value === undefined ? [] : [named ?? value])];
    if (named !== undefined && word.startsWith(`${flag}=`)) return [`${flag}=${named}`];
    const isFile = !word.startsWith('-') && /\.ya?ml$/i.test(word) && this.#command.registeredArguments.length === 0;
    return isFile ? ['--config', word] : [word];
  }

  #takesValue(flag: string): boolean {
    return takesValue(flag, [this.#command, this.#program]);
  }
}

/** Handles both `--flag=value` and `--flag value`. The caller decides whether the next argument really is a value. */
function split(word: string, next: string | undefined): {flag: string; value: string | undefined; inOne: boolean} {
  const equals = word.startsWith('--') ? word.indexOf('=') : -1;
  if (equals === -1) return {flag: word, value: next, inOne: false};
  return {flag: word.slice(0, equals), value: word.slice(equals + 1), inOne: true};
}

function withValue(word: string, value: string): string {
  return word.replace('=', () => value);
}

function unsupportedError(
  where: string,
  {explanation, instead, refused}: Extract<Meaning, {explanation: Text}>,
  value: string,
): HpchaError {
  return new HpchaError({
    code: refused ? 'refused' : 'usage',
    where,
    what: mapText(explanation, (text) => withValue(text, value)),
    hint: instead,
  });
}

/** The command that the arguments name. */
function findCommand(program: Command, args: readonly string[]): Command {
  let command = program;
  for (const [index, word] of args.entries()) {
    if (word.startsWith('-') || takesValue(args[index - 1] ?? '', [command, program])) continue;
    const next = command.commands.find((one) => one.name() === word);
    if (next === undefined) break;
    command = next;
  }
  return command;
}

function takesValue(flag: string, commands: readonly Command[]): boolean {
  const option = commands.flatMap(({options}) => options).find(({long, short}) => long === flag || short === flag);
  return option !== undefined && !option.isBoolean();
}
