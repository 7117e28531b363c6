// Patterns with `*` and `?`, as ssh and option files have them.

/** Whether the whole text fits. Goes back to the last star only: a regular expression takes seconds for ten of them. */
export function matchesGlob(text: string, pattern: string): boolean {
  let [at, next, star, resume] = [0, 0, -1, 0];
  while (at < text.length) {
    if (pattern[next] === '*') [star, resume, next] = [next, at, next + 1];
    else if (pattern[next] === '?' || pattern[next] === text[at]) [at, next] = [at + 1, next + 1];
    else if (star < 0) return false;
    else [next, resume, at] = [star + 1, resume + 1, resume + 1];
  }
  return /^\**$/.test(pattern.slice(next));
}
