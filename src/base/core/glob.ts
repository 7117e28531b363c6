// Matches patterns with `*` and `?`, as used in SSH configuration and option files.

/**
 * Matches the whole text. It backtracks only to the last star, because a regular expression takes seconds for ten
 * stars.
 */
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
