// Builds longer stories from the snapshots of a recording.

/** Moves every number that looks like a time in milliseconds. */
export function shiftTimes(value, ms: number) {
  if (typeof value === 'number') return value > 1.7e12 && value < 1.9e12 ? value + ms : value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => shiftTimes(each, ms));
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, shiftTimes(each, ms)]));
}
