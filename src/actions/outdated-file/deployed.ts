// Gives planning access to what the controllers of a configuration have deployed.

import type {DeployedFacts} from '../../base/core/facts/deployed.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import type {ControllerConfig} from '../../engine/config/schema.ts';

/** `leaving` lists the hosts that `node` removes, which the configuration therefore lacks on purpose. */
export type Comparison = Observed & {readonly leaving?: readonly HostName[]};

export type DeployedController = DeployedFacts & {readonly controller: ControllerConfig};

export function deployedControllers({snapshot, config}: Observed): readonly DeployedController[] {
  return config.nodes.controllers.flatMap((controller) => {
    const reading = snapshot.deployed?.[controller.hostname];
    return reading === undefined || 'unreadable' in reading ? [] : {...reading, controller};
  });
}

/** For hosts whose files say nothing about this cluster, such as one that is only now being added to it. */
export function ignoringDeployed(snapshot: Snapshot, hosts: readonly HostName[]): Snapshot {
  const others = Object.entries(snapshot.deployed ?? {}).filter(([host]) => !hosts.includes(host));
  return {...snapshot, deployed: Object.fromEntries(others)};
}
