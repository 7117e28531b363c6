// Keeps a controller that was replaced or removed while it was down from starting its services again. Each installation
// has a random ID, because a successor may have the same name and address.

import type {Stage, Step} from '../../base/core/plan.ts';
import {managedServices, serviceTable} from '../../base/core/service.ts';
import {leaseUnits} from '../../base/core/slurm-lease.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {render, renderPlain} from '../render.ts';
import {step} from '../step.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {membersFile, peerWitnessAddresses, witnessAddresses, witnessPort} from './witness.ts';

const unit = 'hpcha-membership.service';
const script = `${scriptsDirectory}/membership`;

const guardedUnits: readonly string[] = [
  ...[...managedServices.flatMap((id) => serviceTable[id].units), 'redis-server@6380', 'slurmd'].map(
    (name) => `${name}.service`,
  ),
  ...Object.values(leaseUnits),
];

/** It must follow the stage that gives every controller its ID and its witness socket. */
export const membersStage: Stage = {
  id: 'vip-members',
  title: t('Keepalived: record the members of the cluster'),
  mode: 'parallel',
};

export function membershipSteps(
  filesStage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
): readonly Step[] {
  const on = controller.hostname;
  const peers = peerWitnessAddresses(config, controller);
  const data = {
    rival: renderPlain('keepalived/rival.sh', {}),
    addresses: witnessAddresses(controller),
    peers: peers.flat(),
    vip: config.network.vip,
    port: witnessPort,
    units: guardedUnits,
    unit,
    script,
    membersFile,
  };
  const stage = membersStage.id;
  const firstAddresses = peers.flatMap((addresses) => addresses.slice(0, 1));
  return [
    step({
      stage: filesStage,
      on,
      title: t('give this installation an ID'),
      operation: idempotentProgram('keepalived/member-id', 'create', membersFile),
    }),
    step({
      stage,
      on,
      title: t('record the IDs of the controllers'),
      operation: idempotentProgram('keepalived/members', 'record', membersFile, `${witnessPort}`, ...firstAddresses),
    }),
    writeStep(stage, on, script, render('keepalived/membership.sh', data), [], '0755'),
    writeStep(stage, on, `${systemdDirectory}/${unit}`, render('keepalived/membership.service', data)),
    step({stage, on, title: t('check the membership at each boot'), operation: {kind: 'unit', unit, enabled: true}}),
  ];
}
