// Moves Slurm's state from its directory into the state stores, and back if a cluster no longer has three voters.

import {type Argv, script} from '../../../base/core/argv.ts';
import {maxConcurrentHosts} from '../../../base/core/concurrency.ts';
import {diskUnit, leasePaths, leaseUnits} from '../../../base/core/slurm-lease.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {t} from '../../../base/text/phrases.ts';
import {slurmView} from '../../../engine/cluster/slurm.ts';
import {controllersWith, hasSlurmLease, leaseVoters} from '../../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {exitsZero, idempotentProgram} from '../../command-operations.ts';
import {hostnames} from '../../hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment, unassignedStage} from '../../plan-fragment.ts';
import {plannedSlurmNodes} from '../../platform.ts';
import {runOnce} from '../../progress-markers.ts';
import {mountChecks} from '../../storage/mount-checks.ts';
import {stopUnitSteps} from '../../unit-steps.ts';
import {stopOtherKindStep} from '../manual/deploy-manual.ts';
import {slurmPaths} from '../paths.ts';
import {commandSucceeds, leaseCommand, stateCopyTimeoutMs} from './command.ts';

const hasNoSlurmctld: Argv = ['sh', '-c', '! pgrep -x slurmctld'];

/**
 * No supervisor starts a slurmctld until etcd names a state, so any slurmctld that runs before that is a native one. It
 * saves its state when it stops, and running jobs are not affected. On a new cluster the shared directory does not
 * exist, and the first state is empty.
 */
export function stateIntoStores(config: ClusterConfig): PlanFragment {
  const hosts = hostnames(controllersWith(config, 'slurm'));
  const hasState = leaseCommand('has-state');
  const isDone = script('hpcha-native-slurmctld', '! pgrep -x slurmctld || "$@"', ...hasState);
  return inSequence(
    stageFragment(
      'slurm-state-stop',
      t('Slurm: stop controllers that run without the lease'),
      hosts.toReversed().flatMap((on): readonly HostStep[] => [
        stopOtherKindStep(unassignedStage, on, config),
        {
          on,
          title: t('stop a slurmctld that runs without the lease'),
          operation: {
            kind: 'exec',
            // has-state exits with 70 if etcd does not respond. That does not prove that this slurmctld is a native one.
            argv: script(
              'hpcha-native-slurmctld',
              '"$@"; [ $? -eq 1 ] && systemctl stop slurmctld.service',
              ...hasState,
            ),
            unless: exitsZero(isDone),
          },
        },
      ]),
      {mode: 'rolling'},
    ),
    stageFragment(
      'slurm-state',
      t('Slurm: initialize the state stores'),
      hosts.slice(0, 1).map((on) => ({
        on,
        title: t('import {path}', {path: slurmPaths(config).state}),
        operation: {
          kind: 'exec',
          argv: leaseCommand('initialize', slurmPaths(config).state),
          unless: exitsZero(hasState),
        },
        before: mountChecks(config, slurmPaths(config).state, on),
        timeoutMs: stateCopyTimeoutMs,
      })),
    ),
  );
}

/**
 * For an upgrade to a Slurm that cannot read the old state. `hosts` is the one host that does it, or empty if it is
 * done.
 */
export function emptyStores(hosts: readonly string[]): PlanFragment {
  const title = t('start Slurm with an empty queue');
  const operation = runOnce('slurm-empty-queue', leaseCommand('empty-queue'));
  return stageFragment(
    'upgrade-empty-stores',
    title,
    hosts.map((on) => ({on, title, operation})),
  );
}

/**
 * Rebuilt controllers number their lease terms from the start again. Compute nodes that kept running would reject those
 * terms.
 */
export function resetFenceTerms(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  return slurmView({snapshot, config}).lease === null ? clearFenceTerms(snapshot, config) : inSequence();
}

export function clearFenceTerms(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const hasNoTerms = script('hpcha-fence', '! nft list table inet hpcha_fence | grep -q elements');
  return stageFragment(
    'slurm-state-fence',
    t('Slurm: reset the fence on compute nodes'),
    plannedSlurmNodes(snapshot, config).map(({hostname: on}) => ({
      on,
      title: t('clear the lease terms of earlier controllers'),
      operation: {kind: 'exec', argv: ['nft', '-f', leasePaths.fenceRules], unless: exitsZero(hasNoTerms)},
    })),
    {atOnce: maxConcurrentHosts},
  );
}

/** Runs before slurm.conf changes, so that a run which fails in between is planned again in the same way. */
export function stateOutOfStores(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  if (hasSlurmLease(config) || slurmView({snapshot, config}).lease === null) return inSequence();
  const hosts = hostnames(controllersWith(config, 'slurm'));
  const {state} = slurmPaths(config);
  const stage = {id: 'slurm-leave-stop', title: t('stop the Slurm controllers'), mode: 'rolling'} as const;
  const voters = hostnames(leaseVoters(config));
  return inSequence(
    {stages: [stage], steps: stopUnitSteps({stage, unit: 'slurmctld.service', hosts: voters.toReversed()})},
    stageFragment(
      'slurm-leave-export',
      t('Slurm: shared state'),
      hosts.slice(0, 1).map((on) => ({
        on,
        title: t('export the state to {path}', {path: state}),
        operation: {
          kind: 'exec',
          argv: leaseCommand('export', state),
          unless: exitsZero(['test', '-e', `${state}/job_state`]),
        },
        before: [...mountChecks(config, state, on), commandSucceeds(hasNoSlurmctld)],
        timeoutMs: stateCopyTimeoutMs,
      })),
    ),
    stageFragment(
      'slurm-leave-lease',
      t('disable etcd and the state store'),
      voters.map((on) => ({
        on,
        title: t('disable etcd and the state store'),
        operation: idempotentProgram(
          'slurm/leave-lease',
          'leave',
          leasePaths.data,
          leasePaths.etcdData,
          diskUnit,
          ...Object.values(leaseUnits),
        ),
      })),
    ),
  );
}
