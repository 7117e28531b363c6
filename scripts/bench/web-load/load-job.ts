// The JSON messages between the bench and the load generator.

/** A simulated user with its own session and address. `home` is set if it has a Unix account. */
export type Visitor = {
  readonly token: string;
  readonly from: string;
  readonly operator: boolean;
  readonly home: string | null;
};

/** The kinds of request. `readings` alternates between the status and the Prometheus metrics. */
export const loadKinds = ['me', 'jobs', 'files', 'readings', 'history'] as const;
export type LoadKind = (typeof loadKinds)[number];

export type LoadJob = {
  /** `https://ADDRESS`, or `http://ADDRESS:PORT` for a rehearsal. */
  readonly site: string;
  /** The Origin header that the site's pages would send. */
  readonly origin: string;
  readonly visitors: readonly Visitor[];
  readonly sockets: number;
  readonly kinds: readonly LoadKind[];
  readonly seconds: number;
  /** New connections a second while the load builds up. */
  readonly rampPerSecond: number;
};

export type Spread = {
  readonly count: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
};

export type LoadResult = {
  /** Milliseconds from a request's scheduled time to its last byte, by kind. `all` covers every kind. */
  readonly requests: Readonly<Record<string, Spread>>;
  /** The number of responses by kind and status, such as `jobs 200`. */
  readonly answers: Readonly<Record<string, number>>;
  readonly sockets: {
    readonly open: number;
    readonly closed: number;
    /** Milliseconds from connecting to the first snapshot. */
    readonly joined: Spread;
    /** Milliseconds from a judgement to its delta at a client, over all clients. */
    readonly deltas: Spread;
    readonly events: number;
    readonly bytes: number;
  };
  /** The generator's own event loop delay, which is included in the latencies above. */
  readonly loopDelay: Spread;
  readonly cpuSeconds: number;
};

/** Quantiles of milliseconds; zeros where nothing was measured. */
export function spreadOf(values: readonly number[]): Spread {
  const sorted = Float64Array.from(values).sort();
  const at = (q: number): number => sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))] ?? 0;
  return {count: sorted.length, p50: at(0.5), p95: at(0.95), p99: at(0.99), max: sorted.at(-1) ?? 0};
}
