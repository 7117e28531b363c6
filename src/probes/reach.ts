// The probe that tests whether a host is reachable, and which account we are logged in as.

import type {PerHostProbeDefinition} from './probe.ts';

/** Applies while no controller has responded. Once one has, the others get less time (collect.ts). */
export const reachTimeoutMs = 6_000;

export const reachProbe: PerHostProbeDefinition<'reach'> = {
  per: 'host',
  id: 'reach',
  service: 'host',
  intervalMs: 2_000,
  watchedMs: 10_000,
  timeoutMs: reachTimeoutMs,
  read: async (reader, _context, signal) => {
    const {user, rttMs} = await reader.ping(signal);
    return {user, root: user === 'root', rttMs};
  },
};
