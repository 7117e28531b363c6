// The input of the `node` action, and the facts that its stages derive from it.

import {type HostName, majorityOf} from '../../base/core/service.ts';
import {isController, withoutHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {hostnames} from '../hostnames.ts';

export type MembershipInput = {
  /** Hosts to add. They are listed in the configuration, and not yet installed. */
  readonly added: readonly HostName[];
  /** Hosts to remove. They are still listed, except for a replaced controller, whose entry its successor has taken. */
  readonly removed: readonly HostName[];
};

export type MembershipChange = ActionContext<MembershipInput> & {
  /** The configuration as it will be afterwards, without the removed hosts. */
  readonly target: ClusterConfig;
  /**
   * A run adds at most one controller and removes at most one. A replacement under the same name only adds, and may
   * name several; this is then the first.
   */
  readonly addedController: HostName | undefined;
  readonly removedController: HostName | undefined;
  readonly changesControllers: boolean;
  readonly removedComputeNodes: readonly HostName[];
};

export function describeChange(context: ActionContext<MembershipInput>): MembershipChange {
  const {config, input} = context;
  const computeOnly = new Set(hostnames(config.nodes.compute_nodes.filter((node) => !isController(config, node))));
  const addedController = input.added.find((host) => !computeOnly.has(host));
  const removedController = input.removed.find((host) => !computeOnly.has(host));
  return {
    ...context,
    target: withoutHosts(config, input.removed),
    addedController,
    removedController,
    changesControllers: addedController !== undefined || removedController !== undefined,
    removedComputeNodes: input.removed.filter((host) => computeOnly.has(host)),
  };
}

/** Whether the hosts that are not being replaced are too few for a majority of `members`. */
export function leavesMinorityOf({input}: MembershipChange, members: readonly HostName[]): boolean {
  return members.filter((host) => !input.added.includes(host)).length < majorityOf(members.length);
}
