// Defines probes. A probe reads one controller or the whole cluster under its own timeout; judges evaluate the result.

import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import {HpchaError, toHpchaError} from '../core/error.ts';
import type {GlusterFacts} from '../core/facts/services.ts';
import type {Instant, Reading} from '../core/reading.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import type {PerClusterFacts, PerClusterProbe, PerHostFacts, PerHostProbe, Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {HostReader} from '../transport/host.ts';

type ProbeTiming = {
  /** The console's polling interval in milliseconds. 0 means on demand only. */
  readonly intervalMs: number;
  /**
   * The polling interval while the controllers stream change events. It is at most 20 s, so that the history still
   * contains the previous reading (snapshot-history.ts). The values are multiples of each other, so that probes run at
   * the same moments.
   */
  readonly watchedMs?: 5000 | 10_000 | 20_000;
  /** After this time the read is cancelled and yields a `lost` reading. */
  readonly timeoutMs: number;
};

/** Probes that also run on compute nodes. */
export type AnyHostProbe = 'reach' | 'survey' | 'inventory';

export type PerHostProbeDefinition<P extends PerHostProbe> = ProbeTiming & {
  readonly per: 'host';
  readonly id: P;
  readonly service: ServiceId;
  /**
   * The only impure part of a probe. Resolves to the facts, or to `not-deployed` if the service was never installed.
   * Any failure rejects with HpchaError; it is never returned as an empty list.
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

/** Each controller's reading of its own part of Gluster, taken at about the same time. */
export type OwnReports = Readonly<Record<HostName, Reading<GlusterFacts>>>;

export type ClusterProbeContext<P extends PerClusterProbe = PerClusterProbe> = {
  readonly config: ClusterConfig;
  readonly now: () => Instant;
  /** Lets a cluster-wide probe reuse the per-host readings instead of querying the hosts again. */
  ownReports(): Promise<OwnReports>;
  /** The previous result of this probe, for parts that need not be read every time. Null before the first result. */
  readonly before: PerClusterFacts[P] | null;
};

export type PerClusterProbeDefinition<P extends PerClusterProbe> = ProbeTiming & {
  readonly per: 'cluster';
  readonly id: P;
  readonly service: ServiceId;
  /** Returns the controllers in the order in which to try them. The first that responds is the observer. */
  observers(snapshot: Snapshot, config: ClusterConfig): readonly string[];
  /**
   * Returns false for a result from an observer that may be partitioned from the cluster. The next observer is then
   * tried, and this result is kept only if there is no better one.
   */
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

export type AttemptOptions = {
  readonly where: string;
  readonly timeoutMs: number;
  readonly now: () => Instant;
  /** Aborting it cancels the read. If the abort reason is an HpchaError, it becomes the error of the reading. */
  readonly signal: AbortSignal;
};

/** Never rejects, and returns within the timeout even if `read` ignores its signal. */
export async function attempt<T>(
  read: (signal: AbortSignal) => Promise<T | 'not-deployed'>,
  options: AttemptOptions,
): Promise<Reading<T>> {
  const started = options.now();
  const limit = new AbortController();
  const aborted = rejectOnAbort(limit.signal, options.where);
  const onAbort = (): void => limit.abort(options.signal.reason);
  if (options.signal.aborted) onAbort();
  options.signal.addEventListener('abort', onAbort, {once: true});
  const timer = setTimeout(() => limit.abort(timeoutError(options)), options.timeoutMs);
  try {
    const value = await Promise.race([aborted, read(limit.signal)]);
    const at = options.now();
    return value === 'not-deployed'
      ? {kind: 'none', why: 'not-deployed'}
      : {kind: 'seen', value: value as T, at, tookMs: at - started};
  } catch (thrown) {
    return lostReading(thrown, options);
  } finally {
    clearTimeout(timer);
    options.signal.removeEventListener('abort', onAbort);
    // Cancel whatever is still running. After a completed read this has no effect.
    limit.abort(timeoutError(options));
  }
}

export function lostReading(
  thrown: unknown,
  options: Pick<AttemptOptions, 'where' | 'now'>,
): Extract<Reading<never>, {kind: 'lost'}> {
  const {code, what, hint} = toHpchaError(thrown, options.where);
  return {kind: 'lost', error: {code, what, ...(hint === undefined ? {} : {hint})}, at: options.now()};
}

function rejectOnAbort(signal: AbortSignal, where: string): Promise<never> {
  const promise = new Promise<never>((_resolve, reject) => {
    signal.addEventListener('abort', () => reject(abortReason(signal, where)), {once: true});
  });
  // The race may settle first, in which case nothing awaits this rejection.
  promise.catch(() => undefined);
  return promise;
}

function abortReason(signal: AbortSignal, where: string): HpchaError {
  const reason: unknown = signal.reason;
  if (reason instanceof Error && 'isHpchaError' in reason) return toHpchaError(reason, where);
  return new HpchaError({code: 'cancelled', where, what: t('the probe was cancelled')});
}

function timeoutError(options: AttemptOptions): HpchaError {
  const what = t('no response within {seconds} s', {seconds: (options.timeoutMs / 1000).toFixed(1)});
  return new HpchaError({
    code: 'timeout',
    where: options.where,
    what,
    hint: t('if the SSH login is slow, increase --timeout'),
  });
}

/** Resolves after the delay. Rejects with `cancelled` if the signal aborts first. */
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
