// Reads a command line in the words of the replaced scripts, and says it in today's. What is today's spelling passes unchanged.

import type {Command} from 'commander';
import {HpchaError} from '../../core/error.ts';
import {mapText, type Text} from '../../core/message.ts';
import {type Meaning, type OldScript, type OldWord, oldScripts, oldValues, oldWords} from './aliases.ts';

export type TodaysLine = {
  readonly argv: readonly string[];
  /** What was accepted without an effect,  for stderr. */
  readonly notes: readonly Text[];
};

/** HpchaError `usage` or `refused` for an old line that is answered and not carried out; its hint is the line to type. */
export function translateLine(program: Command, argv: readonly string[]): TodaysLine {
  const {script, name, at} = scriptOf(program, argv);
  if (script === undefined) return new Line(program, commandOf(program, argv)).read(argv);
  const {means} = script;
  if ('answer' in means) throw answered(name, means, '');
  const args = 'becomes' in means ? means.becomes : [];
  const rest = argv.toSpliced(at, 1);
  const {argv: read, notes, command} = new Line(program, commandOf(program, args), name).read(rest);
  return {argv: command.length === 0 ? [...args, ...read] : read, notes};
}

/** How an exit code of today reads for the callers of the old script whose name stands on the line. Codes of signals stay. */
export function exitCodeFor(program: Command, argv: readonly string[], code: number): number {
  const exits = scriptOf(program, argv).script?.exits;
  if (exits === undefined || code === 0 || code >= 128) return code;
  return exits === 'always 0' ? 0 : 1;
}

type Named = {readonly script: OldScript | undefined; readonly name: string; readonly at: number};

/** The old script that is called, also by its path; `at`: where its name stands. */
function scriptOf(program: Command, argv: readonly string[]): Named {
  const at = argv.findIndex((word, index) => !word.startsWith('-') && !takesValue(argv[index - 1] ?? '', [program]));
  const name = argv[at]?.split('/').at(-1) ?? '';
  return {script: oldScripts.find(({names}) => names.includes(name)), name, at};
}

/** One pass over the words behind a command, with the names that the table knows it by. */
class Line {
  readonly #program: Command;
  readonly #command: Command;
  /** The old script first: its words may mean something else there. */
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
      lines.push(...(old === undefined ? this.#todays(word, flag, value, takesNext) : this.#meant(old, value ?? '')));
    }
    return {argv: [...this.#front, ...lines], notes: this.#notes, command: this.#front};
  }

  #find(flag: string, value: string | undefined): OldWord | undefined {
    const fits = ({word, value: wanted}: OldWord): boolean =>
      word === flag && (wanted === undefined || (value !== undefined && (wanted === true || wanted.includes(value))));
    return this.#names
      .map((name) => oldWords.find((old) => old.of.includes(name) && fits(old)))
      .find((old) => old !== undefined);
  }

  #meant({means}: OldWord, value: string): readonly string[] {
    if ('answer' in means) throw answered(this.#command.name(), means, value);
    if ('accepted' in means) {
      if (means.accepted !== null) this.#notes.push(means.accepted);
      return [];
    }
    this.#front.push(...(means.command ?? []).map((word) => filled(word, value)));
    return means.becomes.map((word) => filled(word, value));
  }

  /** A word that today's program reads itself, with its value in today's name; a file's name alone is the configuration. */
  #todays(word: string, flag: string, value: string | undefined, takesNext: boolean): readonly string[] {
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

/** `--flag=value` and `--flag value` alike; what follows a word is its value only if the word takes one. */
function split(word: string, next: string | undefined): {flag: string; value: string | undefined; inOne: boolean} {
  const equals = word.startsWith('--') ? word.indexOf('=') : -1;
  if (equals === -1) return {flag: word, value: next, inOne: false};
  return {flag: word.slice(0, equals), value: word.slice(equals + 1), inOne: true};
}

function filled(word: string, value: string): string {
  return word.replace('=', () => value);
}

function answered(where: string, {answer, type, refused}: Extract<Meaning, {answer: Text}>, value: string): HpchaError {
  return new HpchaError({
    code: refused ? 'refused' : 'usage',
    where,
    what: mapText(answer, (text) => filled(text, value)),
    hint: type,
  });
}

/** The command that the words lead to. */
function commandOf(program: Command, args: readonly string[]): Command {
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
