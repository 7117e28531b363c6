// The socket through which a controller reports to its peers whether it could take the VIP, and who the members are.

import type {Step} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {writeStep} from '../file-steps.ts';
import {render, renderPlain} from '../render.ts';
import {check} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {healthChecksOf, scriptDirectory, vrrpPeers} from './settings.ts';

/** No other managed service uses this port. */
export const witnessPort = 7979;

/** The IDs of this installation, of the current controllers, and of those that were replaced or removed. */
export const membersFile = '/var/lib/hpcha/members';

const socket = 'hpcha-witness.socket';
const mark = 'hpcha-witness';

export function witnessAddresses(controller: ControllerConfig): readonly string[] {
  return [...new Set([controller.ip_address, replicationAddress(controller)])];
}

/** One list of addresses for each of the other controllers. */
export function peerWitnessAddresses(config: ClusterConfig, own: ControllerConfig): readonly (readonly string[])[] {
  return config.nodes.controllers.filter(({hostname}) => hostname !== own.hostname).map(witnessAddresses);
}

/** The shell function with which a VIP owner, and a controller that relays for it, query this socket. */
export function askOwnersFunction(): string {
  return renderPlain('keepalived/owners.sh', {port: witnessPort});
}

/** Every controller has the socket, because one without keepalived is a member too, and counts for the majority. */
export function witnessSteps(
  stage: string,
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
): readonly Step[] {
  const on = controller.hostname;
  const scripts = controller.services.keepalived ? scriptDirectory(snapshot, on) : scriptsDirectory;
  const checks = healthChecksOf(config, controller);
  const data = {
    addresses: witnessAddresses(controller),
    address: controller.ip_address,
    peers: vrrpPeers(config, on).map(({ip_address}) => ip_address),
    askOwners: askOwnersFunction(),
    vip: config.network.vip,
    port: witnessPort,
    scripts,
    checks,
    membersFile,
  };
  const after = [check('unit-active', {unit: socket})];
  return [
    writeStep(stage, on, `${scripts}/witness`, render('keepalived/witness.sh', data), [], '0755'),
    writeStep(stage, on, `${systemdDirectory}/hpcha-witness@.service`, render('keepalived/witness.service', data)),
    writeStep(stage, on, `${systemdDirectory}/${socket}`, render('keepalived/witness.socket', data), [mark]),
    ...startOrRestartSteps(
      stage,
      on,
      {unit: socket, mark},
      {
        start: {title: t('start the witness socket'), after},
        restart: {title: t('restart the witness socket if it changed'), after},
      },
    ),
  ];
}
