// Takes one controller out of Slurm for maintenance, predicts the effect of that, and lets it rejoin.

import {accountingHosts} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Step} from '../../core/plan.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {Drain, MakeFinding} from '../drain.ts';
import {otherControllers} from '../hostnames.ts';
import {type DatabasePeer, databasePeer} from '../mariadb/leave.ts';
import {check, checkOn} from '../step.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {stopAndMaskUnitStep, unmaskAndStartUnitStep} from '../unit-steps.ts';
import {slurmControl} from './control.ts';
import {supervisorIsReady} from './lease/command.ts';
import {slurmPaths} from './paths.ts';
import {nextStandby} from './takeover-slurm.ts';

function slurmEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
): readonly Finding[] {
  const control = slurmControl(snapshot, config);
  const runningOthers = control.order.filter(
    (each) => each !== host && isRunning(control.nodes.find((node) => node.host === each)?.facts?.slurmctld),
  );
  const noSpareWarning =
    runningOthers.length === 1 ? [make('slurm', 'PartNoSpare', 'warning', {service: 'Slurm'})] : [];
  if (control.inControl !== host) return noSpareWarning;
  const to = nextStandby(control, snapshot, [host]);
  return to === undefined
    ? [make('slurm', 'PartSlurm', 'critical')]
    : [make('slurm', 'PartMovesSlurm', 'info', {to}), ...noSpareWarning];
}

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

export function returnSlurm(
  on: HostName,
  config: ClusterConfig,
  peer: DatabasePeer,
  isLeased = false,
): readonly Step[] {
  const {bin} = slurmPaths(config);
  const hasSlurmdbd = accountingHosts(config).some(({hostname}) => hostname === on);
  // Without its database, slurmdbd keeps retrying and does not respond yet.
  const slurmdbdChecks = peer.kind === 'nobody' ? [] : [check('slurmdbd-runs', {bin})];
  const controller = unmaskAndStartUnitStep('return-slurm', on, 'slurmctld.service', [
    isLeased ? supervisorIsReady : check('slurmctld-answers', {bin, host: on}),
    check('slurm-in-control', {bin}),
  ]);
  return [
    ...(hasSlurmdbd ? [unmaskAndStartUnitStep('return-accounting', on, 'slurmdbd.service', slurmdbdChecks)] : []),
    {...controller, before: isLeased ? [] : mountChecks(config, slurmPaths(config).state)},
  ];
}

export const slurmDrain: Drain = {
  effects: slurmEffects,
  leave: {stages: [{id: 'leave-slurm', title: t('stop Slurm on the controller'), mode: 'rolling'}], steps: leaveSlurm},
  rejoin: {
    stages: [
      {id: 'return-accounting', title: t('start accounting on the controller'), mode: 'rolling', group: 'accounting'},
      {id: 'return-slurm', title: t('start Slurm on the controller'), mode: 'rolling', group: 'slurm'},
    ],
    steps: (on, config, snapshot) =>
      returnSlurm(on, config, databasePeer(on, config, snapshot), slurmControl(snapshot, config).isLeased),
  },
};
