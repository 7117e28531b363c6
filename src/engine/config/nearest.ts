// Suggests the valid name that a mistyped one was probably meant to be.

/**
 * Returns undefined unless the match is convincing, because a wrong suggestion is worse than none. A match is a small
 * typing mistake, the unambiguous beginning of a name (`ip` for `ip_address`), or a name with a redundant prefix
 * (`smtp_user` for `user`).
 */
export function nearestWord(word: string, known: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  const closest = known
    .filter((name) => isTypingMistake(typed, name.toLowerCase()))
    .toSorted((a, b) => editDistance(typed, a.toLowerCase()) - editDistance(typed, b.toLowerCase()));
  const completions = known.filter((name) => typed.length >= 2 && name.toLowerCase().startsWith(typed));
  const onlyCompletion = completions.length === 1 ? completions[0] : undefined;
  return closest[0] ?? onlyCompletion ?? known.find((name) => typed.endsWith(`_${name.toLowerCase()}`));
}

/** Names of this length or longer may contain two mistakes. */
const longName = 8;

/** Another first letter usually makes another word: `gpus` is not a mistyped `cpus`. */
function isTypingMistake(typed: string, name: string): boolean {
  const allowedMistakes = typed.length >= longName ? 2 : 1;
  return typed[0] === name[0] && editDistance(typed, name) <= allowedMistakes;
}

/** Parts of a variable name that say what kind of secret it holds, rather than whose secret it is. */
const kindsOfSecret = /^(PASSWORD|PASSWD|PASS|PWD|PW|SECRET|KEY|TOKEN)$/;

/**
 * Suggests a defined variable that belongs to the same program or account. REDIS_PASS matches REDIS_PASSWORD.
 * GRAFANA_PASSWORD does not, although it shares more letters, because it would give Redis another program's password.
 */
export function nearestVariable(name: string, defined: readonly string[]): string | undefined {
  const owner = variableOwner(name);
  const sameOwner = defined.filter((other) => {
    const distance = editDistance(owner, variableOwner(other));
    return (owner !== '' && distance <= (owner.length < 5 ? 0 : 1)) || editDistance(name, other) <= 1;
  });
  return nearestWord(name, sameOwner) ?? sameOwner[0];
}

function variableOwner(name: string): string {
  return name
    .toUpperCase()
    .split('_')
    .filter((word) => !kindsOfSecret.test(word))
    .join('_');
}

/** The number of inserted, deleted, replaced and swapped characters (optimal string alignment distance). */
function editDistance(a: string, b: string): number {
  let beforePrevious: readonly number[] = [];
  let previous = Array.from({length: b.length + 1}, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const current = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = (previous[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swapped = isSwap ? (beforePrevious[j - 2] ?? 0) + 1 : replaced;
      current.push(Math.min(replaced, swapped, (previous[j] ?? 0) + 1, (current[j - 1] ?? 0) + 1));
    }
    beforePrevious = previous;
    previous = current;
  }
  return previous[b.length] ?? 0;
}
