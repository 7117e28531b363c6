// The interface through which each service describes how a controller leaves it for maintenance, and how it returns.

import type {ClusterConfig} from '../config/schema.ts';
import type {Finding, FindingArgs, FindingCode, FindingLevel} from '../core/finding.ts';
import type {Stage, Step} from '../core/plan.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';

export type Make = <Code extends FindingCode>(
  service: ServiceId,
  code: Code,
  level: FindingLevel,
  ...params: FindingArgs<Code>
) => Finding;

/** `abrupt`: it fails; `orderly`: it is taken out step by step, so that its masters are moved while a majority still decides. */
export type DrainKind = 'abrupt' | 'orderly';

/** How one controller leaves a service for a while, and comes back. */
export type Drain = {
  /** What its parting would do to the service. */
  effects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make, drain: DrainKind): readonly Finding[];
  readonly out?: DrainWay;
  readonly back?: DrainWay;
};

type DrainWay = {
  readonly stages: readonly Stage[];
  steps(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[];
  /** Said before anybody confirms. */
  notes?(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Finding[];
};
