// Computes the terminal width of common text without the Unicode tables of string-width, which take 30 ms to load.

const known = /^[\x20-\x7e·×–•…›←-↓⏎─-▟▲▸○●✔✖가-힣]*$/;

/**
 * Colour codes have no width. Returns undefined if the text has any other character; string-width must then be used.
 */
export function commonWidth(text: string): number | undefined {
  const plain = text.replaceAll(/\x1b\[[\d;]*m/g, '');
  return known.test(plain) ? plain.length + (plain.match(/[가-힣]/g)?.length ?? 0) : undefined;
}
