// Measures upload speed as a moving average over the last few seconds.

const windowMs = 5000;

/** Returns a function that takes the byte count and the time, and returns bytes per second (null at first). */
export function makeSpeed(): (bytes: number, now: number) => number | null {
  let marks: readonly {readonly bytes: number; readonly at: number}[] = [];
  return (bytes, now) => {
    marks = [...marks.filter(({at}) => now - at <= windowMs), {bytes, at: now}];
    const [first] = marks;
    if (first === undefined || now - first.at < 500) return null;
    return Math.max(0, ((bytes - first.bytes) * 1000) / (now - first.at));
  };
}
