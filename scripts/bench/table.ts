// Prints each measurement with its baseline and target. Missing a target by more than 10 % sets the exit code to 1.

type Row = {
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  readonly baseline?: number;
  /** The target: `times` is a multiple of the baseline, and `most` an absolute limit. Without either there is none. */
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

export function row({what, value, unit, baseline, times, most}: Row): void {
  const limit = times === undefined ? most : times * (baseline ?? Number.NaN);
  const isMissed = limit !== undefined && !(value <= 1.1 * limit);
  if (isMissed) process.exitCode = 1;
  const target = limit === undefined ? '' : `≤ ${times === undefined ? most : `${times} ×`}`;
  line(
    what,
    `${shown(value)} ${unit}`,
    baseline === undefined ? '' : shown(baseline),
    baseline ? `${(value / baseline).toFixed(2)} ×` : '',
    target,
    isMissed ? 'MISSED' : '',
  );
}

/** A measurement that fails counts as a missed target. The remaining ones still run. */
export async function measure(what: string, work: () => Promise<void>): Promise<void> {
  await work().catch((thrown: unknown) => {
    process.exitCode = 1;
    process.stdout.write(`${what}: not measured: ${String(thrown).slice(0, 2000)}\n`);
  });
}

export function quantile(values: readonly number[], at = 0.5): number {
  return values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * at))] ?? Number.NaN;
}

/**
 * Returns the median milliseconds of each function. They run interleaved after a warm-up, so load affects all alike.
 */
export async function measureInterleaved<Name extends string>(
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
