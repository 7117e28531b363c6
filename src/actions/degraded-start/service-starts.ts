// The steps of `start --degraded` for each service. They start what a boot would start, and a stopped volume.

import {arbitratorOf, galeraView} from '../../cluster/mariadb.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {controllersWith, isComputeNode, leaseVoters, observersOf} from '../../config/hosts.ts';
import type {ControllerConfig} from '../../config/schema.ts';
import type {HostName, ManagedService} from '../../core/service.ts';
import {leaseUnits} from '../../core/slurm-lease.ts';
import {t} from '../../text/phrases.ts';
import {exitsZero} from '../command-operations.ts';
import {startBricksStep} from '../glusterfs/deploy-volume.ts';
import {writeCheckUnit} from '../glusterfs/deploy-write-check.ts';
import {startMountStep} from '../glusterfs/leave.ts';
import {brickOwners} from '../glusterfs/volume-shape.ts';
import {hostnames} from '../hostnames.ts';
import {
  type HostStep,
  inSequence,
  noStages,
  type PlanFragment,
  stageFragment,
  unassignedStage,
} from '../plan-fragment.ts';
import {slurmControl} from '../slurm/control.ts';
import {mungeUnit} from '../slurm/deploy-munge.ts';
import {accountingHosts, slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {startHelpersStep, startSteps} from '../web/deploy-units.ts';
import {prometheus, proxyUnit} from '../web/paths.ts';

type StartContext = Observed & {
  /** The reachable controllers. */
  readonly reached: readonly HostName[];
  /** Those of them that are not in maintenance. Services start only there. */
  readonly hosts: readonly HostName[];
};

export const serviceStarts: Readonly<Record<ManagedService, (context: StartContext) => PlanFragment>> = {
  glusterfs: startGluster,
  mariadb: startArbitrator,
  redis: startRedis,
  slurm: startSlurm,
  keepalived: startKeepalived,
  web: startWeb,
};

function among(hosts: readonly HostName[], controllers: readonly ControllerConfig[]): readonly HostName[] {
  return hostnames(controllers).filter((host) => hosts.includes(host));
}

function startUnit(on: HostName, unit: string): HostStep {
  return {
    on,
    title: t('start {unit}', {unit}),
    operation: {kind: 'unit', unit, state: 'started'},
    after: [check('unit-active', {unit})],
  };
}

/** For a unit that waits, without a time limit, for a service that may not return in this run. */
function queueStart(on: HostName, unit: string): HostStep {
  const isActiveOrQueued = 'systemctl is-active -q "$1" || systemctl list-jobs --no-legend "$1" | grep -qw start';
  return {
    on,
    title: t('start {unit}', {unit}),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'start', '--no-block', unit],
      unless: exitsZero(['sh', '-c', isActiveOrQueued, 'hpcha-started', unit]),
    },
  };
}

function startGluster({config, hosts, reached}: StartContext): PlanFragment {
  const members = among(hosts, controllersWith(config, 'glusterfs'));
  const [first] = members;
  if (first === undefined) return noStages;
  const peersConnected = check('gluster-peers-at-least', {count: members.length - 1});
  const bricks = {checked: among(reached, brickOwners(config)), online: among(hosts, brickOwners(config)).length};
  return inSequence(
    stageFragment(
      'start-glusterd',
      t('start glusterd'),
      members.map((on) => ({...startUnit(on, 'glusterd.service'), after: [peersConnected]})),
    ),
    stageFragment('start-bricks', t('start the volume'), [startBricksStep(unassignedStage, first, config, bricks)]),
    stageFragment(
      'start-gluster-mounts',
      t('mount the volume'),
      members.flatMap((on) => [startMountStep(unassignedStage, on, config), startUnit(on, writeCheckUnit)]),
    ),
  );
}

/** The servers are left to `bootstrap-galera`, which first compares their seqnos. */
function startArbitrator({snapshot, config, hosts}: StartContext): PlanFragment {
  const on = arbitratorOf(config)?.hostname;
  if (on === undefined || !hosts.includes(on) || galeraView(snapshot, config).primaries.length === 0) return noStages;
  return stageFragment('start-garb', t('start the arbitrator'), [startUnit(on, 'garb.service')]);
}

/** The sentinels start after all servers, so that a failover can choose the replica with the newest data. */
function startRedis({config, hosts}: StartContext): PlanFragment {
  const members = among(hosts, controllersWith(config, 'redis'));
  const secondUnit = config.redis.mode === 'cluster' ? 'redis-server@6380.service' : 'redis-sentinel.service';
  return inSequence(
    ...['redis-server.service', secondUnit].map((unit, index) =>
      stageFragment(
        `start-redis-${index + 1}`,
        t('start {unit}', {unit}),
        members.map((on) => startUnit(on, unit)),
      ),
    ),
  );
}

function startSlurm({snapshot, config, hosts}: StartContext): PlanFragment {
  const members = among(hosts, controllersWith(config, 'slurm'));
  const {isLeased} = slurmControl(snapshot, config);
  const voters = isLeased ? among(hosts, leaseVoters(config)) : [];
  const {bin, state} = slurmPaths(config);
  return stageFragment('start-slurm', t('start the Slurm controllers'), [
    ...voters.flatMap((on) => Object.values(leaseUnits).map((unit) => startUnit(on, unit))),
    ...members.map((on) => startUnit(on, mungeUnit)),
    ...among(hosts, accountingHosts(config)).map((on) => queueStart(on, 'slurmdbd.service')),
    ...members.map((on) => ({
      ...startUnit(on, 'slurmctld.service'),
      before: isLeased ? [] : mountChecks(config, state),
      after: [check('slurm-in-control', {bin})],
    })),
    ...hosts.filter((on) => isComputeNode(config, on)).map((on) => queueStart(on, 'slurmd.service')),
  ]);
}

function startKeepalived({config, hosts}: StartContext): PlanFragment {
  const steps = among(hosts, controllersWith(config, 'keepalived')).map((on) => startUnit(on, 'keepalived.service'));
  return stageFragment('start-keepalived', t('start keepalived'), steps);
}

function startWeb({config, hosts}: StartContext): PlanFragment {
  const frontUnits = [proxyUnit, ...(config.web.metrics.prometheus ? [prometheus.unit] : [])];
  return stageFragment('start-web', t('start the web services'), [
    ...observersOf(config)
      .filter(({hostname}) => hosts.includes(hostname))
      .flatMap((each) => [startHelpersStep(unassignedStage, config, each), ...startSteps(unassignedStage, each)]),
    ...among(hosts, controllersWith(config, 'web')).flatMap((on) => frontUnits.map((unit) => startUnit(on, unit))),
  ]);
}
