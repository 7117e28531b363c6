// The table of the bench: each figure beside its floor and its aim. An aim that is missed by more than a tenth makes the exit code 1.

type Row = {
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  readonly floor?: number;
  /** `times`: of the floor; `most`: in the unit. Neither: only told. */
  readonly times?: number;
  readonly most?: number;
};

const shown = (value: number): string => value.toFixed(value < 20 && !Number.isInteger(value) ? 1 : 0);

export function line(what: string, ...cells: readonly string[]): void {
  process.stdout.write(
    `${what.padEnd(44)}${cells
      .map((cell) => cell.padStart(11))
      .join('')
      .trimEnd()}\n`,
  );
}

export function row({what, value, unit, floor, times, most}: Row): void {
  const limit = times === undefined ? most : times * (floor ?? Number.NaN);
  const isMissed = limit !== undefined && !(value <= 1.1 * limit);
  if (isMissed) process.exitCode = 1;
  const aim = limit === undefined ? '' : `≤ ${times === undefined ? most : `${times} ×`}`;
  line(
    what,
    `${shown(value)} ${unit}`,
    floor === undefined ? '' : shown(floor),
    floor ? `${(value / floor).toFixed(2)} ×` : '',
    aim,
    isMissed ? 'MISSED' : '',
  );
}

/** What cannot be measured counts as missed, and the rest is measured all the same. */
export async function measure(what: string, work: () => Promise<void>): Promise<void> {
  await work().catch((thrown: unknown) => {
    process.exitCode = 1;
    process.stdout.write(`${what}: not measured: ${String(thrown).slice(0, 2000)}\n`);
  });
}

export function quantile(values: readonly number[], at = 0.5): number {
  return values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * at))] ?? Number.NaN;
}

/** Median milliseconds of each, taken in turns after one round of warming up: a load that comes and goes meets all alike. */
export async function inTurns<Name extends string>(
  rounds: number,
  works: Readonly<Record<Name, () => Promise<unknown>>>,
): Promise<(name: Name) => number> {
  const times = new Map<string, readonly number[]>();
  for (let round = 0; round <= rounds; round += 1)
    for (const name in works) {
      const since = performance.now();
      await works[name]();
      if (round > 0) times.set(name, [...(times.get(name) ?? []), performance.now() - since]);
    }
  return (name) => quantile(times.get(name) ?? []);
}
