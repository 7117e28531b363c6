// Divides the cases of a file among several shards (scripts/test/shards.ts).

/** `index` counts the cases from 0, and `part` is, for example, `2/3`. Without a part, all cases run. */
export function isInThisPart(index: number, part = process.env['HPCHA_TEST_PART'] ?? '1/1'): boolean {
  const [number, count] = part.split('/').map(Number);
  return index % count === number - 1;
}

export const casesOfThisPart = <Case>(cases: readonly Case[]) => cases.filter((_, index) => isInThisPart(index));
