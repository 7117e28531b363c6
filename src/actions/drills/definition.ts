// The shape of an entry in the drill catalogue.

import type {CanaryRoute, DrillClass, DrillSpec, Injection, Predictions} from '../../base/core/drill/drill.ts';
import type {Phrase} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Fault} from './faults.ts';
import type {Roles} from './roles.ts';

export type DrillContext = {
  readonly config: ClusterConfig;
  readonly snapshot: Snapshot;
  readonly roles: Roles;
  readonly target: HostName;
};

/** The controller that a drill targets: the one with a role, or (`bystander`) any that does not hold the VIP. */
export type DrillTarget = keyof Roles | 'bystander';

export type DrillDefinition = {
  readonly id: string;
  readonly class: DrillClass;
  readonly title: Phrase;
  readonly target: DrillTarget;
  /** The fault on the target. If this and `injections` are absent, the target is powered off. */
  readonly fault?: (context: DrillContext) => Fault;
  readonly injections?: (context: DrillContext) => {
    readonly injections: readonly Injection[];
    readonly restore: string;
  };
  readonly predict: (context: DrillContext) => Predictions;
  /** The minimum duration of the fault in seconds. A longer predicted downtime extends it. */
  readonly lasts?: number;
  readonly extra?: Partial<Pick<DrillSpec, 'recover' | 'mustSee' | 'mustRefuse' | 'aims'>>;
  /**
   * Canaries that would interfere with the drill. For example, an open file prevents the volume from being unmounted.
   */
  readonly without?: readonly CanaryRoute['kind'][];
};
