// Decides whether an unreachable controller is proven to be powered off.

import {isPoweredOff} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {bmcOf} from '../config/power.ts';
import {presenceFromPeers} from './presence.ts';
import type {Observed} from './service-hosts.ts';

/** The controllers about which a BMC could tell more than the probes did. */
export function unreachableWithBmc({snapshot, config}: Observed): readonly HostName[] {
  return config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => readingOf(snapshot, 'reach', host).kind === 'lost' && bmcOf(config, host) !== undefined);
}

/** The configured BMC may be that of another host, so any sign of life outweighs its report. */
export function isConfirmedOff(observed: Observed, host: HostName): boolean {
  const {presence} = presenceFromPeers(observed, host);
  return isPoweredOff(observed.snapshot.power?.hosts[host]) && presence !== 'alive' && presence !== 'reached';
}
