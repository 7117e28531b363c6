// Steps that start and restart Slurm's daemons in order: slurmdbd, the primary slurmctld, the standbys, then slurmd.

import type {Check} from '../../base/core/check.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {
  accountingHosts,
  controllersWith,
  hasManualSlurmFailover,
  hasSlurmLease,
  slurmClusterName,
} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {check, step} from '../step.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {reopenPartitionSteps} from '../upgrade/reopen-partitions.ts';
import {slurmControl} from './control.ts';
import type {Daemon} from './deploy-files.ts';
import type {FirstController} from './first-controller.ts';
import {supervisorIsReady} from './lease/command.ts';
import {roleIs} from './manual/deploy-manual.ts';
import {slurmPaths} from './paths.ts';
import {nodesUsableTimeoutMs} from './ping-interval.ts';

/** The first start creates the accounting tables, which takes a while on a slow disk. */
const accountingTimeoutMs = 180_000;

/**
 * Creates the shared state directory through one controller's mount. It fails unless every controller has the mount.
 * On the site's file system, the parent directory may be the site's own, so its owner is not changed.
 */
export function stateSteps(config: ClusterConfig): readonly Step[] {
  const controllers = controllersWith(config, 'slurm');
  const {state} = slurmPaths(config);
  const parent = state.slice(0, state.lastIndexOf('/'));
  const mounted = controllers.flatMap(({hostname}) => mountChecks(config, state, hostname));
  const [first] = controllers;
  if (first === undefined) return [];
  return (config.storage.slurm_state === undefined ? [parent, state] : [state]).map((path) =>
    step({
      stage: 'slurm-state',
      on: first.hostname,
      title: t('create the directory {path}', {path}),
      operation: {kind: 'directory', path, mode: '0755', owner: 'slurm', group: 'slurm'},
      before: mounted,
    }),
  );
}

/** Starts slurmdbd on one host after the other, because the first creates the tables. Then registers the cluster. */
export function accountingSteps(snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const hosts = accountingHosts(config);
  const {bin} = slurmPaths(config);
  const [first] = hosts;
  if (first === undefined) return [];
  // If the roles have changed, both are stopped first. A former backup slurmdbd would wait for its old primary and
  // never respond.
  const deployed = readingValue(readingOf(snapshot, 'slurm', first.hostname))?.conf?.accountingHost ?? first.hostname;
  const outdated = deployed === first.hostname ? [] : hosts.map(({hostname}) => hostname);
  return [
    ...outdated.map((on) =>
      step({
        stage: 'slurm-accounting',
        on,
        title: t('stop {unit}', {unit: 'slurmdbd'}),
        operation: {kind: 'unit', unit: 'slurmdbd.service', state: 'stopped'},
      }),
    ),
    ...hosts.map(({hostname}) =>
      startStep('slurm-accounting', hostname, 'slurmdbd', [slurmdbdRuns(bin)], accountingTimeoutMs),
    ),
    registerStep(config, first),
  ];
}

function registerStep(config: ClusterConfig, {hostname}: ControllerConfig): Step {
  const name = slurmClusterName(config);
  const sacctmgr = `${slurmPaths(config).bin}sacctmgr`;
  return step({
    stage: 'slurm-cluster',
    on: hostname,
    title: t('register the cluster {name}', {name}),
    operation: {
      kind: 'exec',
      argv: [sacctmgr, '--immediate', 'add', 'cluster', name],
      unless: {
        argv: [sacctmgr, '--noheader', '--parsable2', 'show', 'cluster', name, 'format=cluster'],
        expect: {kind: 'stdout-is', text: name},
      },
    },
  });
}

function slurmdbdRuns(bin: string): Check {
  return check('slurmdbd-runs', {bin});
}

/** The primary starts before the standbys, because it initializes a new state directory. */
export function controllerSteps(config: ClusterConfig, first: FirstController): readonly Step[] {
  return controllersWith(config, 'slurm').map(({hostname}, index) => {
    const stage = index === 0 ? 'slurm-primary' : 'slurm-standbys';
    // The state may name the second controller, which has not started yet.
    const mayStandAlone = index === 0 && hasManualSlurmFailover(config);
    const after = mayStandAlone ? [roleIs('active', 'standby')] : controllerChecks(config, hostname);
    const start = startStep(stage, hostname, 'slurmctld', after, 60_000);
    const unmasked = index === 0 && first === 'masked' ? {masked: false as const} : {};
    const before = hasSlurmLease(config) ? [] : mountChecks(config, slurmPaths(config).state, hostname);
    return step({...start, operation: {...start.operation, ...unmasked}, before});
  });
}

