// Rotates the CA of etcd, the state stores and the supervisors in three rolling passes. Any two hosts trust each other
// at every moment, so the lease keeps its majority.

import type {Text} from '../../base/core/message.ts';
import type {Operation} from '../../base/core/operation.ts';
import {generatedSecretPath} from '../../base/core/secret.ts';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {t} from '../../base/text/phrases.ts';
import {hasSlurmLease, leaseVoters} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {slurmCa} from '../secret-refs.ts';
import {controllerChecks, restartStep} from '../slurm/deploy-daemons.ts';
import {etcdIsHealthy} from '../slurm/lease/command.ts';
import {certificateMarks, issueCertificate, leaseCaFile, leaseRestarts} from '../slurm/lease/deploy-lease.ts';
import {newValue, type Rotation, writeNewValues} from './rotation.ts';

const newCaPath = generatedSecretPath(newValue(slurmCa).secret);

type Pass = {
  readonly name: string;
  readonly title: Text;
  operation(voter: ControllerConfig): Operation;
};

function restarts(config: ClusterConfig, voter: ControllerConfig): readonly HostStep[] {
  const on = voter.hostname;
  return [
    ...leaseRestarts(on, [etcdIsHealthy(voter)]),
    ...(voter.services.slurm ? [restartStep(unassignedStage, on, 'slurmctld', controllerChecks(config, on))] : []),
  ];
}

function rollingPass(
  config: ClusterConfig,
  voters: readonly ControllerConfig[],
  pass: Pass,
  waits = true,
): PlanFragment {
  const steps = voters.flatMap((voter) => [
    {on: voter.hostname, title: pass.title, operation: pass.operation(voter)},
    ...restarts(config, voter).map((restart) => (waits ? restart : {...restart, after: []})),
  ]);
  return stageFragment(`rotate-slurm-ca-${pass.name}`, pass.title, steps, {mode: 'rolling'});
}

function trustNewCa(voter: ControllerConfig): Operation {
  const trusted = `${leasePaths.settingsDirectory}/ca.crt`;
  return {...idempotentProgram('rotate/trust-ca', 'apply', newCaPath, trusted), marks: certificateMarks(voter)};
}

export const slurmCaRotation: Rotation = {
  secrets: (config) => (hasSlurmLease(config) ? [slurmCa] : []),
  services: ['slurm'],
  interruption: () =>
    t(
      'Nothing. slurmctld is handed over several times, and Slurm commands wait a few seconds each time. Jobs keep running.',
    ),
  stages({config, wholeConfig, isResumed}) {
    const voters = leaseVoters(wholeConfig)
      .filter((voter) => config.nodes.controllers.includes(voter))
      .toReversed();
    const trust = {name: 'trust', title: t('trust the old and the new CA'), operation: trustNewCa};
    return inSequence(
      // A voter that was down for the rest of the rotation cannot rejoin before it has its new certificate.
      rollingPass(wholeConfig, voters, trust, !isResumed),
      rollingPass(wholeConfig, voters, {
        name: 'issue',
        title: t('issue a certificate from the new CA'),
        operation: (voter) => issueCertificate(voter, newCaPath, 'keep-trusted'),
      }),
      rollingPass(wholeConfig, voters, {
        name: 'retire',
        title: t('stop trusting the old CA'),
        operation: (voter) => issueCertificate(voter, newCaPath),
      }),
      stageFragment(
        'rotate-slurm-ca',
        t('write the new values'),
        hostnames(voters).flatMap((on) => writeNewValues(on, [leaseCaFile], [slurmCa])),
      ),
    );
  },
};
