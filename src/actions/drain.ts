// The interface through which each service describes how a controller leaves it for maintenance, and how it returns.

import type {Finding, FindingArgs, FindingCode} from '../base/core/finding.ts';
import type {FindingLevel} from '../base/core/level.ts';
import type {Stage, Step} from '../base/core/plan.ts';
import type {HostName, ServiceId} from '../base/core/service.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import type {ClusterConfig, ControllerConfig} from '../engine/config/schema.ts';

export type MakeFinding = <Code extends FindingCode>(
  service: ServiceId,
  code: Code,
  level: FindingLevel,
  ...params: FindingArgs<Code>
) => Finding;

/**
 * `abrupt`: the controller fails. `orderly`: it leaves step by step, so that its masters move while there is still a
 * majority.
 */
export type DrainKind = 'abrupt' | 'orderly';

/** How one controller leaves a service temporarily, and rejoins it. */
export type Drain = {
  /** What would happen to the service without that controller. */
  effects(
    snapshot: Snapshot,
    config: ClusterConfig,
    host: HostName,
    make: MakeFinding,
    drain: DrainKind,
  ): readonly Finding[];
  /** Whether a controller that does not run the service still counts towards its quorum. */
  hasVote?(controller: ControllerConfig, config: ClusterConfig): boolean;
  readonly leave?: DrainProcedure;
  readonly rejoin?: DrainProcedure;
};

type DrainProcedure = {
  readonly stages: readonly Stage[];
  steps(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[];
  /** Findings that are shown before the operator confirms the plan. A critical one refuses it. */
  notes?(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Finding[];
};