/**
 * While no slurmctld is active, a restart interrupts nothing, and its changes may be what lets one start. The normal
 * restarts come only after Slurm has responded. These steps wait for nothing, because an earlier stage may have stopped
 * the supervisors. The next stages start and check them.
 */
export function idleSupervisorRestarts(snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const {isLeased, inControl, nodes} = slurmControl(snapshot, config);
  if (!isLeased || !hasSlurmLease(config) || inControl !== undefined) return [];
  return nodes
    .filter(({facts}) => facts?.lease?.supervisor != null)
    .map(({host}) => restartStep('slurm-restart-idle', host, 'slurmctld', []));
}

/** Checks that this controller is ready, and that some controller is active. */
export function controllerChecks(
  config: ClusterConfig,
  host: HostName,
  {isLeased, isManual} = {isLeased: hasSlurmLease(config), isManual: hasManualSlurmFailover(config)},
): readonly Check[] {
  const {bin} = slurmPaths(config);
  const isReady = isManual ? roleIs('active', 'standby') : check('slurmctld-answers', {bin, host});
  return [isLeased ? supervisorIsReady : isReady, check('slurm-in-control', {bin})];
}

export function nodeSteps(
  config: ClusterConfig,
  nodes: readonly ComputeNodeConfig[],
  awaited: readonly ComputeNodeConfig[],
): readonly Step[] {
  const [first] = controllersWith(config, 'slurm');
  if (first === undefined || nodes.length === 0) return [];
  return [
    ...nodes.map(({hostname}) =>
      startStep('slurm-nodes', hostname, 'slurmd', [check('unit-active', {unit: 'slurmd.service'})]),
    ),
    // One query covers all nodes. With ten thousand nodes, one query per node would overload slurmctld.
    step({
      stage: 'slurm-nodes-ready',
      on: first.hostname,
      title: t('wait until the nodes accept jobs'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [check('slurm-nodes-usable', {bin: slurmPaths(config).bin, nodes: awaited.map(({hostname}) => hostname)})],
      timeoutMs: nodesUsableTimeoutMs(config),
    }),
    ...reopenPartitionSteps('slurm-nodes-ready', config),
  ];
}

function startStep(
  stage: string,
  on: HostName,
  daemon: Daemon,
  after: readonly Check[],
  timeoutMs: number = 60_000,
): Step {
  return step({
    stage,
    on,
    title: t('start {unit}', {unit: daemon}),
    operation: {kind: 'unit', unit: `${daemon}.service`, state: 'started', enabled: true, clears: [daemon]},
    after,
    timeoutMs,
  });
}

/**
 * Restarts the standbys before the primary, and the backup slurmdbd before the active one. Each must be up again before
 * the next one restarts (docs/development/services.md#galera-restart).
 */
export function restartSteps(config: ClusterConfig, nodes: readonly ComputeNodeConfig[]): readonly Step[] {
  const reversedControllers = controllersWith(config, 'slurm').toReversed();
  return [
    ...accountingRestarts(config),
    ...reversedControllers.map(({hostname}) =>
      restartStep('slurm-restart', hostname, 'slurmctld', controllerChecks(config, hostname)),
    ),
    ...nodes.map(({hostname}) =>
      restartStep('slurm-restart-nodes', hostname, 'slurmd', [check('unit-active', {unit: 'slurmd.service'})]),
    ),
  ];
}

export function accountingRestarts(config: ClusterConfig): readonly Step[] {
  return accountingHosts(config)
    .toReversed()
    .map(({hostname}) =>
      restartStep('slurm-restart-accounting', hostname, 'slurmdbd', [slurmdbdRuns(slurmPaths(config).bin)]),
    );
}

export function restartStep(stage: string, on: HostName, daemon: Daemon, after: readonly Check[]): Step {
  return step({
    stage,
    on,
    title: t('restart {unit} if its configuration has changed', {unit: daemon}),
    operation: {kind: 'restart', unit: `${daemon}.service`, mark: daemon, how: 'restart'},
    after,
  });
}
