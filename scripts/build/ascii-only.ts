// Escapes all non-ASCII characters. A single one, even in a comment, makes V8 store the source with two bytes per
// character.

/**
 * esbuild escapes strings, but not comments and regular expressions. An escape means the same in all of them. Only a
 * `String.raw` template would differ, and none of ours contains a non-ASCII character.
 */
export function asciiOnly(program: string): string {
  return program.replace(/[^\x00-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
