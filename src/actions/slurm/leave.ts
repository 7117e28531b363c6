// Takes one controller out of Slurm for maintenance, and lets it rejoin.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, hasSlurmLease, leaseVoters} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Drain} from '../drain.ts';
import {otherControllers} from '../hostnames.ts';
import {type DatabasePeer, databasePeer} from '../mariadb/leave.ts';
import {check, checkOn} from '../step.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {stopAndMaskUnitStep, unmaskAndStartUnitStep} from '../unit-steps.ts';
import {type SlurmControl, slurmControl} from './control.ts';
import {controllerChecks} from './deploy-daemons.ts';
import {slurmEffects} from './effects.ts';
import {slurmPaths} from './paths.ts';

function leaveSlurm(on: HostName, config: ClusterConfig): readonly Step[] {
  const {bin} = slurmPaths(config);
  const [other] = otherControllers(config, 'slurm', on);
  const slurmIsActive = other === undefined ? [] : [checkOn(other, 'slurm-in-control', {bin})];
  const hasSlurmdbd = accountingHosts(config).some(({hostname}) => hostname === on);
  return [
    stopAndMaskUnitStep('leave-slurm', on, 'slurmctld.service', {before: slurmIsActive, after: slurmIsActive}),
    ...(hasSlurmdbd ? [stopAndMaskUnitStep('leave-slurm', on, 'slurmdbd.service')] : []),
  ];
}

function returnSlurm(on: HostName, config: ClusterConfig, peer: DatabasePeer, control: SlurmControl): readonly Step[] {
  const {bin} = slurmPaths(config);
  const hasSlurmdbd = accountingHosts(config).some(({hostname}) => hostname === on);
  // Without its database, slurmdbd keeps retrying and does not respond yet.
  const slurmdbdChecks = peer.kind === 'cannot-join' ? [] : [check('slurmdbd-runs', {bin})];
  const controller = unmaskAndStartUnitStep(
    'return-slurm',
    on,
    'slurmctld.service',
    controllerChecks(config, on, control),
  );
  return [
    ...(hasSlurmdbd ? [unmaskAndStartUnitStep('return-accounting', on, 'slurmdbd.service', slurmdbdChecks)] : []),
    {...controller, before: control.isLeased ? [] : mountChecks(config, slurmPaths(config).state)},
  ];
}

export const slurmDrain: Drain = {
  effects: slurmEffects,
  hasVote: (controller, config) => hasSlurmLease(config) && leaseVoters(config).includes(controller),
  leave: {stages: [{id: 'leave-slurm', title: t('stop Slurm on the controller'), mode: 'rolling'}], steps: leaveSlurm},
  rejoin: {
    stages: [
      {id: 'return-accounting', title: t('start accounting on the controller'), mode: 'rolling', group: 'accounting'},
      {id: 'return-slurm', title: t('start Slurm on the controller'), mode: 'rolling', group: 'slurm'},
    ],
    steps: (on, config, snapshot) =>
      returnSlurm(on, config, databasePeer(on, config, snapshot), slurmControl(snapshot, config)),
  },
};
