// What a probe is: one question to a controller or to the cluster, read with a timeout of its own, judged purely elsewhere.

import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import {HpchaError, toHpchaError} from '../core/error.ts';
import type {GlusterFacts} from '../core/facts/services.ts';
import type {Instant, Reading} from '../core/reading.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import type {PerClusterFacts, PerClusterProbe, PerHostFacts, PerHostProbe, Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {HostReader} from '../transport/host.ts';

type ProbeTiming = {
  /** How often the console asks, in milliseconds; 0: only on demand. */
  readonly intervalMs: number;
  /**
   * The same while controllers tell of changes themselves. At most 20 s, so that the history still holds the reading before
   * (snapshot-history.ts); multiples of each other, because what is watched is asked at the same moments.
   */
  readonly watchedMs?: 5000 | 10_000 | 20_000;
  /** The whole read is given up after this; it then yields `lost`. */
  readonly timeoutMs: number;
};

/** Probes that also ask compute nodes. */
export type AnyHostProbe = 'reach' | 'survey' | 'inventory';

export type PerHostProbeDefinition<P extends PerHostProbe> = ProbeTiming & {
  readonly per: 'host';
  readonly id: P;
  readonly service: ServiceId;
  /**
   * The only impure line of a probe. Resolves to the facts, or to `not-deployed` where the service was never installed;
   * rejects with HpchaError for everything that is not an answer. Never returns an empty list for "could not ask".
   */
  read(
    reader: HostReader,
    context: {
      readonly config: ClusterConfig;
      readonly controller: P extends AnyHostProbe ? ControllerConfig | ComputeNodeConfig : ControllerConfig;
    },
    signal: AbortSignal,
  ): Promise<PerHostFacts[P] | 'not-deployed'>;
};

/** What the controllers say of their own part of Gluster, at about the same moment. */
export type OwnReports = Readonly<Record<HostName, Reading<GlusterFacts>>>;

export type ClusterProbeContext<P extends PerClusterProbe = PerClusterProbe> = {
  readonly config: ClusterConfig;
  readonly now: () => Instant;
  /** A question about the whole may be answered by what its parts say; that is then asked of nobody twice. */
  ownReports(): Promise<OwnReports>;
  /** What this question was last answered, for parts of it that need not be asked every time; null where it never was. */
  readonly before: PerClusterFacts[P] | null;
};

export type PerClusterProbeDefinition<P extends PerClusterProbe> = ProbeTiming & {
  readonly per: 'cluster';
  readonly id: P;
  readonly service: ServiceId;
  /** Controllers in the order in which to ask; the first that answers is the vantage (rotating on failure). */
  observers(snapshot: Snapshot, config: ClusterConfig): readonly string[];
  /** false: an answer from the edge of the cluster; another vantage is asked, and this one only kept for want of a better. */
  isWhole?(value: PerClusterFacts[P]): boolean;
  read(
    reader: HostReader,
    context: ClusterProbeContext<P>,
    signal: AbortSignal,
  ): Promise<PerClusterFacts[P] | 'not-deployed'>;
};

export type ProbeDefinition =
  | {[P in PerHostProbe]: PerHostProbeDefinition<P>}[PerHostProbe]
  | {[P in PerClusterProbe]: PerClusterProbeDefinition<P>}[PerClusterProbe];

// Runs one read under its own timeout and turns whatever happens into a Reading: silence becomes `lost`, never a value.

export type AttemptOptions = {
  readonly where: string;
  readonly timeoutMs: number;
  readonly now: () => Instant;
  /** Aborting it gives the read up; an HpchaError as its reason becomes the reading's error. */
  readonly signal: AbortSignal;
};

/** Never rejects, and never takes longer than its timeout: also a reader that ignores its signal is given up. */
export async function attempt<T>(
  read: (signal: AbortSignal) => Promise<T | 'not-deployed'>,
  options: AttemptOptions,
): Promise<Reading<T>> {
  const started = options.now();
  const limit = new AbortController();
  const givenUp = rejectionOf(limit.signal, options.where);
  const onAbort = (): void => limit.abort(options.signal.reason);
  if (options.signal.aborted) onAbort();
  options.signal.addEventListener('abort', onAbort, {once: true});
  const timer = setTimeout(() => limit.abort(timedOut(options)), options.timeoutMs);
  try {
    const value = await Promise.race([givenUp, read(limit.signal)]);
    const at = options.now();
    return value === 'not-deployed'
      ? {kind: 'none', why: 'not-deployed'}
      : {kind: 'seen', value: value as T, at, tookMs: at - started};
  } catch (thrown) {
    return lostReading(thrown, options);
  } finally {
    clearTimeout(timer);
    options.signal.removeEventListener('abort', onAbort);
    // Whatever still runs behind a given-up read is told to stop; after a finished one this tells nobody.
    limit.abort(timedOut(options));
  }
}

export function lostReading(
  thrown: unknown,
  options: Pick<AttemptOptions, 'where' | 'now'>,
): Extract<Reading<never>, {kind: 'lost'}> {
  const {code, what, hint} = toHpchaError(thrown, options.where);
  return {kind: 'lost', error: {code, what, ...(hint === undefined ? {} : {hint})}, at: options.now()};
}

function rejectionOf(signal: AbortSignal, where: string): Promise<never> {
  const promise = new Promise<never>((_resolve, reject) => {
    signal.addEventListener('abort', () => reject(reasonOf(signal, where)), {once: true});
  });
  // The race may be over before it rejects; then nobody listens, and that is right.
  promise.catch(() => undefined);
  return promise;
}

function reasonOf(signal: AbortSignal, where: string): HpchaError {
  const reason: unknown = signal.reason;
  if (reason instanceof Error && 'isHpchaError' in reason) return toHpchaError(reason, where);
  return new HpchaError({code: 'cancelled', where, what: t('the probe was cancelled')});
}

function timedOut(options: AttemptOptions): HpchaError {
  const what = t('no response within {seconds} s', {seconds: (options.timeoutMs / 1000).toFixed(1)});
  return new HpchaError({
    code: 'timeout',
    where: options.where,
    what,
    hint: t('if the SSH login is slow, increase --timeout'),
  });
}

// Waits a moment, or stops waiting as soon as nobody wants the answer any more.

/** Resolves after that many milliseconds; rejects with `cancelled` when the signal fires first. */
export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const cancelled = (): HpchaError =>
      new HpchaError({code: 'cancelled', where: 'probe', what: t('cancelled while waiting')});
    if (signal.aborted) return reject(cancelled());
    const onAbort = (): void => {
      clearTimeout(timer);
      reject(cancelled());
    };
    const timer = setTimeout(() => {
      signal.removeEventListener('abort', onAbort);
      resolve();
    }, milliseconds);
    signal.addEventListener('abort', onAbort, {once: true});
  });
}
