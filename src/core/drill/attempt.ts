// One write or request by a canary during a drill.

export type AttemptResult = 'ok' | 'fail' | 'info';

/** Times in milliseconds on the console's monotonic clock, 0 at the drill's begin. */
export type Attempt = {
  readonly stream: string;
  readonly seq: number;
  readonly from: number;
  readonly to: number;
  readonly result: AttemptResult;
  /** Kind of failure: refused, timeout, READONLY, 1047 … */
  readonly why?: string;
};

export function keyOf({stream, seq}: Pick<Attempt, 'stream' | 'seq'>): string {
  return `${stream}#${seq}`;
}
