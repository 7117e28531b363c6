// The drill engine's dependencies. The Runner provides the connections and the permit. The Runner's process entry point
// provides status checks, planning and power control.

import type {Finding} from '../../../base/core/finding.ts';
import type {Incident} from '../../../base/core/incident.ts';
import type {Level} from '../../../base/core/level.ts';
import type {Text} from '../../../base/core/message.ts';
import type {Permit} from '../../../base/core/permit.ts';
import type {PlanResult} from '../../../base/core/plan.ts';
import type {RunEventBody} from '../../../base/core/run-event.ts';
import type {SecretValues} from '../../../base/core/secret.ts';
import type {HostName} from '../../../base/core/service.ts';
import type {Clock} from '../../../base/system/clock.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {HostConnection} from '../../transport/host.ts';

/** Powers a controller off and on. */
export type Power = {
  /** `onCut` is called at the moment when the controller disappears from the network. */
  off(host: HostName, onCut: () => void): Promise<void>;
  on(host: HostName): Promise<void>;
  /**
   * Powers the host on after the given time even if this process has died. Returns a function that cancels the timer.
   */
  arm(host: HostName, seconds: number): Promise<() => Promise<void>>;
};

export type ClusterStatus = {
  readonly level: Level;
  readonly findings: readonly Finding[];
  readonly incidents?: readonly Incident[];
};

/** These are injected, because the engine may not import probes, actions or the lab. */
export type DrillSupport = {
  readonly config: ClusterConfig;
  /** Runs all probes and evaluates them. */
  read(signal: AbortSignal): Promise<ClusterStatus>;
  /** null if this cluster's power cannot be controlled from this host. */
  readonly power: Power | null;
  /** The path of the single executable, or the reason why there is none. */
  program(): {readonly path: string} | {readonly path: null; readonly why: Text};
  /** Probes the cluster and plans another action, which will run under the drill's lock. */
  ask(action: string, signal: AbortSignal): Promise<PlanResult>;
};

export type DrillDeps = {
  readonly support: DrillSupport;
  readonly runId: string;
  readonly state: string;
  readonly cluster: string;
  readonly by: string;
  readonly reason: string | null;
  readonly step: string;
  readonly clock: Clock;
  readonly permit: Permit;
  readonly secrets: SecretValues;
  connection(host: HostName): HostConnection;
  emit(event: RunEventBody): void;
  readonly progress: (line: Text) => void;
  stopRequested(): Text | null;
  /** Executes a plan under this run's lock. Rejects if a step fails. */
  executePlan(answer: PlanResult, signal: AbortSignal): Promise<void>;
};
