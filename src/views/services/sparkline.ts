// Sparklines and bars, in Unicode and in ASCII.

import type {Style} from '../kit/style.ts';

/**
 * Exactly `width` symbols, with the newest on the right. The time before the first value is blank, and a missing
 * measurement has its own symbol. Values that share a symbol show their maximum, so that no peak is lost. `most` is the
 * value of the tallest symbol, and defaults to the largest value.
 */
export function sparkline(values: readonly (number | null)[], width: number, style: Style, maximum?: number): string {
  const {spark, gap} = style.glyphs;
  const bins = binned(values, width);
  const top = maximum ?? Math.max(0, ...bins.map((value) => value ?? 0));
  const signs = bins.map((value) => {
    if (value === null) return gap;
    const height = top <= 0 ? 0 : Math.ceil((Math.min(value, top) / top) * (spark.length - 1));
    return spark[Math.max(0, height)] ?? gap;
  });
  return signs.join('').padStart(width);
}

function binned(values: readonly (number | null)[], width: number): readonly (number | null)[] {
  const each = Math.ceil(values.length / Math.max(1, width));
  if (each <= 1) return values;
  // Bins are counted from the newest value, so that the last symbol always represents the present.
  const bins: (number | null)[] = [];
  for (let end = values.length; end > 0; end -= each) bins.unshift(largest(values.slice(Math.max(0, end - each), end)));
  return bins;
}

function largest(values: readonly (number | null)[]): number | null {
  const seen = values.filter((value) => value !== null);
  return seen.length === 0 ? null : Math.max(...seen);
}

/** Exactly `width` symbols, of which `share` (0 to 1) are filled. Any share above 0 fills at least one. */
export function bar(share: number, width: number, style: Style): string {
  const whole = Math.round(Math.min(1, Math.max(0, share)) * width);
  const filled = share > 0 ? Math.max(1, whole) : 0;
  return style.glyphs.full.repeat(filled) + style.glyphs.empty.repeat(width - filled);
}
