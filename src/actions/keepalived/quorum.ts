// The health check that keeps the VIP away from a controller that is cut off from the others
// (docs/decisions/0003-checks-of-the-virtual-address.md).

import {majorityOf} from '../../base/core/service.ts';
import {allVips} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {renderPlain} from '../render.ts';
import {hasQuorumCheck, healthChecksOf} from './settings.ts';
import {askOwnersFunction, peerWitnessAddresses, witnessPort} from './witness.ts';

/**
 * The part of vrrp-check that defines the check, or '' if no other controller could take the VIP. The first of
 * `devices` is the interface of the VIP.
 */
export function quorumCheck(config: ClusterConfig, controller: ControllerConfig, devices: readonly string[]): string {
  if (!hasQuorumCheck(config)) return '';
  return renderPlain('keepalived/quorum.sh', {
    rival: renderPlain('keepalived/rival.sh', {}),
    askOwners: askOwnersFunction(),
    address: controller.ip_address,
    vips: allVips(config),
    peers: peerWitnessAddresses(config, controller),
    majority: majorityOf(config.nodes.controllers.length),
    port: witnessPort,
    vip: config.network.vip,
    devices,
    checks: healthChecksOf(config, controller),
  });
}
