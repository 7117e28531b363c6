// One write or request by a canary during a drill.

/** Jepsen's terms: `ok` was acknowledged, `fail` was certainly not applied, and `info` has an unknown outcome. */
export type AttemptResult = 'ok' | 'fail' | 'info';

/** Times are milliseconds since the start of the drill, on the Runner's monotonic clock. */
export type Attempt = {
  readonly stream: string;
  readonly seq: number;
  readonly from: number;
  readonly to: number;
  readonly result: AttemptResult;
  /** The kind of failure, such as refused, timeout, READONLY or 1047. */
  readonly why?: string;
};

export function attemptKey({stream, seq}: Pick<Attempt, 'stream' | 'seq'>): string {
  return `${stream}#${seq}`;
}
