// Pings the other controllers in each network, because a cluster with several networks can lose one of them unnoticed.

import type {NetworkPathFacts} from '../../base/core/facts/host.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {addressesByRole, hasSeveralNetworks} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {peerPingCommand} from './commands.ts';

export function networkPingCommands(config: ClusterConfig): readonly ReadCommand[] {
  if (!hasSeveralNetworks(config)) return [];
  return config.nodes.controllers.flatMap(addressesByRole).map(({address}) => networkPingCommand(address));
}

/** Without a route, as on an interface that is down, ping exits with 2. */
function networkPingCommand(address: string): ReadCommand {
  return {...peerPingCommand(address), name: `network-ping:${address}`, acceptedExitCodes: [0, 1, 2]};
}

/** A ping that could not be run is left out. */
export async function readNetworkPaths(
  reader: HostReader,
  {config, controller}: {readonly config: ClusterConfig; readonly controller: ControllerConfig},
  signal: AbortSignal,
): Promise<readonly NetworkPathFacts[]> {
  if (!hasSeveralNetworks(config)) return [];
  const ownNetworks = addressesByRole(controller).map(({network}) => network);
  const targets = config.nodes.controllers
    .filter(({hostname}) => hostname !== controller.hostname)
    .flatMap((peer) => addressesByRole(peer).map((each) => ({...each, peer: peer.hostname})))
    .filter(({network}) => ownNetworks.includes(network));
  const paths = await Promise.all(
    targets.map(async ({peer, network, address}) => {
      const [result] = await reader.readAll([networkPingCommand(address)], signal);
      return result?.kind === 'output' ? {peer, network, responds: result.output.exitCode === 0} : [];
    }),
  );
  return paths.flat();
}
