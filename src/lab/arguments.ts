// The words after `lab`: which command, which lab, which flags; flags may stand before or after the command's own words.

import {HpchaError} from '../core/error.ts';
import type {Language} from '../core/message.ts';
import {labText} from '../text/help.ts';
import {SCENARIO_NAMES} from './chaos/scenarios.ts';
import {LIKES, type Like} from './foreign-cluster.ts';
import {DEFAULT_RELEASE, RELEASES, type Release} from './packages.ts';
import {parseTraits, TRAITS, type Trait} from './traits.ts';

export const COMMANDS = [
  'check',
  'up',
  'status',
  'config',
  'ssh',
  'poweroff',
  'poweron',
  'cut',
  'mend',
  'save',
  'restore',
  'chaos',
  'down',
  'list',
] as const;
export type Command = (typeof COMMANDS)[number];

export type ParsedCall = {
  readonly kind: 'call';
  readonly command: Command;
  readonly name: string;
  /** HOST, TAG, or HOST and the words of its command. */
  readonly words: readonly string[];
  readonly controllers?: number;
  readonly compute?: number;
  readonly release?: Release;
  readonly traits?: readonly Trait[];
  readonly format?: Format;
  readonly like?: Like;
  /** Every flag with a value, as it was given. */
  readonly values: ReadonlyMap<string, string>;
  readonly flags: ReadonlySet<Flag>;
};

const FLAGS = ['wipe', 'orderly', 'json', 'install-host-packages', 'dry-run'] as const;
export type Flag = (typeof FLAGS)[number];
const CHAOS_VALUES = ['seed', 'minutes', 'scenario', 'only', 'program'] as const;
const VALUES = [
  'name',
  'controllers',
  'compute',
  'release',
  'traits',
  'like',
  'format',
  'lang',
  ...CHAOS_VALUES,
] as const;
/** `legacy`: the file of the scripts that this program replaces. */
const FORMATS = ['legacy'] as const;
type Format = (typeof FORMATS)[number];

/** Which flags a command takes beside --name. */
const ALLOWED: Readonly<Record<Command, readonly string[]>> = {
  check: ['install-host-packages'],
  up: ['controllers', 'compute', 'release', 'traits', 'like', 'install-host-packages'],
  status: ['json'],
  config: ['format'],
  ssh: [],
  poweroff: [],
  poweron: [],
  cut: [],
  mend: [],
  save: ['orderly'],
  restore: [],
  chaos: [...CHAOS_VALUES, 'dry-run'],
  down: ['wipe'],
  list: ['json'],
};
const OPERAND: Readonly<Partial<Record<Command, string>>> = {
  ssh: 'HOST',
  poweroff: 'HOST',
  poweron: 'HOST',
  cut: 'HOST',
  mend: 'HOST',
  save: 'TAG',
  restore: 'TAG',
};

type Scan = {words: string[]; values: Map<string, string>; flags: Set<Flag>; help: boolean};

/** Parses; throws a usage error that names the word it does not understand. */
export function parseLabArguments(argv: readonly string[]): ParsedCall | {readonly kind: 'help'} {
  const scan = scanWords(argv);
  const [word, ...args] = scan.words;
  if (scan.help || word === undefined || word === 'help') return {kind: 'help'};
  const command = COMMANDS.find((one) => one === word);
  if (command === undefined) throw usage(`"${word}" is no lab command`);
  for (const flag of [...scan.values.keys(), ...scan.flags]) {
    if (flag !== 'name' && flag !== 'lang' && !ALLOWED[command].includes(flag))
      throw usage(`lab ${command} takes no --${flag}`);
  }
  assertOperands(command, args);
  return {
    kind: 'call',
    command,
    name: scan.values.get('name') ?? 'lab',
    words: args,
    ...numberOf('controllers', scan.values),
    ...numberOf('compute', scan.values),
    ...choicesOf(scan.values),
    values: scan.values,
    flags: scan.flags,
  };
}

