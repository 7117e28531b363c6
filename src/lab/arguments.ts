// Parses the arguments of `hpcha-tui lab`. Flags may come before or after the operands.

import {HpchaError} from '../base/core/error.ts';
import type {Language} from '../base/core/message.ts';
import {labText} from '../base/text/help/lab.ts';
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
  /** The operands: HOST, TAG, or HOST followed by the remote command. */
  readonly words: readonly string[];
  readonly controllers?: number;
  readonly compute?: number;
  readonly release?: Release;
  readonly traits?: readonly Trait[];
  readonly format?: Format;
  readonly like?: Like;
  /** Every flag that takes a value, unparsed. */
  readonly values: ReadonlyMap<string, string>;
  readonly flags: ReadonlySet<Flag>;
};

const FLAGS = ['wipe', 'orderly', 'json', 'install-host-packages', 'dry-run', 'rebooted'] as const;
export type Flag = (typeof FLAGS)[number];
const CHAOS_VALUES = ['seed', 'minutes', 'scenario', 'only', 'program'] as const;
const VALUES = [
  'name',
  'controllers',
  'compute',
  'release',
  'traits',
  'vm',
  'like',
  'format',
  'lang',
  ...CHAOS_VALUES,
] as const;
/** `legacy` is the configuration format of the shell scripts that this program replaces. */
const FORMATS = ['legacy'] as const;
type Format = (typeof FORMATS)[number];

/** The flags that each command accepts in addition to --name. */
const ALLOWED: Readonly<Record<Command, readonly string[]>> = {
  check: ['install-host-packages'],
  up: ['controllers', 'compute', 'release', 'traits', 'vm', 'like', 'install-host-packages'],
  status: ['json'],
  config: ['format'],
  ssh: [],
  poweroff: [],
  // Only programs/lab/watch-reboot.sh passes this flag.
  poweron: ['rebooted'],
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

/** Throws a usage error that names the invalid argument. */
export function parseLabArguments(argv: readonly string[]): ParsedCall | {readonly kind: 'help'} {
  const scan = scanWords(argv);
  const [word, ...args] = scan.words;
  if (scan.help || word === undefined || word === 'help') return {kind: 'help'};
  const command = COMMANDS.find((one) => one === word);
  if (command === undefined) throw usage(`unknown command "${word}"`);
  for (const flag of [...scan.values.keys(), ...scan.flags]) {
    if (flag !== 'name' && flag !== 'lang' && !ALLOWED[command].includes(flag))
      throw usage(`lab ${command} does not accept --${flag}`);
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
  if (operand === undefined && args.length > 0) throw usage(`lab ${command} does not accept the argument "${args[0]}"`);
  if (operand !== undefined && args.length === 0) throw usage(`lab ${command} needs a ${operand}`);
  const takesSeveral = command === 'ssh' || command === 'poweroff';
  if (operand !== undefined && args.length > 1 && !takesSeveral) throw usage(`lab ${command} takes one ${operand}`);
}

function scanWords(argv: readonly string[]): Scan {
  const scan: Scan = {words: [], values: new Map(), flags: new Set(), help: false};
  for (let i = 0; i < argv.length; i += 1) {
    // As with ssh, the remote command starts at the first argument after `ssh HOST` that is not one of our flags.
    if (scan.words[0] === 'ssh' && scan.words.length === 2 && !/^--(name|help)\b/.test(argv[i] ?? '')) {
      const rest = argv.slice(i);
      scan.words.push(...(rest[0] === '--' ? rest.slice(1) : rest));
      break;
    }
    i += scanOne(argv, i, scan);
  }
  return scan;
}

/** Consumes the argument at `i` and returns how many further arguments it consumed. */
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
      if (scan.values.has(key)) throw usage(`--${key} was given more than once`);
      scan.values.set(key, value);
      return inline === undefined ? 1 : 0;
    } else throw usage(`unknown option "${word}"`);
  }
  return 0;
}

function numberOf<K extends 'controllers' | 'compute'>(
  key: K,
  values: ReadonlyMap<string, string>,
): {readonly [P in K]?: number} | Record<string, never> {
  const text = values.get(key);
  if (text === undefined) return {};
  if (!/^\d{1,3}$/.test(text)) throw usage(`--${key} ${text}: expected a number`);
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
  if (text !== undefined && found === undefined) throw usage(`--${key} ${text}: expected one of ${choices.join(', ')}`);
  return found;
}

function usage(what: string): HpchaError {
  return new HpchaError({code: 'usage', where: 'lab', what, hint: 'see: hpcha-tui lab --help'});
}

/** The text of `hpcha-tui lab --help`. */
export function labHelp(language: Language): string {
  const traits = (Object.keys(TRAITS) as Trait[])
    .map((name) => `${' '.repeat(41)}${name.padEnd(12)} ${labText(language, `trait.${name}`)}`)
    .join('\n');
  const scenarios = SCENARIO_NAMES.map((name) => `${' '.repeat(41)}${name}`).join('\n');
  return labText(language, 'help', {releases: RELEASES.join(', '), release: DEFAULT_RELEASE, traits, scenarios});
}
