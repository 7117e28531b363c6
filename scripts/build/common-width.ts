// The width in terminal cells of the texts that nearly every screen is made of, without the tables of Unicode that take 30 ms to load.

const known = /^[\x20-\x7e·×–•…›←-↓⏎─-▟▲▸○●✔✖가-힣]*$/;

/** Colours take none. undefined: it has another character, and string-width has to tell. */
export function commonWidth(text: string): number | undefined {
  const plain = text.replaceAll(/\x1b\[[\d;]*m/g, '');
  return known.test(plain) ? plain.length + (plain.match(/[가-힣]/g)?.length ?? 0) : undefined;
}
