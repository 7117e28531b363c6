// The progress output of lab commands.

export type Progress = (line: string) => void;

/** Prefixes each line with the seconds since this call. `now` returns milliseconds. */
export function progressTo(write: (text: string) => void, now: () => number): Progress {
  const start = now();
  return (line) => write(`[${((now() - start) / 1000).toFixed(1).padStart(6)}s] ${line}\n`);
}
