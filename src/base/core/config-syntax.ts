// Removes comments and quotes when a line of a service's configuration file is parsed.

/** The line up to the first comment character that is neither quoted nor escaped with a backslash. */
export function withoutComment(line: string, commentCharacters: string, quotes = `"'`): string {
  let openQuote = '';
  for (let at = 0; at < line.length; at += 1) {
    const char = line.charAt(at);
    if (char === '\\') at += 1;
    else if (char === openQuote) openQuote = '';
    else if (openQuote === '' && quotes.includes(char)) openQuote = char;
    else if (openQuote === '' && commentCharacters.includes(char)) return line.slice(0, at);
  }
  return line;
}

export function unquoted(value: string): string {
  return /^(["']).*\1$/s.test(value) ? value.slice(1, -1) : value;
}
