// Galera's failure detection timeouts (the evs.* provider options).

import {galeraSize} from '../../cluster/mariadb.ts';
import type {ClusterConfig} from '../../config/schema.ts';

/**
 * How soon a silent member is given up: 2.5 s of stalled writes after an abrupt loss instead of 6.
 * The same on servers and arbitrator, because each judges the others by its own.
 */
export function evsOptions(config: ClusterConfig): readonly string[] {
  const agreeing = agreementOptions(config) ?? ['evs.inactive_timeout=PT3S'];
  return [
    'evs.keepalive_period=PT0.5S',
    'evs.suspect_timeout=PT1.5S',
    ...agreeing,
    'evs.inactive_check_period=PT0.25S',
  ];
}

/**
 * More than three need several rounds to agree on a new view, and Galera gives them half of inactive_timeout: with 1.5 s, four survivors
 * of five fell apart for good. These can be set on a running server, in this order.
 */
export function agreementOptions(config: ClusterConfig): readonly string[] | undefined {
  return galeraSize(config) > 3
    ? ['evs.inactive_timeout=PT15S', 'evs.install_timeout=PT7.5S', 'evs.join_retrans_period=PT0.25S']
    : undefined;
}
