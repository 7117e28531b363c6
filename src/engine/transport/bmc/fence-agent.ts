// Controls a host's power with one of ClusterLabs' fence agents, which read their options from stdin.

import type {BmcSettings} from '../../config/power.ts';
import type {Bmc} from './bmc.ts';
import {type ClientResult, runClient} from './run-client.ts';

export function fenceAgent({host, agent = '', address, port, user, password, options}: BmcSettings): Bmc {
  const run = (action: string, signal: AbortSignal): Promise<ClientResult> => {
    const all = {ip: address, ipport: port, username: user, password: password?.reveal(), ...options, action};
    const lines = Object.entries(all).flatMap(([key, value]) => (value ? [`${key}=${value}\n`] : []));
    return runClient({host, argv: [agent], package: 'fence-agents', input: lines.join('')}, signal);
  };
  return {
    async state(signal) {
      // Exit code 2 means off, but Python also exits with it if it cannot run the agent. So the output must agree.
      const {exitCode, stdout, failure} = await run('status', signal);
      if (exitCode === 0 && /^Status: ON$/m.test(stdout)) return 'on';
      if (exitCode === 2 && /^Status: OFF$/m.test(stdout)) return 'off';
      throw failure();
    },
    identity: async () => [],
    async set(state, signal) {
      const {exitCode, failure} = await run(state, signal);
      if (exitCode !== 0) throw failure();
    },
  };
}
