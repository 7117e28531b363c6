// The words after `lab`: which command, which lab, which flags; flags may stand before or after the command's own words.

import {HpchaError} from '../core/error.ts';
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
  readonly flags: ReadonlySet<Flag>;
};

const FLAGS = ['wipe', 'orderly', 'json', 'install-host-packages'] as const;
export type Flag = (typeof FLAGS)[number];
const VALUES = ['name', 'controllers', 'compute', 'release', 'traits', 'like', 'format'] as const;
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
  const [word, ...words] = scan.words;
  if (scan.help || word === undefined || word === 'help') return {kind: 'help'};
  const command = COMMANDS.find((one) => one === word);
  if (command === undefined) throw usage(`"${word}" is no lab command`);
  for (const flag of [...scan.values.keys(), ...scan.flags]) {
    if (flag !== 'name' && !ALLOWED[command].includes(flag)) throw usage(`lab ${command} takes no --${flag}`);
  }
  assertOperands(command, words);
  return {
    kind: 'call',
    command,
    name: scan.values.get('name') ?? 'lab',
    words,
    ...numberOf('controllers', scan.values),
    ...numberOf('compute', scan.values),
    ...choicesOf(scan.values),
    flags: scan.flags,
  };
}

function assertOperands(command: Command, words: readonly string[]): void {
  const operand = OPERAND[command];
  if (operand === undefined && words.length > 0) throw usage(`lab ${command} takes no word "${words[0]}"`);
  if (operand !== undefined && words.length === 0) throw usage(`lab ${command} needs a ${operand}`);
  if (operand !== undefined && words.length > 1 && command !== 'ssh')
    throw usage(`lab ${command} takes one ${operand}`);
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

// What `hpcha-tui lab --help` says.

const traits = Object.entries(TRAITS)
  .map(([name, {summary}]) => `  ${name.padEnd(11)} ${summary}`)
  .join('\n');

export const HELP = `Usage: hpcha-tui lab COMMAND [--name NAME]

Real controllers with their real services, in namespaces of this Linux machine. Needs root. The lab is called "lab" unless --name says otherwise.

  check [--install-host-packages]      whether this machine can run a lab, and what to install if not
  up [--controllers N] [--compute M]   boot it, making what is missing (3 controllers, 1 compute node)
     [--install-host-packages]         and install by apt-get what this machine lacks
     [--release R]                     which Debian: ${RELEASES.join(', ')} (${DEFAULT_RELEASE})
     [--like legacy|by-hand]           with a running cluster that others built, to try discover and adopt on
     [--traits ubuntu|T,T...]          machines that behave like an Ubuntu server, in all of these or in some:
${traits.replaceAll(/^/gm, ' '.repeat(39))}
  status [--json]                      every machine: power, cable, ssh
  config [--format legacy]             print the path of its my_multihead_cluster.yaml
                                       (legacy: the same cluster as a file of the earlier scripts)
  ssh HOST [COMMAND...]                log in as root, or run a command
  poweroff HOST                        power failure: the cable first, then PID 1
  poweron HOST                         boot it again from its own disk
  cut HOST | mend HOST                 pull its cable | plug it in again
  save TAG [--orderly]                 copy all disks; machines that run lose their power at the same moment and are booted again,
                                       so that a green cluster comes back green by itself (--orderly: they shut down instead,
                                       and after each restore the database cluster has to be started: hpcha-tui start)
  restore TAG                          put the disks of a save back and boot
  down [--wipe]                        shut down and remove it from this machine; disks are kept unless --wipe
  list [--json]                        the labs of this machine

Labs live in $HPCHA_LAB_DIR (default /var/lib/hpcha-lab). The Debian base and the packages there are shared and stay for the next lab;
without labs (lab list) that directory can be deleted.
Exit codes: 0 done, 1 failed (status: something is not as it should be), 64 usage, 65 unreadable state, 69 something missing,
75 locked, 77 refused, 130 cancelled; lab ssh passes the remote command's on.`;
