// Builds sbatch arguments, and parses the output options of a command line or a script.

import {WebRefusal} from '../app/web-refusal.ts';
import {maxScriptBytes, type SubmitOptions} from './job.ts';

export type SbatchOptions = {
  readonly output: string | null;
  readonly error: string | null;
  readonly array: string | null;
};

/** Options that do not consume the next argument (slurm_opt.c, 20.11 to 23.11). */
const flagOptions = new Set(
  (
    'contiguous help hold ignore-pbs no-requeue overcommit oversubscribe parsable quiet reboot requeue spread-job test-only usage ' +
    'use-min-nodes verbose version wait exclusive get-user-env nice no-kill propagate'
  ).split(' '),
);
const flagLetters = 'HOQVWhsvk';
const letters: Readonly<Record<string, keyof SbatchOptions>> = {o: 'output', e: 'error', a: 'array'};

/** Long options may be abbreviated as long as they are unambiguous (getopt_long(3)). */
function optionOf(name: string): keyof SbatchOptions | undefined {
  const names = ['output', 'error', 'array'] as const;
  return names.find((one) => name.length > 1 && one.startsWith(name));
}

/**
 * Parses the sbatch arguments up to the script name. A value with spaces looks like several arguments and ends the
 * parsing.
 */
export function sbatchOptions(args: readonly string[]): SbatchOptions {
  const found: Record<keyof SbatchOptions, string | null> = {output: null, error: null, array: null};
  const note = (option: keyof SbatchOptions | undefined, value: string | undefined): void => {
    if (option !== undefined) found[option] = value ?? null;
  };
  let at = 0;
  for (; at < args.length; at += 1) {
    const word = args[at] ?? '';
    if (!/^-(-.|[^-])/.test(word)) break;
    if (word.startsWith('--')) {
      const [name = '', ...value] = word.slice(2).split('=');
      if (value.length > 0) note(optionOf(name), value.join('='));
      else if (!flagOptions.has(name)) note(optionOf(name), args[++at]);
      continue;
    }
    const cluster = word.slice(1);
    const taking = [...cluster].findIndex((letter) => !flagLetters.includes(letter));
    if (taking < 0) continue;
    const attached = cluster.slice(taking + 1);
    note(letters[cluster.charAt(taking)], attached === '' ? args[++at] : attached);
  }
  return found;
}

/**
 * Parses the `#SBATCH` lines before the script's first command (sbatch(1)). Returns null for a heterogeneous job, whose
 * components each have their own options. It works line by line, because a single regular expression took hours on a 4
 * MB script.
 */
export function scriptOptions(script: string): SbatchOptions | null {
  const args: string[] = [];
  for (const line of script.split('\n')) {
    if (!line.startsWith('#SBATCH')) {
      if (/^\s*[^\s#]/.test(line)) break;
      continue;
    }
    const given = line.slice('#SBATCH'.length);
    if (/^\s*(?:het|pack)job(?:\s|$)/i.test(given)) return null;
    args.push(...argsOf(given));
  }
  return sbatchOptions(args);
}

/** Splits a line as sbatch does (opt.c, get_argument), handling quotes, backslashes and `#` comments. */
function argsOf(line: string): readonly string[] {
  const args: string[] = [];
  let word = '';
  let quote = '';
  for (let at = 0; at < line.length; at += 1) {
    const letter = line.charAt(at);
    if (letter === '\\') word += line.charAt(++at);
    else if (quote !== '') {
      if (letter === quote) quote = '';
      else word += letter;
    } else if (letter === '"' || letter === "'") quote = letter;
    else if (letter === '#') break;
    else if (!/\s/.test(letter)) word += letter;
    else if (word !== '') {
      args.push(word);
      word = '';
    }
  }
  return word === '' ? args : [...args, word];
}

/** An option and its sbatch flag. Each value has been validated, and is passed in the same argument as its flag. */
type Word = readonly [keyof SubmitOptions, string];

const words: readonly Word[] = [
  ['name', '--job-name'],
  ['partition', '--partition'],
  ['account', '--account'],
  ['qos', '--qos'],
  ['reservation', '--reservation'],
  ['nodes', '--nodes'],
  ['tasks', '--ntasks'],
  ['cpusPerTask', '--cpus-per-task'],
  ['memory', '--mem'],
  ['gpus', '--gpus'],
  ['timeLimit', '--time'],
  ['array', '--array'],
  ['dependency', '--dependency'],
  ['begin', '--begin'],
  ['licenses', '--licenses'],
  ['constraint', '--constraint'],
  ['comment', '--comment'],
  ['error', '--error'],
];

/**
 * Builds the sbatch arguments. The script is passed on stdin. The working directory defaults to the user's first root,
 * which exists on every controller. `--propagate=NONE` applies the nodes' resource limits instead of the helper unit's.
 */
export function submitArgs(options: SubmitOptions, script: string, defaultDir: string): readonly string[] {
  const given = words.flatMap(([key, option]) => {
    const value = options[key];
    return value === undefined ? [] : [`${option}=${value}`];
  });
  const own = scriptOptions(script);
  const error = options.error === undefined ? (own?.error ?? null) : null;
  const output = options.output ?? (own === null ? null : (own.output ?? defaultOutput(options, own, defaultDir)));
  return [
    '--parsable',
    '--propagate=NONE',
    ...given,
    ...(error === null ? [] : [`--error=${error}`]),
    ...(options.hold === true ? ['--hold'] : []),
    ...(options.exclusive === true ? ['--exclusive'] : []),
    `--chdir=${options.workDir ?? defaultDir}`,
    // The output path is always passed explicitly, so that the accounting records it for finished jobs.
    ...(output === null ? [] : [`--output=${output}`]),
  ];
}

function defaultOutput(options: SubmitOptions, own: SbatchOptions, defaultDir: string): string {
  const folder = (options.workDir ?? defaultDir).replace(/\/$/, '').replaceAll('%', '%%');
  return `${folder}/${(options.array ?? own.array) === null ? 'slurm-%j.out' : 'slurm-%A_%a.out'}`;
}

/** Throws `script-unfit` for a script that sbatch would reject with a less helpful message. */
export function checkScript(script: Buffer): string {
  const text = script.toString('utf8');
  if (script.length > maxScriptBytes || !/^#!\s*\/\S/.test(text) || script.includes(0)) {
    throw new WebRefusal('script-unfit', {limit: maxScriptBytes});
  }
  // With Windows line endings, the interpreter would not be found.
  return text.replaceAll('\r\n', '\n');
}

/** Extracts the ID from the output of `sbatch --parsable` (`123` or `123;cluster`), or returns null. */
export function submittedId(output: string): string | null {
  return /^([1-9]\d{0,9})(;[\w.-]+)?\s*$/.exec(output)?.[1] ?? null;
}
