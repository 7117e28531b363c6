// Expands and compresses Slurm hostlist expressions such as `n[01-02],gpu1` (Slurm, src/common/hostlist.c).

/** Slurm's limit for one range (MAX_RANGE). Here it applies to the whole list. */
const maxHosts = 65_536;

/** `n[01-02,05],gpu1` → `n[01-02,05]`, `gpu1`. */
export function hostlistItems(list: string): readonly string[] {
  return list.match(/(?:\[[\d,-]*\]|[^,])+/g) ?? [];
}

/** The number of names, without expanding them and without the limit of `expandHostlist`. */
export function hostlistLength(list: string): number {
  const countIn = (ranges: string): number => ranges.split(',').reduce((sum, range) => sum + rangeLength(range), 0);
  return hostlistItems(list)
    .map((item) => [...item.matchAll(/\[([\d,-]*)\]/g)].reduce((count, [, ranges = '']) => count * countIn(ranges), 1))
    .reduce((sum, count) => sum + count, 0);
}

function rangeLength(range: string): number {
  const [from = '', to = from] = range.split('-');
  return Math.max(0, Number(to) - Number(from) + 1);
}

/** `n[01-02],gpu1` → n01, n02, gpu1. */
export function expandHostlist(list: string): readonly string[] {
  return hostlistItems(list)
    .flatMap((item) =>
      item.split(/\[([\d,-]*)\]/).reduce<readonly string[]>(
        (names, part, index) => {
          const ends = index % 2 === 0 ? [part] : part.split(',').flatMap(expandRange);
          return names.slice(0, Math.ceil(maxHosts / ends.length)).flatMap((name) => ends.map((end) => name + end));
        },
        [''],
      ),
    )
    .slice(0, maxHosts);
}

function expandRange(range: string): readonly string[] {
  const [from = ''] = range.split('-');
  const length = Math.min(maxHosts, rangeLength(range));
  return Array.from({length}, (_, index) => String(Number(from) + index).padStart(from.length, '0'));
}

/** n01, n02, gpu1 → `n[01-02],gpu1`. The order is preserved. */
export function compressHostlist(names: readonly string[]): string {
  const runs: {stem: string; first: string; last: string}[] = [];
  for (const name of names) {
    const [, stem = name, digits = ''] = /^(.*\D)(\d{1,9})$/.exec(name) ?? [];
    const run = runs.at(-1);
    if (
      run?.stem === stem &&
      run.last !== '' &&
      String(Number(run.last) + 1).padStart(run.first.length, '0') === digits
    )
      run.last = digits;
    else runs.push({stem, first: digits, last: digits});
  }
  return runs.map(({stem, first, last}) => (first === last ? stem + first : `${stem}[${first}-${last}]`)).join();
}
