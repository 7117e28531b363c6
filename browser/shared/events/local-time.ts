// The browser's time zone, for displaying times.

/** The UTC offset at that time, in minutes. */
export function localOffset(at: number): number {
  return -new Date(at).getTimezoneOffset();
}
