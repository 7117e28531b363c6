// Galera's failure detection timeouts (the evs.* provider options).

import {galeraSize} from '../../cluster/mariadb.ts';
import type {ClusterConfig} from '../../config/schema.ts';

/**
 * These timeouts evict an unresponsive member sooner: after a sudden failure, writes stall for 2.5 s instead of 6 s.
 * Servers and the arbitrator must use the same values, because each applies its own timeouts to the others.
 */
export function evsOptions(config: ClusterConfig): readonly string[] {
  const viewChangeOptions = largeClusterEvsOptions(config) ?? ['evs.inactive_timeout=PT3S'];
  return [
    'evs.keepalive_period=PT0.5S',
    'evs.suspect_timeout=PT1.5S',
    ...viewChangeOptions,
    'evs.inactive_check_period=PT0.25S',
  ];
}

/**
 * More than three members need several rounds to agree on a new view, and Galera allows half of inactive_timeout for
 * that. With 1.5 s, the four survivors of five members lost their Primary component permanently. These options can be
 * set on a running server, in this order.
 */
export function largeClusterEvsOptions(config: ClusterConfig): readonly string[] | undefined {
  return galeraSize(config) > 3
    ? ['evs.inactive_timeout=PT15S', 'evs.install_timeout=PT7.5S', 'evs.join_retrans_period=PT0.25S']
    : undefined;
}
