// Parses the output options of an sbatch command line or of a job script.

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