function assertOperands(command: Command, args: readonly string[]): void {
  const operand = OPERAND[command];
  if (operand === undefined && args.length > 0) throw usage(`lab ${command} takes no word "${args[0]}"`);
  if (operand !== undefined && args.length === 0) throw usage(`lab ${command} needs a ${operand}`);
  const takesSeveral = command === 'ssh' || command === 'poweroff';
  if (operand !== undefined && args.length > 1 && !takesSeveral) throw usage(`lab ${command} takes one ${operand}`);
}

function scanWords(argv: readonly string[]): Scan {
  const scan: Scan = {words: [], values: new Map(), flags: new Set(), help: false};
  for (let i = 0; i < argv.length; i += 1) {
    // After `ssh HOST` everything from the first word that is no flag on belongs to the remote command, as with ssh itself.
    if (scan.words[0] === 'ssh' && scan.words.length === 2 && !/^--(name|help)\b/.test(argv[i] ?? '')) {
      const rest = argv.slice(i);
      scan.words.push(...(rest[0] === '--' ? rest.slice(1) : rest));
      break;
    }
    i += scanOne(argv, i, scan);
  }
  return scan;
}

/** Takes the word at `i`; returns how many more it has taken. */
function scanOne(argv: readonly string[], i: number, scan: Scan): number {
  const word = argv[i] ?? '';
  if (word === '--help' || word === '-h') scan.help = true;
  else if (!word.startsWith('-') || word === '-') scan.words.push(word);
  else {
    const [, key = '', inline] = /^--([a-z-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const flag = FLAGS.find((one) => one === key);
    if (flag !== undefined && inline === undefined) scan.flags.add(flag);
    else if (VALUES.some((one) => one === key)) {
      const value = inline ?? argv[i + 1];
      if (value === undefined) throw usage(`--${key} needs a value`);
      if (scan.values.has(key)) throw usage(`--${key} was given twice: it takes one value`);
      scan.values.set(key, value);
      return inline === undefined ? 1 : 0;
    } else throw usage(`"${word}" is no flag of the lab`);
  }
  return 0;
}

function numberOf<K extends 'controllers' | 'compute'>(
  key: K,
  values: ReadonlyMap<string, string>,
): {readonly [P in K]?: number} | Record<string, never> {
  const text = values.get(key);
  if (text === undefined) return {};
  if (!/^\d{1,3}$/.test(text)) throw usage(`--${key} ${text}: a number was expected`);
  const found: {[P in K]?: number} = {};
  found[key] = Number(text);
  return found;
}

function choicesOf(values: ReadonlyMap<string, string>): Pick<ParsedCall, 'release' | 'traits' | 'format' | 'like'> {
  const release = oneOf('release', RELEASES, values);
  const format = oneOf('format', FORMATS, values);
  const traits = values.get('traits');
  const like = oneOf('like', LIKES, values);
  return {
    ...(release && {release}),
    ...(format && {format}),
    ...(like && {like}),
    ...(traits !== undefined && {traits: parseTraits(traits)}),
  };
}

function oneOf<T extends string>(
  key: string,
  choices: readonly T[],
  values: ReadonlyMap<string, string>,
): T | undefined {
  const text = values.get(key);
  const found = choices.find((choice) => choice === text);
  if (text !== undefined && found === undefined)
    throw usage(`--${key} ${text}: one of ${choices.join(', ')} was expected`);
  return found;
}

function usage(what: string): HpchaError {
  return new HpchaError({code: 'usage', where: 'lab', what, hint: 'see: hpcha-tui lab --help'});
}

/** What `hpcha-tui lab --help` says. */
export function labHelp(language: Language): string {
  const traits = (Object.keys(TRAITS) as Trait[])
    .map((name) => `${' '.repeat(41)}${name.padEnd(11)} ${labText(language, `trait.${name}`)}`)
    .join('\n');
  const scenarios = SCENARIO_NAMES.map((name) => `${' '.repeat(41)}${name}`).join('\n');
  return labText(language, 'help', {releases: RELEASES.join(', '), release: DEFAULT_RELEASE, traits, scenarios});
}
