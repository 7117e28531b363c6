// Defines probes. A probe reads one controller or the whole cluster under its own timeout; judges evaluate the result.

import type {GlusterFacts} from '../base/core/facts/gluster.ts';
import type {Instant, Reading} from '../base/core/reading.ts';
import type {HostName, ServiceId} from '../base/core/service.ts';
import type {PerClusterFacts, PerClusterProbe, PerHostFacts, PerHostProbe, Snapshot} from '../base/core/snapshot.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../engine/config/schema.ts';
import type {HostReader} from '../engine/transport/host.ts';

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
  /** The time after which this read is cancelled. It can be less than the probe's own timeout. */
  readonly timeoutMs: number;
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
  isRepresentative?(value: PerClusterFacts[P]): boolean;
  read(
    reader: HostReader,
    context: ClusterProbeContext<P>,
    signal: AbortSignal,
  ): Promise<PerClusterFacts[P] | 'not-deployed'>;
};

export type ProbeDefinition =
  | {[P in PerHostProbe]: PerHostProbeDefinition<P>}[PerHostProbe]
  | {[P in PerClusterProbe]: PerClusterProbeDefinition<P>}[PerClusterProbe];
