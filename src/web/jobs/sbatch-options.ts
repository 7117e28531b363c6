// The options of sbatch: those of a submission, and what a command line or a script says about the output. Pure.

import {WebRefusal} from '../app/web-refusal.ts';
import {longestScriptBytes, type SubmitOptions} from './job.ts';

export type SbatchOptions = {
  readonly output: string | null;
  readonly error: string | null;
  readonly array: string | null;
};

/** Options that take no value in the next word (slurm_opt.c, 20.11 to 23.11). */
const alone = new Set(
  (
    'contiguous help hold ignore-pbs no-requeue overcommit oversubscribe parsable quiet reboot requeue spread-job test-only usage ' +
    'use-min-nodes verbose version wait exclusive get-user-env nice no-kill propagate'
  ).split(' '),
);
const aloneLetters = 'HOQVWhsvk';
const letters: Readonly<Record<string, keyof SbatchOptions>> = {o: 'output', e: 'error', a: 'array'};

/** Long names may be shortened as far as they are clear (getopt_long(3)). */
function optionOf(name: string): keyof SbatchOptions | undefined {
  const names = ['output', 'error', 'array'] as const;
  return names.find((one) => name.length > 1 && one.startsWith(name));
}

/**
 * Words after `sbatch`, up to the script's name: what follows are the script's own. A value with blanks cannot be told from several words and ends
 * the search.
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
      else if (!alone.has(name)) note(optionOf(name), args[++at]);
      continue;
    }
    const cluster = word.slice(1);
    const taking = [...cluster].findIndex((letter) => !aloneLetters.includes(letter));
    if (taking < 0) continue;
    const attached = cluster.slice(taking + 1);
    note(letters[cluster.charAt(taking)], attached === '' ? args[++at] : attached);
  }
  return found;
}

/**
 * Options of the script's `#SBATCH` lines, which end at its first command (sbatch(1)). null where the script is of a heterogeneous job: each of its
 * components has options of its own. Line by line: one pattern over a script of four megabytes kept its helper busy for hours.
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

/** As sbatch splits such a line (opt.c, get_argument): quotes, backslashes, and a remark from the first bare `#` on. */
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

// The words of sbatch for a submission. Pure; every value was checked by the schema and travels in one word with its option.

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
 * Words after `sbatch`; the script follows on its stdin. `workDir` is the user's first root where the request names none: it is the one
 * place that every controller has. Limits are those of the nodes (`--propagate=NONE`), not those of the helper's unit.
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
    // Said although the script says it, or it is sbatch's own default: so it stands in the accounting, and is found after the job has ended.
    ...(output === null ? [] : [`--output=${output}`]),
  ];
}

function defaultOutput(options: SubmitOptions, own: SbatchOptions, defaultDir: string): string {
  const folder = (options.workDir ?? defaultDir).replace(/\/$/, '').replaceAll('%', '%%');
  return `${folder}/${(options.array ?? own.array) === null ? 'slurm-%j.out' : 'slurm-%A_%a.out'}`;
}

/** Throws `script-unfit` before sbatch would: it says the same in a sentence for people. */
export function checkScript(script: Buffer): string {
  const text = script.toString('utf8');
  if (script.length > longestScriptBytes || !/^#!\s*\/\S/.test(text) || script.includes(0)) {
    throw new WebRefusal('script-unfit', {limit: longestScriptBytes});
  }
  // Editors of Windows end lines with two characters, and then no program of that name is found.
  return text.replaceAll('\r\n', '\n');
}

/** The id in what `sbatch --parsable` printed: `123` or `123;cluster`. null where it is none. */
export function submittedId(output: string): string | null {
  return /^([1-9]\d{0,9})(;[\w.-]+)?\s*$/.exec(output)?.[1] ?? null;
}
