// Parses the options of an sbatch command line or of a job script.

/** The last value of each option, by its long name. An option without a value has null. */
export type SbatchOptions = ReadonlyMap<string, string | null>;

/** Options that do not consume the next argument (slurm_opt.c, 20.11 to 23.11). */
const flagOptions = new Set(
  (
    'contiguous help hold ignore-pbs no-requeue overcommit oversubscribe parsable quiet reboot requeue spread-job test-only usage ' +
    'use-min-nodes verbose version wait exclusive get-user-env nice no-kill propagate'
  ).split(' '),
);

const longNames = new Map(
  (
    'a:array A:account b:begin B:extra-node-info c:cpus-per-task C:constraint d:dependency D:chdir e:error F:nodefile G:gpus ' +
    'H:hold i:input J:job-name k:no-kill L:licenses m:distribution M:clusters n:ntasks N:nodes o:output O:overcommit ' +
    'p:partition q:qos Q:quiet s:oversubscribe S:core-spec t:time v:verbose w:nodelist W:wait x:exclude'
  )
    .split(' ')
    .map((pair) => [pair.charAt(0), pair.slice(2)]),
);

const knownNames = [...longNames.values(), ...flagOptions, 'mem', 'mem-per-cpu'];

/** Long options may be abbreviated as long as they are unambiguous (getopt_long(3)). */
function fullName(name: string): string {
  return knownNames.includes(name) ? name : (knownNames.find((known) => known.startsWith(name)) ?? name);
}

/** `rest` begins with the first argument that is no option, which is normally the script's name. */
export function parseSbatchArgs(args: readonly string[]): {
  readonly options: SbatchOptions;
  readonly rest: readonly string[];
} {
  const options = new Map<string, string | null>();
  let at = 0;
  for (; /^-(-.|[^-])/.test(args[at] ?? ''); at += 1) {
    const word = args[at] ?? '';
    if (word.startsWith('--')) {
      const [given = '', ...value] = word.slice(2).split('=');
      const name = fullName(given);
      options.set(name, value.length > 0 ? value.join('=') : flagOptions.has(name) ? null : (args[++at] ?? null));
      continue;
    }
    for (let index = 1; index < word.length; index += 1) {
      const name = longNames.get(word.charAt(index)) ?? word.charAt(index);
      options.set(name, flagOptions.has(name) ? null : word.slice(index + 1) || (args[++at] ?? null));
      if (!flagOptions.has(name)) break;
    }
  }
  return {options, rest: args.slice(at)};
}

/**
 * Parses the `#SBATCH` lines before the script's first command (sbatch(1)). Of a heterogeneous job, these are the
 * options of the first component. It works line by line, because a single regular expression took hours on a 4 MB
 * script.
 */
export function scriptOptions(script: string): {readonly options: SbatchOptions; readonly isHeterogeneous: boolean} {
  const args: string[] = [];
  let isHeterogeneous = false;
  for (const line of script.split('\n')) {
    isHeterogeneous = /^#SBATCH\s*(?:het|pack)job(?:\s|$)/i.test(line);
    if (isHeterogeneous || /^\s*[^\s#]/.test(line)) break;
    if (line.startsWith('#SBATCH')) args.push(...argsOf(line.slice('#SBATCH'.length)));
  }
  return {options: parseSbatchArgs(args).options, isHeterogeneous};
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
