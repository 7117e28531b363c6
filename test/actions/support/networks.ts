// A cluster with a management, a storage and a public network, and a VIP in the first and the last.

import {configOf} from './cluster.ts';

export function withThreeNetworks(change = undefined, network = {}) {
  const nodes = {
    controllers: [1, 2, 3].map((number) => ({
      hostname: `server${number}`,
      ip_address: `10.0.0.10${number}`,
      storage_address: `10.1.0.10${number}`,
      public_address: `10.2.0.10${number}`,
    })),
    compute_nodes: [
      {hostname: 'node[001-002]', ip_address: '10.0.0.201', storage_address: '10.1.0.201', cpus: 4, memory: 8000},
      {hostname: 'login1', ip_address: '10.0.0.210', node_type: 'login'},
    ],
  };
  change?.(nodes);
  return configOf(3, {nodes, network: {vip: '10.0.0.100', additional_vips: [{address: '10.2.0.100'}], ...network}});
}
